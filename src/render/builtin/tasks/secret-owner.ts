import { FilePlan, ApiPermission, TaskPlan } from '../../../core/plan';
import { plainScriptText } from '../script-text';

const SCRIPT: FilePlan = { name: 'secret-owner.sh', content: plainScriptText('secret-owner.sh') };

/** The cluster whose Jobs write a Secret. */
export interface SecretOwner {
  readonly system: string;
  readonly name: string;
}

/** Lets a task record its cluster in these Secrets, and read the records of other clusters. See secret-owner.sh. */
export function withSecretOwner(task: TaskPlan, { system, name }: SecretOwner, secretNames: string[]): TaskPlan {
  const { permissions = [] } = task;
  const earlierNames = permissions.filter(readsSecrets).flatMap(({ resourceNames }) => resourceNames!);
  const resourceNames = [...new Set([...earlierNames, ...secretNames])].sort();
  return {
    ...task,
    environment: { ...task.environment, SECRET_OWNER: `${system}.${name}` },
    files: [...task.files.filter((file) => file.name !== SCRIPT.name), SCRIPT],
    permissions: [
      ...permissions.filter((one) => !readsSecrets(one)),
      // a rule without names would allow all Secrets
      ...(resourceNames.length > 0 ? [{ apiGroup: '', resource: 'secrets', verbs: ['get'], resourceNames }] : []),
    ],
  };
}

function readsSecrets({ resource, verbs, resourceNames }: ApiPermission): boolean {
  return resource === 'secrets' && verbs.join() === 'get' && resourceNames !== undefined;
}
