// The changes in docs/postgresql, except those of changes.test.ts.
import { Size } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { declare, OPERATED, STORE } from './declare';
import {
  DataStorage,
  Failure,
  ObjectStore,
  PostgresClusterProps,
  PostgresDatabaseOptions,
  PostgresVersion,
} from '../../../src';
import { releasedManifests } from '../../released/releases';
import { checked, without } from '../checked';

interface Program extends Partial<PostgresClusterProps> {
  readonly database?: PostgresDatabaseOptions;
  /** The access of the user `shop`. Default: there is no such user. */
  readonly shop?: 'allowRead' | 'allowReadWriteData' | 'allowReadWrite';
}
type Situation = [string, Program, Program, number, RegExp];

function manifests({ database, shop, ...props }: Program): any[] {
  const { db, objects } = declare(props);
  const orders = db.addDatabase('orders', database);
  if (shop) orders[shop](db.addUser('shop'));
  return objects();
}

function agrees(base: Program, situations: Situation[]): void {
  test.each(situations)('%s', (_, was, is, exitCode, text) => {
    expect(checked(manifests({ ...base, ...was }), manifests({ ...base, ...is }))).toEqual({
      exitCode,
      text: expect.stringMatching(text),
    });
  });
}

const RESTART = 'pod-template|restarted';
const sized = (gibibytes: number) => ({ storage: DataStorage.persistent(Size.gibibytes(gibibytes)) });
const initSql = (...statements: string[]) => ({ database: { initSql: statements } });
const folder = (path: string) => ObjectStore.s3({ bucket: 'shop-backups', path });
const SINGLE = { survives: Failure.NONE, servesDuringMaintenance: false };
const V16 = { version: PostgresVersion.of('16.10') };
const BACKUP = { backup: { store: STORE } };
const RESTORE = { restore: { store: STORE, clusterName: 'old' } };

beforeAll(() => {
  jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterAll(() => jest.restoreAllMocks());

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('%s', (_, base) =>
  agrees(base, [
    ['a new user restarts nothing', {}, { shop: 'allowRead' }, 0, without(RESTART)],
    ['a reader may write', { shop: 'allowRead' }, { shop: 'allowReadWrite' }, 0, without('loses')],
    ['a reader may change rows', { shop: 'allowRead' }, { shop: 'allowReadWriteData' }, 0, without('loses')],
    [
      'a writer would lose its rights',
      { shop: 'allowReadWrite' },
      { shop: 'allowRead' },
      1,
      /endpoint .*shop loses the privileges of orders_owner/,
    ],
    [
      'an owner would keep only its rows',
      { shop: 'allowReadWrite' },
      { shop: 'allowReadWriteData' },
      1,
      /endpoint .*shop loses the privileges of orders_owner/,
    ],
    [
      'an edited initSql does not run',
      initSql('CREATE TABLE a ()'),
      initSql('CREATE TABLE a (b int)'),
      1,
      /ignored db\/orders: initSql runs once/,
    ],
    [
      'nor a further statement',
      initSql('CREATE TABLE a ()'),
      initSql('CREATE TABLE a ()', 'CREATE TABLE b ()'),
      1,
      /initSql runs once/,
    ],
    [
      'initSql may get another layout',
      initSql('CREATE TABLE a ()'),
      initSql('CREATE TABLE\n  a ()\n'),
      0,
      without('initSql'),
    ],
    ['a first initSql runs', {}, initSql('CREATE TABLE a ()'), 0, without('initSql')],
    [
      'a database keeps its locale',
      {},
      { database: { locale: 'en_US.utf8' } },
      1,
      /ignored db.orders: .*keep the old value/,
    ],
    ['a setting may restart the server', {}, { config: { max_connections: '200' } }, 0, new RegExp(RESTART)],
    ['a newer minor version restarts it', { version: PostgresVersion.of('17.11') }, {}, 0, new RegExp(RESTART)],
    ['a newer major version is stopped', V16, {}, 1, /version-step /],
    ['an older major version is stopped', {}, V16, 1, /version-step /],
    ['a volume does not shrink', {}, sized(5), 1, /can't shrink|refuses smaller volumes/],
    ['a renamed cluster is empty', {}, { clusterName: 'other' }, 1, /removed-state db.*seems to be its new name/],
  ]),
);

describe('without an operator', () =>
  agrees({}, [
    ['a removed user is locked out', { shop: 'allowRead' }, {}, 0, /contents db\/shop: it can no longer log in/],
    ['statistics need no restart', {}, { database: { extensions: ['pg_stat_statements'] } }, 0, without(RESTART)],
    ['a first backup restarts nothing', {}, BACKUP, 0, without(RESTART)],
    [
      'a larger volume needs steps by hand, and a restart',
      {},
      sized(20),
      1,
      /enlarge each PVC first.*its only pod restarts/s,
    ],
    [
      'restore does not replace data',
      BACKUP,
      { ...BACKUP, ...RESTORE },
      0,
      /contents db: only an empty volume is filled/,
    ],
    [
      'a removed restore restarts the server',
      { ...BACKUP, ...RESTORE },
      BACKUP,
      0,
      without('empty volume', 'its only pod restarts'),
    ],
    [
      'a new word permits an empty start',
      {},
      { initializeAgain: 'lost' },
      0,
      /if its volume is empty, the server starts without data/,
    ],
    [
      'a new word with restore permits a start from the backup',
      BACKUP,
      { ...BACKUP, ...RESTORE, initializeAgain: 'lost' },
      0,
      /the server starts from the backup/,
    ],
    ['a removed word permits nothing', { initializeAgain: 'lost' }, {}, 0, without('volume is empty')],
    ['the operator starts empty', {}, OPERATED, 1, /removed-state db-server/],
  ]));

describe('with the operator', () =>
  agrees(OPERATED, [
    [
      'a removed user keeps its sessions',
      { shop: 'allowRead' },
      {},
      1,
      /shop stays in PostgreSQL with its open sessions/,
    ],
    ['statistics restart the instances', {}, { database: { extensions: ['pg_stat_statements'] } }, 0, /restarted db/],
    [
      'a first backup needs one by hand',
      {},
      BACKUP,
      0,
      without('not judged', 'take one when all instances have restarted'),
    ],
    [
      'a removed backup is stopped for one reason',
      BACKUP,
      {},
      1,
      without('ignored', 'unprepared db: WAL is no longer archived'),
    ],
    ['another store needs a backup by hand', BACKUP, { backup: { store: folder('new') } }, 1, /take a backup at once/],
    ['volumes are enlarged', {}, sized(20), 0, /the operator enlarges the PVCs/],
    [
      'restore is only read by a new cluster',
      BACKUP,
      { ...BACKUP, ...RESTORE },
      1,
      /ignored db: .*If this cluster is lost or deleted, let this rule through/,
    ],
    ['restore stays in the program', RESTORE, {}, 1, /ignored db: .*keep it/],
    [
      'another source of restore needs no backup',
      RESTORE,
      { restore: { store: folder('new'), clusterName: 'old' } },
      0,
      /an existing one keeps its data/,
    ],
    [
      'built-in objects start empty',
      {},
      { operator: undefined, replicas: 1, guarantees: SINGLE },
      1,
      /takes its place, but starts without data/,
    ],
  ]));

test('users are found in the manifests of a release', () => {
  const [{ text }] = releasedManifests('622ad5b', 'postgresql');
  const released = (edited: string) => parseAllDocuments(edited).map((document) => document.toJS());
  expect(
    checked(released(text), released(text.replace('orders_owner TO shop;', 'orders_reader TO shop;'))).text,
  ).toContain('shop loses the privileges of orders_owner');
});
