import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fc } from '../../../seeded';

const PROGRAM = join(__dirname, '../../../../src/systems/kafka/scripts/acl-calls.awk');
const TYPES = { '--topic': 'TOPIC', '--group': 'GROUP', '--transactional-id': 'TRANSACTIONAL_ID' };
const OF_CONSUMERS: Record<string, string[]> = { TOPIC: ['Describe', 'Read'], GROUP: ['Read'] };

function plan(change: string, acls: string[]): string[] {
  const input = acls.map((acl) => `${acl}\n`).join('');
  return execFileSync('awk', ['-v', `change=${change}`, '-f', PROGRAM], { input, encoding: 'utf8' })
    .split('\n')
    .slice(0, -1);
}

/** Returns the ACLs that kafka-acls.sh changes in a call. */
function expand(call: string): string[] {
  const words = call.split('\t');
  const values = (option: string) => words.filter((_, at) => words[at - 1] === option);
  const scope = [...values('--resource-pattern-type'), ...values('--allow-host')];
  const acls: string[] = [];
  for (const principal of values('--allow-principal')) {
    for (const [option, type] of Object.entries(TYPES)) {
      const operations = words.includes('--consumer') ? OF_CONSUMERS[type] : values('--operation');
      for (const name of values(option)) {
        acls.push(
          ...operations.map((operation) => [principal, ...scope, type, name, operation.toUpperCase()].join('\t')),
        );
      }
    }
  }
  return acls;
}

test('joined calls change exactly the given ACLs', async () => {
  const acl = fc.tuple(
    fc.constantFrom('User:a', 'User:CN=b, O=c'),
    fc.constantFrom('LITERAL', 'PREFIXED'),
    fc.constantFrom('*', '10.0.0.1'),
    fc.constantFrom(...Object.values(TYPES)),
    fc.constantFrom('1', '01'),
    fc.constantFrom('DESCRIBE', 'READ', 'WRITE'),
  );
  const acls = fc.uniqueArray(
    acl.map((fields) => fields.join('\t')),
    { maxLength: 90, size: 'max' },
  );
  await fc.assert(
    fc.property(fc.constantFrom('--add', '--remove'), acls, (change, given) => {
      const sorted = [...given].sort();
      expect(plan(change, sorted).flatMap(expand).sort()).toEqual(sorted);
    }),
  );
});

test('a call has at most 50 topics and 50 principals', () => {
  const acls: string[] = [];
  for (let user = 0; user < 60; user++) {
    for (let topic = 0; topic < 60; topic++) acls.push(`User:${user}\tLITERAL\t*\tTOPIC\t${topic}\tREAD`);
  }
  const calls = plan('--add', acls.sort());
  expect(calls).toHaveLength(4);
  expect(calls.flatMap(expand).sort()).toEqual(acls);
});
