#!/usr/bin/env bash
# Runs setup.sh for a cluster with so many users that some of its variables are in files: <part>/<variable>.
#
# Environment: LISTS_DIR (/etc/task/lists); the variables of setup.sh.
set -euo pipefail

for part in "${LISTS_DIR:-/etc/task/lists}"/*/*; do
  variable=${part##*/}
  # Linux starts no program with a variable above 128 KiB, so only this shell may have it.
  export -n "${variable?}"
  declare "$variable+= $(< "$part")"
done

# shellcheck source=setup.sh
. "$(dirname "${BASH_SOURCE[0]}")/setup.sh"
