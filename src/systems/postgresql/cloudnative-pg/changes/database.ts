import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { SETUP_ROLE } from '../../identity';

/** The fields that the CRD declares as immutable. */
const FIXED = [
  'builtinLocale',
  'cluster',
  'collationVersion',
  'encoding',
  'icuLocale',
  'icuRules',
  'locale',
  'localeCType',
  'localeCollate',
  'localeProvider',
  'name',
  'template',
];
const POLICY = 'databaseReclaimPolicy';

/** The effects of changes to a Database. Sources: docs/src/declarative_database_management.md and api/v1/database_types.go. */
export const DATABASE: KnownKind = {
  lost: (database) =>
    isDropped(database)
      ? `the database ${at(database, 'spec', 'name')} is dropped with all its tables: keep it, or write ${POLICY}: retain in an earlier change`
      : undefined,
  gone: 'the database stays in PostgreSQL, but the operator no longer manages it',
  consequences: SpecChange.consequences((change) => [
    ...fixedFields(change),
    ...(at(change.after, 'spec', 'ensure') === 'absent'
      ? change.has(
          Effect.STATE_LOST,
          'ensure',
          'the database is dropped with all its tables: save them first, then let this rule through',
        )
      : []),
    ...(isDropped(change.after)
      ? change.has(
          Effect.KEPT_NO_MORE,
          POLICY,
          'from now on the database is dropped with this object, also when that is deleted by mistake: keep retain',
        )
      : change.has(Effect.CONTENTS, POLICY, 'the database stays when this object is deleted')),
    ...otherOwner(change),
    ...['extensions', 'schemas'].flatMap((list) => parts(change, list)),
  ]),
};

/** The API server compares a field with its old value only if it had one. A provider that is added for the same locale changes no order. */
function fixedFields(change: SpecChange): Consequence[] {
  const provider = 'localeProvider';
  const [was, is] = change.values(provider);
  const isAdded = was === undefined && (is === 'libc' || is === 'builtin');
  return [
    ...change.has(
      Effect.IGNORED,
      FIXED.filter((field) => !isAdded || field !== provider),
      'the API server refuses it: keep the old value, or add another database and copy the tables',
    ),
    ...(isAdded ? change.has(Effect.CONTENTS, provider, 'an existing database keeps its provider') : []),
  ];
}

/** While a database has `importFrom`, it belongs to the role of the Jobs. */
function otherOwner(change: SpecChange): Consequence[] {
  const [was, is] = change.values('owner');
  if (was === SETUP_ROLE) {
    return change.has(Effect.CONTENTS, 'owner', 'the database admits its clients, also if its import is not complete');
  }
  const todo =
    is === SETUP_ROLE
      ? 'importFrom copies nothing into a database with tables, and refuses its new sessions until the setup Job has run: import into a database with another name, or let this rule through if it is empty'
      : 'the previous owner loses its privileges on the database, and keeps its tables: change its clients first, then let this rule through';
  return change.has(Effect.ENDPOINT, 'owner', todo);
}

function isDropped(database: KubeObject): boolean {
  return at(database, 'spec', POLICY) === 'delete';
}

function parts(change: SpecChange, list: string): Consequence[] {
  const [was, is] = change.values(list).map((entries) =>
    mapsOf(entries)
      .filter(({ ensure }) => ensure === 'absent')
      .map(({ name }) => name),
  );
  const dropped = is.filter((name) => !was.includes(name));
  return dropped.length > 0
    ? change.has(
        Effect.ENDPOINT,
        list,
        `the operator drops ${dropped.join(', ')}, unless other objects depend on it: change the clients first, then let this rule through`,
      )
    : change.has(
        Effect.CONTENTS,
        list,
        `the operator creates or changes the listed ${list}; those that are no longer listed stay in the database`,
      );
}
