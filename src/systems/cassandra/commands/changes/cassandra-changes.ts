import { schemaChanges } from './schema';
import { Effect } from '../../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { at } from '../../../../core/manifests/value';
import { CONTENTS_FILE, SETUP } from '../../identity';
import { KeyspacesAndUsers } from '../../setup-task';

/** A change of the cluster, or of the keyspace or user with that name. */
type Change = Omit<SystemChange, 'namespace' | 'name'> & { readonly name?: string };

const DISALLOWED_LEVELS_SETTING = 'write_consistency_levels_disallowed';

/** The effects of changed keyspaces, users and settings on the data and the clients. */
export const cassandraChanges: CompareSystems = (previous, next) =>
  next.flatMap((system) => {
    const before = findSameSystem(system, previous);
    if (!before) return [];
    const [previousContents, nextContents] = [before, system].map(readKeyspacesAndUsers);
    const contentChanges =
      previousContents && nextContents
        ? [
            ...keyspaceChanges(previousContents, nextContents),
            ...userChanges(previousContents, nextContents),
            ...addedRestoreChanges(previousContents, before, system),
          ]
        : [];
    return [...contentChanges, ...disallowedLevelChanges(before, system)].map(({ name, ...change }) => ({
      ...change,
      namespace: system.namespace,
      name: name === undefined ? system.name : `${system.name}/${name}`,
    }));
  });

function keyspaceChanges(before: KeyspacesAndUsers, after: KeyspacesAndUsers): Change[] {
  const kind = 'CassandraKeyspace';
  return Object.entries(before.keyspaces).flatMap(([name, schema]): Change[] =>
    Object.hasOwn(after.keyspaces, name)
      ? schemaChanges(name, schema, after.keyspaces[name]).map((change) => ({ ...change, kind, name }))
      : [
          {
            kind,
            name,
            path: [],
            effect: Effect.CONTENTS_CHANGED,
            remedy:
              'it stays in Cassandra with its data, and its users lose access. When nothing needs the data any more, drop it with cqlsh',
          },
        ],
  );
}

function userChanges(before: KeyspacesAndUsers, after: KeyspacesAndUsers): Change[] {
  const kind = 'CassandraUser';
  return Object.entries(before.users).flatMap(([name, roles]): Change[] => {
    if (!Object.hasOwn(after.users, name)) {
      return [
        {
          kind,
          name,
          path: [],
          effect: Effect.CONTENTS_CHANGED,
          remedy:
            'its role is dropped; its tables stay. Delete its Secret, or a later user of this name gets the same password',
        },
      ];
    }
    const nextRoles = after.users[name];
    const lost = roles.filter(
      (role) => !nextRoles.includes(role) && !nextRoles.includes(role.replace(/_reader$/, '_writer')),
    );
    const remedy = `clients that still need ${lost.join(', ')} get Unauthorized, also for the tables that they created: update them first, then let this rule through`;
    return lost.length === 0
      ? []
      : [{ kind, name, path: ['roles'], was: roles, is: nextRoles, effect: Effect.CLIENTS_BROKEN, remedy }];
  });
}

/**
 * Reports a new `restore` as ignored if the cluster has declared keyspaces before. Manifests don't show whether the
 * previous setup Job has created the keyspaces.
 */
function addedRestoreChanges(
  { keyspaces }: KeyspacesAndUsers,
  before: DeclaredSystem,
  after: DeclaredSystem,
): Change[] {
  const [previousSource, nextSource] = [before, after].map(({ workloads }) => {
    const { SOURCE_PODS: pods, BEFORE: time } =
      workloads.find(({ component }) => component === SETUP)?.environment ?? {};
    return pods && `the backups of ${pods}*${time ? ` before ${time}` : ''}`;
  });
  if (!nextSource || previousSource === nextSource || Object.keys(keyspaces).length === 0) return [];
  const remedy =
    'a cluster that has keyspaces is never restored: declare restore for a new cluster. ' +
    'Let this rule through if the cluster and its PVCs are gone, or if its setup Job has refused to start';
  return [
    {
      kind: 'CassandraCluster',
      path: ['restore'],
      was: previousSource,
      is: nextSource,
      effect: Effect.IGNORED,
      impossible: true,
      remedy,
    },
  ];
}

function disallowedLevelChanges(before: DeclaredSystem, after: DeclaredSystem): Change[] {
  const [previousLevels, nextLevels] = [before, after].map(readDisallowedLevels);
  const added = nextLevels.filter((level) => !previousLevels.includes(level));
  const remedy = `the members refuse writes with ${added.join(', ')}, and most drivers use LOCAL_ONE by default: let all clients write with LOCAL_QUORUM first, then let this rule through`;
  return added.includes('LOCAL_ONE')
    ? [
        {
          kind: 'CassandraCluster',
          path: [DISALLOWED_LEVELS_SETTING],
          was: previousLevels,
          is: nextLevels,
          effect: Effect.CLIENTS_BROKEN,
          remedy,
        },
      ]
    : [];
}

/**
 * Returns the consistency levels with which writes are refused. The setting is in the members' file, or in the resource
 * of the operator.
 */
function readDisallowedLevels(system: DeclaredSystem): string[] {
  const line = findFile(system, 'cassandra.yaml')
    ?.split('\n')
    .find((each) => each.startsWith(`${DISALLOWED_LEVELS_SETTING}:`));
  return (
    String(
      line ??
        at(system.resources, 'K8ssandraCluster', 'cassandra', 'config', 'cassandraYaml', DISALLOWED_LEVELS_SETTING) ??
        '',
    ).match(/[A-Z][A-Z_]+/g) ?? []
  );
}

function findFile({ files }: DeclaredSystem, name: string): string | undefined {
  return Object.values(files).find((each) => name in each)?.[name];
}

/**
 * Parses the setup task's contents.json. Returns undefined if it is missing, or a person has edited it so that it can't
 * be read.
 */
function readKeyspacesAndUsers(system: DeclaredSystem): KeyspacesAndUsers | undefined {
  const hasLists = (map: object) =>
    Object.values(map).every((list) => Array.isArray(list) && list.every((each) => typeof each === 'string'));
  try {
    const { keyspaces, users } = JSON.parse(findFile(system, CONTENTS_FILE) ?? '');
    return hasLists(keyspaces) && hasLists(users) ? { keyspaces, users } : undefined;
  } catch {
    return undefined;
  }
}
