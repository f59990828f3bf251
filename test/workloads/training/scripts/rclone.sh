#!/usr/bin/env bash
# A stand-in for rclone, with the buckets as folders below BUCKETS. The command in the file `fails` there fails.
set -eu

words=() list='' keeps=''
while (($#)); do
  case $1 in
    --files-from-raw) list=$2 && shift ;;
    --config | --log-level | --low-level-retries | --retries) shift ;;
    --ignore-existing) keeps=yes ;;
    --*) ;;
    :*) words+=("$BUCKETS/${1##*:}") ;;
    *) words+=("$1") ;;
  esac
  shift
done
command=${words[0]} source=${words[1]} target=${words[2]-}
if [[ -e $BUCKETS/fails && $command == "$(< "$BUCKETS/fails")" ]]; then
  exit 1
fi

list_files() {
  if [ -n "$list" ]; then
    cat "$list"
  elif [ -d "$source" ]; then
    find "$source" -type f -printf '%P\n'
  fi
}

case $command in
  rcat) mkdir -p "${source%/*}" && cat > "$source" ;;
  cat) cat "$source" ;;
  deletefile) rm "$source" ;;
  lsf) list_files | sed 's|/.*|/|' | sort -u ;;
  *)
    [[ $command != delete || ! -f $source ]] || exec rm "$source"
    while IFS= read -r file; do
      [ -f "$source/$file" ] || continue
      [ -z "$keeps" ] || [ ! -e "$target/$file" ] || continue
      [ "$command" = delete ] || install -D "$source/$file" "$target/$file"
      [ "$command" = copy ] || rm "$source/$file"
    done < <(list_files)
    ;;
esac
