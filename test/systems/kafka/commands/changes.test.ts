// The changes in docs/kafka. Those of topics, users, versions and fewer brokers are in test/cli/check, and those on
// Confluent in confluent/changes.test.ts.
import { Size } from 'cdk8s';
import {
  Certificates,
  ConfluentOperator,
  DataStorage,
  Failure,
  KafkaAuthentication,
  KafkaClusterProps,
  KafkaExternalAccess,
  KafkaVersion,
  Metrics,
  Risk,
  Rule,
} from '../../../../src';
import { checked, without } from '../../checked';
import { declare, STRIMZI } from '../strimzi/declare';

interface Program extends Partial<KafkaClusterProps> {
  readonly use?: (cluster: ReturnType<typeof declare>['cluster']) => unknown;
}
type Situation = [string, Program, Program, number, RegExp];

function agrees(operator: KafkaClusterProps['operator'], situations: Situation[]): void {
  const manifests = ({ use, ...props }: Program) => {
    const { cluster, objects } = declare({ operator, ...props });
    use?.(cluster);
    return objects();
  };
  test.each(situations)('%s', (_, was, is, exitCode, text) => {
    expect(checked(manifests(was), manifests(is))).toEqual({ exitCode, text: expect.stringMatching(text) });
  });
}

const sized = (gibibytes: number) => ({ storage: DataStorage.persistent(Size.gibibytes(gibibytes)) });
const few = (replicas: number) => ({
  replicas,
  guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
});
const external = (domain: string, authentication?: KafkaAuthentication) => ({
  externalAccess: KafkaExternalAccess.loadBalancer({
    bootstrapHost: `kafka.${domain}`,
    brokerHost: `broker-{ordinal}.${domain}`,
    authentication,
  }),
});
const issuer = (name: string) => ({ certificates: Certificates.issuer({ name }) });
const NODE = { guarantees: {} };
const PLAINTEXT = {
  plaintext: true,
  acceptedRisks: [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
    Risk.accept(rule, 'a trial without TLS'),
  ),
};
const COMBINED = {
  ...NODE,
  combined: true,
  acceptedRisks: [Risk.accept(Rule.QUORUM_DEDICATED, 'a trial of combined members')],
};
const CONFLUENT = ConfluentOperator.existing({ version: '3.4.0', watches: ['orders'], globalLicense: true });

const topic: Program = { use: (cluster) => cluster.addTopic('orders', { partitions: 6 }) };
const report: Program = { use: (cluster) => cluster.addUser('report') };
const successor: Program = {
  use: (cluster) =>
    cluster.addUser('report-2', {
      authentication: KafkaAuthentication.scram(),
      successorOf: cluster.addUser('report'),
    }),
};
const replaced: Program = {
  use: (cluster) => cluster.addUser('report-2', { authentication: KafkaAuthentication.scram() }),
};

