// The declarations for the programs of examples/flink-sql and examples/pyflink: a small Kafka cluster, one of the
// processors, and a client.
import { readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, App, Chart, Duration, JsonPatch, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { ZONES } from '../../../harness/cluster/zones';
import { KubeObject } from '../../../harness/kubernetes/api';
import { storeIn } from '../../../harness/object-store';
import { PYFLINK_IMAGE } from '../../../images/pyflink/recipe';
import { IMAGE, VERSION as KAFKA } from '../../kafka/declaration';
import { VERSION as FLINK } from '../declaration';
import {
  DataStorage,
  Delivery,
  Failure,
  FlinkApplication,
  FlinkOptions,
  KafkaCluster,
  KafkaTopic,
  ObjectStore,
  Platform,
  SharedVolume,
  StreamProcessor,
  TrainingFiles,
} from 'cdk8s-data';

export const NAMESPACE = 'everyday',
  CLUSTER = 'events',
  CLIENT = 'client';
/** The names that the programs use: topics, a bucket and a claim. */
export const ORDERS = 'orders',
  LARGE_ORDERS = 'large-orders',
  TOTALS = 'totals',
  LAKE = 'lake',
  REJECTED = 'rejected';
const SQL_FILE = '../examples/flink-sql/archive.sql';
const PYTHON_FILE = '../examples/pyflink/totals.py';

export interface EverydayDeclaration {
  /** The program, and the name of its processor: `archive` is in SQL, and `totals` in Python. */
  readonly processor: 'archive' | 'totals';
  readonly release: string;
  /** The amount from which the SQL program counts an order as large, instead of that in the example. */
  readonly largeFrom?: number;
}

export const SQL: EverydayDeclaration = { processor: 'archive', release: '1' };
export const CHANGED_SQL: EverydayDeclaration = { ...SQL, release: '2', largeFrom: 50 };
export const PYTHON: EverydayDeclaration = { processor: 'totals', release: '1' };

const OPTIONS: FlinkOptions = {
  version: FLINK,
  image: PYFLINK_IMAGE,
  slotsPerWorker: 2,
  leaderResources: { cpu: { request: Cpu.millis(500) }, memory: { limit: Size.gibibytes(2) } },
  workerResources: { cpu: { request: Cpu.millis(500) }, memory: { limit: Size.gibibytes(2) } },
  // Versitygw can't delete the marker of a folder that contains objects. A killed worker counts as lost sooner.
  config: { 's3.directory.marker.retention': 'keep', 'heartbeat.interval': '3 s', 'heartbeat.timeout': '30 s' },
};

/** Returns the synthesized manifests in the order of the file. */
export function declare(d: EverydayDeclaration): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'everyday', { namespace: NAMESPACE });
  const small = { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(768) } };
  const events = new KafkaCluster(chart, CLUSTER, {
    version: KAFKA,
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    resources: small,
    controllerResources: small,
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    pods: { environment: { KAFKA_OPTS: '-XX:TieredStopAtLevel=1' } },
    config: { 'group.initial.rebalance.delay.ms': '0' },
  });
  const [orders, largeOrders, totals] = [ORDERS, LARGE_ORDERS, TOTALS].map((name) =>
    events.addTopic(name, { partitions: 2 }),
  );
  new StreamProcessor(chart, d.processor, {
    ...(d.processor === 'archive' ? archive(d, largeOrders) : addUp(totals)),
    parallelism: 2,
    checkpointEvery: Duration.seconds(5),
    reads: [orders],
    guarantees: { survives: Failure.NONE, delivery: Delivery.EXACTLY_ONCE },
    release: d.release,
    pods: { environment: { JVM_ARGS: '-XX:TieredStopAtLevel=1', REJECTED: `/data/${REJECTED}` } },
  });
  addClient(chart, orders, [largeOrders, totals]);
  return chart.toJson();
}

/** The state is on a volume, so that plugin, endpoint and keys can only come from `writes`. */
function archive({ largeFrom }: EverydayDeclaration, largeOrders: KafkaTopic) {
  const example = readFileSync(join(__dirname, '../../..', SQL_FILE), 'utf8');
  const statements = largeFrom === undefined ? example : example.replace(/amount >= \d+/, `amount >= ${largeFrom}`);
  const { endpoint, region, keys, ca } = storeIn(NAMESPACE)._toRequest().objects!;
  const lake = ObjectStore.s3Compatible({
    bucket: LAKE,
    path: ORDERS,
    endpoint: endpoint!,
    region,
    secretName: keys!.secretName,
    caSecretName: ca!.secretName,
  });
  return {
    application: FlinkApplication.sql({ ...OPTIONS, statements }),
    state: SharedVolume.create(Size.gibibytes(1)),
    writes: [largeOrders, lake],
  };
}

/** Builds a package with the empty module `installed`, and installs it without an index. */
const SETUP = `info=installed-1.dist-info
mkdir -p $info
printf 'Metadata-Version: 2.1\\nName: installed\\nVersion: 1\\n' > $info/METADATA
printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\n' > $info/WHEEL
touch $info/RECORD installed.py
python3 -m zipfile -c installed-1-py3-none-any.whl installed.py $info
rm -r installed.py $info
python3 -m pip install --no-index installed-1-py3-none-any.whl`;

/** Moves the function of the example into a module that the workers must import, and its folder into an argument. */
function pythonFiles(): TrainingFiles {
  const example = readFileSync(join(__dirname, '../../..', PYTHON_FILE), 'utf8');
  const [definitions, job] = example.split(/^(?=env = )/m);
  const module = definitions.replace(`"file:///data/${REJECTED}"`, 'sys.argv[1]');
  return TrainingFiles.fromTexts({
    'definitions.py': `import sys\nimport installed\n${module}`,
    'main.py': `from definitions import *\n${job}`,
  });
}

function addUp(totals: KafkaTopic) {
  return {
    application: FlinkApplication.python({
      ...OPTIONS,
      files: [pythonFiles()],
      setup: SETUP,
      script: 'main.py',
      arguments: ['file://$(REJECTED)'],
    }),
    state: storeIn(NAMESPACE),
    writes: [totals, SharedVolume.existing(REJECTED)],
  };
}

/** Adds a pod in which the experiments run Kafka's console producer and consumer. */
function addClient(chart: Chart, writes: KafkaTopic, reads: KafkaTopic[]): void {
  const client = new Deployment(chart, CLIENT, { replicas: 1, metadata: { name: CLIENT } });
  client.addContainer({
    name: CLIENT,
    image: IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['bash', '-c', 'sleep infinity & trap "exit 0" TERM; wait'],
    envVariables: {
      KAFKA_HEAP_OPTS: { value: '-Xmx96m' },
      KAFKA_JVM_PERFORMANCE_OPTS: {
        value: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=/opt/kafka/kafka.jsa',
      },
      LOG_DIR: { value: '/tmp' },
    },
    resources: { cpu: { request: Cpu.millis(50) }, memory: { request: Size.mebibytes(256), limit: Size.gibibytes(1) } },
    securityContext: { user: 1000, group: 1000, ensureNonRoot: true, readOnlyRootFilesystem: false },
  });
  writes.grantProduce(client);
  for (const topic of reads) {
    topic.grantConsume(client, { group: CLIENT });
  }
  // Settings of the pod security level `restricted` that cdk8s-plus can't express.
  ApiObject.of(client).addJsonPatch(
    JsonPatch.add('/spec/template/spec/securityContext/seccompProfile', { type: 'RuntimeDefault' }),
    JsonPatch.add('/spec/template/spec/containers/0/securityContext/capabilities', { drop: ['ALL'] }),
  );
}
