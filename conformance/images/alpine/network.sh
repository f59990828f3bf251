#!/usr/bin/env bash
# Builds getent, ssl_client and musl-search.so from the sources in this folder. The latter two use glibc, so the one of this machine must not be newer
# than that of Debian trixie.
#   network.sh FOLDER_OF_PACKAGES OUTPUT
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=toolchain.sh
. "$here/toolchain.sh"

# Debian has OpenSSL only for glibc, so ssl_client gets its own copy of both in /opt/glibc.
build_ssl_client() {
  local libraries=$debian/usr/lib/$triplet
  unpack libc6 libssl-dev libssl3t64 libzstd1 zlib1g
  mkdir "$output/glibc"
  cp --dereference "$libraries"/{libc.so.6,libcrypto.so.3,libssl.so.3,libz.so.1,libzstd.so.1} "$output/glibc/"
  cp --dereference "$libraries"/ld-linux-*.so.* "$output/glibc/ld.so"
  gcc -std=gnu23 -O2 -Wall -Werror -I"$debian/usr/include" -I"$debian/usr/include/$triplet" "$here/ssl_client.c" -o "$output/ssl_client" \
    "$libraries/libssl.so" "$libraries/libcrypto.so" -Wl,--allow-shlib-undefined,--disable-new-dtags,-rpath=/opt/glibc,--dynamic-linker=/opt/glibc/ld.so
}

build_ssl_client
"$compiler" -std=gnu23 -O2 "$here/getent.c" -o "$output/getent"
gcc -std=gnu23 -O2 -Wall -Werror -shared -fPIC "$here/musl-search.c" -o "$output/musl-search.so"