describe('on built-in objects', () =>
  agrees(undefined, [
    [
      'a live setting restarts nothing',
      {},
      { config: { 'compression.type': 'zstd' } },
      0,
      without('pod-template', 'task events-sync'),
    ],
    [
      'min.insync.replicas restarts the brokers',
      few(2),
      { ...few(2), config: { 'min.insync.replicas': '2' } },
      0,
      /pod-template events-broker/,
    ],
    [
      'a number of threads restarts the brokers',
      {},
      { config: { 'num.io.threads': '16' } },
      0,
      /pod-template events-broker: .*Apply only while all are Ready/,
    ],
    [
      'metrics restart all members',
      {},
      { metrics: Metrics.jmxExporter() },
      0,
      /pod-template events-broker.*pod-template events-controller/s,
    ],
    ['guards restart nothing', {}, { guards: { scaleIn: true, rollout: true } }, 0, without('pod-template|not judged')],
    [
      'more brokers with a higher limit for each zone restart the others',
      {},
      { replicas: 6 },
      0,
      /scale-out events-broker.*pod-template events-broker/s,
    ],
    [
      'more brokers with the same limit restart none, also with external access',
      { ...NODE, ...external('a.com'), replicas: 4 },
      { ...NODE, ...external('a.com'), replicas: 5 },
      0,
      without('pod-template', 'scale-out events-broker'),
    ],
    [
      'one broker does not become three',
      few(1),
      few(3),
      1,
      /ignored events: existing topics, .* keep one copy.*create a second cluster/,
    ],
    [
      'two brokers do not become three',
      few(2),
      few(3),
      1,
      /ignored events: .* keep two copies, so each restart stops their writes/,
    ],
    ['controllers can be added', NODE, { ...NODE, controllers: 5 }, 0, /scale-out events-controller/],
    [
      'controllers are not removed, and not drained',
      { ...NODE, controllers: 5 },
      NODE,
      1,
      without('draining', 'voters events-controller: .*keep their number'),
    ],
    [
      'nor are brokers that are controllers',
      { ...COMBINED, replicas: 5 },
      COMBINED,
      1,
      without('draining', 'voters events-broker'),
    ],
    ['larger volumes need steps by hand', {}, sized(200), 1, /claim-templates events-broker: enlarge each PVC first/],
    ['volumes do not shrink', {}, sized(50), 1, /a volume can't shrink/],
    ['the cluster id stays', {}, { clusterId: 'abcdefghijklmnopqrstuA' }, 1, /write the old id again/],
    ['Strimzi starts with empty disks', {}, { operator: STRIMZI }, 1, /removed-state events-broker/],
    ['Confluent starts with empty disks', {}, { operator: CONFLUENT }, 1, /removed-state events-broker/],
    ['TLS is not switched off', {}, PLAINTEXT, 1, /endpoint events: members with and without TLS/],
    ['TLS is not switched on', PLAINTEXT, {}, 1, /endpoint events: members with and without TLS/],
    [
      'an issuer does not replace the authority in one step',
      {},
      issuer('company'),
      1,
      /endpoint events: .*#replace-the-ca/,
    ],
    ['nor another issuer', issuer('company'), issuer('other'), 1, /endpoint events: .*#replace-the-ca/],
    [
      'a new user of the same issuer passes',
      issuer('company'),
      { ...issuer('company'), ...report },
      0,
      without('pod-template'),
    ],
    ['external access can be added', {}, external('a.com'), 0, /pod-template events-broker/],
    ['other external names restart the brokers', external('a.com'), external('b.com'), 0, /pod-template events-broker/],
    [
      'external clients would lose their listener',
      external('a.com'),
      {},
      1,
      /endpoint events: .*can no longer connect/,
    ],
    [
      'external clients would need passwords',
      external('a.com'),
      external('a.com', KafkaAuthentication.scram()),
      1,
      /endpoint events: .*authenticate in another way/,
    ],
    ['a user gets a successor without a restart', report, successor, 0, without('pod-template')],
    ['the former user is then removed', successor, replaced, 0, without('pod-template')],
    ['the last user is removed', report, {}, 0, /report.*loses its ACLs and its password/s],
  ]));

describe('on Strimzi', () =>
  agrees(STRIMZI, [
    [
      'brokers are added in one commit, and no other restarts',
      {},
      { replicas: 6 },
      0,
      without('restarted|not judged', 'Cruise Control moves partitions to'),
    ],
    [
      'brokers are removed in one commit, and no other restarts',
      { replicas: 6 },
      {},
      0,
      without('restarted|not judged', 'Cruise Control moves partitions away'),
    ],
    ['controllers are not added', NODE, { ...NODE, controllers: 5 }, 1, /voters events-controller/],
    ['controllers are not removed', { ...NODE, controllers: 5 }, NODE, 1, /voters events-controller/],
    [
      'pools are not renamed',
      {},
      { clusterName: 'other' },
      1,
      /removed-state events: .*seems to be its new name, but starts without data/,
    ],
    ['volumes are enlarged', {}, sized(200), 0, without('not judged', 'Strimzi enlarges the PVCs')],
    ['volumes do not shrink', {}, sized(50), 1, /Strimzi can't change size/],
    [
      'a topic is not removed without a tool that keeps it',
      topic,
      {},
      1,
      /removed-state events-orders.*kubectl apply --prune deletes it.*all its records, unless .*: keep it\./,
    ],
    ['a removed user is deleted', report, {}, 0, /removed events-report: .*lose access/],
    [
      'an upgrade keeps the metadata version at first',
      { version: KafkaVersion.V4_2_0 },
      { metadataVersion: '4.2' },
      0,
      /version events/,
    ],
    [
      'an upgrade is not made in one commit',
      { version: KafkaVersion.V4_2_0 },
      {},
      1,
      /version-step events: .*metadataVersion: '4.2'/,
    ],
    [
      'built-in objects start with empty disks',
      {},
      { operator: undefined },
      1,
      /removed-state events: .*takes its place/,
    ],
  ]));

describe('on Confluent', () =>
  agrees(CONFLUENT, [
    ['each setting restarts the members', {}, { config: { 'compression.type': 'zstd' } }, 0, /restarted events-broker/],
    [
      'an annotation restarts the members',
      {},
      { pods: { annotations: { 'kafkacluster-manual-roll': '1' } } },
      0,
      /restarted events-broker/,
    ],
    ['controllers are not removed', { ...NODE, controllers: 5 }, NODE, 1, /voters events-controller/],
    [
      'an issuer does not replace the authority in one step',
      {},
      issuer('company'),
      1,
      /endpoint events: .*#replace-the-ca/,
    ],
  ]));
