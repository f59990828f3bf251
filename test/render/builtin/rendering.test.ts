import { readdirSync, readFileSync } from 'fs';
import * as path from 'path';
import { App, Chart } from 'cdk8s';
import { structuralFindings } from './structure';
import {
  Audience,
  ClaimAccess,
  ComponentKind,
  ComponentPlan,
  Credentials,
  Domain,
  SuccessPolicy,
  EndpointPlan,
  EndpointRole,
  Failure,
  PlacementPlan,
  RolePlan,
  MemberSelection,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../src/core/plan';
import { BuiltinWorkload } from '../../../src/render/builtin/builtin-workload';
import { cassandra, kafka, training } from '../../fixtures/plans';

const SECRETS = ['events-controller-tls', 'events-broker-tls', 'profiles-node-tls', 'model-registry'];
const EXTERNAL = ['fraud-savepoint-r8', 'images'];

/** Returns a plan with one component. `change`: changed fields of the component. */
function alone(change: Partial<ComponentPlan> = {}, plan: Partial<WorkloadPlan> = {}): WorkloadPlan {
  const base = kafka();
  const component: ComponentPlan = {
    name: 'member',
    kind: ComponentKind.STATEFUL_SET,
    replicas: 3,
    image: 'thing:1',
    runAsUser: 1000,
    resources: { memoryBytes: 1024 ** 3 },
    ports: [{ name: 'http', containerPort: 8080, audience: Audience.CLIENTS }],
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    ...change,
  };
  return {
    ...base,
    name: 'thing',
    system: 'thing',
    components: [component],
    groups: [],
    pdbs: [],
    endpoints: [],
    tasks: [],
    ...plan,
  };
}

function render(plan: WorkloadPlan) {
  const chart = new Chart(new App(), 'chart');
  const workload = new BuiltinWorkload(chart, plan);
  return { workload, objects: chart.toJson() as any[] };
}

function owner(plan: WorkloadPlan): any {
  return render(plan).objects.find(({ kind }) => ['StatefulSet', 'Deployment', 'Job'].includes(kind));
}

function fits(plan: WorkloadPlan) {
  return structuralFindings(render(plan).objects, {
    externalSecrets: SECRETS,
    external: EXTERNAL,
    kubernetesMinor: plan.site.kubernetesMinor,
  });
}

test('the renderer names no engine', () => {
  const folder = path.join(__dirname, '../../../src/render/builtin');
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ts'),
  )) {
    expect([file, readFileSync(path.join(folder, file), 'utf8')]).not.toEqual([
      file,
      expect.stringMatching(/kafka|cassandra|postgres|etcd\b|zookeeper|valkey|redis|flink|spark|torch/i),
    ]);
  }
});

test('a component with only the required fields is rendered with defaults', () => {
  const plan = alone();
  expect(fits(plan)).toEqual([]);
  expect(owner(plan).spec.template.spec).toEqual({
    automountServiceAccountToken: false,
    containers: [
      expect.objectContaining({
        name: 'member',
        image: 'thing:1',
        resources: { limits: { memory: '1Gi' }, requests: { memory: '1Gi' } },
        volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
      }),
    ],
    enableServiceLinks: false,
    securityContext: expect.anything(),
    serviceAccountName: 'thing-member',
    volumes: [{ name: 'tmp', emptyDir: {} }],
  });
});

test('the error for an unknown object lists the existing objects', () => {
  expect(() => render(alone()).workload.object('Service', 'x')).toThrow(
    'chart: object: got Service x, expected one of ServiceAccount thing-member, Service thing-member, NetworkPolicy thing-member, StatefulSet thing-member',
  );
});

