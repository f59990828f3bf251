import { asImpossible, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';

const SESSION_LIMIT = 'pgbouncer.parameters.max_db_connections';

/** In transaction mode a lower limit only delays transactions. PgBouncer reads 0 as no limit. */
function lowersSessionLimit(change: SpecChange): boolean {
  const pods = change.values('instances');
  const [before, after] = change
    .values(SESSION_LIMIT)
    .map((limit, i) => (Number(limit) || Infinity) * Number(pods[i] ?? 1));
  return change.values('pgbouncer.poolMode')[1] !== 'transaction' && after < before;
}

/** The effects of changes to a Pooler. Sources: docs/src/connection_pooling.md and api/v1/pooler_types.go. */
export const POOLER_KIND: KnownKind = {
  deletionEffect: 'its pods and its Service are deleted, so its clients must use the Service of the cluster',
  consequences: SpecChange.consequences((change) => [
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        ['cluster', 'serviceAccountName'],
        'the API server refuses it: keep the old value, or add another Pooler',
      ),
    ),
    ...change.effectIfChanged(
      Effect.CLIENTS_BROKEN,
      'type',
      'its clients reach other instances, and standbys refuse writes: add another Pooler, and move the clients to it',
    ),
    ...(change.values('pgbouncer.poolMode')[1] === 'transaction'
      ? change.effectIfChanged(
          Effect.CLIENTS_BROKEN,
          'pgbouncer.poolMode',
          "LISTEN stops working, and a session's SET and advisory locks pass to the user's next client: check the clients first, then let this rule through",
        )
      : change.effectIfChanged(
          Effect.CONTENTS_CHANGED,
          'pgbouncer.poolMode',
          'each client keeps a connection to PostgreSQL for its whole session, so more connections are needed',
        )),
    ...(lowersSessionLimit(change)
      ? change.effectIfChanged(
          Effect.CLIENTS_BROKEN,
          SESSION_LIMIT,
          'each pod of PgBouncer serves fewer sessions of a database, and further clients wait: raise max_connections, or check that the clients fit and let this rule through',
        )
      : []),
    ...change.effectIfChanged(
      Effect.RESTARTED,
      'template',
      'the pods of PgBouncer are replaced, and their clients must connect again',
    ),
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'instances',
      'each pod of PgBouncer has a separate pool of connections; clients of a removed pod must connect again',
    ),
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      'pgbouncer.parameters',
      'PgBouncer reloads its settings without a restart',
    ),
  ]),
};
