// Changes of any size, for the test of how the work of `check` grows, and for bench/growth.ts.
import { mkdirSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { App, Chart, Size, Testing, Yaml } from 'cdk8s';
import { configMap, object } from './objects';
import {
  Failure,
  FlinkApplication,
  FlinkVersion,
  KafkaCluster,
  KafkaStreamsApplication,
  KafkaStreamsVersion,
  KafkaVersion,
  ObjectStore,
  Platform,
  Savepoint,
  Sink,
  Source,
  SparkApplication,
  SparkVersion,
  StreamProcessor,
  TrainingJob,
} from '../../../src';
import { deployment, statefulSet } from '../model/manifests';

/** Returns the previous or the new manifests for these names. */
type Input = (names: readonly string[], isNew: boolean) => object[];

function synthesized(declare: (chart: Chart) => void): object[] {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  declare(chart);
  return Testing.synth(chart);
}

const kafka = (chart: Chart) => KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
const renamed = (name: string, isNew: boolean) => (isNew ? `new-${name}` : name);
const state = ObjectStore.s3({ bucket: 'shop-state', region: 'eu-central-1' });
const guarantees = { survives: Failure.NONE };
const flow = { parallelism: 1, state, guarantees, reads: [Source.external('web')], writes: [Sink.external('ledger')] };

const flink = (name: string) =>
  FlinkApplication.jar({
    version: FlinkVersion.V2_3_0,
    image: `registry.example.com/${name}:1.0`,
    jar: `local:///opt/flink/usrlib/${name}.jar`,
  });

const inShop = (one: any) => ({ ...one, metadata: { ...one.metadata, namespace: 'shop' } });
const clusterWide = (apiVersion: string, kind: string, name: string, rest: object) =>
  object(apiVersion, kind, name, { metadata: { name }, ...rest });

/** Objects that each act on all databases of the namespace or the cluster, and one that selects by an expression. */
function actingOnAll(name: string, i: number): object[] {
  const policy = (suffix: string, podSelector: object) =>
    object('networking.k8s.io/v1', 'NetworkPolicy', `${name}-${suffix}`, {
      spec: { podSelector, policyTypes: ['Egress'] },
    });
  const rules = [{ apiGroups: [''], resources: ['pods'] }];
  return [
    policy('all', {}),
    policy('one', { matchExpressions: [{ key: 'app', operator: 'In', values: [name] }] }),
    object('v1', 'ResourceQuota', name, { spec: { hard: { pods: i } } }),
    object('v1', 'LimitRange', name, { spec: { limits: [{ type: 'Container', default: { memory: `${i}Gi` } }] } }),
    clusterWide('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', name, {
      webhooks: [{ name, rules }],
    }),
    clusterWide('kyverno.io/v1', 'ClusterPolicy', name, { spec: { validationFailureAction: 'Enforce' } }),
    inShop(deployment(`${name}-urgent`, 'example.com/web:1', { pod: { priorityClassName: 'urgent' } })),
    object('batch/v1', 'Job', name, {
      spec: { template: { spec: { containers: [{ name: 'psql', image: 'postgres:16.2', args: ['psql'] }] } } },
    }),
  ];
}

export const GROWING_INPUTS = {
  'changed fields of one object': (names, isNew) => [
    configMap(Object.fromEntries(names.map((name) => [name, isNew ? 'new' : 'old']))),
  ],
  'changed variables of one container': (names, isNew) => [
    deployment('web', 'example.com/web:1', {
      env: Object.fromEntries(names.map((name) => [name, isNew ? 'new' : 'old'])),
    }),
  ],
  'changed topics': (names, isNew) =>
    synthesized((chart) => {
      const events = kafka(chart);
      for (const name of names) events.addTopic(name, { partitions: isNew ? 2 : 1 });
    }),
  'renamed topics': (names, isNew) =>
    synthesized((chart) => {
      const events = kafka(chart);
      for (const name of names) events.addTopic(renamed(name, isNew), { partitions: 1 });
    }),
  'renamed Flink processors': (names, isNew) =>
    synthesized((chart) => {
      for (const [i, name] of names.entries()) {
        const restoreFrom = isNew && i % 2 === 0 ? Savepoint.at(`s3://shop-state/${name}/1`, 'moved') : undefined;
        new StreamProcessor(chart, renamed(name, isNew), {
          ...flow,
          application: flink(name),
          release: '1',
          restoreFrom,
        });
      }
    }),
  'releases of Flink processors': (names, isNew) =>
    synthesized((chart) => {
      for (const name of names) {
        new StreamProcessor(chart, name, { ...flow, application: flink(name), release: isNew ? '2' : '1' });
      }
    }),
  'renamed Kafka Streams processors': (names, isNew) =>
    synthesized((chart) => {
      const events = kafka(chart);
      for (const name of names) {
        new StreamProcessor(chart, renamed(name, isNew), {
          application: KafkaStreamsApplication.image({
            version: KafkaStreamsVersion.V4_3_1,
            image: `registry.example.com/${name}:1.0`,
          }),
          parallelism: 1,
          guarantees,
          reads: [events.addTopic(name, { partitions: 1 })],
          writes: [Sink.external('ledger')],
        });
      }
    }),
  'renamed Spark processors': (names, isNew) =>
    synthesized((chart) => {
      for (const name of names) {
        new StreamProcessor(chart, renamed(name, isNew), {
          ...flow,
          application: SparkApplication.jar({
            version: SparkVersion.V4_3_0,
            image: `registry.example.com/${name}:1.0`,
            jar: 'local:///app/clicks.jar',
            entryClass: 'shop.Clicks',
          }),
        });
      }
    }),
  'new runs of trainings': (names, isNew) =>
    synthesized((chart) => {
      for (const name of names) {
        new TrainingJob(chart, name, {
          run: isNew ? 'r2' : 'r1',
          image: 'registry.example.com/model:1.0',
          command: ['python3', '/app/train.py'],
          resources: { memory: { limit: Size.gibibytes(8) } },
        });
      }
    }),
  'databases, and changes that act on all of them': (names, isNew) => [
    clusterWide('scheduling.k8s.io/v1', 'PriorityClass', 'urgent', { value: 1000 }),
    ...names.flatMap((name, i) => [inShop(statefulSet(name, 'postgres:16.2')), ...(isNew ? actingOnAll(name, i) : [])]),
  ],
} satisfies Record<string, Input>;

export type GrowingInput = keyof typeof GROWING_INPUTS;

/** Writes both sides of a change into a folder, and returns the arguments of `check` for them. */
export function writeGrowingInput(input: GrowingInput, size: number, folder: string): string[] {
  const names = Array.from({ length: size }, (_, i) => `item${i}`);
  const [previous, next] = [false, true].map((isNew) => {
    const file = join(folder, `${input} ${size}`, isNew ? 'next.yaml' : 'previous.yaml');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, Yaml.stringify(...GROWING_INPUTS[input](names, isNew)));
    return file;
  });
  return ['check', '--previous', previous, next];
}