test('objects are in the order in which they are needed', () => {
  expect(
    render(kafka()).workload.objects.map(({ kind, name }) => `${kind} ${name.replace(/-[0-9a-f]{10}$/, '')}`),
  ).toEqual([
    'ServiceAccount events-controller',
    'Role events-controller-founding',
    'RoleBinding events-controller-founding',
    'ConfigMap events-controller',
    'Service events-controller',
    'NetworkPolicy events-controller',
    'StatefulSet events-controller',
    'ServiceAccount events-broker',
    'ClusterRole orders:events-broker:zone',
    'ClusterRoleBinding orders:events-broker:zone',
    'ConfigMap events-broker',
    'Service events-broker',
    'NetworkPolicy events-broker',
    'StatefulSet events-broker',
    'PodDisruptionBudget events-controller',
    'PodDisruptionBudget events-broker',
    'Service events',
    'ServiceAccount events-topics',
    'ConfigMap events-topics',
    'Job events-topics',
  ]);
});

test('cluster-scoped objects get no namespace from the chart', () => {
  const chart = new Chart(new App(), 'chart', { namespace: 'other' });
  new BuiltinWorkload(chart, kafka());
  const wide = (chart.toJson() as any[]).filter(({ kind }) => kind.startsWith('Cluster'));
  expect(wide).toHaveLength(2);
  expect(wide.map(({ metadata }) => metadata.namespace)).toEqual([undefined, undefined]);
});

describe('the zone is read', () => {
  const zones = (kubernetesMinor: number) => {
    const plan = cassandra();
    return { ...plan, site: { ...plan.site, kubernetesMinor } };
  };
  const env = (plan: WorkloadPlan) => owner(plan).spec.template.spec.initContainers[0].env;

  test.each([27, 34])('from the node on Kubernetes 1.%d, which needs a permission', (minor) => {
    expect(env(zones(minor))).toContainEqual({
      name: 'NODE_NAME',
      valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'spec.nodeName' } },
    });
    expect(render(zones(minor)).objects.filter(({ kind }) => kind === 'ClusterRole')).toHaveLength(1);
    expect(fits(zones(minor))).toEqual([]);
  });

  test.each([35, 40])('from a label of the pod on Kubernetes 1.%d, which needs no permission', (minor) => {
    expect(env(zones(minor)).map(({ name }: any) => name)).not.toContain('NODE_NAME');
    expect(render(zones(minor)).objects.filter(({ kind }) => kind.startsWith('Cluster'))).toEqual([]);
    expect(fits(zones(minor))).toEqual([]);
  });

  test('from the node if it has another label, which Kubernetes does not copy to pods', () => {
    const plan = { ...zones(35), site: { ...zones(35).site, zoneLabel: 'rack' } };
    expect(env(plan)).toContainEqual({ name: 'ZONE_LABEL', value: 'rack' });
    expect(env(plan).map(({ name }: any) => name)).toContain('NODE_NAME');
  });
});

describe('a token is mounted into', () => {
  const mounting = (plan: WorkloadPlan) => {
    const { containers, initContainers = [], volumes } = owner(plan).spec.template.spec;
    const has = (container: any) => container.volumeMounts?.some(({ name }: any) => name === 'api');
    return {
      volume: volumes.some(({ name }: any) => name === 'api'),
      by: [...initContainers, ...containers].filter(has).map(({ name }: any) => name),
    };
  };
  const files = [{ name: 'a', content: 'b' }];
  const volumes = [{ name: 'data', path: '/data', bytes: 1024 ** 3, persistent: true }];
  const runPath = '/run/member';

  test('no container by default', () => {
    expect(mounting(alone({ files, runPath }))).toEqual({ volume: false, by: [] });
  });

  test('the init container that decides about the bootstrap', () => {
    expect(mounting(alone({ volumes, runPath, prepare: { founderVolume: 'data' } }))).toEqual({
      volume: true,
      by: ['prepare'],
    });
  });

  test('a component with permissions', () => {
    const permissions = [{ apiGroup: '', resource: 'pods', verbs: ['get'], resourceNames: ['x'] }];
    expect(mounting(alone({ permissions }))).toEqual({ volume: true, by: ['member'] });
    expect(fits(alone({ permissions }))).toEqual([]);
  });
});

