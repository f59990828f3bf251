import { isBootstrapOfRole, sites } from './sites';
import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, keysOf, mapOf, mapsOf, same } from '../../../../core/manifests/value';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { lostGroups } from '../../changes/groups';
import { isGrantsRole } from '../../identity';
import { CLOSED_SCHEMA } from '../render/closed-start';

/**
 * The effects of changes to a Cluster. Sources: rolling_update.md, storage.md, bootstrap.md, replication.md and declarative_role_management.md in
 * docs/src; validateClusterChanges in internal/webhook/v1; findDeletableInstance in internal/controller.
 */
export const CLUSTER: KnownKind = {
  lost: () => 'its PVCs are deleted with it, because it owns them, and only backups stay: keep it',
  identity: (cluster) => nameOf(cluster).namespace ?? '',
  isReplacedBy,
  consequences: SpecChange.consequences((change) => [
    ...bootstrap(change),
    ...sites(change),
    ...change.has(
      Effect.IGNORED,
      ['postgresUID', 'postgresGID'],
      'the operator refuses another owner of the files: keep the old value',
    ),
    ...instances(change),
    ...['storage', 'walStorage'].flatMap((volume) => storage(change, volume)),
    ...synchronous(change),
    ...archive(change),
    ...roles(change),
    ...settings(change),
    ...change.has(Effect.RESTARTED, PODS, restart(change)),
    ...change.has(Effect.CONTENTS, LIVE, 'the operator applies it without a restart'),
  ]),
};

/** The fields that become part of the pods. */
const PODS = [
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
  'resources',
  'schedulerName',
  'securityContext',
  'stopDelay',
  'topologySpreadConstraints',
];
const LIVE = [
  'enablePDB',
  'failoverDelay',
  'inheritedMetadata',
  'monitoring',
  'postgresql.pg_hba',
  'primaryLease',
  'primaryUpdateMethod',
  'primaryUpdateStrategy',
];

function bootstrap(change: SpecChange): Consequence[] {
  if (isBootstrapOfRole(change)) {
    return change.has(
      Effect.CONTENTS,
      'bootstrap',
      'the cluster keeps its data; only one that is created again starts in this way',
    );
  }
  const [was, is] = change.values<Fields>('bootstrap').map(withoutClosedStart);
  if (same(was, is)) {
    return change.has(
      Effect.CONTENTS,
      'bootstrap',
      'only a new cluster waits for its archive before it accepts clients',
    );
  }
  const withBuiltinLocale = {
    ...was,
    initdb: { ...mapOf(was?.initdb), builtinLocale: at(was, 'initdb', 'localeCollate'), localeProvider: 'builtin' },
  };
  return same(withBuiltinLocale, is)
    ? change.has(
        Effect.CONTENTS,
        'bootstrap',
        'only a new cluster gets the built-in provider of its locale; existing databases keep that of the C library',
      )
    : change.has(
        Effect.IGNORED,
        'bootstrap',
        'the operator reads bootstrap only when it creates the cluster: keep it. To restore a backup, add a cluster with another name. ' +
          'If this cluster is lost or deleted, let this rule through',
      );
}

/** These statements come and go with the backups. */
function withoutClosedStart(of: Fields | undefined): Fields | undefined {
  const { postInitSQL: statements, ...initdb } = mapOf(of?.initdb);
  return Array.isArray(statements) &&
    statements.every(
      (sql) => /^ALTER \w+ \w+ SET session_preload_libraries /.test(sql) || String(sql).includes(CLOSED_SCHEMA),
    )
    ? { ...of, initdb }
    : of;
}

function switchesOver({ after }: SpecChange): boolean {
  return at(after, 'spec', 'primaryUpdateMethod') === 'switchover';
}

function restart(change: SpecChange): string {
  if (at(change.after, 'spec', 'instances') === 1) return 'the only instance restarts, and clients wait for it';
  return `the standbys restart one at a time; then ${switchesOver(change) ? 'one of them becomes the primary' : 'the primary restarts'}, and clients must connect again`;
}

function settings(change: SpecChange): Consequence[] {
  const field = 'postgresql.parameters';
  return switchesOver(change) && change.differs('imageName')
    ? change.has(
        Effect.IGNORED,
        field,
        'with primaryUpdateMethod: switchover, the operator refuses a new image together with new settings: change the image first, and the settings in a later change',
      )
    : change.has(
        Effect.RESTARTED,
        field,
        `PostgreSQL reloads its settings. If one of them needs a restart, ${restart(change)}`,
      );
}

function instances(change: SpecChange): Consequence[] {
  const [was = 1, is = 1] = change.values<number>('instances');
  if (is >= was) return change.has(Effect.MOVED, 'instances', 'each new standby copies all data from the primary');
  const waitsFor = Number(at(change.after, 'spec', 'postgresql', 'synchronous', 'number') ?? 0);
  const removed = 'the operator deletes standbys with their PVCs, and keeps the primary';
  if (is === 1) {
    return change.has(
      Effect.MEMBERS_HELD,
      'instances',
      `${removed}, whose volume is then the only copy: take a backup, then let this rule through`,
    );
  }
  return is - 1 > waitsFor
    ? change.has(Effect.CONTENTS, 'instances', removed)
    : change.has(
        Effect.MEMBERS_HELD,
        'instances',
        `${removed}. Commits wait for all remaining standbys, so each restart stops the writes: keep ${waitsFor + 2} instances`,
      );
}

