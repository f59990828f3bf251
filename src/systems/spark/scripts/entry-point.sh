# Continues with the entry point of the official image. The arguments are those that Spark gives a driver in cluster mode.
exec /opt/entrypoint.sh "$@"