describe('placement', () => {
  const spec = (placement: PlacementPlan[], change: Partial<ComponentPlan> = {}, zones = ['a', 'b', 'c']) =>
    owner(alone({ placement, ...change }, { site: { ...kafka().site, zones } })).spec.template.spec;
  const stateless = { kind: ComponentKind.DEPLOYMENT, update: { strategy: UpdateStrategy.SURGE } };

  test('a limit of one pod per node is an anti-affinity, required or preferred', () => {
    const hard = spec([{ domain: Domain.HOST, maxPods: 1, required: true }]);
    expect(hard.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
    expect(spec([{ domain: Domain.HOST, maxPods: 1, required: false }]).affinity.podAntiAffinity).toEqual({
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 100, podAffinityTerm: expect.objectContaining({ topologyKey: 'kubernetes.io/hostname' }) },
      ],
    });
  });

  test('a limit of two pods per node is a spread constraint with more domains than members', () => {
    expect(spec([{ domain: Domain.HOST, maxPods: 2, required: true }]).topologySpreadConstraints).toEqual([
      expect.objectContaining({
        maxSkew: 2,
        minDomains: 4,
        topologyKey: 'kubernetes.io/hostname',
        whenUnsatisfiable: 'DoNotSchedule',
      }),
    ]);
  });

  test('a limit per zone is a spread constraint with more domains than zones, and allows only the zones of the platform', () => {
    const hard = spec([{ domain: Domain.ZONE, maxPods: 1, required: true }]);
    expect(hard.topologySpreadConstraints[0]).toMatchObject({
      maxSkew: 1,
      minDomains: 4,
      topologyKey: 'topology.kubernetes.io/zone',
    });
    expect(
      hard.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0]
        .values,
    ).toEqual(['a', 'b', 'c']);
  });

  test('a limit per zone without known zones is a spread constraint with more domains than members, and allows all zones', () => {
    const hard = spec([{ domain: Domain.ZONE, maxPods: 1, required: true }], { replicas: 5 }, []);
    expect(hard.topologySpreadConstraints[0].minDomains).toBe(6);
    expect(hard.affinity).toBeUndefined();
  });

  test('a preference has no minDomains, which the API server would refuse', () => {
    expect(
      spec([{ domain: Domain.ZONE, maxPods: 1, required: false }]).topologySpreadConstraints[0],
    ).not.toHaveProperty('minDomains');
  });

  test('old and new pods of a Deployment are not counted together', () => {
    const surge = spec([{ domain: Domain.HOST, maxPods: 1, required: true }], stateless);
    expect(surge.affinity).toBeUndefined();
    expect(surge.topologySpreadConstraints[0]).toMatchObject({
      matchLabelKeys: ['pod-template-hash'],
      maxSkew: 1,
      minDomains: 4,
    });
    expect(fits(alone({ placement: [{ domain: Domain.HOST, maxPods: 1, required: true }], ...stateless }))).toEqual([]);
  });
});

describe('updates', () => {
  const stateless = (strategy: UpdateStrategy, minReadySeconds?: number) =>
    owner(alone({ kind: ComponentKind.DEPLOYMENT, update: { strategy, minReadySeconds } })).spec;

  test.each([
    [UpdateStrategy.SURGE, { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }],
    [UpdateStrategy.ROLLING_UPDATE, { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }],
    [UpdateStrategy.RECREATE, { type: 'Recreate' }],
  ])('stateless pods have the strategy of the order %s', (order, strategy) => {
    expect(stateless(order).strategy).toEqual(strategy);
  });

  test('minReadySeconds may be longer than the default deadline of a Deployment', () => {
    expect(stateless(UpdateStrategy.ROLLING_UPDATE, 700)).toMatchObject({
      minReadySeconds: 700,
      progressDeadlineSeconds: 1300,
    });
  });
});

