import { Chart, Testing } from 'cdk8s';
import { IPostgresCluster, PostgresDatabaseOptions, PostgresUserOptions, Risk, Rule } from '../../../../src';
import { shop } from '../../../workloads/grantees/shop';
import { checked } from '../../checked';
import { declare, OPERATED } from '../declare';
import { existing, MANAGE } from '../existing/declare';

type Level = 'allowRead' | 'allowReadWrite';

interface Program {
  readonly database?: PostgresDatabaseOptions;
  readonly user?: PostgresUserOptions;
  /** The user's grants on the database, and on its schema. */
  readonly orders?: Level;
  readonly mart?: Level;
  readonly hasSuccessor?: boolean;
  readonly newUser?: PostgresUserOptions;
}

const acceptedRisks = [
  Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'some commits may be lost').limitedTo("addUser('bi')"),
];
const trigrams = (schema?: string) => ({
  database: { extensions: ['pg_trgm'], extensionSchemas: schema ? { pg_trgm: schema } : undefined },
});

beforeAll(() => {
  jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterAll(() => jest.restoreAllMocks());

describe.each<[string, () => IPostgresCluster]>([
  ['on built-in objects', () => declare({ acceptedRisks }).db],
  ['with the operator', () => declare({ ...OPERATED, acceptedRisks }).db],
  ['on an existing server', () => existing(shop(), { ...MANAGE, acceptedRisks })],
])('check %s', (_, cluster) => {
  function manifests(program: Program) {
    const db = cluster();
    const orders = db.addDatabase('orders', program.database);
    const [mart, user] = [orders.addSchema('mart'), db.addUser('bi', program.user)];
    if (program.orders) orders[program.orders](user);
    if (program.mart) mart[program.mart](user);
    if (program.hasSuccessor) db.addUser('bi2', { successorOf: user });
    if (program.newUser) db.addUser('new', program.newUser);
    return Testing.synth(Chart.of(db));
  }

  test.each<[string, Program, Program]>([
    ['a timeout', {}, { user: { config: { statement_timeout: '30s' } } }],
    ['a higher limit', { user: { connectionLimit: 5 } }, { user: { connectionLimit: 9 } }],
    ['a removed limit', { database: { connectionLimit: 5 } }, {}],
    ['another group', {}, { user: { memberOf: ['pg_monitor'] } }],
    ['a successor', {}, { hasSuccessor: true }],
    ['any option of a new user', {}, { newUser: { config: { search_path: 'mart' }, connectionLimit: 1 } }],
    ['a wider grant on a schema', { mart: 'allowRead' }, { mart: 'allowReadWrite' }],
    ["the database's grant in place of the schema's", { mart: 'allowRead' }, { orders: 'allowRead' }],
    ['a new extension in a schema', {}, trigrams('extensions')],
  ])('lets %s pass', (__, before, after) => {
    expect(checked(manifests(before), manifests(after))).toMatchObject({ exitCode: 0 });
  });

  test.each<[string, Program, Program, RegExp]>([
    ['a first limit', {}, { user: { connectionLimit: 5 } }, /refused while 5 are open/],
    ['a lower limit', { database: { connectionLimit: 9 } }, { database: { connectionLimit: 2 } }, /while 2 are open/],
    ['another search path', {}, { database: { config: { search_path: 'mart' } } }, /may fail, or have other results/],
    ['a removed search path', { user: { config: { search_path: 'mart' } } }, {}, /may fail, or have other results/],
    ['asynchronous commits', {}, { user: { config: { synchronous_commit: 'off' } } }, /lose the last acknowledged/],
    ['a removed group', { user: { memberOf: ['pg_monitor'] } }, {}, /bi loses the privileges of pg_monitor/],
    ['a reduced grant on a schema', { mart: 'allowReadWrite' }, { mart: 'allowRead' }, /of orders__mart_owner/],
    ["the schema's grant in place of the database's", { orders: 'allowRead' }, { mart: 'allowRead' }, /orders_reader/],
    ['a moved extension', trigrams(), trigrams('extensions'), /need the new schema/],
    ["an extension's removed schema", trigrams('extensions'), trigrams(), /need the new schema|does not move pg_trgm/],
  ])('stops %s', (__, before, after, text) => {
    expect(checked(manifests(before), manifests(after))).toEqual({ exitCode: 1, text: expect.stringMatching(text) });
  });
});
