// A first program with PostgreSQL, Valkey and a client, and the mistakes of a first day.
import { App, Chart, Size } from 'cdk8s';
import { Cpu, Secret } from 'cdk8s-plus-27';
import { ZONES } from '../harness/cluster/zones';
import { KubeObject } from '../harness/kubernetes/api';
import { storeIn } from '../harness/object-store';
import { addClient } from '../systems/postgresql/witness';
import {
  Certificates,
  Failure,
  Platform,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyVersion,
} from 'cdk8s-data';

export const POSTGRES = 'db',
  VALKEY = 'sessions',
  CLIENT = 'web',
  PASSWORD_SECRET = 'web-password';

export interface Variant {
  /** With zones, Valkey has a pod in each. */
  readonly zones?: string[];
  readonly storageClass?: string;
  readonly hasPasswordSecret?: boolean;
  readonly initSql?: string;
  readonly issuer?: string;
  readonly hasBackups?: boolean;
  readonly withoutValkey?: boolean;
}

export function declare(namespace: string, variant: Variant = {}): KubeObject[] {
  const { zones = ZONES, storageClass, issuer } = variant;
  const app = new App();
  Platform.onPrem({ zones, storageClass, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace });
  const certificates = issuer === undefined ? undefined : Certificates.issuer({ name: issuer });
  const db = PostgresCluster.development(chart, POSTGRES, {
    version: PostgresVersion.V17,
    certificates,
    backup: variant.hasBackups ? { store: storeIn(namespace) } : undefined,
  });
  const orders = db.addDatabase('orders', { initSql: variant.initSql === undefined ? undefined : [variant.initSql] });
  const passwordSecret = variant.hasPasswordSecret
    ? Secret.fromSecretName(chart, 'password', PASSWORD_SECRET)
    : undefined;
  orders.grantReadWrite(addClient(chart, CLIENT), { user: db.addUser(CLIENT, { passwordSecret }) });
  // for docs/guide.md#connect-from-a-laptop; a program must read the names of these Secrets to get them
  orders.allowRead(db.addUser('alice'));
  void db.caSecretName;
  if (!variant.withoutValkey) {
    const sessions = ValkeyCluster.development(chart, VALKEY, {
      version: ValkeyVersion.V8,
      certificates,
      resources: { cpu: { request: Cpu.millis(50) }, memory: { limit: Size.mebibytes(256) } },
      ...(variant.zones && { replicas: 3, guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: false } }),
    });
    sessions.addUser('alice').allowRead('*');
    void sessions.caSecretName;
  }
  return chart.toJson();
}

/** cert-manager is a process in the test cluster. `preflight` looks for its Deployment, so this one stands for it. */
export function declareCertManager(namespace: string, replicas: number): KubeObject[] {
  const chart = new Chart(new App(), 'operators', { namespace });
  addClient(chart, 'cert-manager');
  return chart.toJson().map((deployment) => ({ ...deployment, spec: { ...deployment.spec, replicas } }));
}