describe('endpoints', () => {
  const endpoint = (change: Partial<EndpointPlan> = {}): EndpointPlan => ({
    name: 'http',
    component: 'member',
    port: 'http',
    role: EndpointRole.ANY,
    selectedBy: MemberSelection.ALL,
    encrypted: true,
    credentials: Credentials.NONE,
    ...change,
  });
  const ports = [
    { name: 'http', containerPort: 80, audience: Audience.CLIENTS },
    { name: 'grpc', containerPort: 90, audience: Audience.CLIENTS, appProtocol: 'grpc' },
  ];
  const services = (...endpoints: EndpointPlan[]) =>
    render(alone({ ports }, { endpoints })).objects.filter(
      ({ kind, spec }) => kind === 'Service' && spec.clusterIP !== 'None',
    );

  test('with the same suffix share a Service, which lists each port once', () => {
    const all = services(
      endpoint(),
      endpoint({ name: 'again' }),
      endpoint({ name: 'grpc', port: 'grpc' }),
      endpoint({ name: 'x', suffix: 'x' }),
    );
    expect(all.map(({ metadata, spec }) => [metadata.name, spec.ports.map((port: any) => port.name)])).toEqual([
      ['thing', ['http', 'grpc']],
      ['thing-x', ['http']],
    ]);
    expect(all[0].spec.ports[1].appProtocol).toBe('grpc');
  });

  test('can select the first member by its ordinal', () => {
    expect(
      services(endpoint({ role: EndpointRole.PRIMARY, selectedBy: MemberSelection.ORDINAL }))[0].spec.selector,
    ).toMatchObject({
      'statefulset.kubernetes.io/pod-name': 'thing-member-0',
    });
  });

  test('with the name of a headless Service are refused', () => {
    expect(() => services(endpoint({ suffix: 'member' }))).toThrow('name of a Service: got "thing-member" twice');
  });
});

describe('a Job that ends', () => {
  test('when the first index is done needs Kubernetes 1.31', () => {
    const plan = training();
    expect(() => render({ ...plan, site: { ...plan.site, kubernetesMinor: 30 } })).toThrow(
      'job.successPolicy of worker: got first with Kubernetes 1.30, expected Kubernetes 1.31',
    );
  });

  test('when all indexes are done needs no newer version', () => {
    const plan = training();
    const components = plan.components.map((component) => ({
      ...component,
      job: { successPolicy: SuccessPolicy.ALL },
    }));
    const old = { ...plan, components, site: { ...plan.site, kubernetesMinor: 27 } };
    expect(fits(old)).toEqual([]);
    expect(owner(old).spec).toMatchObject({ backoffLimit: 6 });
  });
});

describe('a Job that ends when one of its pods succeeds', () => {
  const job = (change: Partial<ComponentPlan> = {}) =>
    owner(
      alone({
        kind: ComponentKind.JOB,
        update: { strategy: UpdateStrategy.REPLACE },
        replicas: 2,
        job: { successPolicy: SuccessPolicy.ANY },
        ...change,
      }),
    );

  test('has no indexes and no number of completions', () => {
    expect(Object.keys(job().spec)).toEqual(['backoffLimit', 'parallelism', 'podFailurePolicy', 'template']);
    expect(job().spec.template.spec.subdomain).toBeUndefined();
  });

  test('has another name and an immutable ConfigMap for each run', () => {
    const first = render(
      alone({
        kind: ComponentKind.JOB,
        update: { strategy: UpdateStrategy.REPLACE },
        run: 'r8',
        runPath: '/run/member',
        files: [{ name: 'x.sh', content: 'true' }],
      }),
    );
    expect(first.objects.find(({ kind }) => kind === 'Job').metadata.name).toBe('thing-member-r8');
    expect(first.objects.find(({ kind }) => kind === 'ConfigMap')).toMatchObject({
      metadata: { name: 'thing-member-r8' },
      immutable: true,
    });
    expect(first.objects.find(({ kind }) => kind === 'Job').spec.template.spec.volumes).toContainEqual({
      name: 'config',
      configMap: { name: 'thing-member-r8' },
    });
    expect(first.workload.readBack().components[0]).toMatchObject({ run: 'r8', replicas: 3 });
  });

  test('restarts failed containers in their pods, without a failure policy', () => {
    const spec = job({ job: { successPolicy: SuccessPolicy.ANY, backoffLimit: 9, restartsOnFailure: true } }).spec;
    expect([spec.backoffLimit, spec.podFailurePolicy, spec.template.spec.restartPolicy]).toEqual([
      9,
      undefined,
      'OnFailure',
    ]);
  });
});

