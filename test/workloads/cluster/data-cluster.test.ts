import { App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { Deployment, NetworkPolicy } from 'cdk8s-plus-27';
import {
  DataCluster,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  Platform,
  Risk,
  Rule,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { LogEngine } from '../../fixtures/log-engine';

const storage = DataStorage.persistent(Size.gibibytes(1));

function kafka(chart = new Chart(new App(), 'shop', { namespace: 'orders' })) {
  return { chart, cluster: new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage }) };
}

describe('a custom engine', () => {
  test('gets a StatefulSet, a PodDisruptionBudget, Services, certificates and a NetworkPolicy', () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new DataCluster(chart, 'journal', { engine: new LogEngine(), replicas: 3, storage });
    expect(Testing.synth(chart).map((o: any) => `${o.kind} ${o.metadata.name}`)).toEqual([
      'Issuer journal-self-signed',
      'Certificate journal-ca',
      'Issuer journal-ca',
      'Certificate journal-member',
      'ServiceAccount journal-member',
      'ConfigMap journal-member',
      'Service journal-member',
      'NetworkPolicy journal-member',
      'StatefulSet journal-member',
      'PodDisruptionBudget journal-member',
      'Service journal',
      'ConfigMap journal-log-access-record',
    ]);
  });

  test('is checked by the same rules', () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new DataCluster(chart, 'journal', { engine: new LogEngine(), replicas: 2, storage });
    expect(() => Testing.synth(chart)).toThrow(/quorum\/odd-voters|availability\/single-point|replication\/copies/);
  });
});

