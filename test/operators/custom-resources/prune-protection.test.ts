import { JsonPatch, Size } from 'cdk8s';
import { DataStorage, Failure, KafkaClusterProps, KafkaTopicOptions, Metrics, RemovalPolicy } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { deployedByArgoCd } from '../../cli/repository/owners';
import { manifestsOf } from '../../core/platform/stack';
import { CONFLUENT } from '../../systems/kafka/confluent/declare';
import { declare, STRIMZI } from '../../systems/kafka/strimzi/declare';
import { warningsOf } from '../../warnings';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const DESTROY = { removalPolicy: RemovalPolicy.DESTROY };
const DELETING = { config: { 'delete.topic.enable': 'true' } };
const NO_GUARANTEES = { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false };
const NOT_RETAINED = {
  storage: DataStorage.persistent(Size.gibibytes(10), { retain: false }),
  guarantees: NO_GUARANTEES,
};

const isKept = ({ metadata: { annotations = {} } }: any) =>
  /Prune=false,Delete=false/.test(annotations[SYNC_OPTIONS]) &&
  annotations['kustomize.toolkit.fluxcd.io/prune'] === 'disabled' &&
  annotations['helm.sh/resource-policy'] === 'keep';
const keptKinds = (objects: any[]) => objects.filter(isKept).map(({ kind }) => kind);

function manifests(props: Partial<KafkaClusterProps>, topic: Partial<KafkaTopicOptions> | 'removed' = {}) {
  const { cluster, objects, workload } = declare(props);
  if (topic !== 'removed') cluster.addTopic('orders', { partitions: 3, ...topic });
  cluster.grantConnect(workload('web'));
  return objects();
}

const finding = (rule: string, remedy: RegExp) =>
  expect.objectContaining({ rule: `change/${rule}`, remedy: expect.stringMatching(remedy) });

describe.each([
  ['Strimzi', STRIMZI, 'kafka.strimzi.io'],
  ['Confluent', CONFLUENT, 'platform.confluent.io'],
])('on %s', (_, operator, group) => {
  test('a removed topic keeps its records, and check says how to delete them', () => {
    expect(compareManifests(deployedByArgoCd(manifests({ operator })), manifests({ operator }, 'removed'))).toEqual([
      finding(
        'kept',
        new RegExp(`keeps its records.*kubectl delete kafkatopic.${group} events-orders -n orders.*DESTROY before`),
      ),
    ]);
  });

  test('DESTROY is refused until the cluster allows it', () => {
    expect(() => manifests({ operator }, DESTROY)).toThrow("config: { 'delete.topic.enable': 'true' }");
    expect(keptKinds(manifests({ operator, ...DELETING }, DESTROY))).not.toContain('KafkaTopic');
  });

  test('a topic is deleted after an apply with DESTROY', () => {
    const destroyable = manifests({ operator, ...DELETING }, DESTROY);
    expect(compareManifests(manifests({ operator, ...DELETING }), destroyable)).toContainEqual(
      finding('kept', /can delete its data/),
    );
    expect(compareManifests(destroyable, manifests({ operator, ...DELETING }, 'removed'))).toEqual([
      finding('removed-state', /with all its records.*RETAIN before you remove it/),
    ]);
  });

  test('a topic is protected from the apply on', () => {
    const findings = compareManifests(
      manifests({ operator, ...DELETING }, DESTROY),
      manifests({ operator, ...DELETING }),
    );
    expect(findings).toContainEqual(finding('kept', /once this is applied, it keeps its data/));
    expect(findings.filter(({ judged }) => judged === false)).toEqual([]);
  });

  test('a cluster that retains no volumes is pruned with its topics, except one that is retained', () => {
    const props = { operator, controllers: 3, ...NOT_RETAINED };
    expect(keptKinds(manifests(props))).toEqual([]);
    expect(keptKinds(manifests(props, { removalPolicy: RemovalPolicy.RETAIN }))).toEqual(['KafkaTopic']);
  });
});

