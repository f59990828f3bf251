# Starts the driver in client mode with the entry point of the official image. The arguments are those of spark-submit.
#
# EXECUTOR_POD: the manifest of the executors.
# POD_NAME: the name of this pod, which becomes the owner of the executors.
# SPARK_DRIVER_BIND_ADDRESS: its IP address. Executors connect to it and not to a Service, so they never reach another driver.
printf %s "$EXECUTOR_POD" >/tmp/executor.yaml || exit
host=$SPARK_DRIVER_BIND_ADDRESS
[[ $host != *:* ]] || host="[$host]"
exec /opt/entrypoint.sh driver --conf="spark.driver.host=$host" --conf="spark.kubernetes.driver.pod.name=$POD_NAME" \
  --conf=spark.kubernetes.executor.podTemplateFile=/tmp/executor.yaml "$@"
