import { Member, recorded } from './member';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let job: Member;
beforeEach(() => {
  job = new Member('broker', 0, {
    BOOTSTRAP: 'events-broker.orders.svc:9091',
    WAIT_SECONDS: '0',
    PAUSE_SECONDS: '0.1',
    METADATA_VERSION: '4.3',
  });
  job.command('kafka/bin/kafka-cluster.sh', {
    out:
      'ID         HOST      PORT       RACK   STATE      ENDPOINT_TYPE  \n' +
      '0          host-0    9091       a      unfenced   broker         \n2          host-2    9091       c      fenced     broker         \n',
  });
});
afterEach(() => job.remove());

const RAISED: Answer = { when: 'upgrade', out: recorded('4.3.1-features-raised') };

/** Returns an upgrade that fails twice with a message and then succeeds. */
function twice(words: string): Answer {
  job.write('words', words);
  job.write('raised', recorded('4.3.1-features-raised'));
  const tries = job.path('tries');
  return {
    when: 'upgrade',
    run: `echo >>'${tries}'; [ "$(wc -l <'${tries}')" -lt 3 ] || { cat '${job.path('raised')}'; exit 0; }; cat '${job.path('words')}'; echo '7 out of 7 operation(s) failed.' >&2; exit 1`,
  };
}

function features(found: Answer, upgrade: Answer = RAISED, more: Record<string, string> = {}) {
  job.command('kafka/bin/kafka-features.sh', { when: 'describe', ...found }, upgrade);
  return job.script('features', more);
}
const at = (version: string): Answer => ({ out: recorded(`4.3.1-features-at-${version}`) });
const upgrades = () =>
  job
    .calls()
    .filter((call) => call.includes(' upgrade '))
    .map((call) => call.replace(/^.*admin\.properties /, ''));

test('if the metadata has the declared version, the task ends after one call', () => {
  expect(features(at('4.3')).code).toBe(0);
  expect(job.calls()).toHaveLength(1);
});

test('the task also reads the version in the output of Kafka 4.2', () => {
  expect(features({ out: recorded('4.2.0-features-at-4.2') }, RAISED, { METADATA_VERSION: '4.2' }).code).toBe(0);
  expect(upgrades()).toEqual([]);
});

test('older metadata is upgraded with all features of the release, and the output lists them', () => {
  const { code, out } = features(at('4.2'));
  expect(code).toBe(0);
  expect(upgrades()).toEqual(['upgrade --release-version 4.3']);
  expect(out).toContain('upgraded from 4.2-IV1:\neligible.leader.replicas.version was upgraded to 1.\n');
});

test('4.10 counts as newer than 4.9', () => {
  const nine = recorded('4.3.1-features-at-4.3').replaceAll('4.3-IV0', '4.9-IV0');
  expect(features({ out: nine }, RAISED, { METADATA_VERSION: '4.10' }).code).toBe(0);
  expect(upgrades()).toHaveLength(1);
});

test.each<[string, Answer, string]>([
  [
    'of a known release',
    at('4.3'),
    "refused: the metadata version is 4.3-IV0 and can't be lowered to 4.2; declare metadataVersion: '4.3'",
  ],
  [
    'of an unknown release',
    {
      out: recorded('4.3.1-features-at-4.3').replace(
        'FinalizedVersionLevel: 4.3-IV0',
        'FinalizedVersionLevel: UNKNOWN 99',
      ),
    },
    'refused: the metadata version (UNKNOWN 99) is newer than the declared 4.2 and than this Kafka supports',
  ],
])('newer metadata %s fails the task permanently and is never lowered', (_, found, words) => {
  const { code, out } = features(found, RAISED, { METADATA_VERSION: '4.2' });
  expect(code).toBe(3);
  expect(out).toContain(words);
  expect(upgrades()).toEqual([]);
});

describe('a member that blocks the upgrade', () => {
  test.each([
    ['an old broker', '4.3.1-features-broker-2-old', 'Broker 2 only supports versions 7-29'],
    ['an old controller', '4.3.1-features-controller-1002-old', 'Controller 1002 only supports versions 7-29'],
    [
      'an old active controller',
      '4.3.1-features-active-controller-old',
      'Local controller 1000 only supports versions 7-29',
    ],
    [
      'a controller that has not registered',
      '4.3.1-features-controller-1002-missing',
      'controller 1002 has not registered, and may not support this feature',
    ],
  ])('(%s) is reported once, with a hint, and the upgrade succeeds later', (_, said, words) => {
    const { code, out } = features(at('4.2'), twice(recorded(said)), { WAIT_SECONDS: '600' });
    expect(code).toBe(0);
    expect(upgrades()).toHaveLength(3);
    expect(
      out.split(`${words}. If it is a broker that is gone for good, unregister it: kafka-cluster.sh unregister --id N`),
    ).toHaveLength(2);
    expect(out).toMatch(/waiting: [^]*upgraded from 4.2-IV1/);
  });

  test('fails the task after the time limit', () => {
    expect(features(at('4.2'), twice(recorded('4.3.1-features-broker-2-old')), { WAIT_SECONDS: '0' }).code).toBe(1);
    expect(upgrades()).toHaveLength(1);
  });
});

test.each<[string, Answer]>([
  [
    'an unknown release',
    {
      when: 'upgrade',
      err: "Unknown metadata.version '4.3'. Supported metadata.version are: 3.3-IV3, 3.4-IV0",
      code: 1,
    },
  ],
  [
    'a downgrade of a feature',
    {
      when: 'upgrade',
      code: 1,
      out:
        'Could not upgrade group.version to 1. The update failed for all features since the following feature had an error: ' +
        "Invalid update version 1 for feature group.version. Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade.\n",
    },
  ],
])('an upgrade that Kafka always refuses (%s) is not retried', (_, answer) => {
  const { code, out } = features(at('4.2'), answer);
  expect(code).toBe(3);
  expect(out).toMatch(
    /refused: by Kafka: (Unknown metadata.version '4.3'|Invalid update version 1 for feature group.version)/,
  );
  expect(upgrades()).toHaveLength(1);
});

test.each<[string, Answer]>([
  ['does not answer', { code: 1, err: 'org.apache.kafka.common.errors.TimeoutException: gone' }],
  [
    'shows no metadata',
    {
      out: 'Feature: group.version  SupportedMinVersion: 0  SupportedMaxVersion: 1  FinalizedVersionLevel: 1  Epoch: 5\n',
    },
  ],
])('if the cluster %s, the task waits and changes nothing', (_, answer) => {
  expect(features(answer).code).toBe(1);
  expect(upgrades()).toEqual([]);
});

test("an upgrade that timed out is retried, and the output contains Kafka's message", () => {
  const { code, out } = features(
    at('4.2'),
    twice('Could not upgrade metadata.version to 30. Timed out waiting for a node assignment. Call: updateFeatures\n'),
    { WAIT_SECONDS: '600' },
  );
  expect(code).toBe(0);
  expect(upgrades()).toHaveLength(3);
  expect(out.split('waiting: Timed out waiting for a node assignment.')).toHaveLength(2);
});

test('a task that was superseded by a newer Job upgrades nothing', () => {
  job.write('newest', 'events-features-2222222222');
  const { code, out } = features(at('4.2'), RAISED, {
    CURRENT_TASK: 'events-features-1111111111',
    CURRENT_FILE: job.path('newest'),
  });
  expect(code).toBe(3);
  expect(out).toContain('refused: superseded by a newer Job');
  expect(upgrades()).toEqual([]);
});