describe('a patch', () => {
  test('is applied, and the object gets the annotation cdk8s-data/patched', () => {
    const { chart, cluster } = kafka();
    cluster
      .object('StatefulSet', 'events-broker')
      .addJsonPatch(JsonPatch.add('/spec/template/spec/hostNetwork', false));
    const set = Testing.synth(chart).find((o: any) => o.kind === 'StatefulSet' && o.metadata.name === 'events-broker');
    expect(set.metadata.annotations).toMatchObject({ 'cdk8s-data/patched': 'true' });
    expect(set.spec.template.spec.hostNetwork).toBe(false);
  });

  test.each<[string, string, string, JsonPatch, RegExp]>([
    [
      'the grace period',
      'StatefulSet',
      'events-broker',
      JsonPatch.replace('/spec/template/spec/terminationGracePeriodSeconds', 30),
      /shutdown\/grace/,
    ],
    [
      'the readiness probe',
      'StatefulSet',
      'events-broker',
      JsonPatch.remove('/spec/template/spec/containers/0/readinessProbe'),
      /update\/serial/,
    ],
    [
      'the pod management policy',
      'StatefulSet',
      'events-broker',
      JsonPatch.replace('/spec/podManagementPolicy', 'OrderedReady'),
      /podManagementPolicy/,
    ],
    [
      'the affinity',
      'StatefulSet',
      'events-broker',
      JsonPatch.remove('/spec/template/spec/affinity'),
      /placement\/domains/,
    ],
    [
      'a PDB that allows two evictions at once',
      'PodDisruptionBudget',
      'events-broker',
      JsonPatch.replace('/spec/maxUnavailable', 2),
      /disruption\/budget/,
    ],
    [
      'a PDB that allows no eviction',
      'PodDisruptionBudget',
      'events-broker',
      JsonPatch.replace('/spec/maxUnavailable', 0),
      /disruption\/budget/,
    ],
    [
      'the number of members',
      'StatefulSet',
      'events-controller',
      JsonPatch.replace('/spec/replicas', 2),
      /replication\/copies/,
    ],
    [
      'a configuration file',
      'ConfigMap',
      'events-broker',
      JsonPatch.replace('/data/server.properties', 'min.insync.replicas=1'),
      /ConfigMap events-broker: file server.properties/,
    ],
    [
      'the network policy',
      'NetworkPolicy',
      'events-broker',
      JsonPatch.replace('/spec/ingress', [{}]),
      /NetworkPolicy events-broker: spec/,
    ],
    [
      "the engine's environment",
      'StatefulSet',
      'events-broker',
      JsonPatch.replace('/spec/template/spec/containers/0/env/1/value', 'x'),
      /StatefulSet events-broker: env /,
    ],
    [
      'the command',
      'StatefulSet',
      'events-broker',
      JsonPatch.replace('/spec/template/spec/containers/0/command', ['sh']),
      /StatefulSet events-broker: command/,
    ],
    [
      'the selector of a Service',
      'Service',
      'events',
      JsonPatch.replace('/spec/selector', { app: 'x' }),
      /Service events: spec.selector/,
    ],
    [
      'the volume claim templates',
      'StatefulSet',
      'events-broker',
      JsonPatch.remove('/spec/volumeClaimTemplates'),
      /storage\/durable/,
    ],
  ])('of %s is refused if it breaks a guarantee', (_, kind, name, patch, rule) => {
    const { chart, cluster } = kafka();
    cluster.object(kind, name).addJsonPatch(patch);
    expect(() => Testing.synth(chart)).toThrow(rule);
  });

  test("can't remove the annotations of the library", () => {
    const { chart, cluster } = kafka();
    cluster.object('StatefulSet', 'events-broker').addJsonPatch(JsonPatch.add('/metadata/annotations', { a: 'b' }));
    const set = Testing.synth(chart).find((o: any) => o.kind === 'StatefulSet' && o.metadata.name === 'events-broker');
    expect(set.metadata.annotations).toEqual({
      'a': 'b',
      'cdk8s-data/guarantees': expect.any(String),
      'cdk8s-data/patched': 'true',
      'cdk8s-data/version': '4.3.1',
      'cdk8s-data/state-version': '4.3',
    });
  });

  test('of a field that no rule reads needs an accepted risk', () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    const cluster = new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      acceptedRisks: [
        Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'the monitoring needs this door').limitedTo(
          'NetworkPolicy events-broker',
        ),
      ],
    });
    cluster
      .object('NetworkPolicy', 'events-broker')
      .addJsonPatch(JsonPatch.add('/spec/ingress/-', { ports: [{ port: 9404 }] }));
    expect(Testing.synth(chart)).toBeDefined();
  });

  test('can also change a certificate', () => {
    const { chart, cluster } = kafka();
    cluster.object('Certificate', 'events-broker').addJsonPatch(JsonPatch.add('/spec/dnsNames/-', 'kafka.example.com'));
    expect(
      Testing.synth(chart).find((o: any) => o.kind === 'Certificate' && o.metadata.name === 'events-broker').spec
        .dnsNames,
    ).toContain('kafka.example.com');
  });

  test('of an unknown object is refused, and the message lists the existing objects', () => {
    expect(() => kafka().cluster.object('StatefulSet', 'events')).toThrow(
      /got StatefulSet events, expected one of .*StatefulSet events-broker/,
    );
  });
});

describe('guards', () => {
  function guarded(kubernetesVersion?: string, more: Partial<KafkaClusterProps> = {}) {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    Platform.onPrem({ kubernetesVersion }).applyTo(chart);
    new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      guards: { scaleIn: true },
      ...more,
    });
    return Testing.synth(chart).filter((o: any) => o.kind === 'ValidatingAdmissionPolicy');
  }

  test('the scale-in guard covers all StatefulSets that hold data', () => {
    const both = ['events-controller', 'events-broker'];
    // the second policy reads the Job that drains the brokers
    expect(guarded('1.30').map((o) => o.spec.matchConstraints.resourceRules[0].resourceNames)).toEqual([both, both]);
  });

  test('the scale-in guard is only rendered if guards.scaleIn is true', () => {
    for (const guards of [undefined, {}, { scaleIn: false }]) expect(guarded('1.34', { guards })).toEqual([]);
  });

  test('the rollout guard is bound to each StatefulSet of any engine', () => {
    const bindings = (chart: Chart) =>
      Testing.synth(chart)
        .filter((o: any) => o.kind === 'ValidatingAdmissionPolicyBinding')
        .map((o) => o.spec.paramRef.name);
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(chart);
    new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      guards: { rollout: true },
    });
    expect(bindings(chart)).toEqual(['events-controller', 'events-broker']);
    const other = new Chart(new App(), 'shop', { namespace: 'orders' });
    Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(other);
    new DataCluster(other, 'journal', { engine: new LogEngine(), replicas: 3, storage, guards: { rollout: true } });
    expect(bindings(other)).toEqual(['journal-member']);
  });

  test('the scale-in guard needs Kubernetes 1.30 or later', () => {
    expect(() => guarded('1.29')).toThrow(
      'shop/events: guard of scale-in of controller and broker: got Kubernetes 1.29, expected 1.30 or later',
    );
    expect(() => guarded()).toThrow('got no kubernetesVersion');
  });

  test("the scale-in guard covers a user's engine, and is refused if no member has data to drain", () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(chart);
    const props = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(8)), guards: { scaleIn: true } };
    new DataCluster(chart, 'journal', { engine: new LogEngine(), ...props });
    expect(Testing.synth(chart).map(({ metadata }) => metadata.name)).toContain('orders.journal.scale-in');
    expect(() => new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, ...props })).toThrow(
      'valkey has no members that must be drained',
    );
  });
});

