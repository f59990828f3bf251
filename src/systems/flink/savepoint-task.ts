import { FlinkVersion } from './flink-version';
import { FLINK_USER, haClusterId, deriveJobId, savepointRecordName } from './identity';
import { REST_API_PORT, REST_PORT_NAME } from './ports';
import { strippedScript } from './scripts';
import { FlinkStateStore } from './state';
import { Duty, TaskPlan, TaskKind } from '../../core/plan';
import { SavepointRequest } from '../../workloads/stream/savepoint';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** The exit code of the script if another attempt can't succeed. */
const REFUSED_EXIT_CODE = 3;

/**
 * Returns the Job that stops the processor with a savepoint, and stores the savepoint's path in a ConfigMap. Its script
 * must fetch the result of the request: until then, the leader stays for up to `rest.async.store-duration`, 5 minutes
 * (FLINK-10309). `web.cancel.enable: false` doesn't prevent that request.
 */
export function savepointTask(
  request: StreamRequest,
  version: FlinkVersion,
  image: string,
  state: FlinkStateStore,
  upgrade: SavepointRequest,
): TaskPlan {
  const { name, namespaceName } = request;
  const record = savepointRecordName(name, upgrade.name);
  return {
    name: 'savepoint',
    kind: TaskKind.JOB,
    duty: Duty.STOP,
    image,
    command: ['bash', '/etc/task/files/savepoint.sh'],
    runAsUser: FLINK_USER,
    memoryBytes: 64 * 1024 * 1024,
    cpuMillis: 50,
    environment: {
      ...(version._hasKnownConfigMapNames && { JOB_ID: deriveJobId(haClusterId(request)) }),
      NAMESPACE: namespaceName,
      RECORD: record,
      REST: `http://${name}-rest.${namespaceName}.svc:${REST_API_PORT}`,
      TARGET: `${state.rootUri}/savepoints/${upgrade.name}`,
    },
    createdConfigMaps: [record],
    files: ['record.sh', 'savepoint.sh'].map(strippedScript),
    // `create` can't be limited to names
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [record] },
    ],
    fatalExitCodes: [REFUSED_EXIT_CODE],
    uses: [REST_PORT_NAME],
  };
}
