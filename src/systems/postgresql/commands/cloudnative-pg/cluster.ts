import { isBootstrapSetBySiteRole, siteConsequences } from './sites';
import { dropsOnlySnapshot, snapshotConsequences } from './snapshots';
import { asImpossible, Consequence, Effect, KnownKind, RELEASE_HOLD_REMEDY } from '../../../../core/changes/known-kind';
import { namespaceOption } from '../../../../core/changes/system-change';
import { annotationOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, unionOfKeys, asMap, asMaps, isDeepEqual } from '../../../../core/manifests/value';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { HOLD_ANNOTATION } from '../../../../render/builtin/annotations/change-hints';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { parseDatabaseImage } from '../../../database-images';
import { CLOSED_SCHEMA, RETAIN_ANNOTATION } from '../../cloudnative-pg/identity';
import { isGrantsRole, TRIGGER_ROLE } from '../../identity';
import { isReloadable } from '../../settings/known-settings';
import { isSchemaGroup, lostGroups } from '../changes/groups';
import { judgeConnectionLimit } from '../changes/properties';

/**
 * The effects of changes to a Cluster. Sources: rolling_update.md, storage.md, bootstrap.md, replication.md and
 * declarative_role_management.md in docs/src; validateClusterChanges in internal/webhook/v1; findDeletableInstance in
 * internal/controller.
 */
export const CLUSTER_KIND: KnownKind = {
  describeDataLoss: (cluster) =>
    keepsPvcs(cluster)
      ? 'its instances are deleted, and their PVCs stay without a cluster that uses them: keep it'
      : 'its PVCs are deleted with it, because it owns them, and only backups stay: keep it',
  identity: (cluster) => objectNameOf(cluster).namespace ?? '',
  isReplacedBy,
  placementPath: () => ['spec'],
  consequences: SpecChange.consequences((change) => [
    ...bootstrapConsequences(change),
    ...siteConsequences(change),
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        ['postgresUID', 'postgresGID'],
        'the operator refuses another owner of the files: keep the old value',
      ),
    ),
    ...instancesConsequences(change),
    ...['storage', 'walStorage'].flatMap((volume) => storageConsequences(change, volume)),
    ...synchronousConsequences(change),
    ...archiveConsequences(change),
    ...snapshotConsequences(change),
    ...managedRolesConsequences(change),
    ...superuserConsequences(change),
    ...settingsConsequences(change),
    ...updateStrategyConsequences(change),
    ...holdConsequences(change),
    ...retentionConsequences(change),
    ...monitoringConsequences(change),
    ...change.effectIfChanged(Effect.RESTARTED, POD_FIELDS, describeRestart(change)),
    ...change.effectIfChanged(Effect.CONTENTS_CHANGED, NO_RESTART_FIELDS, WITHOUT_RESTART),
  ]),
};

export function keepsPvcs(cluster: KubeObject): boolean {
  return annotationOf(cluster, RETAIN_ANNOTATION) === 'true';
}

function retentionConsequences({ before, after }: SpecChange): Consequence[] {
  if (!keepsPvcs(before) || keepsPvcs(after)) return [];
  const remedy = 'from now on the PVCs are deleted with the cluster: keep retain, or let this rule through';
  return [{ effect: Effect.VOLUME_RETENTION_DISABLED, path: ['metadata', 'annotations', RETAIN_ANNOTATION], remedy }];
}

/** The fields that become part of the pods. */
const POD_FIELDS = [
  'affinity',
  'env',
  'envFrom',
  'imageCatalogRef',
  'imageName',
  'plugins',
  'podSecurityContext',
  'postgresql.extensions',
  'postgresql.shared_preload_libraries',
  'priorityClassName',
  'probes',
  'projectedVolumeTemplate',
  'resources',
  'schedulerName',
  'securityContext',
  'stopDelay',
  'topologySpreadConstraints',
];
const NO_RESTART_FIELDS = [
  'enablePDB',
  'failoverDelay',
  'inheritedMetadata',
  'postgresql.pg_hba',
  'postgresql.pg_ident',
  'primaryLease',
  'primaryUpdateMethod',
];
const WITHOUT_RESTART = 'the operator applies it without a restart';

