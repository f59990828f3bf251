import { Chart, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import {
  ConnectionScheme,
  Cpu,
  Deployment,
  EnvFieldPaths,
  EnvValue,
  Handler,
  Pods,
  Probe,
  ResourceFieldPaths,
} from 'cdk8s-plus-27';
import { Etcd } from '../../../examples/own-engine/etcd';
import {
  ClusterProps,
  CloudNativePg,
  Credentials,
  DataCluster,
  DataStorage,
  EngineContainer,
  EngineRequest,
  EngineSpec,
  EngineStatefulSet,
  Failure,
  IClusterEngine,
  Metrics,
  Platform,
  PortAccess,
  Replication,
  Risk,
  Rule,
} from '../../../src';
import { compareAccess } from '../../../src/cli/access/changes';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { readManifests } from '../../../src/core/manifests/read/manifests';
import { reportOf, SERVES, systemOf, verdictsOf } from '../../cli/model/manifests';
import { chartOn, collectWarnings, postgres } from '../../core/platform/stack';
import { LogEngine, LogEngineWithUsers } from '../../fixtures/log-engine';
import { BASELINE, releasedManifests } from '../../released/releases';

const warnings = collectWarnings();

const GROUPS = 'cdk8s-data/groups';
const storage = DataStorage.persistent(Size.gibibytes(8));
const OPTIONS = { pods: { nodeSelector: { pool: 'storage' } }, imageRegistry: 'mirror.example.com/all' };
const NONE = { guarantees: { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false } };
const accepting = (...rules: Rule[]) => ({ acceptedRisks: rules.map((rule) => Risk.accept(rule, 'only a test')) });

type Change = (spec: EngineSpec, request: EngineRequest) => Partial<EngineSpec>;

function clusterOf(base: IClusterEngine) {
  return (props: Partial<ClusterProps> = {}, change: Change = () => ({}), platform = {}) => {
    const describe = (request: EngineRequest) => {
      const spec = base.describe(request);
      return { ...spec, ...change(spec, request) };
    };
    return new DataCluster(chartOn(platform), 'journal', { engine: { describe }, replicas: 3, storage, ...props });
  };
}

/** Clusters of the invented log with a changed spec: with certificates, and with passwords. */
const [log, logWithUsers] = [new LogEngine(), new LogEngineWithUsers()].map(clusterOf);

const member =
  (fields: Partial<EngineStatefulSet>): Change =>
  ({ statefulSets: [first] }) => ({ statefulSets: [{ ...first, ...fields }] });
const server =
  (fields: Partial<EngineContainer>): Change =>
  (spec, request) =>
    member({ container: { ...spec.statefulSets[0].container, ...fields } })(spec, request);
const job =
  (fields: Partial<EngineContainer>): Change =>
  ({ setupJob }) => ({ setupJob: { ...setupJob!, ...fields } });
const withKeeper =
  (fields: Partial<EngineStatefulSet> = {}): Change =>
  ({ statefulSets: [first] }) => {
    const ports = [{ name: 'raft', containerPort: 9234, access: PortAccess.PEERS }];
    return { statefulSets: [first, { ...first, name: 'keeper', ports, ...fields }] };
  };

const manifestsOf = (cluster: DataCluster): any[] => Testing.synth(Chart.of(cluster));
const find = (cluster: DataCluster, kind: string, name: string) =>
  manifestsOf(cluster).find((object) => object.kind === kind && object.metadata.name === name);
const podOf = (cluster: DataCluster, name = 'journal-member') => find(cluster, 'StatefulSet', name).spec.template.spec;
const jobOf = (cluster: DataCluster, task = 'setup') =>
  manifestsOf(cluster).find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(`journal-${task}-`));
const web = (cluster: DataCluster, id = 'web') =>
  new Deployment(Chart.of(cluster), id, { metadata: { name: id }, containers: [{ image: 'web:1' }] });
const variablesOf = ({ env }: any) => Object.fromEntries(env.map((one: any) => [one.name, one.value ?? one.valueFrom]));
const clientPodOf = (cluster: DataCluster) => find(cluster, 'Deployment', 'web').spec.template.spec;
const passwordOf = (user: string) => ({ secretKeyRef: { key: 'password', name: `journal-${user}-password` } });

/** Returns the text that a container finds at a path. */
function fileIn(cluster: DataCluster, pod: any, container: any, path: string): string {
  const { name, subPath } = container.volumeMounts.find(({ mountPath }: any) => mountPath === path);
  const { configMap } = pod.volumes.find((volume: any) => volume.name === name);
  return find(cluster, 'ConfigMap', configMap.name).data[subPath];
}

