import { App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { Deployment, Namespaces, Secret } from 'cdk8s-plus-27';
import {
  Certificates,
  DataStorage,
  Failure,
  KafkaAuthentication,
  KafkaCluster,
  KafkaClusterProps,
  KafkaExternalAccess,
  KafkaLoadBalancerOptions,
  KafkaNodePortOptions,
  KafkaUser,
  KafkaVersion,
  Platform,
} from '../../../src';
import { serverProperties, structuralFindings } from '../../render/builtin/structure';

const HOSTS = { bootstrapHost: 'kafka.example.com', brokerHost: 'broker-{ordinal}.kafka.example.com' };
const balanced = (options: Partial<KafkaLoadBalancerOptions> = {}) =>
  KafkaExternalAccess.loadBalancer({ ...HOSTS, ...options });
const onNodes = (options: Partial<KafkaNodePortOptions> = {}) =>
  KafkaExternalAccess.nodePort({ bootstrapHost: 'kafka.example.com', firstNodePort: 30010, ...options });

function declare(externalAccess: KafkaExternalAccess | undefined, props: Partial<KafkaClusterProps> = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  const cluster = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    platform: Platform.onPrem(),
    externalAccess,
    ...props,
  });
  const objects = (): any[] => Testing.synth(chart);
  const find = (kind: string, name: string) => objects().find((o) => o.kind === kind && o.metadata.name === name);
  const properties = (component: string) =>
    serverProperties(objects(), find('StatefulSet', `events-${component}`)).split('\n');
  const environment = () =>
    Object.fromEntries(
      find('StatefulSet', 'events-broker').spec.template.spec.containers[0].env.map((e: any) => [e.name, e.value]),
    );
  return { chart, cluster, objects, find, properties, environment };
}

describe('brokers with external access', () => {
  test('have an encrypted listener for clients with a certificate', () => {
    const { properties, environment, find } = declare(balanced());
    expect(properties('broker')).toEqual(
      expect.arrayContaining([
        'listeners=CLIENTS://:9092,SCRAM://:9094,INTERNAL://:9091,EXTERNAL://:9095',
        'listener.security.protocol.map=CLIENTS:SSL,SCRAM:SASL_SSL,INTERNAL:SSL,EXTERNAL:SSL,CONTROLLER:SSL',
        'listener.name.external.ssl.client.auth=required',
      ]),
    );
    expect(environment()).toMatchObject({
      EXTERNAL_HOST: 'broker-{ordinal}.kafka.example.com',
      EXTERNAL_PORT: '9095',
      ADVERTISED: 'CLIENTS:9092 SCRAM:9094 INTERNAL:9091',
    });
    expect(find('StatefulSet', 'events-broker').spec.template.spec.containers[0].command).toEqual([
      'bash',
      '/run/member/files/external.sh',
    ]);
  });

  test('have an encrypted listener for clients with a password', () => {
    const { properties } = declare(balanced({ authentication: KafkaAuthentication.scram() }));
    expect(properties('broker')).toEqual(
      expect.arrayContaining([
        'listener.security.protocol.map=CLIENTS:SSL,SCRAM:SASL_SSL,INTERNAL:SSL,EXTERNAL:SASL_SSL,CONTROLLER:SSL',
        'listener.name.external.ssl.client.auth=none',
        'listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;',
      ]),
    );
  });

  test('have the external host names in their certificate', () => {
    const names = (access: KafkaExternalAccess) =>
      declare(access).find('Certificate', 'events-broker').spec.dnsNames.slice(8);
    expect(names(balanced())).toEqual([
      'kafka.example.com',
      'broker-0.kafka.example.com',
      'broker-1.kafka.example.com',
      'broker-2.kafka.example.com',
    ]);
    expect(names(onNodes())).toEqual(['kafka.example.com']);
  });

  test('do not change the controllers', () => {
    const ofControllers = (objects: any[]) => objects.filter((o) => o.metadata.name.startsWith('events-controller'));
    expect(ofControllers(declare(balanced()).objects())).toEqual(ofControllers(declare(undefined).objects()));
  });

  test('accept connections from any address only at the external port', () => {
    expect(
      declare(balanced())
        .find('NetworkPolicy', 'events-broker')
        .spec.ingress.filter((rule: any) => !rule.from),
    ).toEqual([{ ports: [{ port: 9095, protocol: 'TCP' }] }]);
  });

  test('can also be controllers', () => {
    const { properties } = declare(balanced(), { combined: true, guarantees: { survives: Failure.NONE } });
    expect(properties('broker')).toContain(
      'listeners=CLIENTS://:9092,SCRAM://:9094,INTERNAL://:9091,EXTERNAL://:9095,CONTROLLER://:9093',
    );
  });
});

