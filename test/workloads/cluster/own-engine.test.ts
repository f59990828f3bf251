import { Chart, Size, Testing } from 'cdk8s';
import { Deployment, Pods } from 'cdk8s-plus-27';
import { Etcd } from '../../../examples/own-engine/etcd';
import {
  ClusterProps,
  ComponentPlan,
  Credentials,
  DataCluster,
  DataStorage,
  Failure,
  GroupPlan,
  Risk,
  Rule,
  Takeover,
  WorkloadPlan,
} from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { reportOf, SERVES, systemOf, verdictsOf } from '../../cli/model/manifests';
import { chartOn, collectWarnings, postgres } from '../../core/platform/stack';
import { LogEngine } from '../../fixtures/log-engine';

const warnings = collectWarnings();

const GROUPS = 'cdk8s-data/groups';
const storage = DataStorage.persistent(Size.gibibytes(8));
const OPTIONS = { pods: { nodeSelector: { pool: 'storage' } }, imageRegistry: 'mirror.example.com/all' };

type Change = (plan: WorkloadPlan) => Partial<WorkloadPlan>;

/** A cluster of the invented log, with a changed plan. */
function log(props: Partial<ClusterProps> = {}, change: Change = () => ({}), platform = {}): DataCluster {
  const engine = {
    plan: (request: Parameters<LogEngine['plan']>[0]) => {
      const plan = new LogEngine().plan(request);
      return { ...plan, ...change(plan) };
    },
  };
  return new DataCluster(chartOn(platform), 'journal', { engine, replicas: 3, storage, ...props });
}

const member =
  (fields: Partial<ComponentPlan>): Change =>
  ({ components: [first] }) => ({ components: [{ ...first, ...fields }] });
const group =
  (fields: Partial<GroupPlan>): Change =>
  ({ groups: [first] }) => ({ groups: [{ ...first, ...fields }] });

const manifestsOf = (cluster: DataCluster): any[] => Testing.synth(Chart.of(cluster));
const find = (cluster: DataCluster, kind: string, name: string) =>
  manifestsOf(cluster).find((object) => object.kind === kind && object.metadata.name === name);
const podOf = (cluster: DataCluster) => find(cluster, 'StatefulSet', 'journal-member').spec.template.spec;

test("a memory request must cover the heap of a user's engine", () => {
  const gibibyte = 2 ** 30;
  const requesting = (memoryRequestBytes: number) => () =>
    manifestsOf(log({}, member({ resources: { memoryBytes: 4 * gibibyte, memoryRequestBytes, heapBytes: gibibyte } })));
  expect(requesting(gibibyte / 2)).toThrow(/1024 MiB for the heap.*Size.mebibytes.1024/);
  expect(requesting(gibibyte)).not.toThrow();
});

describe('pods and imageRegistry', () => {
  test.each([
    ['the cluster', OPTIONS, {}],
    ['the platform', {}, OPTIONS],
  ])('of %s reach the pods', (_, props, platform) => {
    const { nodeSelector, containers } = podOf(log(props, undefined, platform));
    expect([nodeSelector, containers[0].image]).toEqual([{ pool: 'storage' }, 'mirror.example.com/all/log:1.0.0']);
    expect(warnings()).toBe('');
  });

  test.each([
    ['log:1', 'library/log:1'],
    ['team/log:1', 'team/log:1'],
    ['localhost:5000/team/log:1', 'team/log:1'],
    ['mirror.example.com/all/log:1', 'log:1'],
  ])('move the image %s', (image, repository) => {
    const sidecars = [{ name: 'repair', image, command: ['repair'], memoryBytes: 2 ** 24 }];
    const cluster = log(OPTIONS, member({ image, sidecars }));
    const moved = `mirror.example.com/all/${repository}`;
    expect(podOf(cluster).containers).toMatchObject([{ image: moved }, { image: moved }]);
  });

  test('do not replace the pod options of a component', () => {
    expect(podOf(log(OPTIONS, member({ pod: {} }))).nodeSelector).toBeUndefined();
  });
});

