# shellcheck shell=bash
# The common part of the tasks for topics, users and logins, which read long lists and may call hundreds of tools.
#
# Environment: LISTS_DIR (/etc/task/lists), KAFKACTL (unset); the other variables as in task.sh and kafka-member.sh.
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=kafka-task.sh
. "$here/kafka-task.sh"
if [ -n "${KAFKACTL:-}" ]; then
  # shellcheck source=kafkactl.sh
  . "$here/kafkactl.sh"
fi

# Three JVMs fit into the memory of the container.
parallel_calls=$(nproc)
if ((parallel_calls > 3)); then
  parallel_calls=3
fi
# The calls may share one CPU limit.
call_seconds=$((${TOOL_SECONDS:-60} * parallel_calls))

# read_list VARIABLE: prints the lines of a variable, or of the files that replace it if it is long.
read_list() {
  local file
  sed '/^$/d' <<< "${!1:-}"
  for file in "${LISTS_DIR:-/etc/task/lists}"/*/"$1"; do
    if [ -e "$file" ]; then
      cat "$file"
    fi
  done
}

# Prints the names of the users that have a SCRAM-SHA-512 login.
list_logins() {
  job_tool kafka-configs.sh --describe --entity-type users |
    sed -n "s/^SCRAM credential configs for user-principal '\(.*\)' are .*SCRAM-SHA-512=.*/\1/p"
}

# run_call CONFIGURATION DESCRIPTION TOOL ARGUMENT...: adds the output of a failed call to $work/failures.
run_call() {
  local output code=0
  # Log4j's simple logger prints errors too, and starts faster than the configured one.
  local -x LOG4J_LOGGER_CONTEXT_FACTORY=org.apache.logging.log4j.simple.SimpleLoggerContextFactory
  echo "$2"
  output=$(kafka_tool "$call_seconds" "$3" --bootstrap-server "$BOOTSTRAP" --command-config "$1" "${@:4}" 2>&1) ||
    code=$?
  case $code in
    0) return 0 ;;
    124 | 137 | 143) output="Timed out after $call_seconds s, or killed" ;;
  esac
  printf '%s\n' "failed ($code): $2" "$output" | tee -a "$work/failures" >&2
}

# run_calls FILE: runs calls in parallel, and fails if one has failed. Each line has the fields DESCRIPTION TOOL
# ARGUMENT..., separated by tabs. A rejected call stops no other. A timeout does, because all would wait as long.
run_calls() {
  local call configuration running=0
  : > "$work/failures"
  configuration=$(admin_configuration "$call_seconds")
  while IFS=$'\t' read -r -a call; do
    if ((running < parallel_calls)); then
      running=$((running + 1))
    else
      wait -n || true
    fi
    if superseded || grep -qE 'TimeoutException|Timed out' "$work/failures"; then
      break
    fi
    run_call "$configuration" "${call[@]}" &
  done < "$1"
  wait
  stop_if_superseded
  [ ! -s "$work/failures" ]
}
