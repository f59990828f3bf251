import { App, Chart, Size, Testing } from 'cdk8s';
import { parse } from 'yaml';
import {
  BatchJob,
  BatchJobProps,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  Platform,
  SparkApplication,
  SparkOperator,
  SparkPythonOptions,
  SparkVersion,
  StreamProcessor,
  StreamProcessorProps,
} from '../../../src';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { at } from '../../../src/core/manifests/value';

export const EKS = { region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3' };
export const OPERATOR = SparkOperator.existing({ version: '2.5.2', watches: ['shop'] });
export const gibibytes = (amount: number) => ({ memory: { limit: Size.gibibytes(amount) } });

export function shop(platform = Platform.eks(EKS)): Chart {
  const app = new App();
  platform.applyTo(app);
  return new Chart(app, 'shop', { namespace: 'shop' });
}

export function python(options: Partial<SparkPythonOptions> = {}): SparkApplication {
  return SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image: 'registry.example.com/report:1',
    file: 'local:///app/report.py',
    ...options,
  });
}

export function report(props: Partial<BatchJobProps> = {}, chart = shop(), id = 'report'): BatchJob {
  return new BatchJob(chart, id, {
    ...(props.schedule === undefined && { run: 'r3' }),
    application: python(),
    executors: 2,
    ...props,
  });
}

export function sessions(props: Partial<StreamProcessorProps> = {}, chart = shop()): StreamProcessor {
  return new StreamProcessor(chart, 'sessions', {
    application: python(),
    parallelism: 2,
    state: ObjectStore.s3({ bucket: 'shop-spark' }),
    ...props,
  });
}

export function events(chart: Chart): KafkaCluster {
  return new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.NODE },
  });
}

/** Validates the chart of a job or processor, and returns its manifests. */
export function manifestsOf(work: BatchJob | StreamProcessor): KubeObject[] {
  const errors = work.node.validate();
  if (errors.length > 0) throw new Error(errors.join('\n'));
  return Testing.synth(Chart.of(work));
}

export function find(work: BatchJob | StreamProcessor, kind: string, name?: string) {
  return manifestsOf(work).find(
    (object) => object.kind === kind && (name ?? object.metadata.name) === object.metadata.name,
  ) as ReturnType<typeof at>;
}

/** Returns the pod of the driver without an operator, with its settings, its variables and the pod of its executors. */
export function driverOf(work: BatchJob | StreamProcessor) {
  const owner = manifestsOf(work).find(
    ({ kind, metadata }) => /Job|StatefulSet/.test(kind) && metadata.name?.endsWith('-driver'),
  );
  const pod = (at(owner, 'spec', 'jobTemplate') ?? owner).spec.template;
  const [container] = pod.spec.containers;
  const command: string[] = container.command;
  const settings = Object.fromEntries(
    command
      .map((word) => /^--conf=([^=]+)=(.*)$/s.exec(word))
      .flatMap((found) => (found ? [[found[1], found[2]]] : [])),
  );
  const variables: Record<string, string> = Object.fromEntries(
    container.env.map(({ name, value }: Record<string, string>) => [name, value]),
  );
  return { pod, container, command, settings, variables, executor: parse(variables.EXECUTOR_POD) };
}
