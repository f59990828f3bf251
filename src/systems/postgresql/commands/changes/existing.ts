import { readDatabasesAndUsers } from './databases-and-users';
import { Effect } from '../../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { ExistingMarker, existingMarkerName } from '../../../../core/manifests/existing';
import { ownerRole, SYSTEM } from '../../identity';

/** Returns the description of an existing server, or undefined for a declared cluster. */
export function findExistingServerMarker({ name, files }: DeclaredSystem): ExistingMarker | undefined {
  return files[existingMarkerName(name, SYSTEM)] as ExistingMarker | undefined;
}

/** Whether it is an existing server with `admin`, on which a Job manages databases and users. */
export function isManaged(system: DeclaredSystem): boolean {
  return findExistingServerMarker(system)?.level === 'manage';
}

/** Whether the setup Job of `after` owns the roles and databases that the Job of `before` has created. */
export function keepsOwnership(before: DeclaredSystem, after: DeclaredSystem): boolean {
  return (
    isManaged(before) &&
    isManaged(after) &&
    readDatabasesAndUsers(before).userComment === readDatabasesAndUsers(after).userComment
  );
}

/** Returns the databases that the setup Job creates if they are missing. */
function readCreatedDatabases(system: DeclaredSystem): string[] {
  const { databases, oldOwners } = readDatabasesAndUsers(system);
  return [...databases.keys()].filter((database) => !oldOwners.has(database));
}

/** The effects of changes to existing servers, apart from their addresses, their users, and removed databases. */
export const existingChanges: CompareSystems = (previous, next) => [
  ...serverChanges(previous, next),
  ...next.filter(isManaged).flatMap((after) => adoptionChanges(findSameSystem(after, previous), after)),
];

function adoptionChanges(before: DeclaredSystem | undefined, after: DeclaredSystem): SystemChange[] {
  const formerOwners = before && readDatabasesAndUsers(before).oldOwners;
  const { databases, oldOwners } = readDatabasesAndUsers(after);
  return [...databases.keys()].flatMap((database) => {
    const was = formerOwners?.get(database);
    const is = oldOwners.get(database);
    if (was === is) return [];
    const remedy =
      is === undefined
        ? `the objects that ${was} creates from now on stay its own, so the program's users can't alter them. If the adoption is not complete, the setup Job refuses the database`
        : `the setup Job gives the database and the objects of ${is} to ${ownerRole(database)}, and old logins keep working. If it reports obstacles, it changes nothing, and new users can't log in`;
    return [
      {
        namespace: after.namespace,
        kind: 'PostgresDatabase',
        name: `${after.name}/${database}`,
        path: ['adopt', 'owner'],
        was,
        is,
        effect: Effect.CONTENTS_CHANGED,
        remedy,
      },
    ];
  });
}

const serverChanges: CompareSystems = (previous, next) =>
  previous.filter(findExistingServerMarker).flatMap((before) => {
    const after = findSameSystem(before, next);
    const changes = after ? ownershipChanges(before, after) : [];
    return [
      ...changes.map((change) => ({
        namespace: before.namespace,
        kind: 'PostgresCluster',
        name: before.name,
        ...change,
      })),
      ...(after ? [] : missingImportChanges(before, previous, next)),
    ];
  });

function ownershipChanges(before: DeclaredSystem, after: DeclaredSystem): Omit<SystemChange, 'kind' | 'name'>[] {
  if (!isManaged(after) || keepsOwnership(before, after)) return [];
  if (isManaged(before)) {
    const remedy =
      'the setup Job refuses the roles and databases of the former name, so no grant changes any more: keep programName';
    return [{ path: ['programName'], is: 'changed', effect: Effect.PREREQUISITE_MISSING, impossible: true, remedy }];
  }
  const created = readCreatedDatabases(after);
  if (created.length === 0) return [];
  const remedy = `the setup Job refuses databases that it did not create, so their clients get no users: write adopt for ${created.join(', ')}. Let this rule through for databases that are new`;
  return [{ path: ['admin'], is: 'present', effect: Effect.PREREQUISITE_MISSING, remedy }];
}

/**
 * Finds the databases that a kept cluster creates without an import, while an existing server is removed. Without
 * `admin` its databases are unknown.
 */
function missingImportChanges(
  removed: DeclaredSystem,
  previous: DeclaredSystem[],
  next: DeclaredSystem[],
): SystemChange[] {
  const wasOnRemovedServer = (database: string) =>
    !isManaged(removed) || readDatabasesAndUsers(removed).databases.has(database);
  return next.flatMap((after) => {
    const before = findSameSystem(after, previous);
    if (!before) return [];
    const isImported = (database: string) =>
      after.workloads.some(({ environment }) => environment.DATABASE === database && 'SOURCE_HOST' in environment);
    const added = readCreatedDatabases(after).filter(
      (database) => !readDatabasesAndUsers(before).databases.has(database),
    );
    return added
      .filter((database) => wasOnRemovedServer(database) && !isImported(database))
      .map((database) => ({
        namespace: after.namespace,
        kind: 'PostgresDatabase',
        name: `${after.name}/${database}`,
        path: ['importFrom'],
        is: 'not set',
        effect: Effect.PREREQUISITE_MISSING,
        remedy: `it starts empty, while the existing server ${removed.name} leaves the program: write importFrom, or let this rule through if it needs no data from there`,
      }));
  });
}
