import { Chart } from 'cdk8s';
import { Failure, IPostgresCluster, Risk, Rule } from '../../../../src';
import { expectAcceptableError } from '../../../risks';
import { warningsOf } from '../../../warnings';
import { shop } from '../../../workloads/grantees/shop';
import { declare, OPERATED } from '../declare';
import { CONNECT, existing, MANAGE } from '../existing/declare';

type Config = Record<string, string>;

const CALLS: [string, (db: IPostgresCluster, config: Config) => unknown][] = [
  ["addUser('web')", (db, config) => db.addUser('web', { config })],
  ["addDatabase('orders')", (db, config) => db.addDatabase('orders', { config })],
];

describe.each(CALLS)('the config of %s', (call, add) => {
  test.each<[object, string, Config]>([
    [{ statement_timeout: '5m' }, "fix: statement_timeout: '5min'", { statement_timeout: '5min' }],
    [{ statment_timeout: '1s' }, "fix: did you mean 'statement_timeout'?", { statement_timeout: '1s' }],
    [{ TimeZone: 'UTC' }, "fix: write 'timezone'", { timezone: 'UTC' }],
    [{ search_path: "'a, b'" }, "fix: search_path: 'a, b'", { search_path: 'a, b' }],
    [{ shared_buffers: '1GB' }, "doesn't allow it for a user or a database\n  fix: remove it", {}],
    [{ enable_self_join_elimination: 'off' }, 'it needs PostgreSQL 18', {}],
    [{ role: 'postgres' }, 'it follows from the grants\n  fix: remove it', {}],
  ])('refuses %j, and accepts its fix', (config, error, fixed) => {
    const { db } = declare();
    expect(() => add(db, config as Config)).toThrow(`c/db: ${call}.config`);
    expect(() => add(db, config as Config)).toThrow(error);
    expect(warningsOf(() => add(db, fixed))).toEqual([]);
  });

  test('warns of a setting for superusers only with the operator', () => {
    const config = { 'log_statement': 'all', 'app.tenant': '1' };
    expect(warningsOf(() => add(declare().db, config))).toEqual([]);
    expect(warningsOf(() => add(declare(OPERATED).db, config))).toEqual([
      expect.stringContaining("config['log_statement']: only a superuser may set it"),
    ]);
  });

  test('only warns of an unknown setting on an existing server, whose version may have it', () => {
    expect(warningsOf(() => add(existing(shop(), MANAGE), { rds_only: 'on' }))).toEqual([
      expect.stringContaining('no such setting'),
    ]);
  });

  test('is reported as unused without an administrator', () => {
    expect(warningsOf(() => add(existing(shop(), CONNECT), { work_mem: '8MB' }))).toEqual([
      expect.stringContaining(`${call}: without admin, no Job applies its config`),
    ]);
  });

  const setting = `${call}.config['synchronous_commit']`;
  const synthesize = (db: IPostgresCluster, value: string) => () => {
    add(db, { synchronous_commit: value });
    Chart.of(db).toJson();
  };

  test.each([
    ['on built-in objects', 'off', () => declare().db],
    ['with standbys', 'local', () => declare(OPERATED).db],
    [
      'on an existing server',
      'off',
      () => existing(shop(), { ...MANAGE, guarantees: { keepsAcknowledgedWrites: true } }),
    ],
  ])('meets the rule of keepsAcknowledgedWrites %s', (_, value, cluster) => {
    expect(synthesize(cluster(), value)).toThrow(
      `${setting} is ${value}, but for keepsAcknowledgedWrites it must be on`,
    );
    expect(synthesize(cluster(), 'on')).not.toThrow();
  });

  test('may lose commits with a lower guarantee, or with an accepted risk', () => {
    const guarantees = { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false };
    const acceptedRisks = [Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'it writes only statistics').limitedTo(setting)];
    expect(synthesize(declare({ guarantees }).db, 'off')).not.toThrow();
    expect(synthesize(declare({ acceptedRisks }).db, 'off')).not.toThrow();
  });
});

describe('a secret in a setting', () => {
  const ERROR = /^(?!.*hunter2).*a secret would be readable/s;

  test.each<Config>([{ 'app.jwt_secret': 'hunter2' }, { 'pg_failover_slots.primary_dsn': 'host=db password=hunter2' }])(
    'of the server needs an accepted risk: %j',
    (config) => {
      expectAcceptableError((acceptedRisks) => declare({ config, acceptedRisks }), ERROR);
    },
  );

  test.each(CALLS)('of %s needs an accepted risk', (_, add) => {
    expectAcceptableError(
      (acceptedRisks) => add(declare({ acceptedRisks }).db, { 'app.jwt_secret': 'hunter2' }),
      ERROR,
    );
  });

  test('is not suspected in a switch', () => {
    expect(() => declare({ config: { 'app.require_token': 'on' } })).not.toThrow();
  });
});