function usersFileOf(cluster: DataCluster): string {
  const pod = jobOf(cluster).spec.template.spec;
  return fileIn(cluster, pod, pod.containers[0], '/etc/log/users');
}

describe('the request', () => {
  function requestOf(props: Partial<ClusterProps>, platform = {}): EngineRequest {
    let seen!: EngineRequest;
    log(props, (_, request) => ((seen = request), {}), platform);
    return seen;
  }

  test("has the addresses of the pods and the Service, which the servers' certificate covers", () => {
    const platform = { clusterDomain: 'k8s.example' };
    const request = requestOf({}, platform);
    expect([request.podNames('member'), request.podNames('keeper', 1)]).toEqual([
      ['journal-member-0', 'journal-member-1', 'journal-member-2'],
      ['journal-keeper-0'],
    ]);
    expect(request.podHost('member', 'journal-member-1')).toBe('journal-member-1.journal-member.shop.svc.k8s.example');
    expect(find(log({}, undefined, platform), 'Certificate', 'journal-member').spec.dnsNames).toEqual(
      expect.arrayContaining(['*.journal-member.shop.svc.k8s.example', request.host]),
    );
  });

  test('has the memory that the node reserves, and the size of the storage', () => {
    const memoryOf = (memory?: object) => requestOf({ resources: { memory } }).memory?.toGibibytes();
    const limit = Size.gibibytes(4);
    expect([memoryOf(), memoryOf({ limit }), memoryOf({ limit, request: Size.gibibytes(2) })]).toEqual([
      undefined,
      4,
      2,
    ]);
    expect(requestOf({}).storageSize.toGibibytes()).toBe(8);
  });
});

describe('a server', () => {
  test('has its variables before those that refer to them, and keeps the dollar signs of a script', () => {
    const env = {
      ADDRESS: EnvValue.fromValue('$(POD_NAME):$(ORDINAL)'),
      LIMIT: EnvValue.fromResource(ResourceFieldPaths.MEMORY_LIMIT, { divisor: '1Mi' }),
      ORDINAL: EnvValue.fromFieldRef(EnvFieldPaths.POD_LABEL, { key: 'apps.kubernetes.io/pod-index' }),
    };
    const [container] = podOf(
      log({}, server({ env, command: ['sh', '-c', 'echo $$ $(ADDRESS)'], args: ['$(LIMIT)'] })),
    ).containers;
    expect(container).toMatchObject({ command: ['sh', '-c', 'echo $$$ $(ADDRESS)'], args: ['$(LIMIT)'] });
    expect(Object.entries(variablesOf(container))).toEqual([
      ['POD_NAME', { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } }],
      ['ORDINAL', { fieldRef: { apiVersion: 'v1', fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }],
      ['ADDRESS', '$(POD_NAME):$(ORDINAL)'],
      ['LIMIT', { resourceFieldRef: { divisor: '1Mi', resource: 'limits.memory' } }],
    ]);
  });

  test("can't get another value of its variable from pods", () => {
    expect(() => log({ pods: { environment: { CACHE_MIB: '1' } } })).toThrow('CACHE_MIB');
  });

  test('has the probes and the hook of cdk8s-plus, also after a patch', () => {
    const cluster = log(
      {},
      server({
        readiness: Probe.fromTcpSocket({ initialDelaySeconds: Duration.seconds(4), successThreshold: 2 }),
        liveness: Probe.fromHttpGet('/up', { port: 8443, scheme: ConnectionScheme.HTTPS, failureThreshold: 6 }),
        startup: Probe.fromCommand(['/log', 'recovered'], { periodSeconds: Duration.seconds(2) }),
      }),
    );
    cluster
      .object('StatefulSet', 'journal-member')
      .addJsonPatch(JsonPatch.add('/spec/template/spec/containers/0/workingDir', '/data'));
    expect(podOf(cluster)).toMatchObject({
      terminationGracePeriodSeconds: 60,
      containers: [
        {
          workingDir: '/data',
          readinessProbe: { tcpSocket: { port: 'log' }, initialDelaySeconds: 4, successThreshold: 2 },
          livenessProbe: { httpGet: { path: '/up', port: 8443, scheme: 'HTTPS' }, failureThreshold: 6 },
          startupProbe: { exec: { command: ['/log', 'recovered'] }, periodSeconds: 2 },
          lifecycle: { preStop: { exec: { command: ['/log', 'hand-over'] } } },
        },
      ],
    });
  });

  test('finds each file at its path, and restarts when one changes', () => {
    const [one, other] = ['a', 'b'].map((text) =>
      log({}, server({ files: { '/etc/log.conf': text, '/etc/log/log.conf': 'c' } })),
    );
    const pod = podOf(one);
    expect(['/etc/log.conf', '/etc/log/log.conf'].map((path) => fileIn(one, pod, pod.containers[0], path))).toEqual([
      'a',
      'c',
    ]);
    expect(pod.initContainers).toBeUndefined();
    expect(decideVerdict(compareManifests(manifestsOf(one), manifestsOf(other)), []).worst).toBe('rolling restart');
  });

  test('shares its mounts, but not its variables, with init containers and sidecars', () => {
    const exporter = {
      name: 'exporter',
      image: 'exporter:1',
      args: ['--pod=$(POD_NAME)'],
      readiness: Probe.fromTcpSocket(),
    };
    const initContainers = [
      { name: 'format', image: 'log:1', command: ['sh', '/format.sh'], files: { '/format.sh': 'true' } },
    ];
    const cluster = logWithUsers({}, member({ sidecars: [exporter], initContainers, emptyDirs: ['/var/run/log'] }));
    const pod = podOf(cluster);
    const [main, sidecar] = pod.containers;
    for (const helper of [sidecar, pod.initContainers[0]]) {
      expect(helper).toMatchObject({ volumeMounts: main.volumeMounts, securityContext: main.securityContext });
      expect(Object.keys(variablesOf(helper))).toEqual(['POD_NAME']);
    }
    // A probe can only name the ports of its own container.
    expect(sidecar).toMatchObject({ args: ['--pod=$(POD_NAME)'], readinessProbe: { tcpSocket: { port: 7000 } } });
    expect(fileIn(cluster, pod, pod.initContainers[0], '/format.sh')).toBe('true');
    expect(main.volumeMounts).toContainEqual({ name: 'empty-0', mountPath: '/var/run/log' });
  });

  test("gets the cluster's resources and class, and keeps the engine's other defaults", () => {
    const props = {
      resources: { cpu: { limit: Cpu.millis(100) } },
      storage: DataStorage.persistent(Size.gibibytes(8), { storageClass: 'fast' }),
    };
    const { template, volumeClaimTemplates } = find(log(props), 'StatefulSet', 'journal-member').spec;
    expect(template.spec.containers[0].resources).toEqual({
      limits: { cpu: '100m', memory: '256Mi' },
      requests: { cpu: '100m', memory: '256Mi' },
    });
    expect(volumeClaimTemplates[0].spec.storageClassName).toBe('fast');
  });
});

