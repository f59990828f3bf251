import { readFileSync } from 'fs';
import { decide, inEmptyFolder } from './command';
import { withDefaultAnswers } from '../../../src/cli/decide/answers';
import { requiredOperations } from '../../../src/cli/decide/needs';
import { QUESTION_NAMES, questionsOf } from '../../../src/cli/decide/questions';
import { SYSTEM_PROFILES } from '../../../src/cli/decide/systems';
import { describeOperation } from '../../../src/cli/decide/words';

inEmptyFolder();

const FACTS = [
  'zones=1',
  'zones=2',
  'grows=yes',
  'data=record',
  'onCall=none',
  'knows=none',
  'recoveryPoint=5m',
  'recoveryTime=301s',
  'replicas=2',
  'mayBeManaged=no',
];

/** Returns the output and the record for a system, with and without operators, and with one more fact. */
function texts(system: (typeof SYSTEM_PROFILES)[number], facts: readonly string[]): { out: string; record: string }[] {
  const relevant = facts.filter((fact) => questionsOf(system).some((name) => fact.startsWith(`${name}=`)));
  return ['yes', 'no'].flatMap((operators) =>
    relevant.flatMap((fact, i) => {
      const name = `${operators}-${i}`;
      const { out, err } = decide(
        system.id,
        '--set',
        `mayInstallOperators=${operators} ${fact}`,
        '--name',
        name,
        '--write',
      );
      expect(err).toBe('');
      return { out, record: readFileSync(`decisions/${name}.md`, 'utf8') };
    }),
  );
}

describe.each(SYSTEM_PROFILES.map((system) => [system.id, system] as const))('%s', (_, system) => {
  test('the chosen option comes first, and the sentences have no setting and no abbreviated time', () => {
    const names = QUESTION_NAMES.filter((name) => /[A-Z]/.test(name));
    for (const { out, record } of texts(system, FACTS)) {
      const sentences =
        out.replace(/ {2}\S+=\S+$/gm, '') + record.replace(/```[^]*```|`[^`]*`|<!--.*-->|\(https:\S+/g, '');
      expect(sentences).not.toMatch(new RegExp(`\\w[-+]?=\\w|\\b\\d+[smhd]\\b|${names.join('|')}`));
      if (out.includes('would have the same gaps')) continue;
      expect(out).toMatch(/^Options\n.*: chosen$/m);
      expect(record).toMatch(/\| Option .*\n.*\n\| \*\*.*\*\* \| chosen \|/);
    }
  });

  test('with one zone, nothing advises other zones', () => {
    for (const { out, record } of texts(system, ['zones=1'])) {
      expect(out.replace(/\s+/g, ' ') + record).not.toMatch(/(different|other|over the) zone/);
    }
  });

  test('each operation that it can need has plain words', () => {
    const needs = Object.keys(system.features ?? {});
    const answers = withDefaultAnswers(system, {
      grows: true,
      servesDuringMaintenance: true,
      recoveryPoint: 60,
      needs,
    });
    expect(
      requiredOperations(system, answers)
        .flatMap(({ operations }) => operations)
        .filter((name) => describeOperation(name) === name),
    ).toEqual([]);
  });
});
