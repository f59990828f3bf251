import { FlinkVersion } from './flink-version';
import { FLINK_USER, haIdOf, jobIdOf, savepointRecord } from './identity';
import { REST, REST_PORT } from './ports';
import { script } from './scripts';
import { FlinkState } from './state';
import { Duty, TaskPlan, TaskWhen } from '../../core/plan';
import { SavepointRequest } from '../../workloads/stream/savepoint';
import { StreamRequest } from '../../workloads/stream/stream-application';

/** The exit code of the script if another attempt can't succeed. */
const REFUSED = 3;

/** Returns the Job that stops the processor with a savepoint, and stores the savepoint's path in a ConfigMap. */
export function savepointTask(
  request: StreamRequest,
  version: FlinkVersion,
  image: string,
  state: FlinkState,
  upgrade: SavepointRequest,
): TaskPlan {
  const { name, namespaceName } = request;
  const record = savepointRecord(name, upgrade.name);
  return {
    name: 'savepoint',
    when: TaskWhen.ONCE,
    duty: Duty.STOP,
    image,
    command: ['bash', '/etc/task/files/savepoint.sh'],
    user: FLINK_USER,
    memoryBytes: 64 * 1024 * 1024,
    cpuMillis: 50,
    environment: {
      ...(version._knownNames && { JOB_ID: jobIdOf(haIdOf(request)) }),
      NAMESPACE: namespaceName,
      RECORD: record,
      REST: `http://${name}-rest.${namespaceName}.svc:${REST}`,
      TARGET: `${state.root}/savepoints/${upgrade.name}`,
    },
    leaves: [record],
    files: ['record.sh', 'savepoint.sh'].map(script),
    // `create` can't be limited to names
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [record] },
    ],
    fatalExitCodes: [REFUSED],
    uses: [REST_PORT],
  };
}
