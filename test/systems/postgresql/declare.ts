import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresVersion,
} from '../../../src';

export const STORE = ObjectStore.s3({ bucket: 'shop-backups' });
export const OPERATED = {
  replicas: 3,
  guarantees: {},
  operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }),
};

/** One instance without an operator, in three zones, unless the props say otherwise. */
export function declare(props: Partial<PostgresClusterProps> = {}, zones = ['a', 'b', 'c']) {
  const app = new App();
  Platform.onPrem({ zones, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'c', { namespace: 'shop' });
  const db = new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    ...props,
  });
  const objects = (): any[] => Testing.synth(chart);
  const find = (kind: string, name = '') =>
    objects().find((object) => object.kind === kind && object.metadata.name.startsWith(name));
  const workload = (id: string, scope = chart) =>
    new Deployment(scope, id, { metadata: { name: id }, containers: [{ image: id }] });
  return { app, chart, db, objects, find, workload };
}

export function variables(container: any): Record<string, any> {
  return Object.fromEntries(container.env.map(({ name, value, valueFrom }: any) => [name, value ?? valueFrom]));
}

export function containerOf(workload: any): any {
  return (workload.spec.jobTemplate ?? workload).spec.template.spec.containers[0];
}
