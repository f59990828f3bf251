import { CheckResults } from '../../../../src/support/model/live';
import { VALKEY_LIVE } from '../../../../src/systems/valkey/commands/live';

type Facts = Record<string, string>;

const HELPERS = { sentinel: 'OK 3 usable Sentinels', proxy: 'master' };
const PRIMARY = { 'role': 'master', 'min_slaves_good_slaves': '1', 'required-replicas': '1', ...HELPERS };
const REPLICA = { role: 'slave', master_link_status: 'up', ...HELPERS };
const CUT_OFF = { ...PRIMARY, min_slaves_good_slaves: '0', sentinel: 'NOQUORUM 1 usable Sentinels', proxy: 'none' };
const FULL = { 'server-full': '' };

/** Returns the faults of pods that print these facts. */
function faultsOf(pods: Facts[]): string[] {
  const outputs = pods.map((facts, ordinal) => ({
    member: { name: `pod-${ordinal}`, pool: { storage: { value: 'pod' } } },
    facts: new Map(Object.entries(facts).map(([key, value]) => [key, [value]])),
  }));
  const faults = VALKEY_LIVE.deepHealth!.faults({ outputs, isComplete: true } as unknown as CheckResults);
  return faults.map(({ effect, member, text, runbook }) => `${effect}: ${member} ${text} #${runbook.split('#')[1]}`);
}

const withoutPrimary = (facts: Facts) => ({ ...facts, proxy: 'none' });
const REFUSES = /^warning: pod-0 refuses new clients, because all connections are used #valkeyconnectionsnearlimit$/;

test.each<[string, Facts[], RegExp[]]>([
  [
    'a primary that is cut off has been replaced',
    [CUT_OFF, PRIMARY, REPLICA],
    [/^impaired: pod-0 is a former primary .* last writes are lost #valkeyreplicadisconnected$/],
  ],
  [
    'it has not been replaced, so no write is lost yet',
    [CUT_OFF, withoutPrimary(REPLICA), withoutPrimary(REPLICA)],
    [/^blocked: pod-0 refuses writes: too few replicas/, /^impaired: pod-0 has a Sentinel that reaches no majority/],
  ],
  ['a primary has just handed over', [{ ...PRIMARY, min_slaves_good_slaves: '0' }, PRIMARY, REPLICA], []],
  ['a proxy has no free connection', [{ ...PRIMARY, proxy: 'full' }, REPLICA, REPLICA], [REFUSES]],
  ['a single server has none', [FULL], [REFUSES]],
  ['a replica has none', [{ ...FULL, ...HELPERS }, PRIMARY, REPLICA], [REFUSES]],
  [
    'clients that bypass the proxies have filled the primary',
    [{ ...FULL, ...HELPERS }, REPLICA, REPLICA].map(withoutPrimary),
    [/^blocked: pod-0 has no free connection .* #valkeyconnectionsnearlimit$/],
  ],
  [
    'only one proxy misses the primary',
    [PRIMARY, withoutPrimary(REPLICA), REPLICA],
    [/^impaired: pod-1 has a proxy that leads to no primary/],
  ],
])('%s', (_, pods, expected) => {
  expect(faultsOf(pods)).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
});
