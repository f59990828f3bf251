// The program of examples/airflow, with the operator and the store of the test cluster.
import { App, Chart, Testing } from 'cdk8s';
import { Airflow } from '../../../../examples/airflow/airflow';
import { CLOUDNATIVE_PG_VERSION } from '../../../harness/artifacts';
import { ZONES } from '../../../harness/cluster/zones';
import { KubeObject } from '../../../harness/kubernetes/api';
import { storeIn } from '../../../harness/object-store';
import { AIRFLOW_VERSIONS } from '../../../images/airflow/recipe';
import { OPERATOR_NAMESPACE } from '../cloudnative-pg/declaration';
import { CloudNativePg, GeneratedSecret, Platform, RandomValue } from 'cdk8s-data';

export const NAMESPACE = 'airflow';
/** It outlasts the namespace of Airflow. */
export const STORE_NAMESPACE = 'airflow-store';

export interface Release {
  readonly version: string;
  readonly isRestored?: boolean;
}

export const FIRST: Release = { version: AIRFLOW_VERSIONS[0] };
export const UPGRADED: Release = { version: AIRFLOW_VERSIONS[1] };
export const RESTORED: Release = { ...UPGRADED, isRestored: true };

export function declare({ version, isRestored }: Release): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const operator = { version: CLOUDNATIVE_PG_VERSION, namespaceName: OPERATOR_NAMESPACE, watches: [NAMESPACE] };
  const store = storeIn(STORE_NAMESPACE);
  return Testing.synth(
    new Airflow(app, 'airflow', {
      version,
      operator: CloudNativePg.existing(operator),
      ...(isRestored ? { backups: storeIn(STORE_NAMESPACE, 'restored'), restoreFrom: store } : { backups: store }),
    }),
  );
}

export const SESSION_KEYS = 'session-keys';

/** Returns a Secret without a database. Its Job has the image of the library's scripts. */
export function declareSessionKeys(hasAllFormats: boolean): KubeObject[] {
  const chart = new Chart(new App(), 'keys', { namespace: STORE_NAMESPACE });
  const others = { b: RandomValue.base64(64), c: RandomValue.base64Url(1024), d: RandomValue.alphanumeric(50) };
  new GeneratedSecret(chart, SESSION_KEYS, {
    keys: { a: RandomValue.hex(32), ...(hasAllFormats && others) },
    encrypts: [],
  });
  return Testing.synth(chart);
}
