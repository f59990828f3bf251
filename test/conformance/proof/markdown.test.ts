import { readFileSync } from 'fs';
import { join } from 'path';
import { ONCE } from '../../../conformance/harness/claim';
import { CLAIMS } from '../../../conformance/proof/claims';
import { proofPages } from '../../../conformance/proof/markdown';
import { readProof } from '../../../conformance/proof/proof';
import { SUITES } from '../../../conformance/suites';

test.each(Object.entries(proofPages(readProof())))('%s is up to date with proof.json: npm run proof', (page, text) => {
  expect(readFileSync(join(__dirname, '../../../docs/reference', page), 'utf8')).toBe(text);
});

test.each([
  ['gray-failures-kafka', 'kafka'],
  ['strimzi-options', 'kafka'],
  ['cluster-lost-kafka-streams', 'kafka-streams'],
  ['kafka-connect-failover', 'kafka-connect'],
  ['training-operators', 'training'],
  ['bitnami-to-operator', 'cloudnative-pg'],
  ['own-operator', 'kubernetes'],
  ['shop', 'several-systems'],
])('the suite %s is on the page %s, and keeps its address on the first page', (suite, page) => {
  const pages = proofPages(readProof());
  expect(Object.keys(pages).filter((name) => pages[name].includes(`\n## ${suite}\n`))).toEqual([`proof/${page}.md`]);
  expect(pages['proof.md']).toContain(`<a id="${suite}"></a>[${suite}](proof/${page}.md#${suite})`);
});

test('every measured experiment has a claim that it proves', () => {
  const claimed = new Set(CLAIMS.map((c) => `${c.suite}/${c.experiment}`));
  const measured = Object.entries(readProof()).flatMap(([suite, proof]) =>
    Object.keys(proof.experiments).map((e) => `${suite}/${e}`),
  );
  expect(measured.filter((m) => !claimed.has(m))).toEqual([]);
});

test('every claim belongs to a suite', () => {
  const suites = new Set(SUITES.map((s) => s.name));
  expect(CLAIMS.filter((c) => !suites.has(c.suite))).toEqual([]);
});

test('no experiment with a database claims a guarantee of delivery', () => {
  const ofDatabases = CLAIMS.filter(({ suite, experiment }) =>
    /postgresql|cloudnative-pg|valkey|cassandra/.test(`${suite}/${experiment}`),
  );
  expect(ofDatabases.filter(({ guarantee }) => guarantee.includes(ONCE))).toEqual([]);
});

test('no experiment that must keep all acknowledged writes lost one', () => {
  // these controls show that data is lost without the steps of a change, or without the Job that keeps the PVCs
  const suites = ['advice', 'cloudnative-pg-retain'];
  const controls = CLAIMS.filter(({ suite, done }) => suites.includes(suite) && done.startsWith('control:')).map(
    ({ suite, experiment }) => `${suite}/${experiment}`,
  );
  const lost = Object.entries(readProof()).flatMap(([suite, { experiments }]) =>
    Object.entries(experiments)
      .filter(([, { figures }]) => (figures.lost ?? 0) > 0)
      .map(([name]) => `${suite}/${name}`),
  );
  expect(lost.filter((name) => !controls.includes(name))).toEqual([]);
});

test('a suite names the load, and whether policies were enforced', () => {
  const page = (policies: boolean) =>
    proofPages({ kafka: { ...readProof().kafka, load: { mean: 2.5, peak: 4 }, policies } })['proof/kafka.md'];
  expect(page(true)).toContain('The load was 2.5 on average, and at most 4. Network policies were enforced.');
  expect(page(false)).toContain('Network policies were not enforced.');
});

test('a figure without a label is refused', () => {
  const experiments = { topics: { figures: { rawKey: 0 }, seconds: 1 } };
  expect(() => proofPages({ kafka: { ...readProof().kafka, experiments } })).toThrow('The figure rawKey has no label.');
});
