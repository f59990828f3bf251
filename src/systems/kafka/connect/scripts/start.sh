#!/usr/bin/env bash
# Starts a worker of Kafka Connect: downloads its plugins, completes its settings, and executes Java.
#
# Guarantees:
# - Only a download with the declared checksum is unpacked. A plugin is complete or absent, and a restarted container downloads nothing again.
# - Other workers reach this one at the address of its pod.
# - Java becomes process 1 and gets the SIGTERM with which the worker hands over its tasks. renew.sh runs beside it.
#
# Environment: POD_IP; PLUGINS (a line `SHA256 URL` for each plugin); WORKER_OPTS (options of Java that tools in the container must not get);
# WORK_DIR (/var/lib/kafka-connect), KAFKA_HOME (/opt/kafka), REST_PORT (8083).
# Files beside this script: worker.properties, log4j2.yaml.
set -euo pipefail

files=$(dirname "${BASH_SOURCE[0]}")
: "${WORK_DIR:=/var/lib/kafka-connect}"
: "${KAFKA_HOME:=/opt/kafka}"
: "${REST_PORT:=8083}"

refuse() {
  echo "refused: $*" >&2
  exit 1
}

# unpack URL FILE FOLDER
unpack() {
  case $1 in
    *.jar) mv "$2" "$3/${1##*/}" ;;
    *.zip) unzip -q "$2" -d "$3" ;;
    *) tar -xzf "$2" -C "$3" ;;
  esac
}

install_plugin() {
  local expected=$1 url=$2 download=$WORK_DIR/download unpacked=$WORK_DIR/unpacked found
  rm -rf "$download" "$unpacked"
  wget -q -T 60 -O "$download" "$url" || refuse "$url can't be downloaded. Allow the pods to connect to it, or put the plugin into an image."
  found=$(sha256sum "$download" | cut -d ' ' -f 1)
  [ "$found" = "$expected" ] || refuse "$url has the checksum $found, but $expected is declared. Find out why the file differs before you change sha256."
  mkdir "$unpacked"
  unpack "$url" "$download" "$unpacked"
  mv "$unpacked" "$WORK_DIR/plugins/$expected"
  rm -f "$download"
  echo "installed $url"
}

install_plugins() {
  local checksum url
  mkdir -p "$WORK_DIR/plugins"
  while read -r checksum url; do
    if [ -n "$url" ] && [ ! -d "$WORK_DIR/plugins/$checksum" ]; then
      install_plugin "$checksum" "$url"
    fi
  done <<< "${PLUGINS:-}"
}

write_settings() {
  local host=$POD_IP plugins=$WORK_DIR/plugins
  if [[ $host == *:* ]]; then
    host="[$host]"
  fi
  if [ -d "$KAFKA_HOME/plugins" ]; then
    plugins+=,$KAFKA_HOME/plugins
  fi
  {
    cat "$files/worker.properties"
    echo "listeners=http://$host:$REST_PORT"
    echo "plugin.path=$plugins"
  } > "$WORK_DIR/worker.properties"
}

trap 'exit 143' TERM # process 1 ignores a signal that it does not handle
install_plugins
write_settings
bash "$files/renew.sh" $$ &

export LOG_DIR=/tmp
export KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=$files/log4j2.yaml
# If this is unset, the launcher opens a JMX agent on a random port.
export KAFKA_JMX_OPTS=${KAFKA_JMX_OPTS:- }
export KAFKA_OPTS="${KAFKA_OPTS:-} ${WORKER_OPTS:-}"
exec "$KAFKA_HOME/bin/kafka-run-class.sh" org.apache.kafka.connect.cli.ConnectDistributed "$WORK_DIR/worker.properties"