test.each([
  ['load balancers', balanced({ allowedSourceRanges: ['10.0.0.0/8'], externalDns: true, annotations: { team: 'a' } })],
  ['node ports', onNodes({ brokerHost: HOSTS.brokerHost })],
])('external access with %s renders valid objects', (_, access) => {
  expect(structuralFindings(declare(access).objects(), { kubernetesMinor: 27 })).toEqual([]);
});

test('one more broker adds a Service and a name in the certificate, and restarts no pods', () => {
  for (const access of [balanced(), onNodes({ brokerHost: HOSTS.brokerHost })]) {
    const [three, four] = [3, 4].map((replicas) => declare(access, { replicas }).objects());
    const key = (o: any) => `${o.kind} ${o.metadata.name}`;
    const before = new Map(three.map((o) => [key(o), JSON.stringify(o)]));
    expect(
      four
        .filter((o) => before.get(key(o)) !== JSON.stringify(o))
        .map(key)
        .filter((name) => !/^Job |-current$/.test(name)),
    ).toEqual(['Certificate events-broker', 'StatefulSet events-broker', 'Service events-broker-3-external']);
    const broker = (objects: any[]) => objects.find((o) => key(o) === 'StatefulSet events-broker');
    expect({ ...broker(four), spec: { ...broker(four).spec, replicas: 3 } }).toEqual(broker(three));
  }
});

test('a draining broker stays reachable until it is removed, because it still leads partitions', () => {
  const { find } = declare(balanced(), { replicas: 4, draining: [3] });
  expect(find('Service', 'events-broker-3-external').spec.selector).toMatchObject({
    'statefulset.kubernetes.io/pod-name': 'events-broker-3',
  });
  expect(find('Certificate', 'events-broker').spec.dnsNames).toContain('broker-3.kafka.example.com');
});

test('external-dns gets a host name that all brokers share only once', () => {
  const published = (access: KafkaExternalAccess) =>
    declare(access)
      .objects()
      .filter((o) => o.metadata.annotations?.['external-dns.kubernetes.io/hostname'])
      .map((o) => [o.metadata.name, o.metadata.annotations['external-dns.kubernetes.io/hostname']]);
  expect(published(onNodes({ externalDns: true }))).toEqual([['events-external', 'kafka.example.com']]);
  expect(published(onNodes({ externalDns: true, brokerHost: 'b{ordinal}.example.com' }))).toEqual([
    ['events-external', 'kafka.example.com'],
    ['events-broker-0-external', 'b0.example.com'],
    ['events-broker-1-external', 'b1.example.com'],
    ['events-broker-2-external', 'b2.example.com'],
  ]);
});

describe('an external client', () => {
  test('connects to the bootstrap host at the port of the listener or at the first node port', () => {
    expect(declare(balanced()).cluster.externalBootstrapServers()).toBe('kafka.example.com:9095');
    expect(declare(onNodes()).cluster.externalBootstrapServers()).toBe('kafka.example.com:30010');
  });

  test('has the same properties as an internal client, except for the address', () => {
    const { cluster } = declare(balanced());
    const user = cluster.addUser('partner');
    const { 'bootstrap.servers': servers, ...rest } = cluster.clientProperties(user, { external: true });
    expect(servers).toBe('kafka.example.com:9095');
    expect({ ...rest, 'bootstrap.servers': cluster.bootstrapServers(user) }).toEqual(cluster.clientProperties(user));
  });

  test('needs the authentication method of the external listener', () => {
    const { cluster } = declare(balanced());
    const user = cluster.addUser('partner', { authentication: KafkaAuthentication.scram() });
    expect(() => cluster.clientProperties(user, { external: true })).toThrow(
      "shop/events: externalBootstrapServers: the user 'partner' has KafkaAuthentication.scram(), but externalAccess requires KafkaAuthentication.certificate()",
    );
    const other = declare(balanced({ authentication: KafkaAuthentication.scram() })).cluster;
    expect(other.externalBootstrapServers(user)).toBe('kafka.example.com:9095');
    expect(() => other.externalBootstrapServers(cluster.addUser('second'))).toThrow(
      'KafkaAuthentication.certificate()',
    );
  });

  test.each([
    ['a warning if no workload in the Kubernetes cluster uses it', () => undefined, true],
    [
      'no warning if a workload in the Kubernetes cluster uses it',
      (cluster: KafkaCluster, user: KafkaUser) =>
        cluster.connect(new Deployment(cluster, 'web', { containers: [{ image: 'x' }] }), user),
      false,
    ],
    [
      'no warning if pods are admitted for it',
      (cluster: KafkaCluster, user: KafkaUser) => cluster.admit(Namespaces.all(cluster, 'all'), user),
      false,
    ],
  ])('needs a certificate by default, so a user with a password causes %s', (_, use, warned) => {
    const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    const { cluster, objects } = declare(balanced());
    use(cluster, cluster.addUser('partner', { authentication: KafkaAuthentication.scram() }));
    objects();
    objects();
    const warnings = written.mock.calls
      .map(([line]) => String(line))
      .filter((line) => line.includes("addUser('partner')"));
    written.mockRestore();
    expect(warnings).toHaveLength(warned ? 1 : 0);
    if (warned) {
      expect(warnings[0]).toContain(
        'fix: give the user KafkaAuthentication.certificate()\n  or:  authentication: KafkaAuthentication.scram() in externalAccess\n  or:  call admit()',
      );
    }
  });

  test('has no bootstrap servers if the cluster has no externalAccess', () => {
    expect(() => declare(undefined).cluster.externalBootstrapServers()).toThrow(
      'shop/events: externalBootstrapServers: the cluster has no externalAccess',
    );
  });
});

