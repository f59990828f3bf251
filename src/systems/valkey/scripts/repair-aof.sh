#!/usr/bin/env bash
# Repairs the damage that a full volume leaves in the append-only file (AOF), and then runs server.sh.
#
# After a short write, the server truncates the file but keeps its position in it (flushAppendOnlyFile in aof.c). When there is space again, it
# continues after a gap of zero bytes. It can't load such a file at its next start, and `valkey-check-aof --fix` would drop all later writes.
#
# Guarantees:
# - Only zero bytes between two commands are removed. Any other damage stays, and the server reports it.
# - The file is replaced when its copy is complete and on the disk.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

# server.sh deletes files with such a name.
COPY=$DATA/temp-rewriteaof-repair.aof

# first_error FILE: prints the offset of the first command that can't be read. The server is also the check tool, under that name.
first_error() {
  (exec -a "$PROGRAM-check-aof" "$PROGRAM-server" "$1") | sed -n 's/.*ok_up_to=\([0-9]*\),.* diff=[1-9].*/\1/p'
}

# count_zeros FILE OFFSET: prints the number of zero bytes from there on. Prints nothing if the file ends with them.
count_zeros() {
  local first_difference
  first_difference=$(LC_ALL=C cmp --ignore-initial="$2:0" "$1" /dev/zero 2> /dev/null | sed -n 's/.* differ: [a-z]* \([0-9]*\),.*/\1/p')
  if [ -n "$first_difference" ]; then
    echo $((first_difference - 1))
  fi
}

# begins_command FILE OFFSET: a command begins with the number of its words, and an annotation with a time.
begins_command() {
  tail --bytes="+$(($2 + 1))" "$1" | head --bytes=16 | head --lines=1 | grep -qaE '^(\*[0-9]+|#TS:[0-9]+).$'
}

# remove_first_gap FILE: fails if there is none.
remove_first_gap() {
  local file=$1 start zeros
  start=$(first_error "$file")
  [ -n "$start" ] || return 1
  zeros=$(count_zeros "$file" "$start")
  if ((zeros == 0)) || ! begins_command "$file" $((start + zeros)); then
    return 1
  fi
  echo "removing $zeros zero bytes at offset $start of $file: the volume was full"
  head --bytes="$start" "$file" > "$COPY" || return
  tail --bytes="+$((start + zeros + 1))" "$file" >> "$COPY" || return
  sync "$COPY" || return
  mv "$COPY" "$file" || return
  sync "${file%/*}"
}

trap 'exit 1' TERM
shopt -s nullglob
for file in "$DATA"/appendonlydir/*.incr.aof; do
  while remove_first_gap "$file"; do
    continue
  done
done
exec bash "${BASH_SOURCE%/*}/server.sh"
