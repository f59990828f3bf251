import { Duration, Size } from 'cdk8s';
import { DataStorage, Failure, PostgresClusterProps } from '../../../../../src';
import { declare, OPERATED, STORE } from '../../declare';

type Props = Partial<PostgresClusterProps>;
type Config = Record<string, string>;

const operated = (props: Props) =>
  declare({ ...OPERATED, storage: DataStorage.persistent(Size.gibibytes(10)), ...props });
const parameters = (props: Props) => operated(props).find('Cluster').spec.postgresql.parameters;
const poolerParameters = (config: Config) => operated({ pooler: { config } }).find('Pooler').spec.pgbouncer.parameters;
const SINGLE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };

test.each<[Config, Config]>([
  [{ shared_buffers: '16384' }, { shared_buffers: '128MB' }],
  [{ shared_buffers: '0.25 GB' }, { shared_buffers: '256MB' }],
  [{ max_wal_size: '1536.5' }, { max_wal_size: '1573376kB' }],
  [{ wal_level: 'LOGICAL' }, { wal_level: 'logical' }],
  [{ wal_level: 'hot_standby' }, { wal_level: 'replica' }],
  [{ min_wal_size: '256MB' }, { min_wal_size: '256MB', max_wal_size: '1280MB' }],
  [{ min_wal_size: '2GB' }, { min_wal_size: '2GB', max_wal_size: '4096MB' }],
  [{ min_wal_size: '4GB' }, { max_wal_size: '5120MB' }],
])('%j is written as the webhook accepts it', (config, written) => {
  expect(parameters({ config })).toMatchObject(written);
});

test.each<[Config, string, Config]>([
  [
    { min_wal_size: '1GB', max_wal_size: '1GB' },
    "fix: min_wal_size: '512MB'",
    { min_wal_size: '512MB', max_wal_size: '1GB' },
  ],
  [{ max_wal_size: '64MB' }, "fix: min_wal_size: '32MB'", { min_wal_size: '32MB', max_wal_size: '64MB' }],
  [{ min_wal_size: '6GB' }, "fix: min_wal_size: '2560MB'", { min_wal_size: '2560MB' }],
  [{ wal_log_hints: 'off' }, 'rewind a former primary', {}],
  [{ wal_level: 'MINIMAL' }, 'fix: remove it', {}],
  [{ 'app.tenant.id': '1' }, 'only one dot', { 'app.tenant_id': '1' }],
  [{ 'app.2fa': 'on' }, 'no digit after it', {}],
  [{ ssl_ecdh_curve: 'prime256v1' }, 'refuses clusters that set it', {}],
  [{ 'pg_failover_slots.primary_dsn': 'host=a' }, 'refuses clusters that set it', {}],
  [
    { 'pg_failover_slots.drop_extra_slots': 'on' },
    "fix: add hot_standby_feedback: 'on'",
    { 'pg_failover_slots.drop_extra_slots': 'on', 'hot_standby_feedback': 'on' },
  ],
  [{ allow_alter_system: 'on' }, 'overwrites it with off', { allow_alter_system: 'off' }],
])('%j is refused, and accepted with its fix', (config, error, fixed) => {
  expect(() => parameters({ config })).toThrow(error);
  expect(parameters({ config: fixed })).toMatchObject(fixed);
});

test('a single instance may turn wal_log_hints off', () => {
  expect(parameters({ ...SINGLE, config: { wal_log_hints: 'off' } }).wal_log_hints).toBe('off');
});

test('a single instance archives within a short RPO right after its start', () => {
  const checkpoints = ({ guarantees, replicas }: Props, recoveryPoint?: Duration) =>
    parameters({ replicas, guarantees: { ...guarantees, recoveryPoint }, backup: { store: STORE } }).checkpoint_timeout;
  expect(checkpoints(SINGLE, Duration.minutes(2))).toBe('90s');
  expect([checkpoints(SINGLE), checkpoints({ replicas: 3 }, Duration.minutes(2))]).toEqual([undefined, undefined]);
});

test('an extension that is listed twice is written once', () => {
  const { db, find } = operated({});
  db.addDatabase('orders', { extensions: ['cube', 'cube'] });
  expect(find('Database').spec.extensions).toHaveLength(1);
});

describe('the pooler', () => {
  test.each<[Config, string]>([
    [{ stats_users: 'monitor' }, 'refuses a Pooler with this setting\n  fix: remove it'],
    [{ query_wait_timout: '30' }, "fix: write 'query_wait_timeout'"],
    [{ auth_type: 'scram-sha-256' }, 'keep the superuser and removed users out'],
    [{ client_tls_sslmode: 'disable' }, 'follows from acceptsPlaintext'],
    [{ server_tls_sslmode: 'require' }, 'must verify the server'],
    [{ server_reset_query: 'RESET\nALL' }, 'fix: write it in one line'],
  ])('refuses %j', (config, error) => {
    expect(() => poolerParameters(config)).toThrow(error);
  });

  test('takes allowed settings, and values that keep the access rules', () => {
    const config = { query_wait_timeout: '30', auth_type: 'hba', server_tls_sslmode: 'verify-full' };
    expect(poolerParameters(config)).toMatchObject(config);
  });
});