/**
 * The settings that a standby needs at least as high as its primary, with the operator's defaults. For a lower value,
 * the primary restarts first, without a switchover: triggerRestartForDecrease in internal/management/controller.
 */
const HOT_STANDBY_DEFAULTS = {
  max_connections: 100,
  max_locks_per_transaction: 64,
  max_prepared_transactions: 0,
  max_wal_senders: 10,
  max_worker_processes: 32,
};

function bootstrapConsequences(change: SpecChange): Consequence[] {
  if (isBootstrapSetBySiteRole(change) || dropsOnlySnapshot(change)) {
    return change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'bootstrap',
      'the cluster keeps its data; only one that is created again starts in this way',
    );
  }
  const [previous, next] = change.values<Fields>('bootstrap').map(withoutClosedStart);
  if (isDeepEqual(previous, next)) {
    return change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'bootstrap',
      'only a new cluster waits for its archive before it accepts clients',
    );
  }
  const withBuiltinLocale = {
    ...previous,
    initdb: {
      ...asMap(previous?.initdb),
      builtinLocale: at(previous, 'initdb', 'localeCollate'),
      localeProvider: 'builtin',
    },
  };
  return isDeepEqual(withBuiltinLocale, next)
    ? change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        'bootstrap',
        'only a new cluster gets the built-in provider of its locale; existing databases keep that of the C library',
      )
    : asImpossible(
        change.effectIfChanged(
          Effect.IGNORED,
          'bootstrap',
          'the operator reads bootstrap only when it creates the cluster: keep it. To restore a backup, add a cluster with another name. ' +
            'If this cluster is lost or deleted, let this rule through',
        ),
      );
}

/**
 * Returns `bootstrap` without the statements of closed-start.ts, which are added and removed together with `backup`.
 */
function withoutClosedStart(bootstrap: Fields | undefined): Fields | undefined {
  const { postInitSQL: statements, ...initdb } = asMap(bootstrap?.initdb);
  return Array.isArray(statements) &&
    statements.every(
      (sql) => /^ALTER \w+ \w+ SET session_preload_libraries /.test(sql) || String(sql).includes(CLOSED_SCHEMA),
    )
    ? { ...bootstrap, initdb }
    : bootstrap;
}

function usesSwitchover({ after }: SpecChange): boolean {
  return at(after, 'spec', 'primaryUpdateMethod') === 'switchover';
}

function isSupervised(cluster: KubeObject): boolean {
  return at(cluster, 'spec', 'primaryUpdateStrategy') === 'supervised';
}

function updateStrategyConsequences(change: SpecChange): Consequence[] {
  if (isSupervised(change.before) && !isSupervised(change.after)) {
    const remedy = 'if the primary still has a former pod or settings, it restarts now, and clients must connect again';
    return change.effectIfChanged(Effect.RESTARTED, 'primaryUpdateStrategy', remedy);
  }
  return change.effectIfChanged(Effect.CONTENTS_CHANGED, 'primaryUpdateStrategy', WITHOUT_RESTART);
}

/** Only its `tls` becomes part of the pods. */
function monitoringConsequences(change: SpecChange): Consequence[] {
  return change.differs('monitoring.tls')
    ? change.effectIfChanged(Effect.RESTARTED, 'monitoring', describeRestart(change))
    : change.effectIfChanged(Effect.CONTENTS_CHANGED, 'monitoring', WITHOUT_RESTART);
}

