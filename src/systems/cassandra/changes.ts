import { CONTENTS_FILE } from './identity';
import { WITH_OPERATOR } from './ring';
import { Contents } from './setup-task';
import { Effect } from '../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, sameSystem, SystemChange } from '../../core/changes/system-change';
import { Transition } from '../../core/changes/transition';
import { compareMinors, majorOf, minorOf } from '../../core/props/version';

/** The effects of changed keyspaces and users on the data and the clients. */
export const cassandraChanges: CompareSystems = (previous, next) => next.flatMap((system) => {
  const [was, is] = [sameSystem(system, previous), system].map(contentsOf);
  if (!was || !is) return [];
  const of = (kind: string, name: string) => ({ ...system.namespace === undefined ? {} : { namespace: system.namespace }, kind, name: `${system.name}/${name}` });
  const keyspaces = Object.keys(was.keyspaces).filter((name) => !Object.hasOwn(is.keyspaces, name)).map((name): SystemChange => ({
    ...of('CassandraKeyspace', name), path: [], effect: Effect.CONTENTS, todo: 'it stays in Cassandra with its data, and its users lose access; drop it with cqlsh',
  }));
  const users = Object.entries(was.users).flatMap(([name, roles]): SystemChange[] => {
    if (!Object.hasOwn(is.users, name)) return [{ ...of('CassandraUser', name), path: [], effect: Effect.CONTENTS, todo: 'its role is dropped; its Secret stays' }];
    const kept = is.users[name];
    const lost = roles.filter((role) => !kept.includes(role) && !kept.includes(role.replace(/_reader$/, '_writer')));
    const todo = `clients that still need ${lost.join(', ')} get Unauthorized: update them first`;
    return lost.length === 0 ? [] : [{ ...of('CassandraUser', name), path: ['roles'], was: roles, is: kept, effect: Effect.ENDPOINT, todo }];
  });
  return [...keyspaces, ...users];
});

/** Returns nothing if a person has edited the file so that it can't be read. */
function contentsOf(system?: DeclaredSystem): Contents | undefined {
  const text = Object.values(system?.files ?? {}).find((files) => CONTENTS_FILE in files)?.[CONTENTS_FILE];
  try {
    const { keyspaces, users } = JSON.parse(text ?? '');
    return keyspaces && Object.values(users).every(Array.isArray) ? { keyspaces, users } : undefined;
  } catch {
    return undefined;
  }
}

/** The steps before members are removed. */
export function cassandraScaleIn(ordinals: string): string {
  return `fewer members need a controller that decommissions them, which a cluster with ${WITH_OPERATOR} has. `
    + `By hand: keep replicas, run nodetool decommission on one after the other, declare decommissioned: ${ordinals}, and apply`;
}

/** A member can't read the files of a newer minor version, and a major version reads only those of the one before. */
export const cassandraTransition: Transition = (from, to) => {
  const [major, newMajor] = [from.version, to.version].map(majorOf);
  const got = `version ${from.version} -> ${to.version}`;
  if (compareMinors(to.version, from.version) < 0) {
    return [{ got, expected: `Cassandra ${minorOf(from.version)} or later, because older members can't read its files`, change: 'keep the version, or create a new cluster' }];
  }
  return newMajor > major + 1 ? [{ got, expected: 'one major version at a time', change: `upgrade to Cassandra ${major + 1} first` }] : [];
};