describe('a Job whose pods find each other', () => {
  const gang = (change: Partial<ComponentPlan> = {}, plan: Partial<WorkloadPlan> = {}) =>
    alone(
      {
        kind: ComponentKind.JOB,
        update: { strategy: UpdateStrategy.REPLACE },
        command: ['train'],
        ranks: {
          strategy: 'in-step',
          roles: [{ name: 'worker', replicas: 3, environment: { RANK: '{index}', FIRST: '{host:0}' } }],
          port: 'http',
        },
        ...change,
      },
      plan,
    );
  const roles = (...all: RolePlan[]) => ({ ranks: { strategy: 'led', roles: all, port: 'http' } });
  const container = (plan: WorkloadPlan) => owner(plan).spec.template.spec.containers[0];

  test('has variables with the index and the host names, and with one role an unchanged command', () => {
    const { command, env } = container(gang());
    expect(command).toEqual(['train']);
    expect(env).toEqual([
      { name: 'JOB_COMPLETION_INDEX', valueFrom: expect.anything() },
      { name: 'FIRST', value: 'thing-member-0.thing-member' },
      { name: 'RANK', value: '$(JOB_COMPLETION_INDEX)' },
    ]);
  });

  test('has other host names for each run, behind the same Service', () => {
    expect(container(gang({ run: 'r8' })).env).toContainEqual({
      name: 'FIRST',
      value: 'thing-member-r8-0.thing-member',
    });
  });

  test('has with several roles a script that sets the variables of the role and then runs the command', () => {
    const { command, env } = container(
      gang(roles({ name: 'chief', replicas: 1, environment: { ROLE: 'chief' } }, { name: 'worker', replicas: 2 })),
    );
    expect(command).toEqual(['sh', '-c', expect.stringContaining('RANK_ROLES'), 'rank', 'train']);
    expect(env.slice(1)).toEqual([
      { name: 'RANK_ROLES', value: 'chief:1 worker:2' },
      { name: 'RANK_VARIABLES', value: 'ROLE' },
      { name: 'ROLE_chief', value: 'chief' },
      { name: 'ROLE_worker' },
    ]);
  });

  test('admits connections between its pods on any port', () => {
    const { workload } = render(
      gang({
        ports: [{ name: 'http', containerPort: 8080, audience: Audience.PEERS, peers: ['member'] }],
        anyPortPeers: ['member'],
      }),
    );
    expect(workload.object('NetworkPolicy', 'thing-member').toJson().spec.ingress).toEqual([
      {
        from: [{ podSelector: { matchLabels: expect.objectContaining({ 'app.kubernetes.io/component': 'member' }) } }],
      },
    ]);
  });

  test('waits in its queue', () => {
    const queue = {
      name: 'q',
      controller: 'line',
      startsTogether: true,
      kinds: ['batch/job'],
      labels: { line: 'q' },
      podAnnotations: { pods: 'q' },
      schedulerName: 'line',
    };
    const job = owner(gang({}, { queue }));
    expect(job.metadata.labels.line).toBe('q');
    expect(job.spec.template.metadata.annotations.pods).toBe('q');
    expect(job.spec.template.spec.schedulerName).toBe('line');
    expect(() => owner(gang({}, { queue: { ...queue, kinds: ['jobset.x-k8s.io/jobset'] } }))).toThrow(
      'queue: got batch/job in q, a queue of line, expected a kind that line can suspend: jobset.x-k8s.io/jobset',
    );
  });

  test('does not count pods that were stopped as failures', () => {
    expect(
      owner(gang({ job: { successPolicy: SuccessPolicy.ALL, uncountedExitCodes: [143], fatalExitCodes: [2] } })).spec
        .podFailurePolicy.rules,
    ).toEqual([
      { action: 'Ignore', onPodConditions: [{ status: 'True', type: 'DisruptionTarget' }] },
      { action: 'Ignore', onExitCodes: { containerName: 'member', operator: 'In', values: [143] } },
      { action: 'FailJob', onExitCodes: { containerName: 'member', operator: 'In', values: [2] } },
    ]);
  });

  test.each<[string, Partial<ComponentPlan>, string]>([
    [
      'roles with different resources',
      roles({ name: 'chief', replicas: 1, resources: { memoryBytes: 1 } }, { name: 'worker', replicas: 2 }),
      'resources of member: got different resources for the role chief, expected the same for all roles',
    ],
    [
      'a variable that a role sets too',
      {
        environment: { ROLE: 'x' },
        ...roles({ name: 'a', replicas: 1, environment: { ROLE: 'a' } }, { name: 'b', replicas: 2 }),
      },
      'environment variable ROLE of member: the library already sets this variable in each pod\n  fix: remove ROLE from environment',
    ],
    [
      'an exit code that is both ignored and fatal',
      { job: { successPolicy: SuccessPolicy.ALL, uncountedExitCodes: [143], fatalExitCodes: [143] } },
      'fatalExitCodes of member: got 143, which is also the exit code of pods that were stopped',
    ],
  ])('refused: %s', (_, change, text) => {
    expect(() => owner(gang(change))).toThrow(text);
  });
});