function holdConsequences(change: SpecChange): Consequence[] {
  if (annotationOf(change.after, HOLD_ANNOTATION) === undefined) return [];
  const conflict = (field: string, harm: string) =>
    change.effectIfChanged(Effect.HELD, field, `${harm}: ${RELEASE_HOLD_REMEDY}`);
  const [previousVersion, nextVersion] = change.values('imageName').map((image) => parseDatabaseImage(image)?.version);
  const [previousPlugins, nextPlugins] = change.values('plugins').map((plugins) => asMaps(plugins).length);
  return [
    ...(previousVersion === nextVersion ? [] : conflict('imageName', 'the standbys would get the new version at once')),
    ...(nextPlugins > previousPlugins
      ? conflict('plugins', "the primary can't archive its WAL until it restarts")
      : []),
    ...(change.values('walStorage')[0]
      ? []
      : conflict('walStorage', "the primary's new PVC is unused until it restarts")),
    ...findLoweredStandbySettings(change).flatMap((name) =>
      conflict(`postgresql.parameters.${name}`, 'the operator would wait for the primary, and apply no later change'),
    ),
    ...conflict('replica', 'a site changes its role only with a restart'),
  ];
}

function describeRestart(change: SpecChange): string {
  if (isSupervised(change.after)) {
    return 'the standbys restart one at a time, and the primary waits for a switchover or for the end of the hold';
  }
  if (at(change.after, 'spec', 'instances') === 1) return 'the only instance restarts, and clients wait for it';
  return `the standbys restart one at a time; then ${usesSwitchover(change) ? 'one of them becomes the primary' : 'the primary restarts'}, and clients must connect again`;
}

function settingsConsequences(change: SpecChange): Consequence[] {
  const field = 'postgresql.parameters';
  if (usesSwitchover(change) && change.differs('imageName')) {
    return change.effectIfChanged(
      Effect.IGNORED,
      field,
      'with primaryUpdateMethod: switchover, the operator refuses a new image together with new settings: change the image first, and the settings in a later change',
    );
  }
  const lowered = findLoweredStandbySettings(change);
  if (lowered.length > 0 && !isSupervised(change.after)) {
    const remedy = `for a lower ${lowered.join(' and ')}, the primary restarts without a switchover, and clients wait for it`;
    return change.effectIfChanged(Effect.RESTARTED, field, remedy).map((one) => ({ ...one, stopsWork: true }));
  }
  const [previous, next] = change.values(field).map(asMap);
  if (unionOfKeys(previous, next).every((name) => previous[name] === next[name] || isReloadable(name))) {
    return change.effectIfChanged(Effect.CONTENTS_CHANGED, field, 'PostgreSQL reloads its settings without a restart');
  }
  return change.effectIfChanged(
    Effect.RESTARTED,
    field,
    `PostgreSQL reloads its settings. If one of them needs a restart, ${describeRestart(change)}`,
  );
}

function findLoweredStandbySettings(change: SpecChange): string[] {
  const [previous, next] = change.values('postgresql.parameters').map(asMap);
  return Object.entries(HOT_STANDBY_DEFAULTS)
    .filter(([name, byDefault]) => Number(next[name] ?? byDefault) < Number(previous[name] ?? byDefault))
    .map(([name]) => name);
}

function superuserConsequences(change: SpecChange): Consequence[] {
  const fields = ['enableSuperuserAccess', 'superuserSecret'];
  const [hadLogin, hasLogin] = change.values<boolean>('enableSuperuserAccess');
  if (hadLogin) {
    const remedy = `the superuser ${hasLogin ? 'gets another' : 'loses its'} password: change its clients first, then let this rule through`;
    return change.effectIfChanged(Effect.CLIENTS_BROKEN, fields, remedy);
  }
  const remedy = hasLogin
    ? 'the superuser can log in over the network with a password'
    : 'the superuser has no password';
  return change.effectIfChanged(Effect.CONTENTS_CHANGED, fields, remedy);
}

