#!/usr/bin/env bash
# Installs packages of conda-forge in a new folder:
#
#   build/conda-install.sh <folder> <packages and options of `micromamba create`>
#
# micromamba 2.9 can abort with "Bad expected access", and the cause is unknown. So an aborted
# installation is repeated, and each attempt has an empty cache. Any other failure is final.
set -euo pipefail

readonly ATTEMPTS=3
readonly ABORTED=134 # 128 + SIGABRT

prefix=$1
shift
if [[ -e $prefix ]]; then
  echo "$prefix already exists. Name a new folder." >&2
  exit 2
fi

caches=$(mktemp -d)
trap 'rm -rf "$caches"' EXIT

for ((attempt = 1; attempt <= ATTEMPTS; attempt++)); do
  status=0
  # Don't add --quiet, because it also suppresses all error messages.
  CONDA_PKGS_DIRS=$caches/$attempt micromamba create --yes --prefix "$prefix" --channel conda-forge "$@" || status=$?
  if ((status != ABORTED)); then
    exit "$status"
  fi
  echo "micromamba aborted in attempt $attempt of $ATTEMPTS." >&2
  rm -rf "$prefix"
done
exit "$ABORTED"
