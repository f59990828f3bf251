import { MOUNT_LIMIT } from './mounts';
import { checkPoolerSettings } from './pooler-settings';
import { checkServerSettings } from './server-settings';
import { InvalidValue, Problem, refuse } from '../../../../core/guarantees/message';
import { WorkloadPlan } from '../../../../core/plan';
import { hasBuildTag } from '../../../../core/props/image';
import { refusePodFields, variableNames } from '../../../../core/props/pod';
import { hasUndeployedValue } from '../../../../core/props/tokens';
import { majorOf } from '../../../../core/props/version';
import { shortenNameRemedy } from '../../../../render/builtin/names';
import { checkExposures } from '../../../../render/builtin/networking/exposed-service';
import { checkMountLimit } from '../../../../render/builtin/volumes/pod-mounts';
import { SYSTEM } from '../../identity';

/** validateName in internal/webhook/v1/cluster_webhook.go */
const MAX_NAME_LENGTH = 50;

/**
 * Rejects parts of a plan that CloudNativePG does not support. `lacksPlugin`: whether the operator is known to have no
 * backup plugin.
 */
export function checkPlan(path: string, plan: WorkloadPlan, lacksPlugin: boolean): void {
  const reject = (complaint: Omit<InvalidValue, 'path'> | Omit<Problem, 'path'>) => refuse({ path, ...complaint });
  if (plan.backup && variableNames(plan.components[0].pod).includes('PYTHONPATH')) {
    reject({
      what: 'pods',
      problem:
        "the variable PYTHONPATH would reach the backup plugin's sidecar, and turn off the check of the archive's owner",
      change: 'remove PYTHONPATH, or set it in the image',
    });
  }
  if (plan.system !== SYSTEM) {
    reject({
      what: 'operator',
      got: `cloudnative-pg for ${plan.system}`,
      expected: SYSTEM,
      change: 'remove operator, or use one that supports the system',
    });
  }
  checkExposures(path, plan);
  if (plan.name.length > MAX_NAME_LENGTH) {
    reject({
      what: 'name of the Cluster',
      got: `${plan.name.length} characters`,
      expected: `at most ${MAX_NAME_LENGTH}`,
      change: shortenNameRemedy(plan, plan.name.length - MAX_NAME_LENGTH),
    });
  }
  const [{ image, pod, guardedRollout }] = plan.components;
  const major = majorOf(plan.version);
  if (!hasUndeployedValue(image) && !new RegExp(`:${major}(\\D[^/]*)?$`).test(image.replace(/@.*/, ''))) {
    reject({
      what: 'image',
      got: `'${image}'`,
      expected: `a tag that begins with ${major}, because the operator reads the version from it`,
      change: hasBuildTag(image)
        ? `push the image with such a tag too, and write image: '${image.replace(/:(?=[^:/@]+(@|$))/, `:${major}-`)}'`
        : 'remove image (the default contains pgvector), or use an image that was built for CloudNativePG',
    });
  }
  checkServerSettings(path, plan.components[0]);
  checkPoolerSettings(path, plan);
  refusePodFields(path, pod, ['sidecars', 'addedInitContainers'], {
    problem: 'CloudNativePG does not support additional containers',
    change: 'remove them',
  });
  refusePodFields(path, pod, ['addedVolumes'], {
    problem: 'CloudNativePG does not support additional volumes',
    change: "remove them, or write mounts: [{ path: '/projected', secretName: '...' }] for files",
  });
  const label = Object.keys(pod?.labels ?? {}).find((key) => /^(cnpg\.io|app\.kubernetes\.io)\//.test(key));
  if (label !== undefined) {
    reject({
      what: 'pods.labels',
      got: label,
      expected: 'no labels that CloudNativePG sets itself',
      change: 'use another key',
    });
  }
  const variable = variableNames(pod).find((name) => /^(PG|CNPG_)|^(POD_NAME|NAMESPACE|CLUSTER_NAME)$/i.test(name));
  if (variable !== undefined) {
    reject({ what: `pods.environment.${variable}`, problem: 'CloudNativePG reserves this name', change: 'remove it' });
  }
  checkMountLimit(path, plan.site, pod, MOUNT_LIMIT);
  if (guardedRollout) {
    reject({
      what: 'guards.rollout',
      problem: 'CloudNativePG already restarts an instance only while the others are healthy',
      change: 'remove guards.rollout',
    });
  }
  if (lacksPlugin && (plan.backup || plan.restore)) {
    reject({
      what: plan.backup ? 'backup' : 'restore',
      problem: 'the operator is installed without its backup plugin, so it would never start the cluster',
      change:
        "write backupPluginVersion: '0.15.0' in the CloudNativePg, or pass CloudNativePg.existing() if the plugin is installed in another way",
    });
  }
  checkRestore(path, plan);
}

/**
 * Refuses a cluster that would write its backups into the folder that it is restored from. The operator does not
 * archive into a folder that contains another cluster's WAL, and then never starts the cluster.
 */
function checkRestore(path: string, { name, backup, restore }: WorkloadPlan): void {
  if (!backup || restore?.source !== name) return;
  const [to, from] = [backup.store, restore.store].map(({ kind, endpoint, account, bucket, path: folder }) =>
    [kind, endpoint, account, bucket, folder].join(),
  );
  if (to !== from) return;
  refuse({
    path,
    what: 'restore',
    problem:
      'the cluster would write its backups into the folder that it is restored from, which CloudNativePG refuses',
    change: "give backup.store another path, such as path: 'restored', or give the cluster another clusterName",
  });
}
