// The declarations with volume snapshots.
import { Size, Testing } from 'cdk8s';
import { CLUSTER, common, DATABASE, Declaration, INSPECTOR, SINGLE } from './declaration';
import { CSI_CLASS } from '../../../harness/cluster/csi';
import { KubeObject } from '../../../harness/kubernetes/api';
import { storeIn } from '../../../harness/object-store';
import { addClient } from '../witness';
import { DataStorage, Metrics, PostgresCluster, PostgresRestoreOptions } from 'cdk8s-data';

export const SNAPSHOTS: Declaration = { namespace: 'cnpg-snapshots', backup: true, single: true };

const VOLUMES = {
  storage: DataStorage.persistent(Size.gibibytes(2), { storageClass: CSI_CLASS }),
  walStorage: DataStorage.persistent(Size.gibibytes(1)),
};

/** Returns one instance with a WAL volume, which takes a snapshot each minute. */
export function declareWithSnapshots(): KubeObject[] {
  const { chart, props } = common(SNAPSHOTS);
  const db = new PostgresCluster(chart, CLUSTER, {
    ...props,
    ...SINGLE,
    ...VOLUMES,
    backup: { store: storeIn(SNAPSHOTS.namespace), snapshots: { className: CSI_CLASS, schedule: '* * * * *' } },
    metrics: Metrics.ofSystem(),
  });
  db.addDatabase(DATABASE).grantReadWrite(addClient(chart, INSPECTOR));
  return Testing.synth(chart);
}

/** Returns a cluster that starts from a snapshot, with the client `<name>-client`. */
export function declareFromSnapshot(name: string, restore: Partial<PostgresRestoreOptions>): KubeObject[] {
  const { chart, props } = common(SNAPSHOTS);
  const db = new PostgresCluster(chart, name, {
    ...props,
    ...SINGLE,
    ...VOLUMES,
    restore: { store: storeIn(SNAPSHOTS.namespace), clusterName: CLUSTER, ...restore },
  });
  db.addDatabase(DATABASE).grantReadWrite(addClient(chart, `${name}-client`));
  return Testing.synth(chart);
}
