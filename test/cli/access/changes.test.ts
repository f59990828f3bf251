import { Chart } from 'cdk8s';
import { kafka, postgres, Program, synth, workload } from './programs';
import { KafkaOperation, KafkaResource, ObjectStore, SharedUser, StrimziOperator } from '../../../src';
import { compareAccess } from '../../../src/cli/access/changes';
import { isAccessRecord } from '../../../src/cli/access/records';
import { collectWarnings, spark } from '../../core/platform/stack';
import { fc } from '../../seeded';
import { Folders } from '../check/folders';

collectWarnings();

let folders: Folders;
beforeEach(() => (folders = new Folders()));
afterEach(() => folders.remove());

/** Returns the lines of the section `access`, with single spaces. */
function section(before: Program | any[], after: Program | any[]): string[] {
  const [previous, next] = [before, after].map((side) => (Array.isArray(side) ? side : synth(side)));
  const [, lines = ''] = /^access\n((?: .*\n)+)/m.exec(folders.compare(previous, next).out) ?? [];
  return lines.split('\n').flatMap((line) => line.trim().replace(/ +/g, ' ') || []);
}

const withoutRecords = (program: Program) => synth(program).filter((object) => !isAccessRecord(object));

const producing = (topics: string[]) => (chart: Chart) => {
  const user = kafka(chart).addUser('report');
  for (const topic of topics) user.allowProduce(topic);
};

const granting = (method: 'grantRead' | 'grantReadWrite') => (chart: Chart) =>
  postgres(chart).addDatabase('orders')[method](workload(chart));

const withBucket = (method: 'grantRead' | 'grantReadWrite') => (chart: Chart) =>
  ObjectStore.s3({ bucket: 'uploads' })[method](workload(chart));

test('gains and losses are aligned, and do not fail the check', () => {
  const program = (isNew: boolean) => (chart: Chart) => {
    const [web, report] = [workload(chart), workload(chart, 'report')];
    const payments = postgres(chart).addDatabase('payments');
    const user = kafka(chart).grantConnect(report);
    if (isNew) payments.grantReadWriteData(web);
    else user.allow(KafkaResource.topic('orders'), [KafkaOperation.READ]);
  };
  expect(folders.compare(synth(program(false)), synth(program(true))).out).toContain(
    'access\n' +
      '  + shop/web      read, write   PostgreSQL shop/db, database payments\n' +
      '  - shop/report   consume       Kafka shop/events, topic orders\n',
  );
  expect(folders.compare(synth(granting('grantRead')), synth(granting('grantReadWrite')), '--strict').exitCode).toBe(0);
});

test('no format shortens a long list', () => {
  const topics = Array.from({ length: 120 }, (_, i) => `topic-${i}-end`);
  folders.compare(synth(producing([])), synth(producing(topics)));
  for (const format of [[], ['--markdown'], ['--github']]) {
    const { out } = folders.check(...format);
    expect(topics.filter((topic) => !out.includes(`Kafka shop/events, topic ${topic}`))).toEqual([]);
  }
  const { gained } = JSON.parse(folders.check('--json').out).access;
  expect(gained).toHaveLength(120);
  expect(gained[0]).toEqual({
    user: 'report',
    system: 'kafka',
    server: 'shop/events',
    type: 'topic',
    name: 'topic-0-end',
    actions: ['produce'],
    implied: ['describe'],
    unchanged: [],
  });
});

test('a changed level shows only the difference, and what stays', () => {
  expect(section(granting('grantRead'), granting('grantReadWrite'))).toEqual([
    '+ shop/web write, DDL PostgreSQL shop/db, database orders (already has read)',
  ]);
  expect(section(granting('grantReadWrite'), granting('grantRead'))).toEqual([
    '- shop/web write, DDL PostgreSQL shop/db, database orders (keeps read)',
  ]);
});

test('equal rights have no section', () => {
  expect(folders.compare(synth(producing(['a', 'b'])), synth(producing(['b', 'a']))).out).toBe('nothing changes\n');
});