test('a removed Strimzi cluster keeps what its volumes and its operator need, and no user or grant', () => {
  expect(keptKinds(manifests({ metrics: Metrics.ofSystem() })).sort()).toEqual([
    'ConfigMap',
    'ConfigMap',
    'Kafka',
    'KafkaNodePool',
    'KafkaNodePool',
    'KafkaTopic',
  ]);
  const findings = compareManifests(deployedByArgoCd(manifests({})), []);
  expect(findings).toContainEqual(finding('kept', /Its nodes keep running.*To delete it/));
  expect(findings.map(({ rule }) => rule)).not.toContain('change/removed-state');
});

describe('when kubectl deletes the resources of Strimzi', () => {
  const WITHOUT_FINALIZERS = [{ name: 'STRIMZI_USE_FINALIZERS', value: 'false' }];
  const KEPT_CA = { generateSecretOwnerReference: false };

  test.each<[string, Partial<KafkaClusterProps>, unknown[]]>([
    ['Kafka keeps the topics, and the CAs stay', {}, ['false', WITHOUT_FINALIZERS, KEPT_CA, KEPT_CA]],
    ['a cluster that allows it deletes its topics', DELETING, ['true', undefined, KEPT_CA, KEPT_CA]],
    ['nothing stays without retain', { controllers: 3, ...NOT_RETAINED }, Array(4).fill(undefined)],
  ])('%s', (_, props, fields) => {
    const { kafka, entityOperator, clusterCa, clientsCa } = declare(props).object('Kafka', 'events').spec;
    const { env } = entityOperator.template.topicOperatorContainer;
    expect([kafka.config['delete.topic.enable'], env, clusterCa, clientsCa]).toEqual(fields);
  });
});

test('ephemeral brokers on Strimzi are pruned, although the controllers have volumes', () => {
  expect(
    keptKinds(manifests({ storage: DataStorage.ephemeral(Size.gibibytes(5)), guarantees: NO_GUARANTEES })),
  ).toEqual([]);
});

test.each([
  ['another name', { clusterName: 'other' }],
  ['built-in objects', { operator: undefined }],
  ['Confluent', { operator: CONFLUENT }],
])('check stops the move of a kept Strimzi cluster to %s', (_, props) => {
  expect(compareManifests(deployedByArgoCd(manifests({})), manifests(props))).toContainEqual(
    finding('removed-state', /starts without data/),
  );
});

test.each([
  ['strimzi', ['Egress']],
  ['confluent', ['Egress', 'Ingress']],
  ['cloudNativePg', ['Egress', 'Ingress']],
  ['k8ssandra', ['Egress', 'Ingress']],
] as const)('the servers that %s keeps also keep their NetworkPolicies', (kind, directions) => {
  const objects = manifestsOf(kind, { egress: { apiServerAddresses: ['10.0.0.1/32'] } });
  const policies = objects.filter((object) => object.kind === 'NetworkPolicy' && isKept(object));
  expect(new Set(policies.flatMap(({ spec }) => spec.policyTypes))).toEqual(new Set(directions));
});

test.each([false, true])("the program's own sync options are added to the protection (patched: %s)", (isPatched) => {
  const { cluster, object } = declare();
  const kafka = cluster.object('Kafka', 'events');
  kafka.metadata.addAnnotation(SYNC_OPTIONS, 'SkipDryRunOnMissingResource=true,Prune=confirm');
  if (isPatched) kafka.addJsonPatch(JsonPatch.add('/spec/kafkaExporter', {}));
  expect(object('Kafka', 'events').metadata.annotations[SYNC_OPTIONS]).toBe(
    'SkipDryRunOnMissingResource=true,Prune=confirm,Delete=false',
  );
});

test('DESTROY without an operator is a warning, because the topic stays', () => {
  const warningsWith = (topic: object) => warningsOf(() => manifests({ operator: undefined }, topic)).join();
  expect(warningsWith(DESTROY)).toContain('without an operator a removed topic stays');
  expect(warningsWith({})).not.toContain('removalPolicy');
});

test('an unknown removal policy is refused, because it must not count as DESTROY', () => {
  expect(() => manifests({}, { removalPolicy: 'snapshot' as any })).toThrow('RemovalPolicy.RETAIN');
});
