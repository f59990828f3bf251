/*
 * A TaskManager that restarts in its pod keeps its address, to which the JobManager still sends heartbeats. If both
 * connect at the same moment, the JobManager answers on a connection that the TaskManager has stopped reading. The
 * TaskManager then can't register, and exits after five minutes. So each process must send only on the connections that
 * it opened. Flink has no setting for that, but Pekko, its RPC library, reads a system property.
 * With Flink 2.3.0 as plain processes, 3 of 20 restarts stalled without the property, 3 of 41 with it only in the
 * TaskManagers, and none of 127 with it in all processes. Pekko's warning names it without `classic`, which has no
 * effect.
 */

const NO_PASSIVE_CONNECTIONS = '-Dpekko.remote.classic.use-passive-connections=off';

/** Returns the JVM option for built-in objects. Flink puts it before those of `env.java.opts.all`. */
export function rpcSettings(config: Record<string, string> = {}): Record<string, string> {
  return withOption(config, 'env.java.default-opts.all');
}

/**
 * Returns the JVM option for the operator's standalone mode. In its native mode, no TaskManager restarts in its pod.
 * `env.java.default-opts.all` would replace the options for Java 17 in the operator's default configuration.
 */
export function standaloneRpcSettings(config: Record<string, string> = {}): Record<string, string> {
  return {
    ...withOption(config, 'env.java.default-opts.jobmanager'),
    ...withOption(config, 'env.java.default-opts.taskmanager'),
  };
}

function withOption(config: Record<string, string>, key: string): Record<string, string> {
  return { [key]: config[key] ? `${NO_PASSIVE_CONNECTIONS} ${config[key]}` : NO_PASSIVE_CONNECTIONS };
}
