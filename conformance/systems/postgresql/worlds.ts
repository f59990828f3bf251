// The declarations of the suites.
import { Secret } from 'cdk8s-plus-27';
import { RELEASE } from './bitnami/release';
import { OPERATOR_NAMESPACE } from './cloudnative-pg/declaration';
import { PostgresDeclaration } from './declaration';
import { CLOUDNATIVE_PG_VERSION } from '../../harness/artifacts';
import { CloudNativePg, PostgresVersion } from 'cdk8s-data';

export const READER = 'report',
  SECOND_WRITER = 'billing';

export const SHOP: PostgresDeclaration = {
  namespace: 'postgresql',
  name: 'shop',
  version: PostgresVersion.V18,
  witness: true,
  writers: [SECOND_WRITER],
  readers: [READER],
  ownUser: true,
  publishesAuthority: true,
  database: { extensions: ['pg_stat_statements'] },
};

/** The cluster of the negative controls. */
export const FAULTY: PostgresDeclaration = { ...SHOP, namespace: 'postgresql-controls' };

/** The cluster for the experiments with probes. Its volume is a file system that can be full. */
export const PROBED: PostgresDeclaration = {
  namespace: 'postgresql-probes',
  name: 'shop',
  version: PostgresVersion.V18,
  witness: true,
};

export const VECTORS: PostgresDeclaration = {
  namespace: 'pgvector',
  name: 'search',
  version: PostgresVersion.V18,
  pgvector: true,
  readers: [READER],
  database: {
    extensions: ['vector'],
    initSql: [
      'CREATE TABLE items (name text, embedding vector(2))',
      'CREATE INDEX ON items USING hnsw (embedding vector_l2_ops)',
      "INSERT INTO items VALUES ('north', '[0,1]'), ('east', '[1,0]')",
    ],
  },
};

/** The program of docs/postgresql/moving-in.md, with a reader. */
export const MOVED: PostgresDeclaration = {
  namespace: 'from-bitnami',
  name: 'shop',
  ownUser: true,
  readers: [READER],
  database: { locale: 'en_US.utf8' },
  importFrom: (chart) => ({
    host: RELEASE,
    plaintext: true,
    login: {
      secret: Secret.fromSecretName(chart, 'old', RELEASE),
      username: 'postgres',
      passwordKey: 'postgres-password',
    },
  }),
};

export const MOVED_TO_OPERATOR: PostgresDeclaration = {
  ...MOVED,
  namespace: 'from-bitnami-operated',
  operator: CloudNativePg.existing({
    version: CLOUDNATIVE_PG_VERSION,
    namespaceName: OPERATOR_NAMESPACE,
    watches: ['from-bitnami-operated', 'existing-import-operated'],
  }),
};

export const EVERY_MINUTE = '* * * * *',
  YEARLY = '0 3 1 1 *';

/** The cluster that loses all its objects, and its successor after the steps of a major upgrade. */
export const LOST: PostgresDeclaration = {
  namespace: 'postgresql-lost',
  name: 'shop',
  writers: [SECOND_WRITER],
  backup: YEARLY,
};
export const UPGRADED: PostgresDeclaration = {
  ...LOST,
  name: 'upgraded',
  restore: { clusterName: LOST.name, before: '2999-01-01T00:00:00Z' },
};

/** The declaration of test/fixtures/released/622ad5b/clusters/postgresql.k8s.yaml.gz. */
export const TAKEN_OVER: PostgresDeclaration = {
  namespace: 'postgresql-taken-over',
  name: 'shop',
  witness: true,
  readers: [READER],
  ownUser: true,
  backup: YEARLY,
  store: { plaintext: true },
  database: { initSql: ['CREATE TABLE items (name text)', "INSERT INTO items VALUES ('cup')"] },
};

/** A new cluster that starts from a backup of another one. */
export function copyOf({ namespace, name, version }: PostgresDeclaration, before: string): PostgresDeclaration {
  return { namespace, name: 'copy', version, readers: ['inspector'], restore: { clusterName: name, before } };
}

/** The same cluster after the loss of its volume. */
export function recovered(declaration: PostgresDeclaration): PostgresDeclaration {
  return { ...declaration, initializeAgain: 'disk-lost', restore: { clusterName: declaration.name } };
}