function storage(change: SpecChange, volume: string): Consequence[] {
  const [was, is] = change.values<Fields>(volume);
  if (!was) return change.has(Effect.RESTARTED, volume, restart(change));
  if (!is) return change.has(Effect.IGNORED, volume, 'the operator refuses to remove the volume: keep it');
  const size = `${volume}.size`;
  const [before = 0, after = before] = change.values(size).map((value) => parseQuantity(value));
  return [
    ...(after < before
      ? change.has(
          Effect.IGNORED,
          size,
          `the operator refuses smaller volumes: write ${was.size} again, or restore a backup into a new cluster`,
        )
      : change.has(Effect.CONTENTS, size, 'the operator enlarges the PVCs, if their storage class allows it')),
    ...change.has(
      Effect.IGNORED,
      `${volume}.storageClass`,
      'existing PVCs keep their class: let this rule through, then replace one instance after the other with kubectl cnpg destroy',
    ),
  ];
}

function synchronous(change: SpecChange): Consequence[] {
  const field = 'postgresql.synchronous';
  const [was, is] = change.values<Fields>(field);
  const isDurable = (of: Fields | undefined) => of !== undefined && of.dataDurability !== 'preferred';
  return isDurable(was) && (!isDurable(is) || (was!.failoverQuorum === true && is!.failoverQuorum !== true))
    ? change.has(
        Effect.ENDPOINT,
        field,
        'from now on a failover can lose commits that were acknowledged: keep it, or let this rule through if all clients can accept that',
      )
    : change.has(Effect.CONTENTS, field, 'the operator changes the standbys for which commits wait, without a restart');
}

/** Returns the store and the folder to which a cluster archives its WAL. */
function archiveOf(cluster: KubeObject): string | undefined {
  const plugin = mapsOf(at(cluster, 'spec', 'plugins')).find(
    ({ isWALArchiver, enabled }) => isWALArchiver === true && enabled !== false,
  );
  return (
    plugin &&
    `${at(plugin, 'parameters', 'barmanObjectName')}/${at(plugin, 'parameters', 'serverName') ?? nameOf(cluster).name}`
  );
}

/** The effect of another place for the archive. */
export const NEW_ARCHIVE =
  'the new place has no base backup, so nothing can be restored from it, and the old archive ends here: let this rule through, ' +
  'and take a backup at once';

function archive(change: SpecChange): Consequence[] {
  const [was, is] = [change.before, change.after].map(archiveOf);
  if (was === is) return [];
  if (was === undefined) {
    return change.has(
      Effect.RESTARTED,
      'plugins',
      'nothing can be restored before the first base backup: take one when all instances have restarted',
    );
  }
  return change.has(
    Effect.UNPREPARED,
    'plugins',
    is === undefined
      ? "WAL is no longer archived, so later commits can't be restored: keep it, or let this rule through"
      : NEW_ARCHIVE,
  );
}

/** Returns the roles by name. The groups of a user include those that it has through the group for its grants. */
function rolesByName(list: Fields[]): Record<string, Fields> {
  const byName = new Map(list.map((role) => [String(role.name), role]));
  const groupsOf = (role?: Fields) => [role?.inRoles ?? []].flat().map(String);
  const withGranted = (group: string) => (isGrantsRole(group) ? [group, ...groupsOf(byName.get(group))] : [group]);
  return Object.fromEntries(list.map((role) => [role.name, { ...role, inRoles: groupsOf(role).flatMap(withGranted) }]));
}

function roles(change: SpecChange): Consequence[] {
  const [was, is] = change.values('managed.roles').map((list) => rolesByName(mapsOf(list)));
  const exists = (role: Fields | undefined) => role !== undefined && role.ensure !== 'absent';
  return keysOf(was, is)
    .filter((name) => !same(was[name], is[name]))
    .map((name): Consequence => {
      const told = (effect: Effect, todo: string) => ({
        effect,
        path: ['spec', 'managed', 'roles', `[${name}]`],
        todo,
      });
      if (!exists(was[name])) {
        return told(
          Effect.CONTENTS,
          `the operator ${exists(is[name]) ? 'creates' : 'does not create'} the role ${name}`,
        );
      }
      if (is[name] === undefined && isGrantsRole(name)) {
        return told(Effect.CONTENTS, `the role ${name}, which has no login, stays in PostgreSQL`);
      }
      if (is[name] === undefined) {
        return told(
          Effect.IGNORED,
          `the role ${name} stays in PostgreSQL with its open sessions and its privileges, and can log in unless pg_hba rejects it: let this rule through. ` +
            `To remove it, run REASSIGN OWNED BY ${name} TO <new owner> and then DROP OWNED BY ${name} in each database, and DROP ROLE ${name}` +
            (was[name].passwordSecret
              ? '. Delete its Secret, or a later user of this name gets the same password'
              : ''),
        );
      }
      // a group that was removed from the list is reported itself
      const [before, after] = [was, is].map((all) => [all[name].inRoles ?? []].flat().map(String));
      const left = lostGroups(before, after).filter((group) => is[group] || !was[group]);
      return exists(is[name]) && left.length === 0
        ? told(Effect.CONTENTS, `the operator changes the role ${name}`)
        : told(
            Effect.ENDPOINT,
            `${name} loses ${exists(is[name]) ? `the privileges of ${left.join(', ')}` : 'its login'}: change its clients first, then let this rule through`,
          );
    });
}
