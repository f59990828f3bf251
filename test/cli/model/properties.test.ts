import {
  apart,
  budget,
  configMap,
  deployment,
  reportOf,
  spread,
  statefulSet,
  systemOf,
  ZONE,
  ZONED,
} from './manifests';
import { OPERATOR_CASES } from './operator-cases';
import { Member, Placement } from '../../../src/cli/model/report';
import { isMap } from '../../../src/core/manifests/value';
import { VERDICTS } from '../../../src/support/model/verdict';
import { fc } from '../../seeded';

const ZONES = ['zone-1', 'zone-2', 'zone-3'];

/** Two groups, each with a rule for its own pods. */
const groups = fc.tuple(
  ...['db', 'db-second'].map((name) =>
    fc.record({
      name: fc.constant(name),
      replicas: fc.integer({ min: 1, max: 3 }),
      rule: fc.constantFrom('none', 'spread', 'apart', 'pinned'),
    }),
  ),
);

const engines = fc.constantFrom<[string, string[], string]>(
  ['etcd', [], 'etcd'],
  ['postgresql-repmgr', ['--synchronous_standby_names=*'], 'postgresql-repmgr'],
  ['redis', ['--appendonly', 'yes'], 'redis-sentinel'],
  ['kafka', ['--default.replication.factor=3', '--min.insync.replicas=2', '--broker.rack=z'], 'kafka'],
);

test('the search finds the worst zone loss of all permitted placements', async () => {
  await fc.assert(
    fc.property(groups, engines, (pools, [image, args, second]) => {
      const system = systemOf(
        ...pools.map(({ name, replicas, rule }, i) =>
          statefulSet(name, i === 0 ? image : second, {
            replicas,
            args,
            labels: { app: 'db', name },
            pod: {
              none: {},
              spread: spread(ZONE, { name }),
              apart: apart(ZONE, { name }),
              pinned: { nodeSelector: { [ZONE]: ZONES[i] } },
            }[rule],
          }),
        ),
      );
      fc.pre(pools.some(({ rule }) => rule !== 'pinned'));
      const members = system.placement.zones.flatMap(({ nodes }) => nodes.flatMap((node) => node.members));
      let worst = 0;
      for (let code = 0; code < 3 ** members.length; code++) {
        const inZone = (zone: number): Member[] => members.filter((_, i) => Math.floor(code / 3 ** i) % 3 === zone);
        const permitted = pools.every(({ name, replicas, rule }, i) => {
          const counts = ZONES.map((_, zone) => inZone(zone).filter(({ group }) => group === name).length);
          return rule === 'none' || (rule === 'pinned' ? counts[i] === replicas : Math.max(...counts) <= 1);
        });
        if (!permitted) continue;
        const nodes = (zone: number) => inZone(zone).map((member) => ({ name: member.name, members: [member] }));
        const placement: Placement = { zones: ZONES.map((name, zone) => ({ name, nodes: nodes(zone) })) };
        worst = Math.max(
          worst,
          ...ZONES.map((zone) => VERDICTS.indexOf(system.whatIf({ lostZones: [zone] }, placement).verdict)),
        );
      }
      expect(system.events['zone-loss'].verdict).toBe(VERDICTS[worst]);
    }),
    { numRuns: 150 },
  );
});

test.each(OPERATOR_CASES)(
  'the worst placement of each finding gives its verdict, and all but serves have a change: %s',
  (_, __, objects) => {
    const system = systemOf(...objects);
    for (const { verdict, worst, change } of Object.values(system.events)) {
      expect(change === undefined).toBe(verdict === 'serves');
      if (worst && verdict !== 'unknown') expect(system.whatIf(worst.incident, worst.placement).verdict).toBe(verdict);
    }
  },
);

const WORKLOADS = [
  [
    statefulSet('db', 'kafka', { ...ZONED, config: 'settings', env: { A: 'b' } }),
    configMap('settings', { 'a.properties': 'a=b' }),
    budget('db'),
  ],
  [
    statefulSet('db', 'redis', { replicas: 3, pod: spread(ZONE, { app: 'db' }), sidecars: [{ name: 'sentinel' }] }),
    deployment('db-haproxy', 'haproxy'),
  ],
  [
    deployment('db', 'minio', {
      volume: { persistentVolumeClaim: { claimName: 'data' } },
      spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } } },
    }),
  ],
];

/** Returns the paths of all values below an object's kind and name. */
function pathsIn(value: unknown, path: string[] = []): string[][] {
  const inner =
    isMap(value) || Array.isArray(value)
      ? Object.entries(value).flatMap(([key, one]) => pathsIn(one, [...path, key]))
      : [];
  return path.length < 2 || ['apiVersion', 'kind', 'metadata'].includes(path[1]) ? inner : [path, ...inner];
}

test('a value of any type in any field causes no error', () => {
  const junk: unknown[] = [
    null,
    '',
    'text',
    -1,
    0,
    2.5,
    2n ** 70n,
    true,
    [],
    [null],
    [[1]],
    {},
    { toString: 1 },
    [{ name: { toString: 1 } }],
  ];
  const inputs = [...WORKLOADS, ...OPERATOR_CASES.map(([, , some]) => some)];
  const errors = inputs.flatMap((objects) =>
    pathsIn(objects).flatMap((path) =>
      junk.flatMap((value) => {
        const changed = JSON.parse(JSON.stringify(objects));
        const parent = path.slice(0, -1).reduce((inner, key) => inner?.[key], changed);
        if (parent) parent[path[path.length - 1]] = value;
        try {
          reportOf(...changed);
          return [];
        } catch (error) {
          return [`${objects[0].kind} ${path.join('.')}: ${(error as Error).stack?.split('\n', 3).join()}`];
        }
      }),
    ),
  );
  expect([...new Set(errors)]).toEqual([]);
}, 300_000);
