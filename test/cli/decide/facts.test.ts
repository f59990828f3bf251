import { readFileSync } from 'fs';
import { join } from 'path';
import { decidingPages } from '../../../build/deciding-md';
import { OPERATOR_CATALOGUE } from '../../../src/catalogue/operators';
import { withDefaultAnswers } from '../../../src/cli/decide/answers';
import { maturityGaps, maturityRisks } from '../../../src/cli/decide/maturity';
import { requiredOperations } from '../../../src/cli/decide/needs';
import { SYSTEM_PROFILES } from '../../../src/cli/decide/systems';
import { DataRole } from '../../../src/core/props/decision';
import { testedVersionsOf } from '../../../src/operators/vendor/entry';
import { isService } from '../../../src/support/decide/profile';
import { Project, VOLCANO_PROJECT } from '../../../src/support/decide/projects';
import { STRIMZI_PROJECT } from '../../../src/systems/kafka/commands/profile';
import { fragments } from '../../docs/fragments';

const MECHANISMS = SYSTEM_PROFILES.flatMap((system) =>
  system.mechanisms(withDefaultAnswers(system, {})).map((mechanism) => ({ system, mechanism })),
);

test('the pages about deciding are up to date (npm run generate updates them)', () => {
  for (const [file, page] of Object.entries(decidingPages())) expect(readFileSync(file, 'utf8')).toBe(page);
});

test('each cell and each risk has a source, and the pages of this library exist', () => {
  const sources = MECHANISMS.flatMap(({ mechanism: { operations, risks = [], projects } }) =>
    [...operations, ...risks, ...projects, ...projects.flatMap(maturityRisks)].map(({ source }) => source),
  );
  expect(sources.filter((source) => !/^(https:\/\/|docs\/)/.test(source ?? ''))).toEqual([]);
  for (const source of new Set(sources.filter((one) => one!.startsWith('docs/')))) {
    const [file, fragment] = source!.split('#');
    const addresses = fragments(join(__dirname, '../../..', file));
    if (fragment) expect([...addresses]).toContain(fragment);
  }
});

test('each system that can get a YES has a suite in docs/reference/proof.md', () => {
  const proof = readFileSync(join(__dirname, '../../../docs/reference/proof.md'), 'utf8');
  const suites: Record<string, string> = {
    'pytorch': 'training',
    'tensorflow': 'training',
    'jax': 'training-everyday',
    'single-process': 'training-everyday',
  };
  expect(
    SYSTEM_PROFILES.map(({ id }) => suites[id] ?? id).filter((suite) => !proof.includes(`<a id="${suite}">`)),
  ).toEqual([]);
});

test('an operator that no test ran has that risk', () => {
  expect([STRIMZI_PROJECT, VOLCANO_PROJECT].map((project) => maturityRisks(project).map(({ id }) => id))).toEqual([
    [],
    ['operator/not-run'],
  ]);
});

// A need without a row is skipped, so a renamed row would turn a NO into a YES.
test.each(MECHANISMS.map(({ system, mechanism }) => [system.id, mechanism.title, system, mechanism] as const))(
  '%s on %s has the rows that a YES needs',
  (_, __, system, mechanism) => {
    const answers = withDefaultAnswers(system, {
      data: DataRole.RECORD,
      grows: isService(system),
      needs: Object.keys(system.features ?? {}).filter((name) => name !== 'sweep'),
    });
    const found = requiredOperations(system, answers)
      .filter((need) => mechanism.operations.some(({ name }) => need.operations.includes(name)))
      .map(({ id }) => id.split('/')[1]);
    expect(found).toEqual(
      expect.arrayContaining([
        ...answers.needs,
        ...{
          cluster: [
            'failover',
            'zone-awareness',
            'safe-restart',
            'safe-drain',
            'none',
            'lost-disk',
            'upgrade',
            'certificates',
            'larger-volumes',
          ],
          stream: ['lost-worker', 'lost-leader', 'upgrade', 'more-members', 'autoscaling'],
          training: ['all-or-nothing', 'lost-node'],
          batch: ['lost-worker', 'lost-leader'],
        }[system.kind],
      ]),
    );
  },
);

test('the facts about each operator describe the version and the API that the library was checked against', () => {
  const projects = MECHANISMS.flatMap(({ mechanism }) => mechanism.projects).filter(
    ({ partOf }) => partOf === undefined,
  );
  for (const { id, version, apiVersion, isUntested = false } of projects) {
    const entry = OPERATOR_CATALOGUE.find(({ name }) => name === id)!;
    const { checkedVersions, apiVersionByCrd } = entry;
    expect([id, isUntested]).toEqual([id, testedVersionsOf(entry).length === 0]);
    expect(checkedVersions.at(-1)!.replace(/\.\d+$/, '')).toBe(version);
    if (apiVersionByCrd) expect(Object.values(apiVersionByCrd)).toContain(apiVersion);
  }
});

test.each<[string, Partial<Project>, string[]]>([
  ['a stable API with many authors and recent releases', {}, []],
  ['an alpha API', { apiVersion: 'v1alpha1' }, ['operator/alpha-api']],
  ['an alpha API with a deprecation policy', { apiVersion: 'v1alpha2', deprecationPolicy: true }, []],
  ['two authors with 79 % of the commits', { topTwoPercent: 79 }, []],
  ['two authors with 80 %', { topTwoPercent: 80 }, ['operator/single-maintainer']],
  ['no release for years', { latestReleaseDate: '2023-05-01' }, ['operator/no-recent-release']],
  [
    'a confirmed report of lost data',
    { lossReports: [{ text: 'a restart empties it', source: 'https://example.com', confirmed: true }] },
    ['operator/lost-data'],
  ],
  [
    'an unconfirmed one',
    { lossReports: [{ text: 'a restart empties it', source: 'https://example.com', confirmed: false }] },
    [],
  ],
])('the floor of maturity: %s', (_, facts, gaps) => {
  expect(maturityGaps({ ...STRIMZI_PROJECT, ...facts }).map(({ id, acceptedBy }) => [id, acceptedBy])).toEqual(
    gaps.map((id) => [id, [id]]),
  );
});
