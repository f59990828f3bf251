import { App, Chart } from 'cdk8s';
import { Audience, WorkloadPlan } from '../../../../src/core/plan';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { kafka } from '../../../fixtures/plans';

function workload(plan: WorkloadPlan = kafka()) {
  return new BuiltinWorkload(new Chart(new App(), 'chart'), { ...plan, tasks: [] });
}

function ingress(rendered: BuiltinWorkload, name = 'events-broker') {
  return rendered.object('NetworkPolicy', name).toJson().spec.ingress;
}

test('a port that no peer and no task uses has no rule', () => {
  expect(ingress(workload()).map((rule: any) => rule.ports[0].port)).toEqual([9091]);
});

test('a port for external clients has a rule without a source, because a policy may see the address of a node instead', () => {
  const plan = kafka();
  const ports = plan.components[1].ports.map((port) =>
    port.name === 'clients' ? { ...port, audience: Audience.OUTSIDE } : port,
  );
  expect(ingress(workload({ ...plan, components: [plan.components[0], { ...plan.components[1], ports }] }))[1]).toEqual(
    { ports: [{ port: 9092, protocol: 'TCP' }] },
  );
});

test('a component without ports has no policy', () => {
  const plan = kafka();
  const mute = { ...plan.components[1], ports: [] };
  const rendered = workload({
    ...plan,
    components: [plan.components[0], mute],
    pdbs: [],
    endpoints: [],
    groups: [],
  });
  expect(rendered.objects.filter(({ kind }) => kind === 'NetworkPolicy').map(({ name }) => name)).toEqual([
    'events-controller',
  ]);
});