describe('variables', () => {
  const variables = (change: Partial<ComponentPlan>) => owner(alone(change)).spec.template.spec.containers[0].env;
  const gang = { kind: ComponentKind.JOB, update: { strategy: UpdateStrategy.REPLACE } };

  test('the index comes before the variables that refer to it, and other references are not expanded', () => {
    expect(
      variables({
        ...gang,
        environment: { A: '$(HOME)' },
        indexedEnvironment: { CONFIG: '{"index":{index},"home":"$(HOME)"}' },
      }),
    ).toEqual([
      { name: 'JOB_COMPLETION_INDEX', valueFrom: expect.anything() },
      { name: 'A', value: '$$(HOME)' },
      { name: 'CONFIG', value: '{"index":$(JOB_COMPLETION_INDEX),"home":"$$(HOME)"}' },
    ]);
  });

  test.each<[string, Partial<ComponentPlan>, string]>([
    [
      'a variable with a value and a Secret',
      { environment: { TOKEN: 'x' }, secretVariables: [{ name: 'TOKEN', secretName: 's', key: 'k' }] },
      'environment variable TOKEN of member: it is set twice, at least once from a Secret\n  fix: remove or rename a declaration of TOKEN in your program',
    ],
    [
      'a variable with the name of the index',
      { ...gang, environment: { JOB_COMPLETION_INDEX: '0' }, indexedEnvironment: { RANK: '{index}' } },
      'environment variable JOB_COMPLETION_INDEX of member: the library already sets this variable in each pod\n  fix: remove JOB_COMPLETION_INDEX from environment',
    ],
  ])('refused: %s', (_, change, text) => {
    expect(() => owner(alone(change))).toThrow(text);
  });
});

describe('a shared claim', () => {
  test('that exists is mounted and not created', () => {
    const plan = alone(
      { shared: [{ name: 'images', claimName: 'images', path: '/data' }] },
      { claims: [{ name: 'images', access: ClaimAccess.MANY_NODES }] },
    );
    expect(render(plan).objects.map(({ kind }) => kind)).not.toContain('PersistentVolumeClaim');
    expect(owner(plan).spec.template.spec.volumes).toContainEqual({
      name: 'images',
      persistentVolumeClaim: { claimName: 'images' },
    });
  });
});

describe('pdbs', () => {
  test('of a Job have minAvailable, because its owner has no scale', () => {
    expect(
      render(training()).workload.object('PodDisruptionBudget', 'mnist-r7-worker').toJson().spec.minAvailable,
    ).toBe(3);
  });

  test('over several components count their pods together', () => {
    const plan = {
      ...cassandra(),
      components: [...cassandra().components, { ...cassandra().components[0], name: 'seed' }],
      pdbs: [{ components: ['node', 'seed'], maxUnavailable: 1 }],
    };
    expect(render(plan).workload.object('PodDisruptionBudget', 'profiles-node').toJson().spec).toEqual({
      maxUnavailable: 1,
      selector: {
        matchLabels: { 'app.kubernetes.io/instance': 'profiles', 'app.kubernetes.io/name': 'cassandra' },
        matchExpressions: [{ key: 'app.kubernetes.io/component', operator: 'In', values: ['node', 'seed'] }],
      },
    });
  });
});

