// A Kafka cluster, an object store, and a processor with the program of an example. A client writes orders, and follows
// the topics with the output.
import * as fs from 'fs';
import * as path from 'path';
import {
  CLIENT,
  CLUSTER,
  declare,
  EverydayDeclaration,
  LAKE,
  LARGE_ORDERS,
  NAMESPACE,
  ORDERS,
  REJECTED,
  TOTALS,
} from './declaration';
import { faultsOf, Order, PRINT_ORDERS, wrongTotals } from './orders';
import { runName } from '../../../../src/systems/flink/identity';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { installObjectStore } from '../../../harness/object-store';
import { PATIENCE_SECONDS, Processor } from '../processor';

/** A time limit until the output of an order is committed, which includes the interval at which files are closed. */
const COMMIT_SECONDS = 90;
/** The file in the client's pod with the committed records of both topics. */
const RECORDS = '/tmp/records';
const CLAIM: KubeObject = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: REJECTED, namespace: NAMESPACE },
  spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
};

/** An output of a program, and the amounts of the orders that belong into it. */
interface Output {
  readonly name: string;
  readonly orders: Order[];
  readonly belongs: (amount: number) => boolean;
}

export class EverydayWorld extends Processor {
  private objects: KubeObject[] = [];
  /** The folder with the objects of the bucket `lake`. */
  private lake?: string;

  public constructor(
    cluster: LocalCluster,
    private declaration: EverydayDeclaration,
  ) {
    super(cluster, declaration.processor, NAMESPACE);
  }

  protected get run(): string | undefined {
    return runName(this.declaration);
  }

  /** Applies all objects at once, and deletes the Jobs that are no longer declared. */
  public async apply(declaration = this.declaration): Promise<void> {
    this.declaration = declaration;
    await this.api.applyAll([namespaceOf(NAMESPACE), CLAIM]);
    this.lake ??= await this.installLake();
    const before = this.objects;
    this.objects = declare(declaration);
    await this.api.applyAll(this.objects);
    const declared = this.objects.filter(({ kind }) => kind === 'Job').map(({ metadata }) => metadata.name);
    for (const job of before.filter(({ kind, metadata }) => kind === 'Job' && !declared.includes(metadata.name))) {
      await this.api.delete(job);
    }
  }

  /** Deletes the leaders and workers. Kafka and the client remain for the next program. */
  public async removeProcessor(): Promise<void> {
    const workloads = this.objects.filter(
      ({ kind, metadata }) => ['Job', 'Deployment'].includes(kind) && metadata.name.startsWith(`${this.name}-`),
    );
    for (const workload of workloads) {
      await this.api.delete(workload);
    }
  }

  /**
   * Starts the producer and the consumer, unless they run. Kafka must already have the topics and the client's
   * permissions.
   */
  public async startClient(): Promise<void> {
    const connect = `--bootstrap-server ${CLUSTER}.${NAMESPACE}.svc:9092 --command-config /etc/kafka/${CLUSTER}/config/client.properties`;
    const consume = `--include '${LARGE_ORDERS}|${TOTALS}' --group ${CLIENT} --from-beginning --isolation-level read_committed`;
    await this.inClient(`[ ! -e ${RECORDS} ] || exit 0
      /opt/kafka/bin/kafka-console-consumer.sh ${connect} ${consume} >${RECORDS} 2>/tmp/consumer.log </dev/null &
      (${PRINT_ORDERS} | /opt/kafka/bin/kafka-console-producer.sh ${connect} --topic ${ORDERS}) >/tmp/producer.log 2>&1 </dev/null &`);
  }

  /** Returns the committed records of the program's topic. */
  public async records(): Promise<Order[]> {
    const all = parsed(await this.inClient(`cat ${RECORDS}`));
    return all.filter(({ total }) => (total !== undefined) === (this.name === 'totals'));
  }

  /**
   * Waits until the program has committed orders that the client wrote after this call, and checks both outputs up to
   * these.
   */
  public async exactlyOnce(): Promise<{ readonly records: number }> {
    const newest = async () => (await this.records()).reduce((most, { id }) => Math.max(most, id), 0);
    const before = await newest();
    await this.goesOn();
    const last = await this.until('new orders are in the topic', async () => {
      const now = await newest();
      return now > before + 100 ? now : undefined;
    });
    const end = Date.now() + COMMIT_SECONDS * 1000;
    const faults = await this.until('the outputs are complete', async () => {
      const found = await this.faults(last);
      return found.length === 0 || Date.now() > end ? found : undefined;
    });
    if (faults.length > 0) {
      throw new Broken(`among ${last} orders: got ${faults.join('; ')}, expected each once`);
    }
    return { records: last };
  }

  private async faults(last: number): Promise<string[]> {
    const outputs = await this.outputs();
    const faults = outputs.flatMap(({ name, orders, belongs }) => {
      const { twice, missing } = faultsOf(orders, last, belongs);
      return twice + missing > 0 ? [`${twice} twice and ${missing} missing in ${name}`] : [];
    });
    const wrong = this.name === 'totals' ? wrongTotals(outputs[0].orders, last) : 0;
    return wrong > 0 ? [...faults, `${wrong} wrong totals`] : faults;
  }

  private async outputs(): Promise<Output[]> {
    const orders = await this.records();
    if (this.name === 'archive') {
      const inBucket = committedIn(path.join(this.lake!, ORDERS));
      return [
        { name: 'the topic', orders, belongs: (amount) => amount >= 100 },
        { name: 'the bucket', orders: inBucket, belongs: () => true },
      ];
    }
    const volume = volumeFolder(
      this.cluster.parts.folder,
      (await this.api.get('v1', 'PersistentVolumeClaim', REJECTED, NAMESPACE))!,
    );
    return [
      { name: 'the topic', orders, belongs: () => true },
      { name: 'the volume', orders: committedIn(volume), belongs: (amount) => amount === 0 },
    ];
  }

  private async installLake(): Promise<string> {
    const lake = path.join(await installObjectStore(this.cluster, NAMESPACE), '..', LAKE);
    fs.mkdirSync(lake, { recursive: true });
    fs.chmodSync(lake, 0o777); // the store runs as another user
    return lake;
  }

  private async inClient(script: string): Promise<string> {
    const isClient = (pod: KubeObject) => pod.metadata.name.startsWith(`${CLIENT}-`) && isReady(pod);
    const pods = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE };
    const client = await this.until('the client is Ready', async () => (await this.api.list(pods)).find(isClient));
    return (await this.api.exec(NAMESPACE, client.metadata.name, CLIENT, ['bash', '-c', script], PATIENCE_SECONDS)).out;
  }
}

/** Returns the orders in all finished files below a folder. Unfinished ones have other names. */
function committedIn(folder: string): Order[] {
  const files = fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return files
    .filter((file) => path.basename(file).startsWith('part-'))
    .flatMap((file) => parsed(fs.readFileSync(path.join(folder, file), 'utf8')));
}

/** The last line may be incomplete. */
function parsed(lines: string): Order[] {
  return lines
    .split('\n')
    .filter((line) => /^\{.*\}$/.test(line))
    .map((line) => JSON.parse(line));
}
