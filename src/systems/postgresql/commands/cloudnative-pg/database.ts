import { asImpossible, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, asMaps } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { SETUP_ROLE } from '../../identity';
import { EXTENSION_MOVED } from '../changes/properties';

/** The fields that the CRD declares as immutable. */
const IMMUTABLE_FIELDS = [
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
const RECLAIM_POLICY_FIELD = 'databaseReclaimPolicy';

/**
 * The effects of changes to a Database. Sources: docs/src/declarative_database_management.md and
 * api/v1/database_types.go.
 */
export const DATABASE_KIND: KnownKind = {
  describeDataLoss: (database) =>
    isDroppedWithObject(database)
      ? `the database ${at(database, 'spec', 'name')} is dropped with all its tables: keep it, or write ${RECLAIM_POLICY_FIELD}: retain in an earlier change`
      : undefined,
  deletionEffect: 'the database stays in PostgreSQL, but the operator no longer manages it',
  consequences: SpecChange.consequences((change) => [
    ...immutableFieldConsequences(change),
    ...(at(change.after, 'spec', 'ensure') === 'absent'
      ? change.effectIfChanged(
          Effect.STATE_LOST,
          'ensure',
          'the database is dropped with all its tables: save them first, then let this rule through',
        )
      : []),
    ...(isDroppedWithObject(change.after)
      ? change.effectIfChanged(
          Effect.VOLUME_RETENTION_DISABLED,
          RECLAIM_POLICY_FIELD,
          'from now on the database is dropped with this object, also when that is deleted by mistake: keep retain',
        )
      : change.effectIfChanged(
          Effect.CONTENTS_CHANGED,
          RECLAIM_POLICY_FIELD,
          'the database stays when this object is deleted',
        )),
    ...ownerConsequences(change),
    ...(findExtensionMove(change) ?? listFieldConsequences(change, 'extensions')),
    ...listFieldConsequences(change, 'schemas'),
  ]),
};

/**
 * Reports changes of immutable fields as refused, except for an added `localeProvider`. The API server compares a field
 * with its old value only if it had one. A provider that is added for the same locale does not change the sort order.
 */
function immutableFieldConsequences(change: SpecChange): Consequence[] {
  const provider = 'localeProvider';
  const [previous, next] = change.values(provider);
  const isAdded = previous === undefined && (next === 'libc' || next === 'builtin');
  return [
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        IMMUTABLE_FIELDS.filter((field) => !isAdded || field !== provider),
        'the API server refuses it: keep the old value, or add another database and copy the tables',
      ),
    ),
    ...(isAdded
      ? change.effectIfChanged(Effect.CONTENTS_CHANGED, provider, 'an existing database keeps its provider')
      : []),
  ];
}

/** Judges a change of `owner`. While a database has `importFrom`, it belongs to the role of the Jobs. */
function ownerConsequences(change: SpecChange): Consequence[] {
  const [previous, next] = change.values('owner');
  if (previous === SETUP_ROLE) {
    return change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'owner',
      'the database admits its clients, also if its import is not complete',
    );
  }
  const remedy =
    next === SETUP_ROLE
      ? 'importFrom copies nothing into a database with tables, and refuses its new sessions until the setup Job has run: import into a database with another name, or let this rule through if it is empty'
      : 'the previous owner loses its privileges on the database, and keeps its tables: change its clients first, then let this rule through';
  return change.effectIfChanged(Effect.CLIENTS_BROKEN, 'owner', remedy);
}

function isDroppedWithObject(database: KubeObject): boolean {
  return at(database, 'spec', RECLAIM_POLICY_FIELD) === 'delete';
}

/** Judges an extension that gets another `schema`. Without that field the operator leaves it in its schema. */
function findExtensionMove(change: SpecChange): Consequence[] | undefined {
  const [previous, next] = change
    .values('extensions')
    .map((entries) => new Map(asMaps(entries).map(({ name, schema }) => [name, schema])));
  const moved = [...next.keys()].filter(
    (name) => previous.has(name) && (previous.get(name) ?? 'public') !== (next.get(name) ?? 'public'),
  );
  if (moved.length === 0) return undefined;
  const staying = moved.filter((name) => next.get(name) === undefined);
  return staying.length > 0
    ? change.effectIfChanged(
        Effect.IGNORED,
        'extensions',
        `the operator does not move ${staying.join(', ')} back: write the schema public in an earlier change, or let this rule through`,
      )
    : change.effectIfChanged(Effect.CLIENTS_BROKEN, 'extensions', EXTENSION_MOVED);
}

/** Judges a change of `extensions` or `schemas`. The operator drops only the entries with `ensure: absent`. */
function listFieldConsequences(change: SpecChange, field: string): Consequence[] {
  const [previous, next] = change.values(field).map((entries) =>
    asMaps(entries)
      .filter(({ ensure }) => ensure === 'absent')
      .map(({ name }) => name),
  );
  const dropped = next.filter((name) => !previous.includes(name));
  return dropped.length > 0
    ? change.effectIfChanged(
        Effect.CLIENTS_BROKEN,
        field,
        `the operator drops ${dropped.join(', ')}, unless other objects depend on it: change the clients first, then let this rule through`,
      )
    : change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        field,
        `the operator creates or changes the listed ${field}; those that are no longer listed stay in the database`,
      );
}
