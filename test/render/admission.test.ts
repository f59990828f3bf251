import { App, Chart, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import {
  Accelerator,
  DataStorage,
  Failure,
  Platform,
  TrainingJobProps,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyVersion,
} from '../../src';
import { declare, templatesOf, warningsOf } from '../workloads/training/declare';

const autopilot = () => Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34', autopilot: true });

function valkeyCpu(props: Partial<ValkeyClusterProps>): string[] {
  const app = new App(),
    chart = new Chart(app, 'data', { namespace: 'data' });
  new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, platform: autopilot(), ...props });
  app.synthYaml();
  const [{ resources }] = chart.toJson().find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  return [resources.requests.cpu, resources.limits.cpu];
}

function trainingWarnings(props: Partial<TrainingJobProps>): string {
  return warningsOf(() => App.of(declare({ platform: autopilot(), ...props })).synthYaml());
}

describe('on GKE Autopilot', () => {
  test('the main container requests what its sidecars leave of 500 millicores, also above its declared limit', () => {
    expect([valkeyCpu({}), valkeyCpu({ resources: { cpu: { limit: Cpu.millis(200) } } })]).toEqual([
      ['350m', '1'],
      ['350m', '350m'],
    ]);
  });

  test('a single pod has no anti-affinity, and keeps its request', () => {
    expect(valkeyCpu({ replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } })[0]).toBe(
      '250m',
    );
  });

  test('a cache with too large a disk gets a warning, unless it selects a compute class', () => {
    const storage = DataStorage.ephemeral(Size.gibibytes(8)),
      nodeSelector = { 'cloud.google.com/compute-class': 'Performance' };
    expect(warningsOf(() => valkeyCpu({ storage }))).toContain(
      'data/cache: ephemeral storage of server: the pods request 11 GiB, and the platform rejects more than 10 GiB',
    );
    expect(warningsOf(() => valkeyCpu({ storage, maxConnections: 1000, pods: { nodeSelector } }))).toBe('');
  });

  test('a training without accelerators gets the largest disk that is admitted', () => {
    const [{ spec }] = templatesOf(declare({ platform: autopilot() }));
    expect([spec.containers[0].resources.requests['ephemeral-storage'], trainingWarnings({})]).toEqual(['10Gi', '']);
  });

  test('GPUs need a model', () => {
    expect(trainingWarnings({ accelerators: Accelerator.nvidia({ perWorker: 1 }) })).toContain(
      'rejects pods that request nvidia.com/gpu without its model',
    );
    expect(trainingWarnings({ accelerators: Accelerator.nvidia({ perWorker: 1, model: 'nvidia-l4' }) })).toBe('');
  });
});
