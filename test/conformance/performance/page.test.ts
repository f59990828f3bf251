import { LOAD_SUITES } from '../../../conformance/load/suites';
import { performancePage } from '../../../conformance/performance/page';
import { PERFORMANCE_SUITES } from '../../../conformance/performance/suites';
import { SuiteProof } from '../../../conformance/proof/proof';

const benchmark = { writesPerSecond: 50_000, readsPerSecond: 60_000, medianMicroseconds: 70, slowMicroseconds: 200 };
const full = { dataMebibytes: 540, connections: 2000, peakMebibytes: 900, limitMebibytes: 1024, rolloutSeconds: 80.2 };
const throughput = { writesPerSecond: 9000, upstreamPerSecond: 30_000, upstreamTlsPerSecond: 20_000 };
const figures = {
  'development-full': full,
  'default-full': full,
  'development-throughput': throughput,
  'default-throughput': throughput,
  'install': { firstWrite: 20.4, startCpuSeconds: 9, startScriptCpuSeconds: 4 },
  'idle': {
    idleMillicores: 30,
    idleScriptMillicores: 12,
    podScriptMillicores: 5,
    idleMebibytes: 1200,
    idleScriptMebibytes: 8,
  },
  'handover': { longestGap: 2.5 },
  'switch-over': { longestGap: 9 },
  'direct': benchmark,
  'proxy': benchmark,
};
const measured: SuiteProof = {
  key: '',
  commit: '',
  on: '',
  cluster: '',
  load: { mean: 123.4, peak: 200 },
  experiments: Object.fromEntries(Object.entries(figures).map(([name, own]) => [name, { figures: own, seconds: 1 }])),
};

test('each measurement has a row with the columns of its table', () => {
  const proof = Object.fromEntries(
    [...[...PERFORMANCE_SUITES, ...LOAD_SUITES].map(({ name }) => name), 'cloudnative-pg'].map((name) => [
      name,
      measured,
    ]),
  );
  const tables = performancePage(proof)
    .trimEnd()
    .split('\n\n')
    .map((block) => block.split('\n'))
    .filter(([header]) => header.endsWith('| load |'));
  expect(tables.map((lines) => lines.length - 2)).toEqual([8, 10, 3, 2]);
  for (const [header, , ...rows] of tables) {
    expect(
      rows.filter((row) => !row.endsWith('| 123.4 |') || row.split('|').length !== header.split('|').length),
    ).toEqual([]);
  }
  expect(tables.flat()).toContain('| Valkey, 3 pods | 20 s | 9 (4) | 30 (12) | 5 | 1,200 (8) | 123.4 |');
  expect(tables.flat()).toContain(
    '| Valkey, 3 full pods | 540 MiB, 2,000 connections | 900 of 1,024 | 80 s | 9,000 | 30,000 | 20,000 | 123.4 |',
  );
});

test('a proof that does not name its load has no row', () => {
  expect(performancePage({ 'cloudnative-pg': { ...measured, load: undefined } })).toBe(performancePage({}));
});
