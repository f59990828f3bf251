#!/usr/bin/env bash
# Links lookup.c statically with Debian's musl, which is unpacked and not installed.
#   compile.sh WORK_FOLDER PROGRAM
set -euo pipefail

here=$(dirname "${BASH_SOURCE[0]}")
work=$1
program=$2

bash "$here/../base/download.sh" "$work/packages" musl-dev
dpkg-deb --extract "$work"/packages/musl-dev_*.deb "$work/musl"
headers=$(echo "$work"/musl/usr/include/*-linux-musl)
libraries=$(echo "$work"/musl/usr/lib/*-linux-musl)
gcc -std=gnu23 -O2 -Wall -Werror -static -nostdinc -nostdlib -isystem "$headers" -o "$program" \
  "$libraries/crt1.o" "$libraries/crti.o" "$here/lookup.c" "$libraries/libc.a" -lgcc "$libraries/crtn.o"
