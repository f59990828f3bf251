/*
 * Names, ports and paths that can't change after a release (docs/reference/identity.md).
 *
 * Stored names:
 * - The objects of a single run begin with `<id>-<run>`. All runs share the ServiceAccounts `<id>-driver` and
 *   `<id>-executor`.
 * - A stream's checkpoints are in `<store>/<ns>/<id>/checkpoints/<query name>`, or on a volume below `/checkpoints`.
 * - The PVCs that the library creates are `<id>-state`, `<id>-data` and `<id>-event-logs`. Other shared volumes are
 *   mounted at `/data/<claim>`, `/event-logs` or their `mountAt`.
 * - In Kafka, the user and the consumer group are `<id>`.
 */

export const DRIVER = 'driver';
export const EXECUTOR = 'executor';
/** The user `spark` of the official image. */
export const SPARK_USER = 185;

/** The defaults of Spark's own submission client for Kubernetes. */
export const RPC_PORT = 7078;
export const BLOCKS_PORT = 7079;
export const UI_PORT = 4040;
/** The name of the port with the web UI and the metrics. */
export const UI_PORT_NAME = 'ui';

/** The setting with the folder in which each named query has its checkpoint. */
export const CHECKPOINT_LOCATION = 'spark.sql.streaming.checkpointLocation';
/** The mount path of a shared volume with checkpoints. */
export const CHECKPOINTS_PATH = '/checkpoints';
/** The mount path of a shared volume with event logs. */
export const EVENT_LOGS_PATH = '/event-logs';

/** Returns the folder of a stream processor's checkpoints in a store. */
export function checkpointFolder(namespaceName: string, name: string): string {
  return `${namespaceName}/${name}/checkpoints`;
}
