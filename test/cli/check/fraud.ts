import { App, Chart, Testing } from 'cdk8s';
import {
  Failure,
  FlinkApplication,
  FlinkOperator,
  FlinkStateBackend,
  FlinkVersion,
  Metrics,
  ObjectStore,
  Platform,
  Risk,
  Rule,
  Savepoint,
  Sink,
  Source,
  StreamProcessor,
} from '../../../src';

export interface Fraud {
  readonly id?: string;
  readonly processorName?: string;
  readonly image?: string;
  readonly upgrade?: Savepoint;
  readonly restoreFrom?: Savepoint;
  readonly maxParallelism?: number;
  readonly operator?: boolean;
  readonly stateless?: boolean;
  readonly config?: Record<string, string>;
  readonly bucket?: string;
  readonly metrics?: Metrics;
  readonly stateBackend?: FlinkStateBackend;
  /**
   * The savepoint from which the run starts. If it does not exist, the workers look for the last state.
   * @default - the leaders wait for the savepoint, as in manifests of 7a4735d
   */
  readonly recovers?: string;
}

/** Returns the manifests of a Flink program. */
export function synthesized(change: Fraud = {}): any[] {
  const {
    id = 'fraud',
    processorName,
    image = '1.0',
    upgrade,
    restoreFrom,
    maxParallelism,
    operator,
    stateless,
    bucket = 'shop-flink',
    stateBackend,
  } = change;
  const chart = new Chart(new App(), 'streams', { namespace: 'streams' });
  new StreamProcessor(chart, id, {
    processorName,
    application: FlinkApplication.jar({
      version: operator ? FlinkVersion.of('1.20.3') : FlinkVersion.V2_3_0,
      image: `registry.example.com/fraud:${image}`,
      jar: 'local:///opt/flink/usrlib/fraud.jar',
      entryClass: 'shop.Fraud',
      maxParallelism,
      stateBackend,
      config: change.config,
    }),
    parallelism: 2,
    platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
    ...(stateless
      ? { acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'a trial without state')] }
      : { state: ObjectStore.s3({ bucket, region: 'eu-central-1' }) }),
    ...(operator && { operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }) }),
    reads: [Source.external('sensors')],
    writes: [Sink.external('ledger')],
    guarantees: { survives: Failure.NONE },
    metrics: change.metrics,
    upgrade,
    restoreFrom,
  });
  return Testing.synth(chart);
}

/** Returns the same manifests, edited as `recovers` describes. */
export function fraud(change: Fraud = {}): any[] {
  const { id = 'fraud', restoreFrom, recovers } = change;
  const run = restoreFrom?.toRequest().name;
  return synthesized(change).map((object: any) => {
    if (object.metadata.name === `${id}-worker` && object.kind === 'Deployment') {
      return withArguments(object, recovers === undefined ? [] : argumentsOf(id, run === recovers ? run : undefined));
    }
    return recovers === undefined
      ? object
      : JSON.parse(JSON.stringify(object).split(`${id}-savepoint-${run}`).join(`${id}-savepoint-${recovers}`));
  });
}

/**
 * Returns the arguments of start-worker.sh: the location of the state, the run, and the ConfigMap that a worker creates
 * if it does not exist.
 */
function argumentsOf(id: string, savepoint: string | undefined): string[] {
  return [
    `s3://shop-flink/streams/${id}`,
    `/streams/${id}`,
    '0',
    id,
    `${id}-leader`,
    ...(savepoint === undefined ? [] : [`${id}-savepoint-${savepoint}`]),
  ];
}

function withArguments(workers: any, words: string[]): any {
  const [container] = workers.spec.template.spec.containers;
  container.command = [...container.command.slice(0, 2), ...words];
  return workers;
}
