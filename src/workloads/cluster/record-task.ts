import { sharedScriptFile } from './scripts';
import { ApiPermission, TaskKind, TaskPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { MIB } from '../../core/props/bytes';
import { plainScriptText } from '../../render/builtin/script-text';
import { OPENSSL_API_SCRIPT } from '../../render/builtin/tasks/replace-jobs';

interface RecordOptions extends Pick<TaskPlan, 'image' | 'runAsUser'> {
  /** The Service that leads to the Ready servers. */
  readonly serviceName: string;
  readonly configMapName: string;
  readonly initializeAgain?: string;
}

/** Returns the permissions with which a task writes the record. `create` can't be limited to names. */
export function recordPermissions(configMapName: string): ApiPermission[] {
  return [
    { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
    { apiGroup: '', resource: 'configmaps', verbs: ['patch'], resourceNames: [configMapName] },
  ];
}

/** Returns the task that records in a ConfigMap that a cluster has served. `image` has bash and openssl. */
export function recordTask({ serviceName, configMapName, initializeAgain, ...container }: RecordOptions): TaskPlan {
  return {
    ...container,
    name: 'record',
    kind: TaskKind.JOB,
    command: ['bash', '/etc/task/files/record.sh'],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      INITIALIZED_MAP: configMapName,
      SERVICE: serviceName,
      ...withoutUndefined({ INITIALIZE_AGAIN: initializeAgain }),
    },
    files: [
      ...['record.sh', 'initialized.sh'].map(sharedScriptFile),
      { name: 'task.sh', content: plainScriptText('task.sh') },
      OPENSSL_API_SCRIPT,
    ],
    permissions: [
      ...recordPermissions(configMapName),
      { apiGroup: 'discovery.k8s.io', resource: 'endpointslices', verbs: ['list'] },
    ],
    deniesIngress: true,
  };
}
