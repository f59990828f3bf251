// Runs the commands of docs/postgresql/moving-in.md against a stand-in for Bitnami's chart.
import { mkdtempSync } from 'fs';
import { join } from 'path';
import { APP_PASSWORD, bitnamiRelease, RELEASE } from './release';
import { command } from '../../../harness/artifacts/command';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { documentedSteps } from '../../../harness/documented';
import { expected } from '../../../harness/guarantees/broken';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../harness/record';
import { Client, PATIENCE_SECONDS } from '../client';
import { PSQL } from '../witness';

const ROWS = 20_000;

/** Data with an extension, a sequence, a second schema, a view, a comment, and a large object. */
const DATA = `CREATE EXTENSION pg_trgm;
CREATE TABLE customers (name text, id serial PRIMARY KEY); CREATE INDEX ON customers USING gin (name gin_trgm_ops); COMMENT ON TABLE customers IS 'kept';
INSERT INTO customers VALUES ('Bob'), ('Zoë'), ('anna'); INSERT INTO customers SELECT md5(n::text) FROM generate_series(4, ${ROWS}) n;
CREATE SCHEMA sales; CREATE VIEW sales.names AS SELECT name FROM customers; DO $$ BEGIN PERFORM lo_from_bytea(1, 'x'); END $$`;

/** The order of the names depends on the locale. */
const FINGERPRINT =
  "SELECT md5(string_agg(name, ',' ORDER BY name)), obj_description('customers'::regclass) FROM sales.names";

/** Returns the page's blocks of shell commands: those before the database is declared, and the last one. */
export function commandsOfPage(): { before: string; after: string } {
  const blocks = documentedSteps('postgresql/moving-in.md', "Migrate from Bitnami's Helm chart");
  return { before: blocks.slice(0, -1).join(''), after: blocks[blocks.length - 1] };
}

interface Target {
  readonly namespace: string;
  /** Applies the page's program, and waits until its setup Job is complete. */
  readonly install: () => Promise<void>;
  /** A client with read access to the new database. */
  readonly reader: Client;
}

export async function moveFromBitnami(cluster: LocalCluster, { namespace, install, reader }: Target): Promise<Figures> {
  const { api } = cluster,
    { before, after } = commandsOfPage(),
    cwd = mkdtempSync(join(cluster.parts.folder, 'bitnami-'));
  const shell = (script: string) =>
    command('bash', ['-euo', 'pipefail', '-c', `kubectl() { "$KUBECTL" --namespace=${namespace} "$@"; }\n${script}`], {
      cwd,
      env: { KUBECTL: cluster.kubectl, KUBECONFIG: cluster.admin },
      seconds: PATIENCE_SECONDS,
    });
  const inOld = (sql: string) =>
    api.exec(namespace, `${RELEASE}-0`, RELEASE, [
      'env',
      `PGPASSWORD=${APP_PASSWORD}`,
      PSQL,
      '--host=127.0.0.1',
      '--username=app',
      '--quiet',
      '--no-align',
      '--tuples-only',
      '--command',
      sql,
      'orders',
    ]);

  await api.applyAll([namespaceOf(namespace), ...bitnamiRelease(namespace)]);
  await api.until(
    'the old release is Ready',
    { apiVersion: 'v1', kind: 'Pod', namespace, labels: `app.kubernetes.io/instance=${RELEASE}` },
    (pods) => pods.some(isReady),
    PATIENCE_SECONDS,
  );
  const old = await inOld(`${DATA}; ${FINGERPRINT}`);
  if (old.code !== 0) {
    throw new Error(`the old release got no data: ${old.err}`);
  }

  const done = await seconds(async () => {
    await shell(before);
    await install();
    await shell(after);
  });
  expected(
    /too many connections/.test((await inOld('SELECT 1')).err),
    'the application can still connect to the old release',
  );
  const [moved] = await reader.query(FINGERPRINT);
  expected(moved === old.out.trim(), `the data: got ${moved}, expected ${old.out.trim()}`);
  const [next] = await reader.query(
    "ALTER TABLE customers ADD city text; INSERT INTO customers VALUES ('new') RETURNING id",
    { PGUSER: 'app', PGPASSWORD: APP_PASSWORD },
  );
  expected(Number(next) === ROWS + 1, `the next ID: got ${next}, expected ${ROWS + 1}`);
  return { rows: ROWS, done };
}