describe('names', () => {
  test('of StatefulSets have at most 52 characters', () => {
    expect(fits(alone({}, { name: 'n'.repeat(45) }))).toEqual([]);
    expect(() => render(alone({}, { name: 'n'.repeat(46) }))).toThrow(
      `name of the StatefulSet: got "${'n'.repeat(46)}-member" with 53 characters, expected at most 52\n  fix: shorten "${'n'.repeat(46)}" to 45 characters or fewer`,
    );
  });

  test.each<[string, WorkloadPlan, string]>([
    [
      'capitals',
      alone({}, { name: 'Thing' }),
      'name: got "Thing", expected lower case letters, digits and hyphens, beginning with a letter and ending with a letter or a digit\n  fix: write "thing"',
    ],
    ['a digit first', alone({}, { name: '9lives' }), 'fix: write "lives"'],
    ['an empty name', alone({}, { name: '' }), 'name: got "", expected'],
    ['a namespace with dots', alone({}, { namespaceName: 'a.b' }), 'namespace: got "a.b"'],
    ['a long namespace', alone({}, { namespaceName: 'n'.repeat(64) }), 'namespace: got'],
    ['a component with an underscore', alone({ name: 'a_b' }), 'component a_b: got "a_b"'],
    [
      'a component twice',
      { ...alone(), components: [...alone().components, ...alone().components] },
      'component member: got the same name twice',
    ],
    [
      'a long port',
      alone({ ports: [{ name: 'a-port-with-a-name', containerPort: 1, audience: Audience.PEERS }] }),
      'port of component member: got "a-port-with-a-name"',
    ],
    [
      'a Job whose last pod has a name that is too long',
      alone(
        { kind: ComponentKind.JOB, update: { strategy: UpdateStrategy.REPLACE }, replicas: 1001 },
        { name: 'n'.repeat(52) },
      ),
      'name of the last pod of the Job: got',
    ],
    [
      'a fraction of a member',
      alone({ replicas: 1.5 }),
      'replicas of member: got 1.5, expected a whole number of 1 or more',
    ],
  ])('refused: %s', (_, plan, text) => {
    expect(() => render(plan)).toThrow(text);
  });
});

describe('a component is refused with', () => {
  const volume = { name: 'data', path: '/data', bytes: 1024 ** 3, persistent: true };
  test.each<[string, Partial<ComponentPlan>, string]>([
    ['the user root', { runAsUser: 0 }, 'user of member: got 0'],
    [
      'volumes with different retention',
      { volumes: [volume, { ...volume, name: 'log', path: '/log', retain: false }] },
      'retain of the volumes of member: got true for data and false for log',
    ],
    [
      'a volume with a reserved name',
      { volumes: [{ ...volume, name: 'tmp' }] },
      'volume tmp of member: got the same name twice',
    ],
    [
      'two volumes at the same path',
      { volumes: [volume, { ...volume, name: 'x' }] },
      'mounts of member: got /data twice',
    ],
    [
      'a file with the name of a script of the library',
      { runPath: '/run/member', files: [{ name: 'prepare.sh', content: '' }] },
      'file prepare.sh of member: got the same name twice',
    ],
    [
      'a label of the library',
      { pod: { labels: { 'app.kubernetes.io/component': 'x' } } },
      'label app.kubernetes.io/component of member: got "x"',
    ],
    [
      'an annotation of the library',
      { pod: { annotations: { 'cdk8s-data/files': 'x' } } },
      'annotation cdk8s-data/files of member: got "x"',
    ],
    [
      'another value for a variable of the engine',
      { environment: { A: '1' }, pod: { environment: { A: '2' } } },
      'environment variable A of member: got "2", expected "1"',
    ],
    [
      'a sidecar with the name of the component',
      { pod: { sidecars: [{ name: 'member' }] } },
      'sidecar of member: got "member"',
    ],
    [
      'an init container with the name of our own',
      { pod: { addedInitContainers: [{ name: 'prepare' }] } },
      'pods.addedInitContainers: got "prepare"',
    ],
    ['a sidecar without a name', { pod: { sidecars: [{}] } }, 'sidecar of member: got no name'],
  ])('%s', (_, change, text) => {
    expect(() => render(alone(change))).toThrow(`chart: ${text}`);
  });
});

