# shellcheck shell=bash
# Functions for the scripts that run beside a member of any data system. The scripts source this file.
#
# Environment: HOSTNAME (pod name), HEADLESS (`service.namespace.svc`), PORTS (the ports on which the member listens, separated
# by blanks), MEMBER_DIR (a writable folder that exists as long as the pod), PROC (/proc).

: "${MEMBER_DIR:=/run/member}"
: "${PROC:=/proc}"

own_name() { echo "$HOSTNAME.$HEADLESS"; }

# Waits until the name of this member can be resolved. Otherwise the member would advertise a name that fails, and DNS resolvers
# would cache the failure (after such a race, a controller did not recover: strimzi-kafka-operator#12760).
wait_for_own_name() {
  local deadline=$((SECONDS + ${NAME_WAIT_SECONDS:-120}))
  until getent hosts "$(own_name)" >/dev/null; do
    ((SECONDS < deadline)) || return 1
    sleep 1
  done
}

# Prints the start time of process 1 in clock ticks since boot. It differs for every start of the container, and exec does not change it.
# Field 22 of /proc/1/stat (proc(5)), counted after the last `)`, because a process may have spaces in its name.
process_start() {
  local line fields
  line=$(<"$PROC/1/stat")
  read -r -a fields <<<"${line##*) }"
  echo "${fields[19]}"
}

# mark NAME: sets a mark for the current process. $MEMBER_DIR remains when the container restarts, but the mark becomes invalid.
mark() { process_start >"$MEMBER_DIR/$1"; }
marked() { [ "$(cat "$MEMBER_DIR/$1" 2>/dev/null)" = "$(process_start)" ]; }

# Succeeds if a socket listens on each of $PORTS. The function reads the kernel's table (state 0A = LISTEN).
listening() {
  local port hex
  for port in $PORTS; do
    printf -v hex %04X "$port"
    grep -qsE "^ *[0-9]+: [0-9A-F]+:$hex [0-9A-F]+:0000 0A " "$PROC/net/tcp6" "$PROC/net/tcp" || return 1
  done
}

# pem_store FOLDER FILE: writes key and certificate chain into one PEM file, which Java programs can use as a key store.
# The file is replaced atomically, and only its owner can read it.
pem_store() {
  (
    umask 077
    cat "$1/tls.key" "$1/tls.crt" >"$2.new.$$"
    mv "$2.new.$$" "$2"
  )
}