test('a right that changes only the record still gets a comment on the pull request', () => {
  const { out } = folders.compare(synth(withBucket('grantRead')), synth(withBucket('grantReadWrite')));
  expect(out).toMatch(/\+ shop\/web +write +bucket s3:\/\/uploads \(already has read; not limited\)\n/);
  expect(out).toMatch(/^can be applied: only rights change\n[^]*not limited: it has all permissions of its keys/);
  expect(folders.check('--markdown').out).toContain('| gains | `shop/web` | write | `bucket s3://uploads`<br>');
});

test('an action that a wider one implies is neither lost nor gained', () => {
  const allowing = (operation: KafkaOperation) => (chart: Chart) =>
    kafka(chart).addUser('ui').allow(KafkaResource.topic('orders'), [operation]);
  const { DESCRIBE, READ, ALL } = KafkaOperation;
  expect(section(allowing(DESCRIBE), allowing(READ))).toEqual([
    '+ user ui consume Kafka shop/events, topic orders (already has describe)',
  ]);
  expect(section(allowing(ALL), allowing(READ))).toEqual([
    '- user ui all Kafka shop/events, topic orders (keeps consume)',
  ]);
});

describe('users and workloads', () => {
  const program = (users: string[], usersByWorkload: Record<string, string>) => (chart: Chart) => {
    const db = postgres(chart);
    const orders = db.addDatabase('orders');
    const declared = Object.fromEntries(users.map((name) => [name, db.addUser(name)]));
    for (const user of Object.values(declared)) orders.allowRead(user);
    for (const [id, user] of Object.entries(usersByWorkload)) {
      orders.grantRead(workload(chart, id), { user: declared[user] });
    }
  };

  test('a workload that gets an existing user gains its rights', () => {
    expect(section(program(['app'], { web: 'app' }), program(['app'], { web: 'app', cron: 'app' }))).toEqual([
      '+ shop/cron read PostgreSQL shop/db, database orders',
    ]);
  });

  test('a rotation shows the new and the removed user, and nothing for the workload', () => {
    const rotating = program(['app', 'app2'], { web: 'app2' });
    expect(section(program(['app'], { web: 'app' }), rotating)).toEqual([
      '+ user app2 read PostgreSQL shop/db, database orders',
    ]);
    expect(section(rotating, program(['app2'], { web: 'app2' }))).toEqual([
      '- user app read PostgreSQL shop/db, database orders',
    ]);
  });
});

describe('a removed user of Kafka', () => {
  const principal = 'User:CN=report,OU=events,O=shop';
  const revoking = (chart: Chart) => kafka(chart).revoke(principal);
  const lost = '- user report produce Kafka shop/events, topic orders';

  /** The manifests of a release whose Job did not mark its users. */
  const unmarked = (topics: string[]) =>
    JSON.parse(
      JSON.stringify(synth(producing(topics))).replaceAll(
        '\\"user\\":\\"report\\"',
        `$&,\\"principal\\":\\"${principal}\\"`,
      ),
    );

  test('keeps its rights until it is revoked, if no Job has marked it', () => {
    expect(section(unmarked(['orders']), kafka)).toEqual([`${lost} (still permitted until revoke('${principal}'))`]);
    expect(JSON.parse(folders.check('--json').out).access.lost[0].needsRevocationOf).toBe(principal);
    expect(section(unmarked(['orders']), revoking)).toEqual([lost]);
    expect(section(unmarked(['orders']), producing([]))).toEqual([lost]);
    expect(section(kafka, revoking)).toEqual([`- user ${principal} all Kafka shop/events`]);
    expect(section(revoking, revoking)).toEqual([]);
  });

  test('loses them at once, also with its cluster, and on Strimzi', () => {
    expect(section(producing(['orders']), kafka)).toEqual([lost]);
    expect(section(producing(['orders']), postgres)).toEqual([lost]);
    const strimzi = (chart: Chart) =>
      kafka(chart, { operator: StrimziOperator.existing({ version: '1.2.0', watchesAll: true }) });
    expect(section((chart) => strimzi(chart).addUser('report').allowProduce('orders'), strimzi)).toEqual([lost]);
  });
});