describe('invalid options', () => {
  test.each<[string, () => unknown, string]>([
    [
      'an IP address as the bootstrap host',
      () => balanced({ bootstrapHost: '203.0.113.7' }),
      "KafkaExternalAccess.loadBalancer: bootstrapHost: got '203.0.113.7', expected a DNS name",
    ],
    [
      'a bootstrap host with capital letters',
      () => balanced({ bootstrapHost: 'Kafka.example.com' }),
      "bootstrapHost: got 'Kafka.example.com'",
    ],
    ['a bootstrap host with a port', () => balanced({ bootstrapHost: 'kafka.example.com:9094' }), 'bootstrapHost: got'],
    ['a wildcard as the bootstrap host', () => balanced({ bootstrapHost: '*.example.com' }), 'bootstrapHost: got'],
    [
      'a bootstrap host with {ordinal}',
      () => balanced({ bootstrapHost: 'kafka-{ordinal}.example.com' }),
      'bootstrapHost: got',
    ],
    [
      'a broker host without {ordinal}',
      () => balanced({ brokerHost: 'kafka.example.com' }),
      "brokerHost: got 'kafka.example.com', expected a DNS name in lower case, with {ordinal} for the broker's number",
    ],
    [
      "a broker host with Strimzi's placeholder",
      () => balanced({ brokerHost: 'broker-{nodeId}.example.com' }),
      "fix: brokerHost: 'broker-{ordinal}.kafka.example.com'",
    ],
    [
      'a broker host with {ordinal} twice',
      () => balanced({ brokerHost: 'b{ordinal}.{ordinal}.example.com' }),
      'brokerHost: got',
    ],
    [
      'a broker host whose label is too long with the highest ordinal',
      () => balanced({ brokerHost: `${'b'.repeat(61)}{ordinal}.example.com` }),
      'brokerHost: got',
    ],
    [
      'a bootstrap host that is the name of a broker',
      () => balanced({ bootstrapHost: 'broker-7.kafka.example.com' }),
      "bootstrapHost: 'broker-7.kafka.example.com' is the name of one broker",
    ],
    [
      'a source range without a prefix length',
      () => balanced({ allowedSourceRanges: ['203.0.113.7'] }),
      "allowedSourceRanges: got '203.0.113.7', expected address ranges",
    ],
    [
      'a source range with a prefix length of 33',
      () => balanced({ allowedSourceRanges: ['10.0.0.0/8', '203.0.113.0/33'] }),
      "got '203.0.113.0/33'",
    ],
    [
      'a source range with a host name',
      () => balanced({ allowedSourceRanges: ['example.com/24'] }),
      "got 'example.com/24'",
    ],
    [
      'an empty list of source ranges',
      () => balanced({ allowedSourceRanges: [] }),
      'allowedSourceRanges: got no range',
    ],
    [
      'a load balancer class with an invalid name',
      () => balanced({ loadBalancerClass: 'a b' }),
      "loadBalancerClass: got 'a b'",
    ],
    [
      'an annotation with an invalid key',
      () => balanced({ annotations: { 'a b': 'c' } }),
      "annotations: got 'a b': 'c'",
    ],
    [
      'a password Secret as the authentication of the listener',
      () =>
        balanced({
          authentication: KafkaAuthentication.scram({
            secret: Secret.fromSecretName(new Chart(new App(), 'shop'), 'mine', 'mine'),
          }),
        }),
      "authentication: each user has a separate password, so the listener can't use the Secret mine",
    ],
    [
      'a port outside of the node port range',
      () => onNodes({ firstNodePort: 9094 }),
      'KafkaExternalAccess.nodePort: firstNodePort: got 9094, expected a whole number from 30000 to 32767',
    ],
    [
      'the last node port, after which no port is left for brokers,',
      () => onNodes({ firstNodePort: 32767 }),
      'firstNodePort: got 32767',
    ],
    ['a fractional port', () => onNodes({ firstNodePort: 30000.5 }), 'firstNodePort: got 30000.5'],
    [
      'a broker host without {ordinal} for node ports',
      () => onNodes({ brokerHost: 'other.example.com' }),
      'brokerHost: got',
    ],
    [
      'a first node port that leaves too few ports for all brokers',
      () => declare(onNodes({ firstNodePort: 32765 })),
      'shop/events: externalAccess.firstNodePort: with 32765, the last of 3 brokers would get the port 32768, but node ports end at 32767\n  fix: firstNodePort: 32764 or less',
    ],
    [
      'external access to a plaintext cluster',
      () => declare(balanced(), { plaintext: true }),
      'shop/events: externalAccess: plaintext: true would let clients from outside connect without encryption',
    ],
    [
      'a cluster with more broker names than a certificate can contain',
      () => declare(balanced(), { replicas: 700 }),
      'shop/events: externalAccess.brokerHost: the names of 700 brokers take',
    ],
    [
      'a load balancer on an unknown platform',
      () => declare(balanced(), { platform: undefined }),
      'shop/events: endpoint external: got a load balancer without a known platform',
    ],
  ])('%s is refused', (_, act, expected) => {
    expect(act).toThrow(expected);
  });
});

