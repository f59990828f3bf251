import { App, Chart, Size, Testing } from 'cdk8s';
import {
  CassandraCluster,
  CassandraClusterProps,
  CassandraVersion,
  DataStorage,
  Failure,
  K8ssandraOperator,
  ObjectStore,
  Platform,
} from '../../../../src';

export const OPERATOR = K8ssandraOperator.existing({ version: '1.32.5', watches: ['shop'] });
export const STORE = ObjectStore.s3({ bucket: 'shop-backups' });
export const ZONES = ['zone-a', 'zone-b', 'zone-c'];
export const NO_GUARANTEES = { survives: Failure.NONE, servesDuringMaintenance: false };

/** Declares six members in three zones on the operator, unless the props say otherwise. */
export function declare(props: Partial<CassandraClusterProps> = {}, zones = ZONES) {
  const app = new App();
  Platform.onPrem({ zones, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'c', { namespace: 'shop' });
  const users = new CassandraCluster(chart, 'users', {
    version: CassandraVersion.V5_0_9,
    replicas: 6,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.ZONE },
    operator: OPERATOR,
    ...props,
  });
  const objects = () => Testing.synth(chart);
  const find = (kind: string, name = '') =>
    objects().find((object) => object.kind === kind && object.metadata.name.startsWith(name));
  return { chart, users, objects, find, spec: () => find('K8ssandraCluster').spec };
}
