#!/usr/bin/env bash
# Builds bash with musl. Optimization would double the time of the build, and scripts spend theirs in other programs.
#   bash.sh FOLDER_OF_PACKAGES OUTPUT
# shellcheck source=toolchain.sh
. "$(dirname "${BASH_SOURCE[0]}")/toolchain.sh"

enter_source bash
# bash 5.2 has incomplete and missing declarations, which GCC refuses by default.
./configure --quiet --without-bash-malloc --disable-nls CC="$compiler -std=gnu17 -fpermissive" CFLAGS=-O0 > /dev/null
make --silent --jobs="$(nproc)" bash > /dev/null
install --strip bash "$output/"
