// Tests the jsii assembly, from which the packages of all languages are made. Run `npm run compile` first.
import { readFileSync } from 'fs';
import { join } from 'path';

interface PublicType {
  readonly fqn: string;
  readonly name: string;
  readonly kind: 'class' | 'enum' | 'interface';
}

const TYPES: PublicType[] = Object.values(JSON.parse(readFileSync(join(__dirname, '..', '..', '.jsii'), 'utf8')).types);

test('the library has at most 400 public types', () => {
  expect(TYPES.length).toBeLessThanOrEqual(400);
});

test("no type of the plan is public, and no request but that of a user's engine", () => {
  expect(TYPES.map(({ name }) => name).filter((name) => /(Plan|Request)$/.test(name))).toEqual(['EngineRequest']);
});

test('each struct, interface and enum is needed by a class', () => {
  const needed = new Set(TYPES.filter(({ kind }) => kind === 'class'));
  for (const type of needed) {
    const text = JSON.stringify(type);
    for (const other of TYPES.filter(({ fqn }) => text.includes(`"${fqn}"`))) needed.add(other);
  }
  expect(TYPES.filter((type) => !needed.has(type)).map(({ name }) => name)).toEqual([]);
});