function instancesConsequences(change: SpecChange): Consequence[] {
  const [previous = 1, next = 1] = change.values<number>('instances');
  if (next >= previous) {
    return change.effectIfChanged(Effect.DATA_MOVED, 'instances', 'each new standby copies all data from the primary');
  }
  const synchronousStandbys = Number(at(change.after, 'spec', 'postgresql', 'synchronous', 'number') ?? 0);
  const removed = 'the operator deletes standbys with their PVCs, and keeps the primary';
  if (next === 1) {
    return change.effectIfChanged(
      Effect.SCALE_IN_BLOCKED,
      'instances',
      `${removed}, whose volume is then the only copy: take a backup, then let this rule through`,
    );
  }
  return next - 1 > synchronousStandbys
    ? change.effectIfChanged(Effect.CONTENTS_CHANGED, 'instances', removed)
    : change.effectIfChanged(
        Effect.SCALE_IN_BLOCKED,
        'instances',
        `${removed}. Commits wait for all remaining standbys, so each restart stops the writes: keep ${synchronousStandbys + 2} instances`,
      );
}

function storageConsequences(change: SpecChange, volume: string): Consequence[] {
  const [previous, next] = change.values<Fields>(volume);
  if (!previous) {
    const remedy = `the new volume must hold the present WAL, and can't be removed again; ${describeRestart(change)}`;
    return change.effectIfChanged(Effect.RESTARTED, volume, remedy);
  }
  if (!next) {
    return asImpossible(
      change.effectIfChanged(Effect.IGNORED, volume, 'the operator refuses to remove the volume: keep it'),
    );
  }
  const size = `${volume}.size`;
  const [previousBytes = 0, nextBytes = previousBytes] = change.values(size).map((value) => parseQuantity(value));
  return [
    ...(nextBytes < previousBytes
      ? asImpossible(
          change.effectIfChanged(
            Effect.IGNORED,
            size,
            `the operator refuses smaller volumes: write ${previous.size} again, or restore a backup into a new cluster`,
          ),
        )
      : change.effectIfChanged(
          Effect.CONTENTS_CHANGED,
          size,
          'the operator enlarges the PVCs, if their storage class allows it',
        )),
    ...change.effectIfChanged(
      Effect.IGNORED,
      `${volume}.storageClass`,
      `existing PVCs keep their class: ${describeInstanceReplacement(change)}`,
    ),
  ];
}

/** Returns the steps that give all instances new PVCs. `kubectl cnpg destroy` deletes the PVCs of an instance. */
function describeInstanceReplacement(change: SpecChange): string {
  const cluster = objectNameOf(change.after);
  const target = `${namespaceOption(cluster)} ${cluster.name} <instance>`;
  const [, instances = 1] = change.values<number>('instances');
  const first =
    instances === 1 ? 'add a standby in this change, because the only instance has the only copy, and ' : '';
  return (
    `${first}let this rule through. While all instances are ready, replace one old standby at a time with kubectl cnpg destroy${target}. ` +
    'Promote a new standby with kubectl cnpg promote before you replace the old primary'
  );
}

function synchronousConsequences(change: SpecChange): Consequence[] {
  const field = 'postgresql.synchronous';
  const [previous, next] = change.values<Fields>(field);
  const isDurable = (synchronous: Fields | undefined) =>
    synchronous !== undefined && synchronous.dataDurability !== 'preferred';
  return isDurable(previous) &&
    (!isDurable(next) || (previous!.failoverQuorum === true && next!.failoverQuorum !== true))
    ? change.effectIfChanged(
        Effect.CLIENTS_BROKEN,
        field,
        'from now on a failover can lose commits that were acknowledged: keep it, or let this rule through if all clients can accept that',
      )
    : change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        field,
        'the operator changes the standbys for which commits wait, without a restart',
      );
}

/** Returns the store and the folder to which a cluster archives its WAL. */
function findArchiveLocation(cluster: KubeObject): string | undefined {
  const plugin = asMaps(at(cluster, 'spec', 'plugins')).find(
    ({ isWALArchiver, enabled }) => isWALArchiver === true && enabled !== false,
  );
  return (
    plugin &&
    `${at(plugin, 'parameters', 'barmanObjectName')}/${at(plugin, 'parameters', 'serverName') ?? objectNameOf(cluster).name}`
  );
}

