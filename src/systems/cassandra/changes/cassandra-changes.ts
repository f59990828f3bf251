import { schemaChanges } from './schema';
import { Effect } from '../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../../core/changes/system-change';
import { at } from '../../../core/manifests/value';
import { CONTENTS_FILE, SETUP } from '../identity';
import { Contents } from '../setup-task';

/** A change of the cluster, or of the keyspace or user with that name. */
type Change = Omit<SystemChange, 'namespace' | 'name'> & { readonly name?: string };

const REFUSED_LEVELS = 'write_consistency_levels_disallowed';

/** The effects of changed keyspaces, users and settings on the data and the clients. */
export const cassandraChanges: CompareSystems = (previous, next) =>
  next.flatMap((system) => {
    const before = sameSystem(system, previous);
    if (!before) return [];
    const [was, is] = [before, system].map(contentsOf);
    const ofContents =
      was && is ? [...keyspaceChanges(was, is), ...userChanges(was, is), ...addedRestore(was, before, system)] : [];
    return [...ofContents, ...refusedWrites(before, system)].map(({ name, ...change }) => ({
      ...change,
      namespace: system.namespace,
      name: name === undefined ? system.name : `${system.name}/${name}`,
    }));
  });

function keyspaceChanges(was: Contents, is: Contents): Change[] {
  const kind = 'CassandraKeyspace';
  return Object.entries(was.keyspaces).flatMap(([name, schema]): Change[] =>
    Object.hasOwn(is.keyspaces, name)
      ? schemaChanges(name, schema, is.keyspaces[name]).map((change) => ({ ...change, kind, name }))
      : [
          {
            kind,
            name,
            path: [],
            effect: Effect.CONTENTS,
            todo: 'it stays in Cassandra with its data, and its users lose access; drop it with cqlsh',
          },
        ],
  );
}

function userChanges(was: Contents, is: Contents): Change[] {
  const kind = 'CassandraUser';
  return Object.entries(was.users).flatMap(([name, roles]): Change[] => {
    if (!Object.hasOwn(is.users, name)) {
      return [
        {
          kind,
          name,
          path: [],
          effect: Effect.CONTENTS,
          todo: 'its role is dropped; its tables stay. Delete its Secret, or a later user of this name gets the same password',
        },
      ];
    }
    const kept = is.users[name];
    const lost = roles.filter((role) => !kept.includes(role) && !kept.includes(role.replace(/_reader$/, '_writer')));
    const todo = `clients that still need ${lost.join(', ')} get Unauthorized, also for the tables that they created: update them first`;
    return lost.length === 0
      ? []
      : [{ kind, name, path: ['roles'], was: roles, is: kept, effect: Effect.ENDPOINT, todo }];
  });
}

/** Manifests don't show whether the previous setup Job has created the keyspaces. */
function addedRestore({ keyspaces }: Contents, before: DeclaredSystem, after: DeclaredSystem): Change[] {
  const [was, is] = [before, after].map(({ workloads }) => {
    const { SOURCE_PODS: pods, BEFORE: time } =
      workloads.find(({ component }) => component === SETUP)?.environment ?? {};
    return pods && `the backups of ${pods}*${time ? ` before ${time}` : ''}`;
  });
  if (!is || was === is || Object.keys(keyspaces).length === 0) return [];
  const todo =
    'a cluster that has keyspaces is never restored: declare restore for a new cluster. ' +
    'Let this rule through if the cluster and its PVCs are gone, or if its setup Job has refused to start';
  return [{ kind: 'CassandraCluster', path: ['restore'], was, is, effect: Effect.IGNORED, todo }];
}

function refusedWrites(before: DeclaredSystem, after: DeclaredSystem): Change[] {
  const [was, is] = [before, after].map(refusedLevelsOf);
  const added = is.filter((level) => !was.includes(level));
  const todo = `the members refuse writes with ${added.join(', ')}, and most drivers use LOCAL_ONE by default: let all clients write with LOCAL_QUORUM first, then let this rule through`;
  return added.includes('LOCAL_ONE')
    ? [{ kind: 'CassandraCluster', path: [REFUSED_LEVELS], was, is, effect: Effect.ENDPOINT, todo }]
    : [];
}

/** The setting is in the members' file, or in the resource of the operator. */
function refusedLevelsOf(system: DeclaredSystem): string[] {
  const line = fileOf(system, 'cassandra.yaml')
    ?.split('\n')
    .find((each) => each.startsWith(`${REFUSED_LEVELS}:`));
  return (
    String(
      line ?? at(system.resources, 'K8ssandraCluster', 'cassandra', 'config', 'cassandraYaml', REFUSED_LEVELS) ?? '',
    ).match(/[A-Z][A-Z_]+/g) ?? []
  );
}

function fileOf({ files }: DeclaredSystem, name: string): string | undefined {
  return Object.values(files).find((each) => name in each)?.[name];
}

/** Returns nothing if a person has edited the file so that it can't be read. */
function contentsOf(system: DeclaredSystem): Contents | undefined {
  const hasLists = (map: object) =>
    Object.values(map).every((list) => Array.isArray(list) && list.every((each) => typeof each === 'string'));
  try {
    const { keyspaces, users } = JSON.parse(fileOf(system, CONTENTS_FILE) ?? '');
    return hasLists(keyspaces) && hasLists(users) ? { keyspaces, users } : undefined;
  } catch {
    return undefined;
  }
}
