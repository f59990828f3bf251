import { JsonPatch } from 'cdk8s';
import { Risk, Rule } from '../../../src';
import { Shop, validated } from '../../fixtures/shop';

const RISK = Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'we only delay a failover');
const DELAY = 'Cluster db: spec.failoverDelay';
const COMMIT = "config['synchronous_commit']";

function delayed(acceptedRisks: Risk[], config = {}, ...patches: JsonPatch[]) {
  return validated((shop) =>
    shop
      .cloudNativePg('db', { acceptedRisks, config })
      .object('Cluster', 'db')
      .addJsonPatch(JsonPatch.add('/spec/failoverDelay', 30), ...patches),
  );
}

/** The arguments of `limitedTo()` in messages. */
function proposed(messages: string[]): string[] {
  return messages.flatMap((text) => JSON.parse(`[${/\.limitedTo\((".*")\)/.exec(text)![1]}]`));
}

test('a risk that is limited to a patch does not accept a setting', () => {
  expect(proposed(delayed([RISK.limitedTo(DELAY)], { synchronous_commit: 'off' }).errors)).toEqual([COMMIT]);
});

test.each([
  [DELAY, ['Cluster db: spec.postgresql.parameters.fsync']],
  ['Cluster db: spec.postgresql', [DELAY]],
  ['Cluster db', []],
  ['Cluster d', [DELAY, 'Cluster db: spec.postgresql.parameters.fsync']],
])('the limit %s leaves the patches %j', (limit, left) => {
  const { errors } = delayed([RISK.limitedTo(limit)], {}, JsonPatch.add('/spec/postgresql/parameters/fsync', 'off'));
  expect(proposed(errors)).toEqual(left);
});

test('a risk without a limit accepts nothing, and the errors print the limits', () => {
  const { errors } = delayed([RISK], { synchronous_commit: 'off' });
  expect(errors[0]).toContain("the risk 'guarantees/contradiction' has no limit");
  expect(proposed(errors.slice(1))).toEqual([COMMIT, DELAY]);
});

test('a limit that covers nothing causes a warning', () => {
  expect(delayed([RISK.limitedTo(DELAY), RISK.limitedTo(COMMIT)])).toEqual({
    errors: [],
    warnings: [expect.stringContaining(`is not violated by ${COMMIT}`)],
  });
});

const ARGUMENTS = JsonPatch.add('/spec/template/spec/containers/0/args', ['--verbose']);

test.each<[string, (shop: Shop, acceptedRisks: Risk[]) => unknown]>([
  [
    'a setting of a topic',
    (shop, acceptedRisks) =>
      shop
        .kafka('events', { acceptedRisks })
        .addTopic('logs', { partitions: 1, config: { 'min.insync.replicas': '1' } }),
  ],
  [
    'a patch of a StatefulSet',
    (shop, acceptedRisks) =>
      shop
        .valkey('cache', { acceptedRisks, maxConnections: 1000 })
        .object('StatefulSet', 'cache-server')
        .addJsonPatch(ARGUMENTS),
  ],
  ...(['postgres', 'cloudNativePg'] as const).map((system): [string, (shop: Shop, risks: Risk[]) => void] => [
    `a patch of a Job whose hash changes (${system})`,
    (shop, acceptedRisks) => {
      const db = shop[system]('db', { acceptedRisks });
      db.object('Job', 'db-setup').addJsonPatch(ARGUMENTS);
      if (acceptedRisks.length > 0) db.addUser('later');
    },
  ]),
])('the limit that an error proposes accepts %s', (_, declare) => {
  const settings = proposed(validated((shop) => declare(shop, [])).errors);
  expect(validated((shop) => declare(shop, [RISK.limitedTo(...settings)]))).toEqual({ errors: [], warnings: [] });
});

test('the manifests show the limit to reviewers', () => {
  const db = new Shop().cloudNativePg('db', { acceptedRisks: [RISK.limitedTo(COMMIT)] });
  const { annotations } = db.object('Cluster', 'db').toJson().metadata;
  expect(JSON.parse(annotations['cdk8s-data/accepted-risks'])).toMatchObject([{ settings: [COMMIT] }]);
});

test.each([[[]], [['']]])('the limits %j are refused', (settings) => {
  expect(() => RISK.limitedTo(...(settings as string[]))).toThrow('expected one or more names');
});

test('a rule about the whole workload cannot be limited', () => {
  expect(() => Risk.accept(Rule.STORAGE_DURABLE, 'it is only a cache').limitedTo('storage')).toThrow(
    'fix: remove limitedTo()',
  );
});