/** The advice if the archive gets a new location. */
export const NEW_ARCHIVE_REMEDY =
  'the new place has no base backup, so nothing can be restored from it, and the old archive ends here: let this rule through, ' +
  'and take a backup at once';

function archiveConsequences(change: SpecChange): Consequence[] {
  const [previous, next] = [change.before, change.after].map(findArchiveLocation);
  if (previous === next) return [];
  if (previous === undefined) {
    return change.effectIfChanged(
      Effect.RESTARTED,
      'plugins',
      'nothing can be restored before the first base backup: take one when all instances have restarted',
    );
  }
  return change.effectIfChanged(
    Effect.PREREQUISITE_MISSING,
    'plugins',
    next === undefined
      ? "WAL is no longer archived, so later commits can't be restored: keep it, or let this rule through"
      : NEW_ARCHIVE_REMEDY,
  );
}

/** Returns the roles by name. The groups of a user include those that it has through the group for its grants. */
function rolesByName(list: Fields[]): Record<string, Fields> {
  const byName = new Map(list.map((role) => [String(role.name), role]));
  const groupsOf = (role?: Fields) => [role?.inRoles ?? []].flat().map(String);
  const withGranted = (group: string) => (isGrantsRole(group) ? [group, ...groupsOf(byName.get(group))] : [group]);
  return Object.fromEntries(list.map((role) => [role.name, { ...role, inRoles: groupsOf(role).flatMap(withGranted) }]));
}

function managedRolesConsequences(change: SpecChange): Consequence[] {
  const [previous, next] = change.values('managed.roles').map((list) => rolesByName(asMaps(list)));
  const exists = (role: Fields | undefined) => role !== undefined && role.ensure !== 'absent';
  return unionOfKeys(previous, next)
    .filter((name) => !isDeepEqual(previous[name], next[name]))
    .map((name): Consequence => {
      const consequence = (effect: Effect, remedy: string) => ({
        effect,
        path: ['spec', 'managed', 'roles', `[${name}]`],
        remedy,
      });
      if (!exists(previous[name])) {
        return consequence(
          Effect.CONTENTS_CHANGED,
          `the operator ${exists(next[name]) ? 'creates' : 'does not create'} the role ${name}`,
        );
      }
      const hasNoLogin = name === TRIGGER_ROLE || isGrantsRole(name) || (isSchemaGroup(name) && !previous[name].login);
      if (next[name] === undefined && hasNoLogin) {
        return consequence(Effect.CONTENTS_CHANGED, `the role ${name}, which has no login, stays in PostgreSQL`);
      }
      if (next[name] === undefined) {
        return consequence(
          Effect.IGNORED,
          `the role ${name} stays in PostgreSQL with its open sessions and its privileges, and can log in unless pg_hba rejects it: let this rule through. ` +
            `To remove it, run REASSIGN OWNED BY ${name} TO <new owner> and then DROP OWNED BY ${name} in each database, and DROP ROLE ${name}` +
            (previous[name].passwordSecret
              ? '. Delete its Secret, or a later user of this name gets the same password'
              : ''),
        );
      }
      // Any other group that was removed from the list has its own finding.
      const [previousGroups, nextGroups] = [previous, next].map((roles) =>
        [roles[name].inRoles ?? []].flat().map(String),
      );
      const leftGroups = lostGroups(previousGroups, nextGroups).filter(
        (group) => next[group] || !previous[group] || isSchemaGroup(group),
      );
      if (!exists(next[name]) || leftGroups.length > 0) {
        return consequence(
          Effect.CLIENTS_BROKEN,
          `${name} loses ${exists(next[name]) ? `the privileges of ${leftGroups.join(', ')}` : 'its login'}: change its clients first, then let this rule through`,
        );
      }
      const [previousLimit, nextLimit] = [previous, next].map((roles) => Number(roles[name].connectionLimit ?? -1));
      const { effect, remedy } = judgeConnectionLimit(previousLimit, nextLimit);
      return consequence(effect, effect === Effect.CLIENTS_BROKEN ? remedy : `the operator changes the role ${name}`);
    });
}
