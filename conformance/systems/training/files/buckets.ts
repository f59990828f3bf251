// Trainers that only know local files, with buckets as their stores.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Duration, Size } from 'cdk8s';
import { FilesWorld } from './experiments';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { installObjectStore, storeIn } from '../../../harness/object-store';
import { Figures, secondsSince } from '../../../harness/record';
import { PLAIN_PYTORCH_IMAGE } from '../../../images/plain-pytorch/recipe';
import { Checkpoints, Jax, Platform, Risk, Rule, TrainingFiles, TrainingJob, TrainingJobProps } from 'cdk8s-data';

export const STORE_NAMESPACE = 'files-buckets';
const NUMBERS = [1, 2, 4];
const STARTED = /^starts at step (\d+)/m;

/** The content of a wheel, so that pip needs no index. */
const PACKAGE = {
  'wheel/doubling.py': 'def double(number):\n    return 2 * number\n',
  'wheel/doubling-1.0.dist-info/METADATA': 'Metadata-Version: 2.1\nName: doubling\nVersion: 1.0\n',
  'wheel/doubling-1.0.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
  'wheel/doubling-1.0.dist-info/RECORD': '',
};

function declare(namespace: string, id: string, props: Partial<TrainingJobProps>): KubeObject[] {
  const chart = new Chart(new App(), 'training', { namespace });
  new TrainingJob(chart, id, {
    run: 'r1',
    image: PLAIN_PYTORCH_IMAGE,
    files: [TrainingFiles.fromTexts({ ...PACKAGE, 'train.py': readFileSync(join(__dirname, 'trainer.py'), 'utf8') })],
    resources: { memory: { limit: Size.mebibytes(256) } },
    platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
    ...props,
  });
  return chart.toJson() as KubeObject[];
}

function declareSum(namespace: string, steps: number, props: Partial<TrainingJobProps> = {}): KubeObject[] {
  const store = storeIn(STORE_NAMESPACE);
  return declare(namespace, 'sum', {
    setup: 'cd wheel\npython -m zipfile -c doubling-1.0-py3-none-any.whl *\npip install --no-index *.whl',
    command: ['python', 'train.py', `--steps=${steps}`],
    args: ['--data=$(DATA_NUMBERS)', '--checkpoints=$(CHECKPOINT_DIR)', '--output=$(OUTPUT_DIR)'],
    data: [{ name: 'numbers', store, folder: 'numbers' }],
    checkpoints: Checkpoints.store(store, { every: Duration.seconds(7), takes: Duration.seconds(2) }),
    output: store,
    localCopy: true,
    ...props,
  });
}

const firstRun = (namespace: string) => declareSum(namespace, 1000);
const secondRun = () =>
  declareSum(STORE_NAMESPACE, 1, { run: 'r2', continues: 'r1', resources: { memory: { limit: Size.mebibytes(512) } } });

/** Each node takes the address of the bucket for a path, and also writes to its working directory. */
const twoNodes = () =>
  declare(STORE_NAMESPACE, 'pair', {
    framework: Jax.distributed({ nodes: 2 }),
    command: ['sh', '-ec', 'mkdir -p "$OUTPUT_DIR"; echo part > "$OUTPUT_DIR/$JAX_PROCESS_ID"; echo log > node.log'],
    output: storeIn(STORE_NAMESPACE),
    acceptedRisks: [Rule.GANG_ALL_OR_NOTHING, Rule.CHECKPOINT_DURABLE].map((rule) => Risk.accept(rule, 'it is short')),
  });

const withoutStore = (namespace: string) => declare(namespace, 'lost', { command: ['sh', '-c', 'echo 1 > model.pt'] });

export function declaredWithBuckets(): KubeObject[] {
  return [...firstRun(STORE_NAMESPACE), ...secondRun(), ...twoNodes(), ...withoutStore(STORE_NAMESPACE)];
}

/** Installs the store with the data, and returns the folder of its bucket. */
export async function installData(cluster: LocalCluster, world: FilesWorld): Promise<string> {
  await world.sync([]);
  const bucket = await installObjectStore(cluster, world.namespace);
  mkdirSync(join(bucket, 'numbers'));
  for (const number of NUMBERS) writeFileSync(join(bucket, 'numbers', String(number)), String(number));
  return bucket;
}

/** Evicts the first run when it has stored a checkpoint. */
export async function evictFirstRun(cluster: LocalCluster, world: FilesWorld): Promise<Figures> {
  await world.sync(firstRun(world.namespace));
  const { pod } = await world.logged(/^stored the checkpoints/m);
  await world.forgetPods();
  await cluster.api.evict(pod);
  const evicted = Date.now();
  const begun = Number((await world.logged(STARTED)).value);
  expected(begun > 0, 'the run began again at step 0');
  return { resumed: secondsSince(evicted), begun };
}

/** Applies the second run beside the first one, which is pruned only later. */
export async function continueFirstRun(world: FilesWorld, bucket: string): Promise<Figures> {
  await world.logged(/^stored the checkpoints/m);
  await world.forgetPods();
  await world.sync([...firstRun(world.namespace), ...secondRun()]);
  await world.logged(/^waiting, because the pod sum-r1-/m, 'start');
  await world.sync(secondRun());
  const begun = Number((await world.logged(STARTED)).value);
  expected(begun > 1, `the second run began at step ${begun}, although the first had stored two checkpoints`);
  await world.ended('Complete');
  const model = readFileSync(join(bucket, 'sum/r2/model'), 'utf8');
  const right = `${begun + 1} ${(begun + 1) * 2 * NUMBERS.reduce((sum, number) => sum + number)}`;
  expected(model === right, `got the model ${model}, expected ${right}`);
  const results = readdirSync(join(bucket, 'sum/r2/workdir'), { recursive: true }).join();
  expected(results === 'out,out/report', `got ${results} from the working directory, expected only the report`);
  const checkpoints = readdirSync(join(bucket, 'sum/r1'));
  expected(checkpoints.length === 1, `got the checkpoints ${checkpoints}, expected only the last one`);
  return { begun };
}

/** Applies the first run in another namespace, with the same bucket. */
export async function claimFromOtherNamespace(cluster: LocalCluster, other: FilesWorld): Promise<Figures> {
  const secrets = await cluster.api.list({ apiVersion: 'v1', kind: 'Secret', namespace: STORE_NAMESPACE });
  const copies = secrets.map(({ data, metadata: { name } }) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: other.namespace },
    data,
  }));
  await other.sync([...copies, ...firstRun(other.namespace)]);
  await other.logged(new RegExp(`belongs to training.${STORE_NAMESPACE}.sum`), 'start');
  return { refused: 1 };
}

export async function storeFromTwoNodes(world: FilesWorld, bucket: string): Promise<Figures> {
  await world.sync(twoNodes());
  await world.ended('Complete');
  const files = [0, 1].flatMap((index) => [String(index), `workdir/pair-r1-node-${index}/node.log`]);
  const missing = files.filter((file) => !existsSync(join(bucket, 'pair/r1', file)));
  expected(missing.length === 0, `the bucket lacks ${missing}`);
  return { files: files.length };
}

export async function failWithoutStore(world: FilesWorld): Promise<Figures> {
  await world.sync(withoutStore(world.namespace));
  await world.logged(/are lost with the pod.*\nmodel\.pt/);
  await world.ended('Failed');
  return { refused: 1 };
}
