# shellcheck shell=bash
# shellcheck disable=SC2034 # read by the scripts that source this file
# Names and functions for all scripts in a Valkey pod. They need only bash and the programs of debian:slim.
#
# The scripts change under running pods when the library is upgraded. They must work with the variables and mounts of the former pod template,
# and beside servers that the former scripts started.
#
# Environment:
#   REPLICAS       the number of pods
#   HEADLESS       the headless Service, as `service.namespace.svc`
#   REDISCLI_AUTH  the password of the user `default`, which the command line client reads
#   FILES, TLS, DATA, PASSWORDS, RUN  folders; RUN is in memory, and shared by the containers of the pod
#   KEPT           a folder on the node's disk that lasts as long as the pod
#
# The probes and the loops of an idle pod run this code all the time, so the functions that they call start as few programs as they can.

: "${FILES:=/etc/valkey}"
: "${TLS:=/etc/tls}"
: "${DATA:=/data}"
: "${PASSWORDS:=/etc/passwords}"
: "${RUN:=/tmp}"
: "${KEPT:=/var/kept}"

SERVER_PORT=6379
PROXY_PORT=6380
SENTINEL_PORT=26379
PLAIN_PROXY_PORT=6382
SOCKET=$RUN/valkey.sock
SENTINEL_SOCKET=$RUN/sentinel.sock

# A Sentinel that is connected to a server has had a reply within this time.
REPLY_MILLISECONDS=2000

# Exists when the running server has been Ready once.
JOINED=$RUN/joined

# The file's time is the last moment at which the data on this volume was up to date. It is lost together with the data.
CURRENT=$DATA/appendonlydir/current

# Redis' images have the same programs under another name.
PROGRAM=redis
if type valkey-cli &> /dev/null; then
  PROGRAM=valkey
fi

# `hostname -f` fails now and then, because the kubelet writes /etc/hosts again whenever a container of the pod starts.
ME=$HOSTNAME.$HEADLESS
[[ $(< /etc/resolv.conf) =~ \ svc\.([^[:space:]]+) ]]
DOMAIN=${BASH_REMATCH[1]}

# Servers and Sentinels do nothing else while they resolve a name. So each name needs one query, which waits for one second at most.
# With a lower `ndots` in the pod, the first query would be for the name without the domain, which the cluster's DNS passes on to other servers.
export LOCALDOMAIN=$DOMAIN
export RES_OPTIONS='timeout:1 attempts:1 ndots:5'

# own_settings NAME: prints a file as the pod first read it, so that a held pod gets no later settings. Prints that of the ConfigMap if there is no copy.
own_settings() {
  local new
  if [[ -d $KEPT && ! -s $KEPT/$1 ]] && new=$(mktemp -p "$KEPT"); then
    cat "$FILES/$1" > "$new" && mv "$new" "$KEPT/$1"
  fi
  if [ -s "$KEPT/$1" ]; then
    cat "$KEPT/$1"
  else
    cat "$FILES/$1"
  fi
}

# member ORDINAL: prints the host name of a pod.
member() {
  echo "${HOSTNAME%-*}-$1.$HEADLESS"
}

# Prints the host names of the other pods.
peers() {
  local ordinal
  for ((ordinal = 0; ordinal < REPLICAS; ordinal++)); do
    member "$ordinal"
  done | grep -vxF "$ME"
}

# The following functions send a command and print the answer. Without an answer they print nothing.
cli() {
  local answer
  answer=$(timeout 3 "$PROGRAM-cli" "$@" 2> /dev/null)
  [ -z "$answer" ] || printf '%s\n' "${answer//$'\r'/}"
}

# ask_own_server COMMAND...
ask_own_server() {
  cli -s "$SOCKET" "$@"
}

# ask_own_sentinel COMMAND...
ask_own_sentinel() {
  cli -s "$SENTINEL_SOCKET" "$@"
}

# ask HOST PORT COMMAND...
ask() {
  cli --tls --cacert "$TLS/ca.crt" -h "$1" -p "$2" "${@:3}"
}

# ask_server HOST COMMAND...
ask_server() {
  ask "$1" "$SERVER_PORT" "${@:2}"
}

# ask_sentinel HOST SUBCOMMAND: about the primary.
ask_sentinel() {
  ask "$1" "$SENTINEL_PORT" sentinel "$2" primary
}

# has_line TEXT PATTERN: a dot in the pattern also matches the end of a line.
has_line() {
  [[ $'\n'$1$'\n' =~ $'\n'($2)$'\n' ]]
}

# known_replicas HOST: prints what the Sentinel of that pod knows, in one line for each replica.
known_replicas() {
  ask_sentinel "$1" replicas | tr '\n' ' ' | sed 's/ name / \nname /g'
}

# is_connected KNOWN_REPLICAS HOST: whether that Sentinel can promote or redirect the replica. It sends a ping each second.
# While it connects to the former address of a pod, which it gives up only after 15 s, the flags may still look healthy.
is_connected() {
  local replica reply_age
  replica=$(grep "^name $2:$SERVER_PORT " <<< "$1")
  reply_age=$(sed -n 's/.* last-ok-ping-reply \([0-9]*\) .*/\1/p' <<< "$replica")
  has_line "$replica" '.* runid \S+ flags slave .*' && ((reply_age < REPLY_MILLISECONDS))
}

