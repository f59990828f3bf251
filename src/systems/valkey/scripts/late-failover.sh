# shellcheck shell=bash
# The functions with which sentinel.sh ends an outage that the Sentinels would never end.
#
# Sentinel promotes no replica that lost the primary more than ten times down-after-milliseconds before Sentinel itself noticed the failure
# (sentinelSelectReplica in sentinel.c). Such a replica may lack writes. But the rule also excludes every replica if the Sentinels notice late: after
# TILT mode, which slow DNS queries cause, or after their own restart. They then log `no-good-slave` for good.
#
# Guarantees:
# - Nothing happens while the primary answers this Sentinel, while another server acts as a primary, or while Sentinel's rule excludes no replica.
# - A replica is only offered to the Sentinels if no server can have newer data. They still elect it, and it accepts no write before that.
# - Otherwise the log names the servers that are missing.

# Sentinel's rule, as a multiple of down-after-milliseconds.
STALE_FACTOR=10

# info_field INFO NAME
info_field() {
  [[ $'\n'$1 =~ $'\n'$2:([[:print:]]*) ]] && echo "${BASH_REMATCH[1]}"
}

# sentinel_field ANSWER NAME
sentinel_field() {
  [[ $'\n'$1 =~ $'\n'$2$'\n'([[:print:]]*) ]] && echo "${BASH_REMATCH[1]}"
}

# Whether this Sentinel gets no answer from the primary. Its flags would not show that in TILT mode. Sets `primary` and `stale_seconds`.
primary_is_silent() {
  local answer silence limit
  answer=$(ask_own_sentinel sentinel master primary)
  primary=$(sentinel_field "$answer" ip)
  silence=$(sentinel_field "$answer" last-ok-ping-reply)
  limit=$(sentinel_field "$answer" down-after-milliseconds)
  stale_seconds=$((STALE_FACTOR * limit / 1000))
  ((silence > limit))
}

# Whether the server of this pod is the primary, has restarted, and keeps its port closed (server.sh).
own_server_waits() {
  [ "$primary" = "$ME" ] && [ ! -e "$SOCKET" ]
}

# add_running_replica HOST: fails unless it has been without a primary for longer than Sentinel accepts.
add_running_replica() {
  local info offset down_seconds
  info=$(ask_server "$1" info replication)
  down_seconds=$(info_field "$info" master_link_down_since_seconds)
  if ((down_seconds <= stale_seconds)) || has_line "$info" master_sync_in_progress:1; then
    return 1
  fi
  running+=("$1")
  offset=$(info_field "$info" slave_repl_offset)
  if ((offset > best_offset)); then
    best_offset=$offset
    best=$1
  fi
}

# Sorts the servers. Fails if one of them acts as a primary, follows one, or can be promoted as it is. Sets:
#   running  the replicas that have kept running
#   best     the one of them with the most writes
#   volumes  the number of servers that have restarted with data
#   missing  the servers that don't answer
survey_servers() {
  local host time best_offset=-1
  running=()
  missing=()
  volumes=0
  for host in "$ME" $(peers); do
    if [ "$host" = "$ME" ] && own_server_waits; then
      time=$(volume_time)
    elif ! time=$(data_time "$host"); then
      missing+=("$host")
      continue
    fi
    if ((time == LIVE)); then
      add_running_replica "$host" || return 1
    elif ((time != NO_DATA)); then
      volumes=$((volumes + 1))
    fi
  done
  ((${#running[@]} > 0))
}

# Sentinel's rule does not apply to a replica that has left its primary. It refuses writes until the Sentinels have given it replicas.
offer_best_replica() {
  echo "late failover: offering $best to the Sentinels, because no server has newer data"
  ask_server "$best" replicaof no one > /dev/null
}

has_complete_volume() {
  local info
  info=$(ask_server "$1" info persistence)
  has_line "$info" aof_enabled:1 || return 1
  ! has_line "$info" 'aof_rewrite_(in_progress|scheduled):1|aof_last_(write|bgrewrite)_status:err'
}

# An offset can't be compared with a volume. After this restart all servers have only volumes, and continue as after a stop of all pods.
restart_running_replicas() {
  local host
  for host in "${running[@]}"; do
    if has_complete_volume "$host"; then
      echo "late failover: restarting $host, so that its volume can be compared with the others"
      ask_server "$host" shutdown > /dev/null
    else
      echo "late failover: the volume of $host lacks writes, because it is full or its append-only file is being rewritten"
    fi
  done
}

# includes_last_writes COPIES: writes need a majority of the servers, so every majority of the copies contains the last writes.
includes_last_writes() {
  is_majority "$1" || ((${#missing[@]} == 0))
}

resume_failover() {
  if is_majority "${#running[@]}" || ((${#missing[@]} == 0 && volumes == 0)); then
    offer_best_replica
  elif own_server_waits && includes_last_writes $((${#running[@]} + volumes)); then
    restart_running_replicas
  elif ((${#missing[@]} > 0)); then
    echo "late failover: waiting for ${missing[*]}, which may have newer data than $best"
  fi
}

watch_for_late_failover() {
  while sleep 5; do
    if primary_is_silent && survey_servers; then
      resume_failover
    fi
  done
}
