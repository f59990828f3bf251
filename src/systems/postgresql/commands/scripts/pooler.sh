# shellcheck shell=bash
# Prints `unreachable HOST` for each argument whose port 5432 does not answer. A request for TLS needs no login.

request_tls() {
  exec 3<> "/dev/tcp/$1/5432" || return
  printf '\x00\x00\x00\x08\x04\xd2\x16\x2f' >&3
  read -r -n 1 <&3
}
export -f request_tls

for host in "$@"; do
  # shellcheck disable=SC2016 # the inner shell expands it
  if ! timeout 10 bash -c 'request_tls "$1"' - "$host" 2> /dev/null; then
    echo "unreachable $host"
  fi
done
