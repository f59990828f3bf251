import { IConstruct } from 'constructs';
import { formatMessage, refuse, warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { memoize } from '../../core/manifests/lookups';
import { ObjectStoreRequest, WorkloadPlan } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { Renderer } from '../../render/renderer';

/** A folder of a store. */
interface Location {
  readonly service: string;
  readonly folder: string;
  /** The Kubernetes cluster, if the service only has a meaning inside of it. */
  readonly platform?: Platform;
}

/** A cluster that writes or restores backups. */
interface StoreUser {
  readonly path: string;
  /** The store and the cluster's name, by which a `restore` refers to the backups. */
  readonly source: Location;
  readonly format: string;
}

interface Writer extends StoreUser {
  /** The folder that it writes, which an operator derives from `source`. */
  readonly target: Location;
}

const backupWritersOfApp = memoize<Writer[], IConstruct>(() => []);

/** Refuses two clusters of an app that write their backups into one folder. Warns of a restore from another format. */
export function checkBackupFolders(scope: IConstruct, plan: WorkloadPlan, renderer: Renderer): void {
  const { name, namespaceName, system, backup, restore } = plan;
  const { path, root } = scope.node;
  const format = renderer.backupFormat?.(plan) ?? `${system} without an operator`;
  const locate = (store: ObjectStoreRequest, ...folders: string[]): Location => {
    const { service, isInternal } = identifyStoreService(store, namespaceName);
    const folder = [store.bucket, ...folders].filter(Boolean).join('/');
    return { service, folder, platform: isInternal ? Platform._appliedTo(scope) : undefined };
  };
  if (backup) {
    const { store } = backup;
    const source = locate(store, store.path, name);
    const target = renderer.backupFolder ? locate(store, renderer.backupFolder(plan)) : source;
    const writer = { path, source, format, target };
    checkSingleWriter(writer, backupWritersOfApp(root), [store.path, namespaceName].filter(Boolean).join('-'));
    backupWritersOfApp(root).push(writer);
  }
  if (restore) {
    const reader = { path, format, source: locate(restore.store, restore.store.path, restore.source) };
    // The cluster that writes the backups may be declared later.
    addValidation(scope, () => {
      const warning = otherFormatWarning(reader, backupWritersOfApp(root));
      if (warning) warn('restore/other-format', warning);
    });
  }
}

function checkSingleWriter({ path, target }: Writer, writers: Writer[], suggestedPath: string): void {
  const other = writers.find((writer) => isSameLocation(writer.target, target));
  if (!other) return;
  refuse({
    path,
    what: 'backup.store',
    problem: `${other.path} writes its backups into the same folder, ${target.folder}, so a restore could return the data of the other cluster`,
    change: `give the store of one of them another path, such as path: '${suggestedPath}'`,
  });
}

/**
 * Returns a warning if another cluster writes the backups that this one restores, but in another format. That is no
 * error, because a cluster with data ignores `restore`, and because the store may have backups from before a change of
 * the other cluster.
 */
function otherFormatWarning({ path, source, format }: StoreUser, writers: Writer[]): string | undefined {
  const sourceWriters = writers.filter((writer) => writer.path !== path && isSameLocation(writer.source, source));
  if (sourceWriters.length === 0 || sourceWriters.some((writer) => writer.format === format)) return undefined;
  const [other] = sourceWriters;
  return formatMessage({
    path,
    what: 'restore',
    problem: `${other.path} writes backups of ${other.format}, which ${format} can't restore`,
    change: `unless this cluster already has its data, declare it as ${other.format}, or remove restore and copy the data with a client`,
  });
}

function isSameLocation(one: Location, other: Location): boolean {
  return one.service === other.service && one.folder === other.folder && one.platform === other.platform;
}

/**
 * Returns a key that identifies the service of a store. The short name of a Service means another store in each
 * namespace, and its full name another one in each Kubernetes cluster.
 */
export function identifyStoreService(
  { kind, account, endpoint }: ObjectStoreRequest,
  namespaceName: string,
): { service: string; isInternal: boolean } {
  if (endpoint === undefined) return { service: `${kind} ${account ?? ''}`, isInternal: false };
  const [, host = endpoint, port = ''] = /^https?:\/\/([^:/]+)(:\d+)?/i.exec(endpoint) ?? [];
  const qualifiedHost = (
    host.includes('.') ? host.replace(/\.svc\..*/, '.svc') : `${host}.${namespaceName}.svc`
  ).toLowerCase();
  return { service: `${qualifiedHost}${port}`, isInternal: qualifiedHost.endsWith('.svc') };
}
