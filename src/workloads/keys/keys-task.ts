import { RandomValue } from './random-value';
import { ABANDONED_VARIABLE } from '../../core/manifests/generated-keys';
import { FilePlan, TaskKind, TaskPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { NOBODY_UID } from '../../render/builtin/pods/pod-security';
import { plainScriptText } from '../../render/builtin/script-text';
import { OPENSSL_API_SCRIPT, withSslClient } from '../../render/builtin/tasks/replace-jobs';
import { withSecretOwner } from '../../render/builtin/tasks/secret-owner';
import { JobsOnlyPlan } from '../jobs-only-plan';

/** A database in which the Job records the fingerprints of its keys. */
export interface KeyRecord {
  /** An image with bash, openssl and the database's client. */
  readonly image: string;
  readonly runAsUser: number;
  readonly script: FilePlan;
  /** The entry in the script's variable `DATABASES`. */
  readonly entry: string;
}

export const KEYS_TASK = 'generate';

const SCRIPT = 'generate-keys.sh';
/** Its exit code if only a person can help. */
const EXIT_REFUSED = 70;

/** Returns the task that adds the missing keys to the Secret with the plan's name. */
export function keysTask(
  plan: JobsOnlyPlan,
  keys: Record<string, RandomValue>,
  abandoned: string[],
  records: KeyRecord[],
): TaskPlan {
  const [record] = records;
  const configMapName = `${plan.name}-fingerprints`;
  const formats = Object.entries(keys).map(([key, value]) => `${key}=${value._format}`);
  const task: TaskPlan = {
    name: KEYS_TASK,
    kind: TaskKind.JOB,
    image: record?.image ?? plan.scriptImage,
    runAsUser: record?.runAsUser ?? NOBODY_UID,
    command: ['bash', `/etc/task/files/${SCRIPT}`],
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: {
      SECRET: plan.name,
      KEYS: formats.sort().join(' '),
      RECORD_MAP: configMapName,
      ...(abandoned.length > 0 && { [ABANDONED_VARIABLE]: abandoned.join(' ') }),
      ...(record && { DATABASES: records.map(({ entry }) => entry).join(' ') }),
    },
    files: [
      { name: SCRIPT, content: plainScriptText(SCRIPT) },
      ...(record ? [OPENSSL_API_SCRIPT, record.script] : [withSslClient(OPENSSL_API_SCRIPT)]),
    ],
    permissions: [
      // `create` can't be limited to names, but it does not allow reading or changing objects
      { apiGroup: '', resource: 'secrets', verbs: ['create'] },
      { apiGroup: '', resource: 'secrets', verbs: ['patch'], resourceNames: [plan.name] },
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['get', 'patch'], resourceNames: [configMapName] },
    ],
    createdSecrets: [plan.name],
    fatalExitCodes: [EXIT_REFUSED],
    deniesIngress: true,
  };
  return withSecretOwner(task, plan, [plan.name]);
}