describe('valid options', () => {
  test.each<[string, () => unknown]>([
    ['source ranges of IPv4 and IPv6', () => balanced({ allowedSourceRanges: ['0.0.0.0/0', '2001:db8::/32'] })],
    [
      'a broker host with {ordinal} between other letters',
      () => balanced({ brokerHost: 'k{ordinal}x.example.com', bootstrapHost: 'kx.example.com' }),
    ],
    ['the last node ports of the range', () => declare(onNodes({ firstNodePort: 32764 }))],
    [
      'many broker names with a certificate from the user',
      () =>
        declare(balanced(), {
          replicas: 700,
          certificates: Certificates.secrets({ broker: 'b', controller: 'c', admin: 'a' }),
        }),
    ],
    ['node ports on an unknown platform', () => declare(onNodes(), { platform: undefined })],
  ])('include %s', (_, act) => {
    expect(act).not.toThrow();
  });
});

describe('a patch of the Service of one broker', () => {
  const patched = (...patches: JsonPatch[]) => {
    const { cluster, objects, find } = declare(balanced({ allowedSourceRanges: ['10.0.0.0/8'] }), {
      platform: Platform.gke({ region: 'us-central1' }),
    });
    cluster.object('Service', 'events-broker-1-external').addJsonPatch(...patches);
    return { objects, service: () => find('Service', 'events-broker-1-external') };
  };

  test('is refused if it removes the source ranges of the load balancer', () => {
    expect(patched(JsonPatch.remove('/spec/loadBalancerSourceRanges')).objects).toThrow(
      'Service events-broker-1-external: spec.loadBalancerSourceRanges',
    );
  });

  test("can't remove the annotation that keeps the load balancer internal", () => {
    expect(patched(JsonPatch.remove('/metadata/annotations')).service().metadata.annotations).toHaveProperty(
      ['networking.gke.io/load-balancer-type'],
      'Internal',
    );
  });

  test('can set an address or add an annotation', () => {
    const { metadata, spec } = patched(
      JsonPatch.add('/spec/loadBalancerIP', '10.0.0.7'),
      JsonPatch.add('/metadata/annotations/team', 'a'),
    ).service();
    expect([metadata.annotations.team, spec.loadBalancerIP]).toEqual(['a', '10.0.0.7']);
  });
});
