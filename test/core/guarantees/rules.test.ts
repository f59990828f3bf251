import { existsSync, readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { CASES } from './cases';
import { SYSTEMS } from './plans';
import { Rule } from '../../../src/core/guarantees';
import { NAMED_RULES } from '../../../src/core/guarantees/named-violations';
import { RULES } from '../../../src/core/guarantees/rules';
import { formatRuleConstant, verifyPlan } from '../../../src/core/guarantees/verify';
import { findViolations } from '../../../src/core/guarantees/violations';
import { orNone } from '../../../src/core/plan/absent';

const FOLDER = join(__dirname, '../../../src/core/guarantees/rules');

function complaintsOf(id: string, lines: string[]): string[] {
  return lines.filter((line) => line.startsWith('shop/store: ') && line.includes(` [${id}]\n`));
}

describe.each(RULES.map((rule) => [rule.id, rule] as const))('%s', (id, rule) => {
  test.each(CASES[id].map((c) => [c.when, c] as const))('%s', (_, { plan, says }) => {
    const complaints = complaintsOf(id, verifyPlan(plan, 'shop/store').errors);
    if (!says) {
      expect(complaints).toEqual([]);
      return;
    }
    expect(complaints).toHaveLength(1);
    for (const part of says) {
      expect(complaints[0]).toContain(part);
    }
    expect(complaints[0]).toMatch(
      /^shop\/store: (?:(?!\. ).)+ \[\S+\]\n {2}fix: (.+\n {2}or: {2})*acceptedRisks: \[Risk\.accept\(Rule\.[A-Z_]+, 'why'\)(\.limitedTo\(".+"\))?\]$/,
    );
    expect(complaints[0]).not.toMatch(/undefined|NaN|Infinity|null|; expected |\bgroup /);
  });

  test('has test cases that satisfy it and test cases that violate it', () => {
    expect(CASES[id].some((c) => c.says)).toBe(true);
    expect(CASES[id].some((c) => !c.says)).toBe(true);
  });

  test('is in a file with its name, and has a description and a source', () => {
    expect(existsSync(join(FOLDER, `${id.replace('/', '-')}.ts`))).toBe(true);
    expect(rule.proves).toMatch(/^[A-Z`].{40,}\.$/s);
    expect(rule.source).toMatch(/https:\/\/|^By definition/);
  });

  test('has a constant with its ID', () => {
    const name = formatRuleConstant(id).replace('Rule.', '') as keyof typeof Rule;
    expect(String(Rule[name])).toBe(id);
  });

  test('does not depend on the name of a system or a component', () => {
    const code = readFileSync(join(FOLDER, `${id.replace('/', '-')}.ts`), 'utf8').replace(
      /(proves|source):\s[\s\S]*?,\n {2}(appliesTo|checks)/,
      'check',
    );
    expect(code).not.toMatch(/\.system\b|kafka|cassandra|postgres|broker|controller/i);
  });

  test('can be accepted as a risk', () => {
    const broken = CASES[id].find((c) => c.says)!.plan;
    const limits = findViolations(rule, broken).flatMap(({ setting }) => setting ?? []);
    const risk = { rule: id, reason: 'seen by the tests', settings: orNone(limits) };
    const verdict = verifyPlan({ ...broken, acceptedRisks: [risk] }, 'shop/store');
    expect(complaintsOf(id, verdict.errors)).toEqual([]);
    expect(verdict.warnings).toEqual([]);
  });
});

test('every file in the folder and every constant belongs to a rule', () => {
  const files = readdirSync(FOLDER)
    .filter((file) => !['index.ts', 'rule-definition.ts'].includes(file))
    .map((file) => file.replace('.ts', ''));
  expect(files.sort()).toEqual(RULES.map((rule) => rule.id.replace('/', '-')).sort());
  const constants = Object.values(Rule)
    .filter((value) => value instanceof Rule)
    .map(String);
  expect(constants.sort()).toEqual([...RULES, ...NAMED_RULES].map((rule) => rule.id).sort());
});

test.each(Object.entries(SYSTEMS))('%s satisfies every rule', (_, plan) => {
  expect(verifyPlan(plan, plan.name)).toEqual({ errors: [], warnings: [] });
});
