import { Duration, Size } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { DataStorage, ObjectStore, PostgresClusterProps, Risk, Rule } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { releasedText } from '../../../released/releases';
import { declare, OPERATED, STORE } from '../declare';

type Props = Partial<PostgresClusterProps>;

const OLD_IMAGE = Risk.accept(Rule.DATA_INTEGRITY, 'the indexes are rebuilt').limitedTo('image');

function objects(props: Props, ...databases: string[]): any[] {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  const declared = declare({ ...props, acceptedRisks: [OLD_IMAGE] });
  for (const name of databases) declared.db.addDatabase(name, { initSql: ['SELECT 1;\n\\connect other'] });
  write.mockRestore();
  return declared.objects();
}

/** Returns the findings about the declaration, without those about Kubernetes objects. */
const findings = (before: any[], after: any[]) =>
  compareManifests(before, after)
    .filter(({ object }) => object.kind.startsWith('Postgres'))
    .map((finding) => `${finding.object.name} ${finding.class} ${finding.rule}: ${finding.remedy}`);

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('check %s', (_, props) => {
  test('stops a removed database', () => {
    expect(findings(objects(props, 'orders', 'stock'), objects(props, 'stock'))).toEqual([
      expect.stringMatching(/^db\/orders .* change\/endpoint: .*lose access: keep it/),
    ]);
  });

  test('stops a renamed database, because the new one is empty', () => {
    expect(findings(objects(props, 'orders'), objects(props, 'sales'))).toEqual([
      expect.stringMatching(/^db\/orders .*sales starts empty/),
    ]);
  });

  test('lets an added database pass', () => {
    expect(findings(objects(props, 'orders'), objects(props, 'stock', 'orders'))).toEqual([]);
  });
});

test('check finds the databases in the manifests of a release', () => {
  const released = parseAllDocuments(releasedText('622ad5b', 'manifests/postgresql/postgresql.k8s.yaml')).map(
    (document) => document.toJS(),
  );
  const removedUser = expect.stringMatching(/^db\/shop .*can no longer log in/);
  expect(findings(released, objects({}, 'orders'))).toEqual([removedUser]);
  expect(findings(released, objects({}, 'sales'))).toEqual([
    expect.stringMatching(/^db\/orders .*sales starts empty/),
    removedUser,
  ]);
});

const BACKUP = { backup: { store: STORE } };
const compatible = (endpoint: string) => ({
  backup: { store: ObjectStore.s3Compatible({ bucket: 'backups', endpoint, secretName: 'keys' }) },
});
const PGVECTOR = 'docker.io/pgvector/pgvector:0.8.7-pg17-trixie';

test.each<[string, Props, Props, RegExp]>([
  ['a removed backup', BACKUP, {}, /change\/unprepared: no more backups are made/],
  [
    'another folder for backups',
    BACKUP,
    { backup: { store: ObjectStore.s3({ bucket: 'shop-backups', path: 'new' }) } },
    /make a backup at once/,
  ],
  [
    'another endpoint for backups',
    compatible('https://old:9000'),
    compatible('https://new:9000'),
    /make a backup at once/,
  ],
  [
    'a shorter retention',
    BACKUP,
    { backup: { store: STORE, keep: Duration.days(7) } },
    /change\/expiry: .* older than 7 days/,
  ],
  ["PostGIS's image", {}, { image: 'postgis/postgis:17-3.5' }, /change\/image-family: .*REINDEX/],
  ["the way back from PostGIS's image", { image: 'postgis/postgis:17-3.5' }, {}, /REINDEX/],
  ['an own image of an unknown base', {}, { image: 'example.com/shop/db:17.12' }, /REINDEX/],
  ['another release of Debian', { image: 'pgvector/pgvector:0.8.0-pg17' }, { image: PGVECTOR }, /REINDEX/],
  ['an image without the extension', { image: PGVECTOR }, {}, /change\/image-family: tables that use an extension/],
  [
    'another release of Debian with the operator',
    OPERATED,
    { ...OPERATED, image: 'ghcr.io/cloudnative-pg/postgresql:17.12-standard-bookworm' },
    /duplicates: stop the clients, .*REINDEX/,
  ],
])('check stops %s', (_, before, after, finding) => {
  const found = findings(objects(before), objects(after));
  expect(found).toEqual([expect.stringMatching(finding)]);
  expect(found[0]).not.toMatch(/^db (in place|rolling restart)/);
});

test.each<[string, Props, Props]>([
  ['a first backup', {}, BACKUP],
  [
    'a larger volume, which changes the size of uploads',
    BACKUP,
    { ...BACKUP, storage: DataStorage.persistent(Size.gibibytes(500)) },
  ],
  ['a longer retention', BACKUP, { backup: { store: STORE, keep: Duration.days(100) } }],
  ['a mirror', {}, { imageRegistry: 'mirror.example.com:5000' }],
  ['a digest', {}, { image: `postgres:17.12-trixie@sha256:${'0'.repeat(64)}` }],
  ['the image that the hint for pgvector names', {}, { image: PGVECTOR }],
  ['a new tag of an own image', { image: 'example.com/shop/db:17.11' }, { image: 'example.com/shop/db:17.12' }],
])('check lets %s pass', (_, before, after) => {
  expect(findings(objects(before), objects(after))).toEqual([]);
});

describe.each<[string, Props]>([
  ['on built-in objects', {}],
  ['on the operator', OPERATED],
])('a limit of connections %s', (_, props) => {
  const limited = (connections: string) => objects({ ...props, config: { max_connections: connections } });

  test('is stopped if it falls', () => {
    expect(findings(objects(props), limited('60'))).toEqual([
      expect.stringMatching(/change\/endpoint: .* below 60 rows/),
    ]);
  });

  test('may rise', () => expect(findings(limited('60'), objects(props))).toEqual([]));
});