describe('manifests without a record', () => {
  const shared = (chart: Chart) =>
    new SharedUser(chart, 'report', {
      system: 'kafka',
      clusterName: 'events',
      clusterNamespace: 'orders',
      userName: 'report',
    }).connect(workload(chart));

  test.each([
    ['PostgreSQL shop/db', granting('grantRead')],
    ['Spark shop/report-r1', (chart: Chart) => spark(chart, {})],
    ['Deployment shop/\\S+', withBucket('grantRead')],
    ['Deployment shop/\\S+', shared],
  ])('give unknown, and no gains or losses: %s', (subject, program: Program) => {
    const line = (side: string) =>
      new RegExp(`^unknown, because the ${side} manifests have no record of rights: ${subject}$`);
    expect(section(withoutRecords(program), program)).toEqual([expect.stringMatching(line('previous'))]);
    expect(section(program, withoutRecords(program))).toEqual([expect.stringMatching(line('new'))]);
    expect(section(withoutRecords(program), withoutRecords(program))).toEqual([]);
  });

  test('give unknown for a changed cluster if both sides lack it', () => {
    expect(section(withoutRecords(producing([])), withoutRecords(producing(['orders'])))).toEqual([
      'unknown, because the new manifests have no record of rights: Kafka shop/events',
    ]);
  });

  test('do not hide the rights of a new cluster, or the first bucket of a workload', () => {
    const before = withoutRecords((chart) => [postgres(chart), workload(chart)]);
    const after = (chart: Chart) => [postgres(chart), producing(['orders'])(chart), withBucket('grantRead')(chart)];
    expect(section(before, after).filter((line) => line.startsWith('+'))).toEqual([
      '+ shop/web read bucket s3://uploads (not limited)',
      '+ user report produce Kafka shop/events, topic orders',
    ]);
  });
});

test('an equal change of several environments is one row with their names', () => {
  const [previous, next] = [producing([]), producing(['orders'])].map(synth);
  const { gained } = compareAccess([
    { name: 'staging', previous, next },
    { name: 'dev', previous: next, next },
    { name: 'production', previous, next },
  ]);
  expect(gained.map(({ environments }) => environments)).toEqual([['staging', 'production']]);
});

test('the rows are exactly the difference between the grants of two programs', async () => {
  const all = ['a', 'b'].flatMap((user) =>
    ['x', 'y'].flatMap((topic) => ['consume', 'produce'].map((action) => `${user} ${action} ${topic}`)),
  );
  const program = (grants: string[]) => (chart: Chart) => {
    const events = kafka(chart);
    const users = Object.fromEntries(['a', 'b'].map((id) => [id, events.grantConnect(workload(chart, id))]));
    for (const [user, action, topic] of grants.map((grant) => grant.split(' '))) {
      users[user].allow(KafkaResource.topic(topic), [
        action === 'consume' ? KafkaOperation.READ : KafkaOperation.WRITE,
      ]);
    }
  };
  await fc.assert(
    fc.property(fc.subarray(all), fc.subarray(all), (before, after) => {
      const { gained, lost } = compareAccess([
        { name: '', previous: synth(program(before)), next: synth(program(after)) },
      ]);
      const [gains, losses] = [gained, lost].map((rows) =>
        rows.flatMap(({ user, actions, name }) => actions.map((action) => `${user} ${action} ${name}`)).sort(),
      );
      expect(gains).toEqual(after.filter((grant) => !before.includes(grant)).sort());
      expect(losses).toEqual(before.filter((grant) => !after.includes(grant)).sort());
    }),
    { numRuns: 15 },
  );
});
