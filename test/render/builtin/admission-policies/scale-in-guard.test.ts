import { App, Chart, JsonPatch } from 'cdk8s';
import { ComponentPlan, WorkloadPlan } from '../../../../src/core/plan';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { cassandra, kafka } from '../../../fixtures/plans';
import { evaluate } from '../cel';
import { golden } from '../golden';
import { structuralFindings } from '../structure';

expect.addSnapshotSerializer({ test: (value) => typeof value === 'string', print: (value) => value as string });

function guarded(
  plan: WorkloadPlan,
  change: Partial<WorkloadPlan> = {},
  names = plan.components.map((component) => component.name),
): WorkloadPlan {
  const drainsFirst = (component: ComponentPlan) =>
    names.includes(component.name) ? { ...component, drainsFirst: true } : component;
  return { ...plan, components: plan.components.map(drainsFirst), ...change };
}

function render(plan: WorkloadPlan) {
  const chart = new Chart(new App(), 'chart');
  const workload = new BuiltinWorkload(chart, plan);
  const policies = (chart.toJson() as any[]).filter(({ kind }) => kind.startsWith('ValidatingAdmissionPolicy'));
  return { workload, objects: chart.toJson() as any[], policies };
}

test('renders a policy and its binding for the components that drain first', () => {
  expect(golden(render(guarded(kafka())).policies)).toMatchSnapshot();
});

test('renders nothing unless a component has drainsFirst, and covers only those components', () => {
  expect(render(kafka()).policies).toEqual([]);
  const [policy] = render(guarded(kafka(), {}, ['broker'])).policies;
  expect(policy.spec.matchConstraints.resourceRules[0].resourceNames).toEqual(['events-broker']);
});

test('is consistent with the other objects, and the plan can be read back', () => {
  const plan = guarded(cassandra());
  const { workload, objects } = render(plan);
  expect(
    structuralFindings(objects, { externalSecrets: ['profiles-node-tls'], kubernetesMinor: plan.site.kubernetesMinor }),
  ).toEqual([]);
  expect(workload.readBack()).toEqual(plan);
});

test('has a name that is unique in all namespaces', () => {
  const names = (namespaceName: string, name: string) => {
    const { policies } = render(guarded(cassandra(), { namespaceName, name }));
    return policies.map(({ metadata }) => metadata.name);
  };
  expect(names('a-b', 'c')).toEqual(['a-b.c.scale-in', 'a-b.c.scale-in']);
  expect(names('a', 'b-c')).toEqual(['a.b-c.scale-in', 'a.b-c.scale-in']);
});

test('is refused for API servers without admission policies', () => {
  const old = { ...kafka().site, kubernetesMinor: 29 };
  expect(() => render(guarded(kafka(), { site: old }))).toThrow(
    'chart: guard of scale-in of controller and broker: got Kubernetes 1.29, expected 1.30 or later, which has ValidatingAdmissionPolicy in ' +
      "admissionregistration.k8s.io/v1\n  fix: kubernetesVersion: '1.34' in the platform, with the version of the cluster\n  or:  remove guards.scaleIn, and run cdk8s-data check",
  );
  expect(render(guarded(kafka(), { site: { ...old, kubernetesMinor: 30 } })).policies).toHaveLength(2);
});

test('is a conflict if its binding is patched', () => {
  const { workload } = render(guarded(kafka()));
  workload
    .object('ValidatingAdmissionPolicyBinding', 'orders.events.scale-in')
    .addJsonPatch(JsonPatch.replace('/spec/validationActions', ['Audit']));
  expect(workload.readBack().conflicts.map(({ setting }) => setting)).toEqual([
    'ValidatingAdmissionPolicyBinding orders.events.scale-in: spec',
  ]);
});

