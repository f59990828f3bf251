import { App, Chart } from 'cdk8s';
import { WorkloadPlan } from '../../../../src/core/plan';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { cassandra, kafka } from '../../../fixtures/plans';
import { evaluate } from '../cel';
import { golden } from '../golden';
import { structuralFindings } from '../structure';

expect.addSnapshotSerializer({ test: (value) => typeof value === 'string', print: (value) => value as string });

function guarded(plan: WorkloadPlan, change: Partial<WorkloadPlan> = {}): WorkloadPlan {
  return {
    ...plan,
    components: plan.components.map((component) => ({ ...component, guardedRollout: true })),
    ...change,
  };
}

function render(plan: WorkloadPlan) {
  const chart = new Chart(new App(), 'chart');
  const workload = new BuiltinWorkload(chart, plan);
  const objects = chart.toJson() as any[];
  return { workload, objects, policies: objects.filter(({ kind }) => kind.startsWith('ValidatingAdmissionPolicy')) };
}

test('renders one policy, and a binding for each StatefulSet', () => {
  expect(golden(render(guarded(kafka())).policies)).toMatchSnapshot();
});

test('renders nothing unless a component asks for it', () => {
  expect(render(kafka()).policies).toEqual([]);
});

test('binds each StatefulSet to the pods that it selects', () => {
  const { objects, policies } = render(guarded(kafka()));
  for (const { spec } of policies.filter(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding')) {
    const set = objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === spec.paramRef.name);
    expect(spec.matchResources.objectSelector).toEqual(set.spec.selector);
  }
});

test('is consistent with the other objects, and the plan can be read back', () => {
  const plan = guarded(cassandra());
  const { workload, objects } = render(plan);
  expect(
    structuralFindings(objects, { externalSecrets: ['profiles-node-tls'], kubernetesMinor: plan.site.kubernetesMinor }),
  ).toEqual([]);
  expect(workload.readBack()).toEqual(plan);
});

test('is refused for API servers without admission policies', () => {
  const site = { ...kafka().site, kubernetesMinor: 29 };
  expect(() => render(guarded(kafka(), { site }))).toThrow(
    'chart: guard of rollouts of controller and broker: got Kubernetes 1.29, expected 1.30 or later',
  );
});

/** Numbers of pods: declared, existing, Ready; and the first ordinal. */
interface Status {
  readonly replicas: number;
  readonly pods?: number;
  readonly ready?: number;
  readonly start?: number;
}

describe('a deletion by the StatefulSet controller', () => {
  const { spec } = render(guarded(kafka())).policies[0];

  /** The message of the refusal, or undefined if the API server deletes the pod. */
  function answer(ordinal: number, pod: { ready: boolean }, set: Status): string | undefined {
    const variables: Record<string, unknown> = {};
    const names = {
      oldObject: {
        metadata: { name: `events-broker-${ordinal}` },
        status: { conditions: [{ type: 'Ready', status: pod.ready ? 'True' : 'False' }] },
      },
      params: {
        metadata: { name: 'events-broker' },
        spec: { replicas: set.replicas, ...(set.start !== undefined && { ordinals: { start: set.start } }) },
        // 0 is omitted by the API server
        status: { replicas: set.pods ?? set.replicas, ...(set.ready && { readyReplicas: set.ready }) },
      },
      variables,
    };
    for (const { name, expression } of spec.variables) {
      Object.defineProperty(variables, name, { get: () => evaluate(expression, names) });
    }
    const [{ expression, messageExpression }] = spec.validations;
    return evaluate(expression, names) ? undefined : evaluate(messageExpression, names);
  }

  test.each([
    ['all pods are Ready', 2, { ready: true }, { replicas: 3, ready: 3 }],
    ['the pod itself is not Ready', 2, { ready: false }, { replicas: 3, ready: 2 }],
    ['no pod is Ready', 2, { ready: false }, { replicas: 3 }],
    ['scale-in removes the pod while another one is down', 3, { ready: true }, { replicas: 3, pods: 4, ready: 3 }],
    [
      'scale-in removes the pod, and ordinals start at 10',
      13,
      { ready: true },
      { replicas: 3, pods: 4, ready: 3, start: 10 },
    ],
  ])('is accepted when %s', (_, ordinal, pod, set) => {
    expect(answer(ordinal, pod, set)).toBeUndefined();
  });

  test.each([
    [
      'another pod is down',
      2,
      { replicas: 3, ready: 2 },
      'events-broker-2 is not restarted while only 2 of 3 pods of events-broker are Ready',
    ],
    ['another pod is missing', 2, { replicas: 3, pods: 2, ready: 2 }, 'only 2 of 3'],
    ['another pod is down and scale-in is not complete', 2, { replicas: 3, pods: 6, ready: 5 }, 'only 5 of 6'],
    ['new pods are not Ready', 2, { replicas: 6, pods: 3, ready: 3 }, 'only 3 of 6'],
    ['another pod is down, and ordinals start at 10', 12, { replicas: 3, ready: 2, start: 10 }, 'only 2 of 3'],
  ])('is refused when %s', (_, ordinal, set, message) => {
    expect(answer(ordinal, { ready: true }, set)).toContain(message);
  });

  test('is recognized by the user name, and no other user is refused', () => {
    const matches = (username: string) =>
      evaluate(spec.matchConditions[0].expression, { request: { userInfo: { username } } });
    expect(
      ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager'].map(matches),
    ).toEqual([true, true]);
    expect(
      ['alice', 'system:serviceaccount:kube-system:generic-garbage-collector', 'system:node:a'].map(matches),
    ).toEqual([false, false, false]);
  });
});
