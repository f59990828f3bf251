import { App, Chart } from 'cdk8s';
import { ApiPermission, WorkloadPlan } from '../../../../src/core/plan';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { cache } from '../../../fixtures/plans';

const lease: ApiPermission = { apiGroup: 'coordination.k8s.io', resource: 'leases', verbs: ['create'] };
const secrets: ApiPermission = { apiGroup: '', resource: 'secrets', verbs: ['get'] };

function rights(permissions: ApiPermission[]): string[] {
  const plan: WorkloadPlan = {
    ...cache(),
    components: cache().components.map((component) => ({ ...component, permissions })),
  };
  const chart = new Chart(new App(), 'chart', { namespace: 'elsewhere' });
  const { objects } = new BuiltinWorkload(chart, plan);
  return objects
    .map((object) => object.toJson())
    .filter(({ kind }) => /Role/.test(kind))
    .map(
      ({ kind, metadata: { name, namespace }, rules, subjects, roleRef }) =>
        `${kind} ${namespace ?? '-'}/${name} ${rules ? rules.map((rule: any) => rule.resources.join()).join() : `${roleRef.kind} ${roleRef.name} ${subjects[0].namespace}`}`,
    );
}

const {
  namespaceName,
  name,
  components: [{ name: part }],
} = cache();
const own = `${name}-${part}`;
const abroad = `${namespaceName}:${own}`;

test('a permission applies in the namespace of the workload', () => {
  expect(rights([lease])).toEqual([
    `Role ${namespaceName}/${own} leases`,
    `RoleBinding ${namespaceName}/${own} Role ${own} ${namespaceName}`,
  ]);
});

test('a permission in other namespaces creates a Role in each of them, for the ServiceAccount of the workload', () => {
  expect(rights([{ ...secrets, namespaces: ['till', 'bank'] }])).toEqual([
    `Role bank/${abroad} secrets`,
    `RoleBinding bank/${abroad} Role ${abroad} ${namespaceName}`,
    `Role till/${abroad} secrets`,
    `RoleBinding till/${abroad} Role ${abroad} ${namespaceName}`,
  ]);
});

test('a cluster-wide permission creates a ClusterRole without a namespace, even if the chart has one', () => {
  expect(rights([lease, { ...secrets, clusterWide: true }])).toEqual([
    `Role ${namespaceName}/${own} leases`,
    `RoleBinding ${namespaceName}/${own} Role ${own} ${namespaceName}`,
    `ClusterRole -/${abroad} secrets`,
    `ClusterRoleBinding -/${abroad} ClusterRole ${abroad} ${namespaceName}`,
  ]);
});

test('a permission can list the namespace of the workload beside others', () => {
  expect(
    rights([{ ...secrets, namespaces: [namespaceName, 'till'] }]).filter((line) => line.startsWith('Role ')),
  ).toEqual([`Role ${namespaceName}/${own} secrets`, `Role till/${abroad} secrets`]);
});
