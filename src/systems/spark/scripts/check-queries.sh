# shellcheck shell=bash
# Refuses to start if a query without a name has run. Spark gives it a new folder at each start, which is named with a UUID.
#
# CHECKPOINT_LISTING: the arguments with which Hadoop's shell lists the checkpoints, one on each line.
trap 'exit 143' TERM
mapfile -t listing <<< "$CHECKPOINT_LISTING"
# Unlike Spark, Hadoop's shell fails without this file. One of the image comes first.
mkdir -p /tmp/.hadoop && echo '<configuration/>' > /tmp/.hadoop/core-site.xml
jars="${HADOOP_CONF_DIR:+$HADOOP_CONF_DIR:}${SPARK_HOME:-/opt/spark}/jars/*:$SPARK_EXTRA_CLASSPATH:$SPARK_DIST_CLASSPATH:/tmp/.hadoop"
found=$(timeout 60 "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx256m -XX:TieredStopAtLevel=1 -cp "$jars" org.apache.hadoop.fs.FsShell "${listing[@]}" 2>&1) ||
  [[ $found == *'No such file or directory'* && $found == *"${listing[-1]}"* ]] ||
  printf '%s\n' "$found" 'could not look for the checkpoints of unnamed queries' >&2
mapfile -t unnamed < <(grep -E '^[a-z0-9]+:/.*/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' <<< "$found")
if ((${#unnamed[@]} > 0)); then
  printf '%s\n' 'error: these checkpoints are of queries without a name, so this start would reset their state and skip records:' "${unnamed[@]:0:20}" \
    "Give each query a queryName. To keep its state, rename its newest folder to that name. Delete the other folders of this list. Or accept the risk 'unnamed query'." >&2
  exit 1
fi
