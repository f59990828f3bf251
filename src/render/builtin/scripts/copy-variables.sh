# Gives variables the value of another one, unless they have a value, before run.sh starts the command of a pod.
# RUN_COPIES: the names, separated by spaces: `NODE_RANK=PET_NODE_RANK`.
for copy in $RUN_COPIES; do
  eval "value=\${${copy%%=*}:-\$${copy#*=}}"
  [ -z "$value" ] || export "${copy%%=*}=$value"
done