test('a second StatefulSet has its own size, certificate and PDB, and only peers reach it', () => {
  const resources = { memory: { limit: Size.gibibytes(4) } };
  const cluster = log({ replicas: 5, resources }, withKeeper({ replicas: 3, storageSize: Size.gibibytes(1) }));
  const sizesOf = ({ spec }: any) => [
    spec.replicas,
    spec.template.spec.containers[0].resources.limits.memory,
    spec.volumeClaimTemplates[0].spec.resources.requests.storage,
  ];
  expect(['journal-member', 'journal-keeper'].map((name) => sizesOf(find(cluster, 'StatefulSet', name)))).toEqual([
    [5, '4Gi', '8Gi'],
    [3, '256Mi', '1Gi'],
  ]);
  expect(find(cluster, 'Certificate', 'journal-keeper').spec.dnsNames).toEqual([
    '*.journal-keeper.shop.svc.cluster.local',
  ]);
  expect(find(cluster, 'PodDisruptionBudget', 'journal-keeper').spec.maxUnavailable).toBe(1);
  const [{ from }] = find(cluster, 'NetworkPolicy', 'journal-keeper').spec.ingress;
  expect(from.map(({ podSelector }: any) => podSelector.matchLabels['app.kubernetes.io/component'])).toEqual([
    'keeper',
    'member',
  ]);
});

test('the clients of a fixed primary reach only the first pod', () => {
  const cluster = log(NONE, member({ replication: Replication.fixedPrimary(1) }));
  expect(find(cluster, 'Service', 'journal').spec.selector).toMatchObject({
    'statefulset.kubernetes.io/pod-name': 'journal-member-0',
  });
});

test('a cache needs no volume, and keeps the default guarantees', () => {
  const cache = member({ replication: Replication.stateless(), dataPath: undefined });
  expect(() => log({}, cache)).toThrow('DataStorage.ephemeral(');
  const cluster = log({ storage: DataStorage.ephemeral(Size.mebibytes(1)) }, cache);
  expect(find(cluster, 'StatefulSet', 'journal-member').spec.volumeClaimTemplates).toBeUndefined();
});