describe('an update of a StatefulSet', () => {
  const { spec } = render(guarded(kafka())).policies[0];

  /** The message of the refusal, or undefined if the API server accepts the update. */
  function answer(oldObject: any, object: any, subResource?: string): string | undefined {
    // a request for the object itself has no subResource, not even an empty one
    const request = { operation: 'UPDATE', ...(subResource !== undefined && { subResource }) };
    const variables: Record<string, unknown> = {};
    const names = { oldObject, object, request, variables };
    for (const { name, expression } of spec.variables) {
      Object.defineProperty(variables, name, { get: () => evaluate(expression, names) });
    }
    const broken = spec.validations.find(({ expression }: any) => !evaluate(expression, names));
    return broken && (broken.message ?? evaluate(broken.messageExpression, names));
  }

  const set = (replicas: number, draining?: string, start?: number) => ({
    metadata: {
      name: 'events-broker',
      ...(draining !== undefined && { annotations: { 'cdk8s-data/draining': draining } }),
    },
    spec: { replicas, ...(start !== undefined && { ordinals: { start } }) },
  });
  const scale = (replicas: number) => ({
    metadata: { name: 'events-broker' },
    spec: replicas === 0 ? {} : { replicas },
  });

  test.each([
    ['nothing changes', set(5), set(5)],
    ['members are added', set(5), set(6)],
    ['members are added to a StatefulSet without members', set(0), set(3)],
    ['the last member is removed and was drained', set(5, '4'), set(4)],
    ['the last two members are removed and were drained', set(5, '3,4'), set(3)],
    ['one of two drained members is removed', set(5, '3,4'), set(4, '3')],
    ['the list of drained members has spaces and another order', set(5, ' 4, 3 '), set(3)],
    ['the list of drained members also contains other text', set(5, 'x,4'), set(4)],
    ['more members were drained than are removed', set(5, '2,4,7'), set(4)],
    ['all members are removed and were drained', set(3, '0,1,2'), set(0)],
    ['ordinals start at 10', set(3, '12', 10), set(2, undefined, 10)],
    ['the first ordinal 0 is written explicitly', set(3), set(3, undefined, 0)],
  ])('is accepted when %s', (_, before, after) => {
    expect(answer(before, after)).toBeUndefined();
  });

  test.each([
    [
      'no member was drained',
      set(5),
      set(4),
      'members from 4 on are to go, and the annotation cdk8s-data/draining of before lists none: declare them as draining',
    ],
    ['the member is declared as draining in the same change', set(5), set(4, '4'), 'lists none'],
    [
      'another member was drained',
      set(5, '0'),
      set(4),
      'members from 4 on are to go, and the annotation cdk8s-data/draining of before lists 0:',
    ],
    [
      'more members are removed than were drained',
      set(5, '3,4'),
      set(2),
      'members from 2 on are to go, and the annotation cdk8s-data/draining of before lists 3, 4:',
    ],
    ['one of the removed members was not drained', set(5, '2,4'), set(2), 'lists 2, 4:'],
    ['the last member was not drained', set(5, '3'), set(3), 'lists 3:'],
    ['one member is listed twice instead of two members', set(5, '4,4'), set(3), 'lists 4, 4:'],
    ['the list contains no ordinals', set(5, '4.0,-4,four'), set(4), 'lists none'],
    ['all members are removed without being drained', set(3), set(0), 'members from 0 on'],
    ['ordinals start at 10 and the list contains others', set(3, '2', 10), set(2, undefined, 10), 'members from 12 on'],
    ['the first ordinal changes', set(3, '0'), set(3, undefined, 1), "spec.ordinals can't be changed"],
  ])('is refused when %s', (_, before, after, words) => {
    expect(answer(before, after)).toContain(words);
  });

  test('through /scale can add members, but remove none', () => {
    expect(answer(scale(5), scale(6), 'scale')).toBeUndefined();
    expect(answer(scale(0), scale(1), 'scale')).toBeUndefined();
    for (const fewer of [4, 0]) {
      expect(answer(scale(5), scale(fewer), 'scale')).toContain('members are not taken away through /scale');
    }
  });
});
