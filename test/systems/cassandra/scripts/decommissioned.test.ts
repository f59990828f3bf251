import { simulate } from './world';
import { users } from '../users';

const { find, objects } = users({ replicas: 6, decommissioned: [3, 4, 5] });
const job: any = objects.filter(({ kind }) => kind === 'Job').pop();
const [{ command, env }] = job.spec.template.spec.containers;
const environment = Object.fromEntries(env.flatMap(({ name, value }: any) => (value ? [[name, value]] : [])));

function run(ordinals?: number[]) {
  const ring =
    ordinals && Object.fromEntries(ordinals.map((ordinal) => [`users-node-${ordinal}`, `member a 10.0.0.${ordinal}`]));
  return simulate('decommissioned.py', find('ConfigMap', 'users-node').data, { environment, ring });
}

test('the setup Job reads the record after it has set up the users', () => {
  expect(command.join(' ')).toMatch(/contents\.py && .*decommissioned\.py$/);
  expect(find('Role', 'users-setup').rules).toContainEqual({
    apiGroups: [''],
    resources: ['configmaps'],
    resourceNames: ['users-ring'],
    verbs: ['get'],
  });
});

test('it succeeds when the declared members have left the ring', () => {
  expect(run([0, 1, 2]).log).toBe('no longer in the ring: users-node-3 users-node-4 users-node-5');
});

test('it fails while one of them is a member', () => {
  expect(run([0, 1, 2, 3]).exit).toMatch(/still in the ring with data: users-node-3\. Do not lower replicas/);
});

test('it fails if the record is lost', () => {
  expect(run().exit).toMatch(/lists no members/);
});