test('Prometheus scrapes the port for monitoring', () => {
  const withPort: Change = (spec, request) => {
    const port = { name: 'stats', containerPort: 9000, access: PortAccess.MONITORING };
    const ports = [...spec.statefulSets[0].ports, ...(request.hasMetrics ? [port] : [])];
    return { ...member({ ports })(spec, request), metricsPath: '/stats' };
  };
  const cluster = log({ metrics: Metrics.ofSystem() }, withPort);
  expect(find(cluster, 'PodMonitor', 'journal').spec.podMetricsEndpoints).toEqual([{ path: '/stats', port: 'stats' }]);
  expect(find(cluster, 'NetworkPolicy', 'journal-member').spec.ingress).toContainEqual({
    from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } } }],
    ports: [{ port: 9000, protocol: 'TCP' }],
  });
  expect(() => log({ metrics: Metrics.ofSystem({ dashboard: true }) }, withPort)).toThrow('has no dashboard');
  const ports = [{ name: 'other', containerPort: 9001, access: PortAccess.MONITORING }];
  const twoNames: Change = (spec, request) => withKeeper({ ports })({ ...spec, ...withPort(spec, request) }, request);
  expect(() => log({ metrics: Metrics.ofSystem() }, twoNames)).toThrow('the keeper pods have none');
});

test.each<[string, Change, string]>([
  ['a misspelled field', server({ readinessProbe: Probe.fromTcpSocket() } as object), 'container.readinessProbe'],
  ['a text in place of an EnvValue', server({ env: { A: 'a' as any } }), "EnvValue.fromValue('...')"],
  ['a missing field', () => ({ runAsUser: undefined }), 'runAsUser'],
  ['root', () => ({ runAsUser: 0 }), 'must not be root'],
  ['no port for clients', member({ ports: [] }), 'none of them has a port for clients'],
  [
    'two StatefulSets for clients',
    withKeeper({ ports: [{ name: 'b', containerPort: 1, access: PortAccess.CLIENTS }] }),
    'member and keeper have ports',
  ],
  ['two quorums with one name', withKeeper({ replication: Replication.quorum('member') }), "the name 'member'"],
  ['certificates without TLS', () => ({ credentials: Credentials.CERTIFICATE, tlsPath: undefined }), 'tlsPath'],
  ['data without a volume', member({ dataPath: undefined }), 'no volume for their data'],
  ['a relative file', server({ files: { 'log.conf': '' } }), "'/log.conf'"],
  ['a folder with a final slash', member({ dataPath: '/data/' }), "'/data'"],
  [
    'two texts in one file',
    member({ sidecars: [{ name: 'b', image: 'b:1', files: { '/etc/log/peers': '' } }] }),
    'different texts',
  ],
  ['a sidecar without a name', member({ sidecars: [{ image: 'b:1' }] }), 'sidecars[0]'],
  [
    'a sidecar with the name of the server',
    member({ sidecars: [{ name: 'member', image: 'b:1' }] }),
    'a name other than member',
  ],
  [
    'a probe of an init container',
    member({ initContainers: [{ name: 'b', image: 'b:1', liveness: Probe.fromTcpSocket() }] }),
    'initContainers[0].liveness',
  ],
  ['a hook that is no command', server({ preStop: Handler.fromTcpSocket() }), 'Handler.fromCommand()'],
  ['a Job without a command', job({ command: undefined, args: ['set-users'] }), 'it has no command'],
  ['a Job with a CPU limit', job({ resources: { cpu: { limit: Cpu.millis(100) } } }), 'no CPU limit'],
  ["a Job with one of the library's variables", job({ env: { TASK_JOBS: EnvValue.fromValue('') } }), 'TASK_JOBS'],
  [
    'a password with a wrong name',
    (spec, request) => server({ env: { A: request.generatedPassword('Root_1') } })(spec, request),
    "generatedPassword('root-1')",
  ],
])('an engine with %s is refused', (_, change, error) => {
  expect(() => manifestsOf(logWithUsers({}, change))).toThrow(error);
});

test('an operator is refused', () => {
  expect(() => log({ operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }) })).toThrow(
    'built-in objects',
  );
});