describe('an accepted risk', () => {
  test('is written into an annotation of the StatefulSet', () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new KafkaCluster(chart, 'replay', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.ephemeral(Size.gibibytes(1)),
      acceptedRisks: [Risk.accept(Rule.STORAGE_DURABLE, 'rebuilt from the source')],
    });
    const set = Testing.synth(chart).find((o: any) => o.kind === 'StatefulSet' && o.metadata.name === 'replay-broker');
    expect(set.metadata.annotations['cdk8s-data/accepted-risks']).toContain('rebuilt from the source');
  });

  test('that is not needed causes a warning, because the same program may need it on another platform', () => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      acceptedRisks: [Risk.accept(Rule.STORAGE_DURABLE, 'nothing needs this')],
    });
    const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    Testing.synth(chart);
    Testing.synth(chart);
    expect(written.mock.calls.flat().join('')).toBe(
      "warning: shop/events: acceptedRisks: the rule 'storage/durable' is not violated here [risk/unused]\n  fix: remove it, unless the same program needs it for another configuration\n",
    );
    written.mockRestore();
  });
});

test('a NetworkPolicy of cdk8s-plus accepts the cluster as a peer', () => {
  const { chart, cluster } = kafka();
  const shop = new Deployment(chart, 'web', { containers: [{ image: 'x' }] });
  new NetworkPolicy(chart, 'out', { selector: shop, egress: { rules: [{ peer: cluster }] } });
  const policy = Testing.synth(chart).find((o: any) => o.kind === 'NetworkPolicy' && o.spec.egress);
  expect(policy.spec.egress[0].to[0].podSelector.matchLabels).toMatchObject({
    'app.kubernetes.io/instance': 'events',
    'app.kubernetes.io/component': 'broker',
  });
});

test('the manifests for AKS and GKE differ only in the zones, the storage class and the recorded cloud', () => {
  const on = (platform: Platform) => {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      platform,
      guarantees: { survives: Failure.ZONE },
    });
    return Testing.synth(chart);
  };
  const differences = (a: any, b: any, at: string): string[] => {
    if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b ? [] : [at];
    return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap((key) =>
      differences(a[key], b[key], `${at}/${key}`),
    );
  };
  const aks = on(Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' }));
  const gke = on(
    Platform.gke({
      region: 'us-central1',
      zones: ['us-central1-a', 'us-central1-b', 'us-central1-c'],
      kubernetesVersion: '1.34',
    }),
  );
  const paths = aks
    .flatMap((object: any, i: number) => differences(object, gke[i], object.kind))
    .map((p: string) => p.replace(/\/\d+/g, '/N'));
  expect([...new Set(paths)].sort()).toEqual([
    'ConfigMap/metadata/annotations/cdk8s-data/cloud',
    'StatefulSet/spec/template/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/N/matchExpressions/N/values/N',
    'StatefulSet/spec/template/spec/initContainers/N/env/N/value',
    'StatefulSet/spec/volumeClaimTemplates/N/spec/storageClassName',
  ]);
});
