import { IConstruct } from 'constructs';
import { refuse, warn } from '../../core/guarantees/message';
import { once } from '../../core/manifests/once';
import { ObjectStoreRequest, WorkloadPlan } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { Renderer } from '../../render/renderer';

/** A cluster that writes backups. */
interface Writer {
  readonly path: string;
  readonly address: string;
  /** The Kubernetes cluster, if the address only has a meaning inside of it. */
  readonly platform?: Platform;
  /** Whether a shared folder is an error, and not a warning. */
  readonly isStrict: boolean;
}

const writersOf = once<Writer[], IConstruct>(() => []);

/** Programs of earlier releases may have run with a shared folder, so these systems only get a warning, unless a cluster has a drill. */
const RELEASED_WITH_BACKUPS = ['postgresql', 'cassandra'];

/** Reports two clusters of an app that write their backups into one folder. */
export function claimBackupFolder(scope: IConstruct, plan: WorkloadPlan, renderer: Renderer): void {
  const { name, namespaceName, system, backup } = plan;
  if (!backup) return;
  const { path, root } = scope.node;
  const { store } = backup;
  const folder = [store.bucket, ...(renderer.backupFolder ? [renderer.backupFolder(plan)] : [store.path, name])]
    .filter(Boolean)
    .join('/');
  const { service, isInternal } = serviceOf(store, namespaceName);
  const writer = {
    path,
    address: `${service} ${folder}`,
    platform: isInternal ? Platform._appliedTo(scope) : undefined,
    isStrict: backup.drill !== undefined || !RELEASED_WITH_BACKUPS.includes(system),
  };
  const other = writersOf(root).find(
    ({ address, platform }) => address === writer.address && platform === writer.platform,
  );
  if (other) {
    (writer.isStrict || other.isStrict ? refuse : warn)({
      path,
      what: 'backup.store',
      problem: `${other.path} writes its backups into the same folder, ${folder}, so a restore could return the data of the other cluster`,
      change: `give the store of one of them another path, such as path: '${[store.path, namespaceName].filter(Boolean).join('-')}'`,
    });
  }
  writersOf(root).push(writer);
}

/** The short name of a Service means another store in each namespace, and its full name another one in each Kubernetes cluster. */
function serviceOf(
  { kind, account, endpoint }: ObjectStoreRequest,
  namespaceName: string,
): { service: string; isInternal: boolean } {
  if (endpoint === undefined) return { service: `${kind} ${account ?? ''}`, isInternal: false };
  const [, host = endpoint, port = ''] = /^https?:\/\/([^:/]+)(:\d+)?/i.exec(endpoint) ?? [];
  const full = (host.includes('.') ? host.replace(/\.svc\..*/, '.svc') : `${host}.${namespaceName}.svc`).toLowerCase();
  return { service: `${full}${port}`, isInternal: full.endsWith('.svc') };
}