describe('pods and imageRegistry', () => {
  test.each([
    ['the cluster', OPTIONS, {}],
    ['the platform', {}, OPTIONS],
  ])('of %s reach the servers and the Jobs', (_, props, platform) => {
    const cluster = logWithUsers(props, undefined, platform);
    for (const pod of [
      podOf(cluster),
      ...['setup', 'passwords'].map((task) => jobOf(cluster, task).spec.template.spec),
    ]) {
      expect(pod.nodeSelector).toEqual({ pool: 'storage' });
      for (const { image } of [...pod.containers, ...(pod.initContainers ?? [])]) {
        expect(image).toMatch(/^mirror.example.com\/all\//);
      }
    }
    expect(warnings()).toBe('');
  });

  test.each([
    ['log:1', 'library/log:1'],
    ['team/log:1', 'team/log:1'],
    ['localhost:5000/team/log:1', 'team/log:1'],
    ['mirror.example.com/all/log:1', 'log:1'],
  ])('move the image %s', (image, repository) => {
    const cluster = log(OPTIONS, member({ sidecars: [{ name: 'repair', image }] }));
    expect(podOf(cluster).containers[1].image).toBe(`mirror.example.com/all/${repository}`);
  });
});

describe('a client with a certificate', () => {
  test('gets the address, the files and network access', () => {
    const cluster = log();
    cluster.admitClient(web(cluster));
    expect(variablesOf(clientPodOf(cluster).containers[0])).toEqual({
      LOG_HOST: 'journal.shop.svc',
      LOG_PORT: '7000',
      LOG_CA_FILE: '/etc/log/journal/user/ca.crt',
      LOG_CERT_FILE: '/etc/log/journal/user/tls.crt',
      LOG_KEY_FILE: '/etc/log/journal/user/tls.key',
    });
    const { selector, template } = find(cluster, 'Deployment', 'web').spec;
    expect(JSON.stringify(template.spec.volumes)).toContain(
      find(cluster, 'Certificate', 'journal-web').spec.secretName,
    );
    expect(find(cluster, 'NetworkPolicy', 'journal-client-web').spec.ingress).toMatchObject([
      { from: [{ podSelector: selector }], ports: [{ port: 7000 }] },
    ]);
  });

  test('can log in, but the public certificate cannot', () => {
    const cluster = log();
    cluster.admitClient(web(cluster));
    expect(cluster.caSecretName).toBe('journal-public-tls');
    expect(find(cluster, 'Certificate', 'journal-web').spec.usages).toContain('client auth');
    expect(find(cluster, 'Certificate', 'journal-public').spec.usages).not.toContain('client auth');
  });

  test('shares it by its name, also with pods outside of the program', () => {
    const cluster = log();
    cluster.admitClient(web(cluster), { userName: 'shop' });
    cluster.admitClient(web(cluster, 'worker'), { userName: 'shop' });
    cluster.admitPods(Pods.select(cluster, 'others', { labels: { app: 'old' } }), { userName: 'shop' });
    const certificates = manifestsOf(cluster).filter(({ kind }) => kind === 'Certificate');
    expect(certificates.map(({ metadata }) => metadata.name)).toEqual(['journal-ca', 'journal-member', 'journal-shop']);
    expect(JSON.stringify(find(cluster, 'NetworkPolicy', 'journal-admitted-1').spec.ingress)).toContain('"app":"old"');
  });

  test("is known to a setup Job, which logs in with the servers' certificate", () => {
    const cluster = logWithUsers({}, () => ({ credentials: Credentials.CERTIFICATE }));
    cluster.admitClient(web(cluster));
    expect(usersFileOf(cluster)).toBe('web rw undefined\n');
    expect(jobOf(cluster).spec.template.spec.volumes).toContainEqual({
      name: 'tls',
      secret: { secretName: 'journal-member-tls', defaultMode: 0o440 },
    });
  });
});

describe('a client with a password', () => {
  test("gets its login, the CA without the servers' key, and the engine's variables", () => {
    const cluster = logWithUsers();
    cluster.admitClient(web(cluster), { variablePrefix: 'A_' });
    const { containers, volumes } = clientPodOf(cluster);
    expect(variablesOf(containers[0])).toEqual({
      A_LOG_HOST: 'journal.shop.svc',
      A_LOG_PORT: '7000',
      A_LOG_USERNAME: 'web',
      A_LOG_PASSWORD: passwordOf('web'),
      A_LOG_CA_FILE: '/etc/log/journal/trust/ca.crt',
      A_LOG_URL: 'logs://journal.shop.svc:7000',
    });
    expect(volumes.find(({ secret }: any) => secret?.secretName === 'journal-member-tls').secret.items).toEqual([
      { key: 'ca.crt', path: 'ca.crt' },
    ]);
  });

  test("is known to the setup Job, which has its password and the administrator's, and reaches the servers", () => {
    const cluster = logWithUsers();
    cluster.admitClient(web(cluster));
    cluster.admitPods(Pods.select(cluster, 'bi', { labels: { app: 'bi' } }), { userName: 'bi', readOnly: true });
    expect(usersFileOf(cluster)).toBe('bi r /etc/clients/bi/password\nweb rw /etc/clients/web/password\n');
    const { metadata, spec } = jobOf(cluster).spec.template;
    const { name } = spec.containers[0].volumeMounts.find(({ mountPath }: any) => mountPath === '/etc/clients/web');
    expect(spec.volumes.find((volume: any) => volume.name === name).secret.secretName).toBe('journal-web-password');
    for (const pod of [spec, podOf(cluster)]) {
      expect(variablesOf(pod.containers[0]).ADMIN_PASSWORD).toEqual(passwordOf('admin'));
    }
    expect(variablesOf(jobOf(cluster, 'passwords').spec.template.spec.containers[0]).SECRETS).toBe(
      'journal-admin-password\njournal-web-password\njournal-bi-password\n',
    );
    const [{ from }] = find(cluster, 'NetworkPolicy', 'journal-member').spec.ingress;
    expect(metadata.labels).toMatchObject(from.at(-1).podSelector.matchLabels);
  });

  test('changes the setup Job and no server, in any order, also when the last one leaves', () => {
    const [none, both, swapped] = [[], ['web', 'worker'], ['worker', 'web']].map((ids) => {
      const cluster = logWithUsers();
      for (const id of ids) cluster.admitClient(web(cluster, id));
      return cluster;
    });
    expect(jobOf(swapped)).toEqual(jobOf(both));
    expect(jobOf(none).metadata.name).not.toBe(jobOf(both).metadata.name);
    expect(usersFileOf(none)).toBe('');
    expect(find(both, 'StatefulSet', 'journal-member')).toEqual(find(none, 'StatefulSet', 'journal-member'));
  });

  test("gives the token that deletes earlier Jobs only to the library's container, and the passwords only to the engine's", () => {
    const cluster = logWithUsers();
    cluster.admitClient(web(cluster));
    const { containers, initContainers } = jobOf(cluster).spec.template.spec;
    const volumesOf = ({ volumeMounts }: any) => volumeMounts.map(({ name }: any) => name);
    expect(new Set(volumesOf(initContainers[0]))).toEqual(new Set(['tmp', 'files', 'api']));
    expect(JSON.stringify(initContainers[0].env)).not.toContain('secretKeyRef');
    expect(volumesOf(containers[0])).not.toContain('api');
  });

  test('needs no Secret of a certificate without TLS, also not for the CA bundle of another grant', () => {
    const cluster = logWithUsers(accepting(Rule.SECURITY_ENCRYPTED), () => ({ tlsPath: undefined }));
    const client = web(cluster);
    const other = new DataCluster(Chart.of(cluster), 'kv', { engine: new Etcd('3.6.4'), replicas: 3, storage });
    cluster.admitClient(client);
    other.admitClient(client, { caBundle: { variable: 'SSL_CERT_FILE' } });
    const { containers, volumes } = clientPodOf(cluster);
    expect(variablesOf(containers[0])).not.toHaveProperty('LOG_CA_FILE');
    expect(JSON.stringify(volumes).match(/journal-\w+-(tls|password)/g)).toEqual(['journal-web-password']);
  });

  test('gains a right in `access` when it may write', () => {
    const [previous, next] = [true, false].map((readOnly) => {
      const cluster = logWithUsers();
      cluster.admitClient(web(cluster), { readOnly });
      return manifestsOf(cluster);
    });
    expect(compareAccess([{ name: '', previous, next }]).gained).toMatchObject([{ system: 'log', user: 'web' }]);
  });
});

describe('the option environment', () => {
  const granted = (cluster: DataCluster, environment: Record<string, string>) => {
    cluster.admitClient(web(cluster), { environment });
    return variablesOf(clientPodOf(cluster).containers[0]);
  };

  test('has the password from its Secret, and a URL with it from a Job', () => {
    const cluster = logWithUsers();
    expect(granted(cluster, { PASS: '{password}', DSN: '{username}:{password}@{host}:{port}' })).toMatchObject({
      PASS: passwordOf('web'),
      DSN: { secretKeyRef: { name: 'journal-web-url' } },
    });
    expect(JSON.stringify(manifestsOf(cluster))).toContain(
      'journal-web-password =web:{password}@journal.shop.svc:7000;',
    );
    expect(jobOf(cluster, 'secrets').spec.template.spec.containers[0].image).toMatch(/library\/bash:/);
  });

  test('has the files of a certificate, and no password', () => {
    expect(granted(log(), { KEY: '{keyFile}' }).KEY).toBe('/etc/log/journal/user/tls.key');
    expect(() => granted(log(), { PASS: '{password}' })).toThrow('{host}, {port}, {caFile}, {certFile}, {keyFile}');
  });

  test('has the address for a client without a user', () => {
    const cluster = log(accepting(Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED), () => ({
      tlsPath: undefined,
      credentials: Credentials.NONE,
    }));
    expect(granted(cluster, { ADDRESS: '{host}:{port}' }).ADDRESS).toBe('journal.shop.svc:7000');
  });
});

describe('a client', () => {
  const names = ({ clients }: EngineRequest) => clients.map(({ userName }) => userName).join();

  test.each<[string, Change, string]>([
    [
      'a file of the servers',
      (spec, request) => server({ files: { '/users': names(request) } })(spec, request),
      'would restart the servers',
    ],
    [
      'a file of servers without a Job',
      (spec, request) => ({
        ...server({ files: { '/users': names(request) } })(spec, request),
        credentials: Credentials.CERTIFICATE,
        setupJob: undefined,
      }),
      'would restart the servers',
    ],
    ['the variables of all clients', (_, request) => ({ clientEnv: { USERS: names(request) } }), 'or other clients'],
    [
      'whether there is a Job',
      ({ setupJob }, { clients }) => ({ setupJob: clients.length > 0 ? setupJob : undefined }),
      'also without clients',
    ],
  ])('must not change %s', (_, change, error) => {
    const cluster = logWithUsers({}, change);
    cluster.admitClient(web(cluster));
    expect(() => manifestsOf(cluster)).toThrow(error);
  });

  test('that needs a password is refused without a setup Job', () => {
    const cluster = logWithUsers({}, () => ({ setupJob: undefined }));
    expect(() => manifestsOf(cluster)).not.toThrow();
    cluster.admitClient(web(cluster));
    expect(() => manifestsOf(cluster)).toThrow("nothing creates the user 'web'");
  });

  test.each([
    ['has no Job', () => log()],
    [
      'ignores that',
      () => logWithUsers({}, (spec, request) => job({ files: { '/users': names(request) } })(spec, request)),
    ],
  ])('that may only read is refused if the engine %s', (_, declare) => {
    const cluster = declare();
    cluster.admitClient(web(cluster), { readOnly: true });
    expect(() => manifestsOf(cluster)).toThrow("the user 'web' could write");
  });

  test("that may only read can't share its user with one that writes, and needs a user", () => {
    const cluster = logWithUsers();
    cluster.admitClient(web(cluster), { userName: 'shop' });
    expect(() => cluster.admitClient(web(cluster, 'bi'), { userName: 'shop', readOnly: true })).toThrow(
      'share its permissions',
    );
    expect(() => cluster.admitPods(Pods.select(cluster, 'others', {}), { readOnly: true })).toThrow('get no user');
  });

  test('of a system without TLS and logins gets only the address', () => {
    const risks = accepting(Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED);
    const cluster = log(risks, () => ({ tlsPath: undefined, credentials: Credentials.NONE }));
    cluster.admitClient(web(cluster), { variablePrefix: 'A_' });
    expect(variablesOf(clientPodOf(cluster).containers[0])).toEqual({
      A_LOG_HOST: 'journal.shop.svc',
      A_LOG_PORT: '7000',
    });
    expect(find(cluster, 'NetworkPolicy', 'journal-client-web').spec.ingress[0].ports).toMatchObject([{ port: 7000 }]);
    expect(manifestsOf(cluster).map(({ kind }) => kind)).not.toContain('Certificate');
    expect(() => cluster.admitClient(web(cluster, 'other'), { userName: 'shop' })).toThrow('clients get no user');
    expect(() => cluster.admitClient(web(cluster, 'reader'), { readOnly: true })).toThrow('all of them can write');
  });

  test.each<[string, string, Change | undefined]>([
    ['member', 'a certificate', undefined],
    ['admin', 'a generated password', () => ({ reservedUsers: [] })],
    ['root', 'a common system user', undefined],
    ['dba', "the engine's reservedUsers", () => ({ reservedUsers: ['dba'] })],
  ])("can't have the name %s of %s, and the error names a userName that it can have", (name, _, change) => {
    const cluster = logWithUsers({}, change);
    const client = web(cluster, name);
    for (const options of [{}, { userName: name }]) {
      expect(() => cluster.admitClient(client, options)).toThrow(`{ userName: '${name}-app' }`);
    }
    cluster.admitClient(client, { userName: `${name}-app` });
    expect(usersFileOf(cluster)).toContain(`${name}-app rw`);
  });

  test("of the library's engines needs a grant", () => {
    const db = postgres(chartOn(), {});
    expect(() => db.admitClient(web(db))).toThrow('se a grant or admit()');
    expect(JSON.stringify(manifestsOf(db))).not.toContain(GROUPS);
  });
});

describe('survives', () => {
  const verdicts = (cluster: DataCluster) => verdictsOf(systemOf(...manifestsOf(cluster)));

  test('judges an unknown quorum like etcd', () => {
    const zone = { guarantees: { survives: Failure.ZONE } };
    const unknown = logWithUsers(zone);
    expect(systemOf(...manifestsOf(unknown))).toMatchObject({ engine: 'log', name: 'journal-member' });
    expect([verdicts(unknown), verdicts(clusterOf(new Etcd('3.6.4'))(zone))]).toEqual([SERVES, SERVES]);
  });

  test('finds that members in any zones may lose their majority', () => {
    expect(verdicts(log())).toMatch(/^serves (stops|pauses) serves serves serves$/);
  });

  test.each<[string, Replication, Partial<ClusterProps>, RegExp]>([
    ['one copy of each piece', Replication.none(), NONE, /^pauses .* loses$/],
    ['asynchronous copies', Replication.copies(3, 1), NONE, /^loses /],
    ['synchronous copies', Replication.copies(3, 2), {}, /^serves /],
    ['a fixed primary', Replication.fixedPrimary(2), NONE, /^pauses /],
    ['no data', Replication.stateless(), {}, /^serves /],
  ])('follows a replication with %s', (_, replication, props, expected) => {
    const cluster = log(props, member({ replication }));
    expect(verdicts(cluster)).toMatch(expected);
  });

  test.each(['{', '[{"name":"quorum"}]', 'null'])('does not judge by the damaged annotation %s', (text) => {
    const objects = manifestsOf(log());
    objects.find(({ kind }) => kind === 'StatefulSet').metadata.annotations[GROUPS] = text;
    expect(reportOf(...objects).systems).toEqual([]);
  });
});

describe('check', () => {
  const ONE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };
  const rulesOf = (before: any[], after: any[]) => JSON.stringify(compareManifests(before, after));
  const withoutGroups = (objects: any[]) => {
    delete objects.find(({ kind }) => kind === 'StatefulSet').metadata.annotations[GROUPS];
    return objects;
  };

  test('stops three voters from becoming one, although each has all data', () => {
    const [before, after] = [log(), log(ONE)].map(manifestsOf);
    expect(decideVerdict(compareManifests(before, after), []).worst).toBe('destroys data');
    expect(rulesOf(before, after)).toContain('the quorum would still count members 1, 2');
    expect(rulesOf(withoutGroups(before), after)).toContain('change/voters');
  });

  test.each([
    ['passes fewer pods that each have all data', (pods: number) => Replication.copies(pods, 2), false],
    ['stops the removal of pods with a part of the data', () => Replication.copies(3, 2), true],
  ])('%s', (_, replicationOf, stops) => {
    const [before, after] = [5, 4].map((replicas) =>
      manifestsOf(log({ replicas }, member({ replication: replicationOf(replicas) }))),
    );
    expect(/change\/(voters|scale-in)/.test(rulesOf(before, after))).toBe(stops);
  });

  test('stops a change of an immutable setting', () => {
    const [before, after] = ['4', '8'].map((shards) => manifestsOf(log({}, member({ immutableSettings: { shards } }))));
    expect(rulesOf(before, after)).toContain('change/fixed-on-disk');
  });

  test('passes a new client without a restart', () => {
    const [before, after] = [logWithUsers(), logWithUsers()];
    after.admitClient(web(after));
    expect(decideVerdict(compareManifests(manifestsOf(before), manifestsOf(after)), []).worst).toBe('in place');
  });
});

