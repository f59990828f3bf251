import { users } from '../../../systems/cassandra/users';
import { evaluate } from '../cel';

const NAME = 'shop.users.node.record';
const { find } = users({ replicas: 6, guards: { scaleIn: true } });
const { spec } = find('ValidatingAdmissionPolicy', NAME);

const set = (replicas: number, draining?: string) => ({
  metadata: draining ? { annotations: { 'cdk8s-data/draining': draining } } : {},
  spec: { replicas },
});
const ALL = [0, 1, 2, 3, 4, 5],
  FIRST = [0, 1, 2];

/**
 * The message of the refusal, if any. CEL's `filter` reads the keys of a map, so the record's data is a list of them.
 */
function answer(owners: number[], oldObject: object, object: object): string | undefined {
  const variables: Record<string, unknown> = {};
  const params = owners.length > 0 ? { data: [...owners.map((ordinal) => `users-node-${ordinal}`), 'note'] } : {};
  const names = { oldObject, object, params, variables };
  for (const { name, expression } of spec.variables) {
    Object.defineProperty(variables, name, { get: () => evaluate(expression, names) });
  }
  const broken = spec.validations.find(({ expression }: any) => !evaluate(expression, names));
  return broken && evaluate(broken.messageExpression, names);
}

test('is rendered only with the guard of scale-ins, and reads the record of the ring', () => {
  expect(users().find('ValidatingAdmissionPolicy', NAME)).toBeUndefined();
  expect(find('ValidatingAdmissionPolicyBinding', NAME).spec.paramRef).toMatchObject({
    name: 'users-ring',
    namespace: 'shop',
  });
});

test('lets the guard of scale-ins name the steps of the system', () => {
  const text = JSON.stringify(find('ValidatingAdmissionPolicy', 'shop.users.scale-in'));
  expect([text.includes('nodetool decommission'), text.includes('declare them as draining')]).toEqual([true, false]);
});

test.each([
  ['members that have left are declared', FIRST, set(6), set(6, '3,4,5')],
  ['they are removed', FIRST, set(6, '3,4,5'), set(3)],
  ['members are added', FIRST, set(3), set(6)],
  ['a wrong declaration stays', ALL, set(6, '3,4,5'), set(6, '3,4,5')],
  ['a wrong declaration is reverted', ALL, set(6, '3,4,5'), set(6)],
  ['members that were removed earlier are still in the record', ALL, set(3), set(3)],
  ['no member has joined yet', [], set(6), set(6)],
])('accepts the update if %s', (_, owners, before, after) => {
  expect(answer(owners, before, after)).toBeUndefined();
});

test.each([
  ['members with data are declared', ALL, set(6), set(6, '3,4,5'), '3, 4, 5'],
  ['one of the declared members has data', [...FIRST, 3], set(6), set(6, '3,4,5'), '3'],
  ['a declared member has data when it is removed', [...FIRST, 4], set(6, '3,4,5'), set(3), '4'],
])('refuses the update if %s', (_, owners, before, after, members) => {
  expect(answer(owners, before, after)).toContain(
    `users-ring lists these members as owners of data: ${members}. To remove members, run nodetool cleanup`,
  );
});
