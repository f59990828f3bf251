# shellcheck shell=bash
# shellcheck disable=SC2034 # read by the scripts that source this file
# Names and functions for all scripts in a Valkey pod. They need only bash and the programs of debian:slim.
#
# Environment: REPLICAS (the number of pods), HEADLESS (`service.namespace.svc`), REDISCLI_AUTH (the password of the user `default`, which the
# command line client reads), FILES, TLS, DATA and RUN (folders; RUN is in memory, and shared by the containers of the pod).

: "${FILES:=/etc/valkey}" "${TLS:=/etc/tls}" "${DATA:=/data}" "${RUN:=/tmp}"

# The file's time is the last moment at which the data on this volume was up to date. It is lost together with the data.
SOCKET=$RUN/valkey.sock CURRENT=$DATA/appendonlydir/current

# A line of INFO that shows that this process has led or copied the data since it started.
HAS_COPY='role:master|master_link_status:up|master_link_down_since_seconds:[0-9]+'

# Redis' images have the same programs under another name.
type valkey-cli &>/dev/null && PROGRAM=valkey || PROGRAM=redis

# `hostname -f` fails now and then, because the kubelet writes /etc/hosts again whenever a container of the pod starts.
ME=$HOSTNAME.$HEADLESS DOMAIN=$(sed -n 's/^search.* svc\.\([^ ]*\).*/\1/p' /etc/resolv.conf)
member() { echo "${HOSTNAME%-*}-$1.$HEADLESS"; }
peers() { for ((i = 0; i < REPLICAS; i++)); do member $i; done | grep -vxF "$ME"; }

# Servers and Sentinels do nothing else while they resolve a name. So each name needs one query, which waits for one second at most.
export LOCALDOMAIN=$DOMAIN RES_OPTIONS='timeout:1 attempts:1'

# here COMMAND...: sends a command to the server of this pod. ask HOST PORT COMMAND...: to any server or Sentinel. Both print nothing without an answer.
cli() { timeout 3 "$PROGRAM-cli" "$@" 2>/dev/null | tr -d '\r'; }
here() { cli -s "$SOCKET" "$@"; }
ask() { cli --tls --cacert "$TLS/ca.crt" -h "$1" -p "$2" "${@:3}"; }

# has PATTERN: whether $info has such a line.
has() { grep -qxE "$1" <<<"$info"; }

# Compares the data of the servers that answer. Offsets are not stored in the append-only file, so the time of $CURRENT stands for the data: 0 for
# none, and $LIVE for a server that has kept running. Each server shows its time in cluster-node-timeout, which is unused without cluster mode.
# Sets $mine and $best (times), $newest (the server with the best), $answers and $copies (the numbers of servers, and of those with data).
LIVE=9999999999
survey() {
  mine=$(stat -c %Y "$CURRENT" 2>/dev/null || echo 0); best=$mine newest=$ME answers=1 copies=$((mine > 0))
  for host in $(peers); do
    time=$(ask "$host" 6379 config get cluster-node-timeout | sed -n 2p)
    [ -n "$time" ] && info=$(ask "$host" 6379 info replication) && has 'role:.*' || continue
    ! has "$HAS_COPY|master_sync_in_progress:1" || time=$LIVE
    ((++answers, copies += time > 0, time <= best)) || best=$time newest=$host
  done
}

# Sentinel never promotes a server with the priority 0, with which each starts. It gets another one when it has copied the primary, or here, when
# its volume is known to be the newest: writes need a majority, so every majority of volumes contains the last ones.
nominate() { ((best > 0 && best < LIVE && (answers == REPLICAS || copies > REPLICAS / 2))) && ask "$newest" 6379 config set replica-priority 200 >/dev/null; }

digest() { printf %s "$1" | sha256sum | cut -c-64; }

# acl [RULES]: prints the ACL file, in which RULES replace those of each user. The password of a user is derived from its name and the
# administrator's password, as in passwords.sh. A new user therefore needs no new mount, which would restart the pod.
acl() {
  echo "user default on #$(digest "$REDISCLI_AUTH") ~* &* +@all"
  while read -r name rules; do echo "user $name on #$(digest "$(digest "$name:$REDISCLI_AUTH")") ${1:-$rules}"; done <"$FILES/users"
}

# supervise FILE...: runs the function `start`, and runs it again when a file has changed. A restart of the container would make the pod
# not Ready, and all pods get a renewed certificate at about the same time.
supervise() {
  while seen=$(cat "$@" | sha256sum); do
    start & process=$!
    while [ "$(cat "$@" | sha256sum)" = "$seen" ]; do sleep 5 & wait -n; kill -0 "$process" || exit 1; done
    kill "$process"; wait "$process"
  done
}
