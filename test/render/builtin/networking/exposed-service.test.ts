import { App, Chart } from 'cdk8s';
import {
  Audience,
  EndpointPlan,
  EndpointRole,
  ExposureType,
  ExposurePlan,
  MemberSelection,
  SitePlan,
  WorkloadPlan,
} from '../../../../src/core/plan';
import { Platform } from '../../../../src/core/platform';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { kafka } from '../../../fixtures/plans';

const HOST = 'log-{ordinal}.example.com';
const BROKERS = {
  'app.kubernetes.io/name': 'kafka',
  'app.kubernetes.io/instance': 'events',
  'app.kubernetes.io/component': 'broker',
};
const balanced = (change: Partial<ExposurePlan> = {}): ExposurePlan => ({
  type: ExposureType.LOAD_BALANCER,
  host: HOST,
  ...change,
});

/** The plan of a log whose members have external addresses. */
function exposed(
  exposure: ExposurePlan,
  endpoint: Partial<EndpointPlan> = {},
  site: Partial<SitePlan> = { loadBalancers: {} },
): WorkloadPlan {
  const plan = kafka();
  const ports = plan.components[1].ports.map((port) =>
    port.name === 'clients' ? { ...port, audience: Audience.OUTSIDE } : port,
  );
  return {
    ...plan,
    site: { ...plan.site, ...site },
    components: [plan.components[0], { ...plan.components[1], replicas: 3, ports }],
    endpoints: [
      ...plan.endpoints,
      {
        ...plan.endpoints[0],
        name: 'outside',
        suffix: 'outside',
        role: EndpointRole.EACH,
        selectedBy: MemberSelection.ORDINAL,
        exposure,
        ...endpoint,
      },
    ],
    tasks: [],
  };
}

function services(plan: WorkloadPlan): any[] {
  const workload = new BuiltinWorkload(new Chart(new App(), 'chart'), plan);
  return workload.objects
    .map((object) => object.toJson())
    .filter(({ kind, metadata }) => kind === 'Service' && metadata.name.includes('outside'));
}

const annotations = (plan: WorkloadPlan) => services(plan)[0].metadata.annotations;

test('each member has a load balancer that reaches it on any node, ready or not', () => {
  const all = services(exposed(balanced()));
  expect(all.map(({ metadata }) => metadata.name)).toEqual([
    'events-broker-0-outside',
    'events-broker-1-outside',
    'events-broker-2-outside',
  ]);
  expect(all[2].spec).toEqual({
    externalTrafficPolicy: 'Local',
    ports: [{ name: 'clients', port: 9092, protocol: 'TCP', targetPort: 'clients' }],
    publishNotReadyAddresses: true,
    selector: { ...BROKERS, 'statefulset.kubernetes.io/pod-name': 'events-broker-2' },
    type: 'LoadBalancer',
  });
});

test('each member has a node port, counted up from the first one, and every node forwards its connections', () => {
  const all = services(exposed({ type: ExposureType.NODE_PORT, host: 'log.example.com', nodePort: 30100 }, {}, {}));
  expect(all.map(({ spec }) => [spec.type, spec.externalTrafficPolicy, spec.ports[0].nodePort])).toEqual([
    ['NodePort', 'Cluster', 30100],
    ['NodePort', 'Cluster', 30101],
    ['NodePort', 'Cluster', 30102],
  ]);
});

test('a common address leads only to ready members', () => {
  const [service, ...others] = services(
    exposed(balanced({ host: 'log.example.com' }), { role: EndpointRole.ANY, selectedBy: MemberSelection.ALL }),
  );
  expect(others).toEqual([]);
  expect(service.metadata.name).toBe('events-outside');
  expect(service.spec.publishNotReadyAddresses).toBeUndefined();
  expect(service.spec.selector).toEqual(BROKERS);
});

test('an exposed endpoint and an internal one can not share a Service', () => {
  const plan = exposed(balanced({ host: 'log.example.com' }), {
    role: EndpointRole.ANY,
    selectedBy: MemberSelection.ALL,
    suffix: undefined,
  });
  expect(() => services(plan)).toThrow('name of a Service: got "events" twice');
});

describe('a load balancer', () => {
  const on = (platform: Platform, change: Partial<ExposurePlan> = {}) =>
    annotations(exposed(balanced(change), {}, { loadBalancers: platform._toSite().loadBalancers }));
  const aks = Platform.aks({ region: 'eastus' });
  const eks = Platform.eks({ region: 'us-east-1', storageClass: 'gp3' });
  const gke = Platform.gke({ region: 'us-central1' });
  const nlb = (scheme: string) => ({
    'service.beta.kubernetes.io/aws-load-balancer-type': 'external',
    'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type': 'instance',
    'service.beta.kubernetes.io/aws-load-balancer-scheme': scheme,
  });

  test.each([
    ['on AKS', aks, { 'service.beta.kubernetes.io/azure-load-balancer-internal': 'true' }, undefined],
    ['on EKS', eks, nlb('internal'), nlb('internet-facing')],
    ['on GKE', gke, { 'networking.gke.io/load-balancer-type': 'Internal' }, undefined],
    ['on premises', Platform.onPrem(), undefined, undefined],
  ])('has the annotations of the platform %s', (_, platform, inside, internet) => {
    expect(on(platform)).toEqual(inside);
    expect(on(platform, { internet: true })).toEqual(internet);
  });

  test('refuses the rest of the virtual network on AKS if it is internal and has address ranges', () => {
    const ranges = { sourceRanges: ['10.1.0.0/16'] };
    expect(on(aks, ranges)).toHaveProperty(
      ['service.beta.kubernetes.io/azure-deny-all-except-load-balancer-source-ranges'],
      'true',
    );
    expect(on(aks, { ...ranges, internet: true })).toBeUndefined();
  });

  test('can have address ranges and a class', () => {
    expect(
      services(exposed(balanced({ sourceRanges: ['10.1.0.0/16'], loadBalancerClass: 'example.com/inside' })))[0].spec,
    ).toMatchObject({ loadBalancerSourceRanges: ['10.1.0.0/16'], loadBalancerClass: 'example.com/inside' });
  });

  test('is refused on an unknown platform, where it could be public', () => {
    expect(() => services(exposed(balanced(), {}, {}))).toThrow(
      'chart: endpoint outside: got a load balancer without a known platform',
    );
  });
});

test('the host name has the annotations of older and newer versions of external-dns, beside those of the user', () => {
  expect(annotations(exposed(balanced({ publishHost: true, annotations: { team: 'a' } })))).toEqual({
    'external-dns.alpha.kubernetes.io/hostname': 'log-0.example.com',
    'external-dns.kubernetes.io/hostname': 'log-0.example.com',
    'team': 'a',
  });
});

test.each([
  [
    'an annotation that contradicts the platform',
    exposed(
      balanced({ annotations: { 'networking.gke.io/load-balancer-type': 'External' } }),
      {},
      {
        loadBalancers: Platform.gke({ region: 'us-central1' })._toSite().loadBalancers,
      },
    ),
    'annotation networking.gke.io/load-balancer-type of endpoint outside: got "External", expected "Internal"',
  ],
  [
    'a name that is too long only for the last member',
    (() => {
      const plan = exposed(balanced(), { suffix: 'o'.repeat(63 - 'events-broker-0-'.length) });
      return {
        ...plan,
        components: plan.components.map((component) => ({
          ...component,
          replicas: component.name === 'broker' ? 11 : 3,
        })),
      };
    })(),
    'name of the Service: got "events-broker-10-',
  ],
])('%s is refused', (_, plan, complaint) => {
  expect(() => services(plan)).toThrow(complaint);
});
