import { EnvValue } from 'cdk8s-plus-27';
import {
  KafkaAuthentication,
  KafkaExternalAccess,
  KafkaListenerOptions,
  Platform,
  Risk,
  Rule,
  StrimziOperator,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { expectAcceptableError } from '../../../risks';
import { warningsOf } from '../../../warnings';
import { CONFLUENT } from '../confluent/declare';
import { declare } from '../strimzi/declare';

const LEGACY = { name: 'legacy', port: 9096 };
const HOSTS = { bootstrapHost: 'kafka.example.com', brokerHost: 'kafka-{ordinal}.example.com' };
const OPENSHIFT = Platform.openShift({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' });

const nodePorts = (firstNodePort: number) => KafkaExternalAccess.nodePort({ ...HOSTS, firstNodePort });
const accepting = (...rules: Rule[]) => ({
  acceptedRisks: rules.map((rule) => Risk.accept(rule, 'an old client needs it')),
});

function withListener(options: Partial<KafkaListenerOptions>, props = {}) {
  const declared = declare({ addedListeners: [{ ...LEGACY, ...options }], ...props });
  const kafka = () => declared.object('Kafka', 'events').spec.kafka;
  return { ...declared, kafka, listener: () => kafka().listeners.at(-1) };
}

test('a listener without TLS takes passwords, has a port of the Service, and needs an accepted risk', () => {
  expect(withListener({ tls: false }).objects).toThrow(/'legacy' are not encrypted/);
  const { cluster, kafka, listener, object } = withListener({ tls: false }, accepting(Rule.SECURITY_ENCRYPTED));
  expect(listener()).toMatchObject({
    ...LEGACY,
    tls: false,
    type: 'internal',
    authentication: { type: 'scram-sha-512' },
  });
  expect(kafka().authorization).toEqual({ type: 'simple' });
  expect(object('Service', 'events').spec.ports.at(-1)).toMatchObject({ port: 9096, targetPort: 9096 });
  expect(cluster.listenerBootstrapServers('legacy')).toBe('events.orders.svc:9096');
});

test.each([
  [9092, true],
  [9096, false],
])(
  'beside a listener without TLS, a granted client that turns TLS off on the port %i gets a warning: %s',
  (port, warns) => {
    const { cluster, objects, workload } = withListener({ tls: false }, accepting(Rule.SECURITY_ENCRYPTED));
    const web = workload('web');
    web.containers[0].env.addVariable('BROKERS', EnvValue.fromValue(`PLAINTEXT://events.orders.svc:${port}`));
    cluster.grantConnect(web);
    expect(warningsOf(objects).join().includes('PLAINTEXT://')).toBe(warns);
  },
);

test('anonymous clients are super users, which needs an accepted risk', () => {
  expect(withListener({ anonymous: true }).objects).toThrow('accepts clients without credentials');
  const { kafka, listener } = withListener({ anonymous: true }, accepting(Rule.SECURITY_AUTHENTICATED));
  expect(listener().authentication).toBeUndefined();
  expect(kafka().authorization).toEqual({ type: 'simple', superUsers: ['ANONYMOUS'] });
});

test('only admitted peers reach a listener, and granted clients do not', () => {
  expect(warningsOf(withListener({}).objects).join()).toContain("admitToListener(peer, 'legacy')");
  const { cluster, listener, object, objects, workload } = withListener({});
  cluster.grantConnect(workload('web'));
  for (const name of ['old', 'older']) cluster.admitToListener(workload(name), 'legacy');
  expect(warningsOf(objects).join()).not.toContain('admitToListener');
  const portsOf = (name: string) =>
    object('NetworkPolicy', name).spec.ingress.flatMap(({ ports }: any) => ports.map(({ port }: any) => port));
  expect([portsOf('events-listener-legacy'), portsOf('events-client-web')]).toEqual([[9096, 9096], [9092]]);
  expect(listener().networkPolicyPeers).toEqual([
    { podSelector: { matchLabels: { 'strimzi.io/cluster': 'events', 'strimzi.io/kind': 'Kafka' } } },
  ]);
  expect(() => cluster.admitToListener(workload('other'), 'old')).toThrow('one of addedListeners: legacy');
});

test('a second external listener serves the users with the other type of credentials', () => {
  const authentication = KafkaAuthentication.scram();
  const externalAccess = KafkaExternalAccess.loadBalancer({ ...HOSTS, authentication });
  const { cluster, listener, objects } = withListener({ externalAccess }, { externalAccess: nodePorts(30010) });
  cluster.addUser('partner', { authentication });
  expect(warningsOf(objects).join()).not.toMatch(/no client/);
  expect(listener()).toMatchObject({ type: 'loadbalancer', tls: true, authentication: { type: 'scram-sha-512' } });
  expect(cluster.listenerBootstrapServers('legacy')).toBe('kafka.example.com:9096');
});

test('Routes need Strimzi and OpenShift, and their clients connect to the router', () => {
  const externalAccess = KafkaExternalAccess.route(HOSTS);
  expect(() => withListener({ externalAccess })).toThrow('only OpenShift has Routes');
  expect(() => declare({ externalAccess, platform: OPENSHIFT, operator: undefined })).toThrow('only Strimzi');
  const { cluster, listener } = withListener({ externalAccess }, { platform: OPENSHIFT });
  expect(listener()).toEqual({
    ...LEGACY,
    type: 'route',
    tls: true,
    authentication: { type: 'tls' },
    configuration: { bootstrap: { host: 'kafka.example.com' }, hostTemplate: 'kafka-{nodeId}.example.com' },
  });
  expect(cluster.listenerBootstrapServers('legacy')).toBe('kafka.example.com:443');
});

test.each<[Partial<KafkaListenerOptions>, RegExp, Partial<KafkaListenerOptions>]>([
  [{ name: 'old-clients' }, /(fix|or): +name: 'listener1'/i, { name: 'listener1' }],
  [{ name: 'external' }, /(fix|or): +name: 'listener1'/i, { name: 'listener1' }],
  [{ name: 'replication' }, /(fix|or): +name: 'listener1'/i, { name: 'listener1' }],
  [{ port: 9092 }, /(fix|or): +port: 9096/i, { port: 9096 }],
  [{ port: 9404 }, /(fix|or): +port: 9096/i, { port: 9096 }],
  [
    { tls: false, authentication: KafkaAuthentication.certificate() },
    /remove authentication/i,
    { authentication: undefined },
  ],
  [
    { anonymous: true, authentication: KafkaAuthentication.scram() },
    /remove authentication/i,
    { authentication: undefined },
  ],
  [{ tls: false, externalAccess: nodePorts(30020) }, /remove tls/i, { tls: undefined }],
  [{ anonymous: true, externalAccess: nodePorts(30020) }, /remove anonymous/i, { anonymous: undefined }],
  [{ externalAccess: nodePorts(30013) }, /the node port 30013/, { externalAccess: nodePorts(30014) }],
])('mistake %# in a listener is refused with a fix that works', (mistake, error, fix) => {
  const props = { externalAccess: nodePorts(30010) };
  expect(() => withListener(mistake, props)).toThrow(error);
  expect(() => withListener({ ...mistake, ...fix }, props)).not.toThrow();
});

test.each([undefined, CONFLUENT])('only Strimzi takes further listeners', (operator) => {
  expect(() => withListener({}, { operator })).toThrow('only Strimzi');
});

test('check reports a restart for an added listener, and stops its removal', () => {
  const [without, added] = [declare().objects(), withListener({}).objects()];
  const rules = (was: any[], is: any[]) => compareManifests(was, is).map(({ rule }) => rule);
  expect(rules(without, added)).toContain('change/restarted');
  expect(rules(without, added)).not.toContain('change/endpoint');
  expect(rules(added, without)).toContain('change/endpoint');
});

test('check stops another bootstrap port, and names the permissions of anonymous clients', () => {
  const [was, is] = [30010, 30020].map((port) => withListener({ externalAccess: nodePorts(port) }).objects());
  expect(compareManifests(was, is).map(({ rule }) => rule)).toContain('change/endpoint');
  const anonymous = withListener({ anonymous: true }, accepting(Rule.SECURITY_AUTHENTICATED)).objects();
  expect(JSON.stringify(compareManifests(declare().objects(), anonymous))).toContain('no ACL limits ANONYMOUS');
});

test("a name that is too long for Strimzi's Services is refused", () => {
  const named = (name: string) =>
    withListener({ name, externalAccess: nodePorts(30010) }, { clusterName: 'a'.repeat(21) });
  expect(() => named('partnersite')).toThrow('with a shorter name');
  expect(() => named('partner')).not.toThrow();
});

test('the load balancer of a broker that is being removed stays private, or Strimzi is too old for that', () => {
  const platform = Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' });
  const configurationOn = (version: string, acceptedRisks: Risk[] = [], internet = false) => {
    const operator = StrimziOperator.existing({ version, watchesAll: true });
    return withListener(
      { externalAccess: KafkaExternalAccess.loadBalancer({ ...HOSTS, internet }) },
      { operator, platform, acceptedRisks },
    ).listener().configuration;
  };
  expect(configurationOn('1.1.0')).toMatchObject({
    advertisedHostTemplate: 'kafka-{nodeId}.example.com',
    perBrokerAnnotationsTemplate: { 'service.beta.kubernetes.io/azure-load-balancer-internal': 'true' },
  });
  const accepted = expectAcceptableError((risks) => configurationOn('1.0.0', risks), /can become public/);
  expect(accepted).not.toHaveProperty('perBrokerAnnotationsTemplate');
  expect(() => configurationOn('1.0.0', [], true)).not.toThrow();
});
