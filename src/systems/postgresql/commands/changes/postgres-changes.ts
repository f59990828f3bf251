import { captureChanges } from './captures';
import { databaseAndUserChanges } from './databases-and-users';
import { existingChanges, keepsOwnership } from './existing';
import { FindHoldConflicts, HeldServer, HoldConflict, loginRuleConflicts } from '../../../../core/changes/held-server';
import { Effect } from '../../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { at, asMaps } from '../../../../core/manifests/value';
import { POSTGRES_DEBIAN } from '../../../../core/props/known-images';
import { rcloneBackupChanges, rcloneRestoreChanges } from '../../../../workloads/cluster/backup-changes';
import { initializedSecret, SERVER, SETUP } from '../../identity';
import { parseImageVariant, ImageVariant } from '../../server/images';
import { DEFAULT_CONNECTIONS } from '../../settings/connection-memory';
import { snapshotRetentionChanges } from '../cloudnative-pg/snapshots';

type ClusterChange = Omit<SystemChange, 'name' | 'namespace' | 'kind'>;

/** The effects of a changed declaration on the data, the backups and the clients, with and without an operator. */
export const postgresChanges: CompareSystems = (previous, next) => [
  ...clusterChanges(previous, next),
  ...existingChanges(previous, next),
  ...captureChanges(previous, next),
];

const clusterChanges: CompareSystems = (previous, next) =>
  next.flatMap((after) => {
    const before = findSameSystem(after, previous);
    if (!before) return [];
    const { name, namespace } = after;
    const place = namespace === undefined ? {} : { namespace };
    const resourceChanges = () =>
      databaseAndUserChanges(before, after).map((change) => ({ ...place, ...change, name: `${name}/${change.name}` }));
    if (keepsOwnership(before, after)) return resourceChanges();
    if (findServerImage(before) === undefined || findServerImage(after) === undefined) return [];
    // The other backups of an operator are fields of its custom resources, which have their own rules.
    const backups = after.resources.Cluster
      ? snapshotRetentionChanges(before, after)
      : rcloneBackupChanges(before, after);
    return [
      ...[
        ...imageFamilyChanges(findServerImage(before)!, findServerImage(after)!, after.resources.Cluster !== undefined),
        ...backups,
        ...connectionChanges(before, after),
        ...emptyVolumeChanges(before, after),
      ].map((change) => ({
        ...place,
        kind: 'PostgresCluster',
        name,
        ...change,
      })),
      ...resourceChanges(),
    ];
  });

function findServerImage({ workloads, resources }: DeclaredSystem): string | undefined {
  const server = workloads.find(({ component }) => component === SERVER);
  const containers = asMaps(at(server && JSON.parse(server.template), 'spec', 'containers'));
  const image = server ? containers.find(({ name }) => name === SERVER)?.image : resources.Cluster?.imageName;
  return typeof image === 'string' ? image : undefined;
}

function readMaxConnections({ workloads, resources }: DeclaredSystem): number {
  const command = workloads.find(({ component }) => component === SERVER)?.command.join(' ') ?? '';
  const declared = at(resources.Cluster, 'postgresql', 'parameters', 'max_connections');
  return Number(declared ?? /--max_connections=(\d+)/.exec(command)?.[1] ?? DEFAULT_CONNECTIONS);
}

function connectionChanges(before: DeclaredSystem, after: DeclaredSystem): ClusterChange[] {
  const [was, is] = [before, after].map(readMaxConnections);
  if (!(is < was)) return [];
  const remedy = `further connections are refused: check that pg_stat_activity stays well below ${is} rows, then let this rule through`;
  return [{ path: ['max_connections'], was, is, effect: Effect.CLIENTS_BROKEN, remedy }];
}

/** Reports a new image that may lack extensions, or whose C library may sort text differently. */
function imageFamilyChanges(before: string, after: string, hasOperator: boolean): ClusterChange[] {
  const [from, to] = [before, after].map(parseImageVariant);
  const sameBase = baseDistribution(from) === baseDistribution(to);
  // The official image has no extension that an image based on it could lack.
  if (sameBase && (from.name === to.name || from.name === 'postgres')) return [];
  const indexes = 'if its C library sorts text differently, indexes silently miss rows and accept duplicates';
  const reindex = 'stop the clients, let this rule through, and run REINDEX DATABASE in each database';
  // the operator's backups are copies of the files, so a restore keeps the indexes
  const steps = hasOperator ? reindex : `restore a backup into a new cluster with this image; or ${reindex}`;
  const extensions =
    "tables that use an extension which the new image lacks can't be read: check that it has all of them, then let this rule through";
  const remedy =
    sameBase && baseDistribution(to) !== undefined
      ? extensions
      : `${indexes}: ${steps}. It must also contain all extensions that are in use`;
  return [{ path: ['image'], was: before, is: after, effect: Effect.IMAGE_FAMILY_CHANGED, remedy }];
}

function baseDistribution({ name, distribution }: ImageVariant): string | undefined {
  return distribution ?? (name === 'postgres' ? POSTGRES_DEBIAN : undefined);
}

/** Judges `restore` and `initializeAgain`. Without an operator, only a server with an empty volume reads them. */
function emptyVolumeChanges(previous: DeclaredSystem, next: DeclaredSystem): ClusterChange[] {
  const readBeforeAndAfter = (component: string, name: string) =>
    [previous, next].map(({ workloads }) => workloads.find((each) => each.component === component)?.environment[name]);
  const [, restoreSource] = readBeforeAndAfter(SERVER, 'BACKUPS');
  const [previousSecret, nextSecret] = readBeforeAndAfter(SETUP, 'INITIALIZED');
  const changes = rcloneRestoreChanges(previous, next, SERVER);
  if (
    previousSecret !== undefined &&
    nextSecret !== undefined &&
    nextSecret !== previousSecret &&
    nextSecret !== initializedSecret(next.name)
  ) {
    const remedy = `if its volume is empty, the server starts ${restoreSource === undefined ? 'without data' : 'from the backup'}, although the cluster had data`;
    changes.push({
      path: ['initializeAgain'],
      is: nextSecret.slice(initializedSecret(next.name, '').length),
      effect: Effect.CONTENTS_CHANGED,
      remedy,
    });
  }
  return changes;
}

export const postgresHoldConflicts: FindHoldConflicts = (before, after) => [
  ...['pg_hba.conf', 'pg_ident.conf'].flatMap((file) => loginRuleConflicts(before, after, file)),
  ...firstCaptureConflicts(before, after),
];

function firstCaptureConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const [wasLogical, isLogical] = [before, after].map(({ command }) => command.includes('--wal_level=logical'));
  if (wasLogical || !isLogical) return [];
  return [{ path: ['wal_level'], is: 'logical', harm: "a capture can't create its slot in the running server" }];
}
