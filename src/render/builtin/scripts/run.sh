# Runs the command of a pod that ends when its work is complete, and corrects the exit code after SIGTERM.
# RUN_TEMPORARY_KIB: the size of /tmp above which the kubelet evicts the pod.
told=
trap 'told=yes; kill -TERM $! 2> /dev/null' TERM
"$@" &
[ -z "$told" ] || kill -TERM "$!"
wait "$!"
code=$?
# A signal ends the wait, not the command.
while kill -0 "$!" 2> /dev/null; do
  wait "$!"
  code=$?
done
if [ -n "$told" ]; then
  # With exit code 0 the pod would count as complete although there is work left.
  [ "$code" -ne 0 ] || code=143
  # Evictions are not counted as failures, so a pod that fills /tmp each time would run again without end. The exit code 122 is counted.
  if [ -n "$RUN_TEMPORARY_KIB" ]; then
    limit=$RUN_TEMPORARY_KIB
    # The disk of the node may be full first. By default, the kubelet evicts pods if less than 15% is free. Then a pod counts if it uses over 5%.
    disk=$(df -Pk /tmp 2> /dev/null | { read -r _ && read -r _ size _ free _ && [ "$free" -lt $((size * 15 / 100)) ] && echo "$size"; })
    [ -z "$disk" ] || [ "$limit" -le $((disk / 20)) ] || limit=$((disk / 20))
    used=$(du -sk /tmp 2> /dev/null)
    used=${used%%[!0-9]*}
    if [ "${used:-0}" -gt "$limit" ]; then
      echo "/tmp contains $used KiB, which is too much for temporaryStorage or for the disk of the node" >&2
      code=122
    fi
  fi
fi
exit "$code"