# has_copy INFO: whether the process has been the primary, or has copied it, since it started.
has_copy() {
  has_line "$1" 'role:master|master_link_status:up|master_link_down_since_seconds:[0-9]+'
}

is_majority() {
  (($1 > REPLICAS / 2))
}

digest() {
  printf %s "$1" | sha256sum | cut -c-64
}

# password_hash USER: prints the SHA-256 of the user's password. Fails if the user's Secret or its key is missing.
# A user with `passwordSecret` has a folder in $PASSWORDS. Other passwords are derived as in users.sh, so that a new user needs no new mount,
# which would restart the pod.
password_hash() {
  local folder=$PASSWORDS/$1
  if [ ! -d "$folder" ]; then
    digest "$(digest "$1:$REDISCLI_AUTH")"
  elif [ -s "$folder/password" ]; then
    sha256sum < "$folder/password" | cut -c-64
  else
    return 1
  fi
}

# Prints the hashes of the passwords that also log in without a user name, each after a space. Valkey treats such a login as the user `default`.
password_only_hashes() {
  local name hash
  [ -e "$FILES/password-only" ] || return 0
  while read -r name; do
    if hash=$(password_hash "$name"); then
      printf ' #%s' "$hash"
    fi
  done < "$FILES/password-only"
}

# acl RULES: prints the ACL file. Unless they are empty, RULES replace those of each user. A user without a password is omitted.
acl() {
  local name rules hash further_passwords=''
  if [ -z "$1" ]; then
    further_passwords=$(password_only_hashes)
  fi
  echo "user default on #$(digest "$REDISCLI_AUTH")$further_passwords ~* &* +@all"
  while read -r name rules; do
    if hash=$(password_hash "$name"); then
      echo "user $name on #$hash ${1:-$rules}"
    else
      echo "the user $name can't log in: its passwordSecret does not exist, or has no key password" >&2
    fi
  done < "$FILES/users"
}

# Prints a text that changes with the users, their passwords and the certificate.
credentials_version() {
  sha256sum "$FILES/users" "$FILES/password-only" "$TLS"/* "$PASSWORDS"/*/password 2> /dev/null
}

# supervise START VERSION: runs the function START, and runs it again when the output of the function VERSION changes. Ends the script if the
# process ends. A restart of the container would make the pod not Ready, and all pods get a renewed certificate at about the same time.
supervise() {
  local start=$1 version=$2 started_with process
  while true; do
    started_with=$("$version")
    "$start" &
    process=$!
    while [ "$("$version")" = "$started_with" ]; do
      # In the background, so that a signal or the end of the process interrupts the wait.
      sleep 5 &
      wait -n
      kill -0 "$process" || exit 1
    done
    kill "$process"
    wait "$process"
  done
}

# The choice of the newest server.
#
# The append-only file stores no replication offset, so a restarted server can't tell how much of the data it has. The data's time stands for it:
#   $NO_DATA   the server is empty
#   a time     the server has restarted with a volume that was up to date at that time ($CURRENT), in seconds since 1970
#   $LIVE      the server has kept running, so it is newer than every volume
# Each server publishes the time of its volume in the setting cluster-node-timeout, which is unused without cluster mode.
NO_DATA=0
LIVE=9999999999

volume_time() {
  stat -c %Y "$CURRENT" 2> /dev/null || echo "$NO_DATA"
}

# data_time HOST: prints the time of another server's data. Fails if the server does not answer.
data_time() {
  local published info
  published=$(ask_server "$1" config get cluster-node-timeout | sed -n 2p)
  [ -n "$published" ] || return 1
  # After a restart, the name may still resolve to an address that another pod has now. An empty server must not answer for one with data.
  [ "$(ask_server "$1" config get replica-announce-ip | sed -n 2p)" = "$1" ] || return 1
  info=$(ask_server "$1" info replication)
  has_line "$info" 'role:.*' || return 1
  if has_copy "$info" || has_line "$info" master_sync_in_progress:1; then
    echo "$LIVE"
  else
    echo "$published"
  fi
}

# Compares the data of this server with that of the others that answer. Sets:
#   own_time                  the time of this server's volume
#   newest_host, newest_time  the server with the newest data; this one among equals
#   answering, with_data      the number of servers that answer, and of those with data; both include this one
compare_servers() {
  local host time
  own_time=$(volume_time)
  newest_host=$ME
  newest_time=$own_time
  answering=1
  with_data=0
  if ((own_time != NO_DATA)); then
    with_data=1
  fi
  for host in $(peers); do
    time=$(data_time "$host") || continue
    answering=$((answering + 1))
    if ((time != NO_DATA)); then
      with_data=$((with_data + 1))
    fi
    if ((time > newest_time)); then
      newest_host=$host
      newest_time=$time
    fi
  done
}

# After compare_servers: lets the Sentinels promote the server with the newest volume, if no missing server can have a newer one.
# Each server starts with the priority 0, which Sentinel never promotes. A server that has copied the primary has a priority already (ready.sh).
nominate_newest() {
  if ((newest_time == NO_DATA || newest_time == LIVE)); then
    return
  fi
  # Writes need a majority of the servers, so every majority of the volumes contains the last writes.
  if ((answering == REPLICAS)) || is_majority "$with_data"; then
    ask_server "$newest_host" config set replica-priority 200 > /dev/null
  fi
}
