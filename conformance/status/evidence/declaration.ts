// Small programs with one system each.
import { App, Chart, Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { CLOUDNATIVE_PG_VERSION } from '../../harness/artifacts';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { storeIn } from '../../harness/object-store';
import { OPERATOR_NAMESPACE } from '../../systems/postgresql/cloudnative-pg/declaration';
import { POSTGRES, VALKEY } from '../declaration';
import {
  CloudNativePg,
  Failure,
  Platform,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyVersion,
} from 'cdk8s-data';

export const LIMIT_MEBIBYTES = 384;
const resources = { cpu: { request: Cpu.millis(50) }, memory: { limit: Size.mebibytes(LIMIT_MEBIBYTES) } };

function chartIn(namespace: string): Chart {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'shop', { namespace });
}

export function declarePostgres(namespace: string, variant?: 'with backups' | 'on its operator'): KubeObject[] {
  const chart = chartIn(namespace);
  const operator = { version: CLOUDNATIVE_PG_VERSION, namespaceName: OPERATOR_NAMESPACE, watches: [namespace] };
  PostgresCluster.development(chart, POSTGRES, {
    version: PostgresVersion.V17,
    resources,
    backup: variant === 'with backups' ? { store: storeIn(namespace) } : undefined,
    operator: variant === 'on its operator' ? CloudNativePg.existing(operator) : undefined,
  }).addDatabase('orders');
  return chart.toJson();
}

export function declareValkey(namespace: string, variant?: 'replicated'): KubeObject[] {
  const chart = chartIn(namespace);
  ValkeyCluster.development(chart, VALKEY, {
    version: ValkeyVersion.V8,
    resources,
    ...(variant && { replicas: 3, guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: false } }),
  });
  return chart.toJson();
}
