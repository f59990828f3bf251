// A program with Valkey and PostgreSQL, and the mistakes of a first install.
import { App, Chart, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { ZONES } from '../harness/cluster/zones';
import { KubeObject } from '../harness/kubernetes/api';
import {
  DataStorage,
  Failure,
  Platform,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyVersion,
} from 'cdk8s-data';

export const VALKEY = 'sessions';
export const POSTGRES = 'db';

export interface Mistake {
  readonly zones?: string[];
  readonly storageClass?: string;
}

/** The claims are not retained, so a careless deletion of a StatefulSet would delete them. */
export function declare(namespace: string, { zones = ZONES, storageClass = 'local' }: Mistake = {}): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones, storageClass, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace });
  const storage = DataStorage.persistent(Size.gibibytes(1), { retain: false });
  const resources = { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(256) } };
  new ValkeyCluster(chart, VALKEY, {
    version: ValkeyVersion.V8,
    replicas: 3,
    storage,
    resources,
    guarantees: { survives: Failure.ZONE },
  });
  new PostgresCluster(chart, POSTGRES, {
    version: PostgresVersion.V17,
    replicas: 1,
    storage,
    resources: { ...resources, memory: { limit: Size.mebibytes(512) } },
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false },
  });
  return chart.toJson();
}
