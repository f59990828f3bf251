#!/usr/bin/env bash
# Runs a command with pinned versions of the programs that tests and linters need:
#
#   build/with-tools.sh npm run test:tools
#
# The first run installs them from conda-forge into node_modules/.cache, which needs micromamba.
set -euo pipefail

readonly PACKAGES=(
  actionlint=1.7.12
  go-shfmt=3.13.1
  kubernetes-client=1.34.3
  kubernetes-helm=4.2.0
  kustomize=5.8.1
  shellcheck=0.11.0
)
readonly PROGRAMS=(actionlint helm kubectl kustomize shellcheck shfmt)

repo=$(cd "$(dirname "$0")/.." && pwd)
key=$(echo "$repo ${PACKAGES[*]}" | cksum | cut -d ' ' -f 1)
folder=$repo/node_modules/.cache/tools-$key

# Only PROGRAMS get a link, so that the packages' dependencies don't hide programs of the system.
# The folder with the links is renamed last, so an interrupted installation is never used.
install_programs() {
  local program
  if ! command -v micromamba > /dev/null; then
    echo "build/with-tools.sh needs micromamba to install ${PROGRAMS[*]}. See https://mamba.readthedocs.io" >&2
    exit 2
  fi
  rm -rf "$folder"
  mkdir -p "$folder/links"
  "$repo/build/conda-install.sh" "$folder/conda" "${PACKAGES[@]}" >&2
  for program in "${PROGRAMS[@]}"; do
    ln -s "../conda/bin/$program" "$folder/links/"
  done
  mv "$folder/links" "$folder/bin"
}

if [[ ! -d $folder/bin ]]; then
  install_programs
fi
PATH=$folder/bin:$PATH exec "$@"