test('a volume at /tmp replaces the default one', () => {
  const plan = alone({ volumes: [{ name: 'scratch', path: '/tmp', bytes: 1024 ** 3, persistent: false }] });
  expect(owner(plan).spec.template.spec.containers[0].volumeMounts).toEqual([{ name: 'scratch', mountPath: '/tmp' }]);
  expect(fits(plan)).toEqual([]);
});

test('an init container requests no more than the pod', () => {
  const small = alone({
    runPath: '/run/member',
    files: [{ name: 'a', content: 'b' }],
    resources: { memoryBytes: 32 * 1024 ** 2, cpuMillis: 50, cpuLimitMillis: 50 },
  });
  expect(owner(small).spec.template.spec.initContainers[0].resources).toEqual({
    limits: { cpu: '50m', memory: '32Mi' },
    requests: { cpu: '50m', memory: '32Mi' },
  });
});

test('a changed file restarts the pods, but another number of replicas does not', () => {
  const hash = (content: string, change = {}) =>
    owner(alone({ runPath: '/run/member', files: [{ name: 'a', content }], ...change })).spec.template.metadata
      .annotations['cdk8s-data/files'];
  expect(hash('1')).not.toBe(hash('2'));
  expect(hash('1', { replicas: 5 })).toBe(hash('1'));
});

test('a changed file with rolls: false does not restart the pods', () => {
  const member = (content: string) =>
    alone({
      runPath: '/run/member',
      files: [
        { name: 'a', content: '1' },
        { name: 'b', content, rolls: false },
      ],
    });
  expect(owner(member('1'))).toEqual(owner(member('2')));
  expect(render(member('2')).objects.find((o: any) => o.kind === 'ConfigMap').data.b).toBe('2');
});

test('commands and variables are escaped, so that pods get them unchanged', () => {
  const plan = alone({ command: ['bash', '-c', 'echo $$ $(hostname) $HOME'], environment: { A: 'p$$w$(B)' } });
  const container = owner(plan).spec.template.spec.containers[0];
  expect(container.command[2]).toBe('echo $$$ $$(hostname) $HOME');
  expect(container.env[0].value).toBe('p$$$w$$(B)');
});

describe('for the comparison of manifests, annotations of the StatefulSet contain', () => {
  const annotations = (plan: WorkloadPlan) => ({
    ...owner(plan).metadata.annotations,
    'cdk8s-data/guarantees': undefined,
  });

  test('the guarantees that status compares, if there are any', () => {
    const declared = (guarantees: WorkloadPlan['guarantees']) =>
      owner({ ...kafka(), guarantees }).metadata.annotations['cdk8s-data/guarantees'];
    const none = { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false };
    expect(declared(none)).toBeUndefined();
    expect(declared({ ...none, recoveryPointSeconds: 60 })).toBe(
      '{"recoveryPointSeconds":60,"servesDuringMaintenance":false,"survives":"none"}',
    );
  });

  test('the version, and the version of the state if it has a separate one', () => {
    expect(annotations(alone({}, { version: '1.2.3', stateVersion: undefined }))).toEqual({
      'cdk8s-data/version': '1.2.3',
    });
    expect(annotations(kafka())).toEqual({ 'cdk8s-data/version': '4.3.1', 'cdk8s-data/state-version': '4.3' });
    expect(owner(kafka()).spec.template.metadata.annotations).not.toHaveProperty('cdk8s-data/version');
  });

  test('the draining members, sorted and without duplicates', () => {
    const ring = cassandra();
    const plan = { ...ring, components: ring.components.map((component) => ({ ...component, draining: [2, 1, 2] })) };
    expect(annotations(plan)).toEqual({ 'cdk8s-data/version': '5.0.9', 'cdk8s-data/draining': '1,2' });
    expect(render(plan).workload.readBack()).toEqual(plan);
  });
});