test('the StatefulSet and the certificate of the example are those that the baseline has installed', () => {
  const platform = { zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' };
  const chart = new Chart(Testing.app(), 'own-engine', { namespace: 'own-engine' });
  Platform.onPrem(platform).applyTo(chart);
  const resources = { memory: { limit: Size.mebibytes(512) } };
  const kv = new DataCluster(chart, 'kv', {
    engine: new Etcd('3.6.4'),
    replicas: 3,
    storage,
    resources,
    guarantees: { survives: Failure.ZONE },
  });
  const installed = readManifests(releasedManifests(BASELINE, 'own-engine')).objects;
  for (const kind of ['StatefulSet', 'Certificate']) {
    const { metadata, spec } = installed.find(
      (object) => object.kind === kind && object.metadata.name === 'kv-member',
    )!;
    expect(find(kv, kind, 'kv-member')).toMatchObject({ metadata });
    expect(find(kv, kind, 'kv-member').spec).toEqual(spec);
  }
});

test('servers that keep their first certificate are refused, unless that risk is accepted', () => {
  const keepsCertificate = () => ({ reloadsCertificate: undefined });
  const risk = Risk.accept(Rule.WORKLOAD_RUNNABLE, 'restarted each month').limitedTo('certificate renewal');

  expect(() => log({}, keepsCertificate)).toThrow(
    /certificate expires.*\n {2}fix: reloadsCertificate: true.*\n.*limitedTo\("certificate renewal"\)/,
  );
  expect(() => Testing.synth(Chart.of(log({ acceptedRisks: [risk] }, keepsCertificate)))).not.toThrow();
});
