import { Testing } from 'cdk8s';
import {
  Metrics,
  PostgresClusterProps,
  PostgresDatabaseOptions,
  PostgresImport,
  Risk,
  Rule,
  ServerCa,
} from '../../../../src';
import { warningsOf } from '../../../warnings';
import { containerOf, declare, OPERATED, variables } from '../declare';
import { secret } from '../existing/declare';

const SOURCE: PostgresImport = {
  host: 'old.example.com',
  ca: ServerCa.fromSecret(secret('old-ca')),
  login: { secret: secret('old'), username: 'postgres', passwordKey: 'postgres-password' },
};
const PLAINTEXT = { ca: undefined, plaintext: true };

interface Changes {
  readonly name?: string;
  readonly source?: Partial<PostgresImport>;
  readonly options?: PostgresDatabaseOptions;
  readonly props?: Partial<PostgresClusterProps>;
}

function importing({ name = 'orders', source, options, props }: Changes = {}) {
  const declared = declare(props);
  const database = declared.db.addDatabase(name, { locale: 'C', importFrom: { ...SOURCE, ...source }, ...options });
  return { ...declared, database, job: () => declared.find('Job', 'db-import-') };
}

test('the Job logs in to the source with the Secret of the program, and is not retried after a refusal', () => {
  const job = importing({ source: { database: 'my-app' } }).job();
  expect(variables(containerOf(job))).toMatchObject({
    SOURCE_HOST: 'old.example.com',
    SOURCE_DATABASE: 'my-app',
    SOURCE_USER: 'postgres',
    SOURCE_PASSWORD: { secretKeyRef: { name: 'old', key: 'postgres-password' } },
    SOURCE_SSLMODE: 'verify-full',
    ACCEPTS_WRITERS: 'false',
  });
  expect(job.spec.podFailurePolicy.rules).toContainEqual(
    expect.objectContaining({ action: 'FailJob', onExitCodes: expect.objectContaining({ values: [70] }) }),
  );
});

test('event triggers are omitted only on request', () => {
  const setting = (source: Partial<PostgresImport>) =>
    variables(containerOf(importing({ source }).job())).OMITS_EVENT_TRIGGERS;
  expect([setting({}), setting({ omitsEventTriggers: true })]).toEqual([undefined, 'true']);
});

test('a new grant does not replace a running import, but a lost volume gives a new Job', () => {
  const granted = importing();
  granted.database.grantReadWriteData(granted.workload('web'));
  expect(granted.job()).toEqual(importing().job());
  expect(importing({ props: { initializeAgain: 'lost' } }).job().metadata.name).not.toBe(granted.job().metadata.name);
});

test('the other databases of the cluster stay open', () => {
  const { db, find } = importing();
  db.addDatabase('posts');
  const { data } = find('ConfigMap', 'db-setup');
  expect(data['posts.database.sql']).toMatch(/OWNER TO posts_owner;/);
  expect(data['posts.database.sql']).not.toContain('until-imported.sql');
  expect(data['orders.database.sql']).not.toMatch(/OWNER TO/);
  expect(data['orders.database.sql']).toContain('until-imported.sql');
});

test('a long name of the database still gives a valid name of the Job', () => {
  expect(importing({ name: 'a'.repeat(56) }).job().metadata.name).toMatch(/^db-import-[0-9a-f]{6}-[0-9a-f]{10}$/);
});

test.each([
  ['built-in objects', {}],
  ['CloudNativePG', OPERATED],
])('the server on %s admits the Job', (_, props) => {
  const policies = importing({ props })
    .objects()
    .filter(({ kind }) => kind === 'NetworkPolicy');
  expect(JSON.stringify(policies.map(({ spec }) => spec.ingress))).toContain('import-orders');
});

test('the operator creates the database for the role of the Jobs, in which clients can create nothing', () => {
  expect(importing({ props: OPERATED }).find('Database').spec.owner).toBe('cdk8s_data_setup');
});

test('a source without TLS needs the accepted risk', () => {
  expect(() => importing({ source: PLAINTEXT }).objects()).toThrow(
    "the task 'import-orders' to old.example.com are not encrypted",
  );
  const acceptedRisks = [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the old release has no TLS')];
  expect(warningsOf(() => Testing.synth(importing({ source: PLAINTEXT, props: { acceptedRisks } }).chart))).toEqual([]);
});

test.each<[string, Changes, string]>([
  ['initSql', { options: { initSql: ['SELECT'] } }, 'importFrom needs an empty database'],
  ['no locale', { options: { locale: undefined } }, 'may sort text differently than its source'],
  ['no login', { source: { login: undefined } }, 'importFrom.login: the import needs a login'],
  ['no CA', { source: { ca: undefined } }, 'importFrom.ca'],
  ['a URL as host', { source: { host: 'postgres://app:secret@old/orders' } }, 'importFrom.host'],
  ['settings as the database', { source: { database: 'host=other' } }, 'importFrom.database'],
  ['a pattern of extensions', { source: { omittedExtensions: ['aws_.*'] } }, 'importFrom.omittedExtensions'],
])('%s is refused', (_, changes, message) => {
  expect(() => importing(changes)).toThrow(message);
});

test('a failed import raises the alert for failed Jobs', () => {
  const { db, find } = declare({ metrics: Metrics.ofSystem() });
  db.addDatabase('old_orders', { locale: 'C', importFrom: SOURCE });
  const { expr } = find('PrometheusRule').spec.groups[0].rules.find(({ alert }: any) => alert === 'PostgresJobFailed');
  expect(find('Job', 'db-import').metadata.name).toMatch(new RegExp(`^${/job_name=~"([^"]+)"/.exec(expr)![1]}$`));
});