test.each([
  [{ storage: DataStorage.persistent(Size.gibibytes(8), { storageClass: 'fast' }) }, 'ignores the StorageClass fast'],
  [{ resources: { memory: { limit: Size.gibibytes(4) } } }, 'the declared memoryBytes'],
])('%#: a prop that the plan ignores is refused', (props, error) => {
  expect(() => log(props, member({ resources: { memoryBytes: 2 ** 28 } }))).toThrow(error);
});

describe('a client', () => {
  const web = (cluster: DataCluster, id = 'web') =>
    new Deployment(Chart.of(cluster), id, { metadata: { name: id }, containers: [{ image: 'web:1' }] });
  const variablesOf = (cluster: DataCluster) =>
    Object.fromEntries(
      find(cluster, 'Deployment', 'web').spec.template.spec.containers[0].env.map((one: any) => [one.name, one.value]),
    );

  test('gets the address, a certificate and network access', () => {
    const cluster = log();
    cluster.admitClient(web(cluster));
    expect(variablesOf(cluster)).toEqual({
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

  test('can log in where any certificate is a login, but the public certificate cannot', () => {
    const cluster = new DataCluster(chartOn(), 'kv', { engine: new Etcd('3.6.4'), replicas: 3, storage });
    cluster.admitClient(web(cluster));
    expect(cluster.caSecretName).toBe('kv-public-tls');
    expect(find(cluster, 'Certificate', 'kv-web').spec.usages).toContain('client auth');
    expect(find(cluster, 'Certificate', 'kv-public').spec.usages).not.toContain('client auth');
  });

  test('shares a certificate by its name, also with pods outside of the program', () => {
    const cluster = log();
    cluster.admitClient(web(cluster), { userName: 'shop' });
    cluster.admitClient(web(cluster, 'worker'), { userName: 'shop' });
    cluster.admitPods(Pods.select(cluster, 'others', { labels: { app: 'old' } }), { userName: 'shop' });
    const certificates = manifestsOf(cluster).filter(({ kind }) => kind === 'Certificate');
    expect(certificates.map(({ metadata }) => metadata.name)).toEqual(['journal-ca', 'journal-member', 'journal-shop']);
    expect(JSON.stringify(find(cluster, 'NetworkPolicy', 'journal-admitted-1').spec.ingress)).toContain('"app":"old"');
  });

  test('of a system without TLS gets no certificate', () => {
    const acceptedRisks = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
      Risk.accept(rule, 'the system has no TLS'),
    );
    const cluster = log({ acceptedRisks }, ({ endpoints: [first] }) => ({
      certificates: [],
      endpoints: [{ ...first, encrypted: false, credentials: Credentials.NONE, servicePort: 80 }],
    }));
    cluster.admitClient(web(cluster), { variablePrefix: 'A_' });
    expect(variablesOf(cluster)).toEqual({ A_LOG_HOST: 'journal.shop.svc', A_LOG_PORT: '80' });
    expect(find(cluster, 'NetworkPolicy', 'journal-client-web').spec.ingress[0].ports).toMatchObject([{ port: 7000 }]);
    expect(manifestsOf(cluster).map(({ kind }) => kind)).not.toContain('Certificate');
    expect(() => cluster.admitClient(web(cluster, 'other'), { userName: 'shop' })).toThrow('has no certificates');
  });

  test("can't have the name of the members' certificate", () => {
    const cluster = log();
    expect(() => cluster.admitClient(web(cluster, 'member'))).toThrow('which the cluster uses itself');
  });

  test('needs an endpoint', () => {
    const cluster = log({}, () => ({ endpoints: [] }));
    expect(() => cluster.admitClient(web(cluster))).toThrow('the first endpoint');
  });

  test("of the library's engines needs a grant", () => {
    const db = postgres(chartOn(), {});
    expect(() => db.admitClient(web(db))).toThrow('Use a grant or admit()');
    expect(JSON.stringify(manifestsOf(db))).not.toContain(GROUPS);
  });
});

describe('survives', () => {
  const NONE = {
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false },
  };
  const verdicts = (cluster: DataCluster) => verdictsOf(systemOf(...manifestsOf(cluster)));

  test('judges an unknown system like a known one with the same plan', () => {
    const declare = (change: Change) => {
      const plan = (request: Parameters<Etcd['plan']>[0]) => {
        const planned = new Etcd('3.6.4').plan(request);
        return { ...planned, ...change(planned) };
      };
      return new DataCluster(chartOn(), 'kv', {
        engine: { plan },
        replicas: 3,
        storage,
        guarantees: { survives: Failure.ZONE },
      });
    };
    const unknown = declare((plan) => {
      const ports = plan.components[0].ports.map((port) => ({ ...port, containerPort: port.containerPort + 5000 }));
      return {
        system: 'ledger',
        ...member({ image: 'registry.example.com/ledger:1', command: ['serve'], ports })(plan),
      };
    });
    expect(systemOf(...manifestsOf(unknown))).toMatchObject({ engine: 'ledger', name: 'kv-member' });
    expect([verdicts(unknown), verdicts(declare(() => ({})))]).toEqual([SERVES, SERVES]);
  });

  test('finds that members in any zones may lose their majority', () => {
    expect(verdicts(log())).toMatch(/^serves (stops|pauses) serves serves serves$/);
  });

  test.each<[string, Partial<GroupPlan>, RegExp]>([
    ['one copy of each piece', { votes: false, copies: 1, servesWith: 1, acknowledgedBy: 1 }, /^pauses .* loses$/],
    ['a stale copy that takes over', { votes: false, servesWith: 1, acknowledgedBy: 1, electsStale: true }, /^loses /],
    ['no takeover', { votes: false, takeover: Takeover.SAME_POD }, /^pauses /],
  ])('follows a group with %s', (_, fields, expected) => {
    expect(verdicts(log(NONE, group(fields)))).toMatch(expected);
  });

  test.each(['{', '[{"name":"quorum"}]', 'null'])('does not judge by the damaged annotation %s', (text) => {
    const objects = manifestsOf(log());
    objects.find(({ kind }) => kind === 'StatefulSet').metadata.annotations[GROUPS] = text;
    expect(reportOf(...objects).systems).toEqual([]);
  });
});

describe('check', () => {
  const ONE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };
  const full = member({ fullCopies: true });
  const rulesOf = (before: any[], after: any[]) => JSON.stringify(compareManifests(before, after));
  const released = (objects: any[]) => {
    delete objects.find(({ kind }) => kind === 'StatefulSet').metadata.annotations[GROUPS];
    return objects;
  };

  test('stops three voters from becoming one, although each has all data', () => {
    const [before, after] = [log({}, full), log(ONE, full)].map(manifestsOf);
    expect(decideVerdict(compareManifests(before, after), []).worst).toBe('destroys data');
    expect(rulesOf(before, after)).toContain('the quorum would still count members 1, 2');
    expect(rulesOf(released(before), after)).toContain('change/voters');
  });

  test('passes voters that the engine has drained', () => {
    const before = log({ replicas: 5 }, member({ fullCopies: true, draining: [3, 4] }));
    expect(rulesOf(manifestsOf(before), manifestsOf(log({}, full)))).not.toContain('change/voters');
  });

  test('passes fewer full copies that do not vote', () => {
    const copies: Change = (plan) => ({ ...full(plan), ...group({ votes: false })(plan) });
    const [before, after] = [log({ replicas: 5 }, copies), log({}, copies)].map(manifestsOf);
    expect(rulesOf(before, after)).not.toMatch(/change\/(voters|scale-in)/);
  });

  test('finds no restart when an installed cluster gets the annotation', () => {
    const findings = compareManifests(released(manifestsOf(log())), manifestsOf(log()));
    expect(decideVerdict(findings, []).worst ?? 'in place').toBe('in place');
  });
});
