// The declarations for the experiments. They use only the public API of the library.
import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Cpu, Secret } from 'cdk8s-plus-27';
import { addPooledClients } from './pooled-clients';
import { CLOUDNATIVE_PG_VERSION } from '../../../harness/artifacts';
import { ZONES } from '../../../harness/cluster/zones';
import { KubeObject } from '../../../harness/kubernetes/api';
import { declareSized, MemberSize } from '../../../harness/member-size';
import { storeIn, StoreOptions } from '../../../harness/object-store';
import { addClient, addWitness } from '../witness';
import {
  CloudNativePg,
  DataStorage,
  EgressOptions,
  Failure,
  Metrics,
  Platform,
  PostgresCluster,
  PostgresExternalAccess,
  PostgresPoolMode,
  PostgresVersion,
  Risk,
  Rule,
} from 'cdk8s-data';

/** Not the namespace of the releases, so that the suites show that it can be changed. */
export const OPERATOR_NAMESPACE = 'database-operators';
export const CLUSTER = 'shop',
  RESTORED = 'restored',
  DATABASE = 'orders';
/** Clients with the right to read, with rights in another database only, and of the restored cluster. */
export const READER = 'report',
  STRANGER = 'stranger',
  INSPECTOR = 'inspector';
export const INTERN = 'intern';
/** A user, and its own Secret. */
export const AUDITOR = 'auditor';
export const RECOVERY_POINT_SECONDS = 90;
const ITEMS = ['CREATE TABLE items (name text, place vector(2))', "INSERT INTO items VALUES ('cup', '[3,4]')"];
const NOTES = { extensions: ['pg_stat_statements'], locale: 'C' };

export interface Declaration {
  readonly namespace: string;
  /** Default: 17. */
  readonly version?: PostgresVersion;
  readonly backup?: boolean;
  readonly store?: StoreOptions;
  /** Whether the cluster has a pooler, metrics, a second database and more clients. */
  readonly complete?: boolean;
  /** Whether it has the pooler of these. */
  readonly pooled?: boolean;
  /** Whether the pooler is in transaction mode, and has busy clients and two migrations. */
  readonly transactions?: boolean;
  /** Whether it has the metrics of these. */
  readonly watched?: boolean;
  /** Whether the reader was removed from the program. */
  readonly revoked?: boolean;
  /** The access of a further user without a workload. */
  readonly intern?: 'owner and creator' | 'data';
  /** The grant of a user with its own Secret. */
  readonly auditor?: 'allowReadWrite' | 'allowRead';
  /** Whether the cluster has one instance, and a client without a script in place of the witness. */
  readonly single?: boolean;
  /**
   * The paths in the store of the backups, and of those from which the cluster starts. Default: the root, and no
   * restore.
   */
  readonly paths?: { readonly backup: string; readonly restore: string | undefined };
  /** Default: 512. */
  readonly mebibytes?: number;
  /** The size in place of the small one of the experiments. */
  readonly size?: MemberSize;
  /** Further workloads with write access, by name. */
  readonly writers?: readonly string[];
  readonly config?: Record<string, string>;
  readonly poolerConfig?: Record<string, string>;
  readonly egress?: EgressOptions;
  readonly walVolume?: boolean;
  /** Whether the storage has `retain: false`. */
  readonly disposable?: boolean;
  /** Whether clients can connect to `EXTERNAL`, also as the superuser. */
  readonly exposed?: boolean;
}

export const COMPLETE: Declaration = {
  namespace: 'cnpg',
  version: PostgresVersion.V18,
  backup: true,
  complete: true,
  intern: 'owner and creator',
};
export const REDUCED: Declaration = { ...COMPLETE, intern: 'data' };
export const REVOKED: Declaration = { ...REDUCED, revoked: true };
export const ENLARGED: Declaration = { ...REVOKED, mebibytes: 640 };
export const DENIED: Declaration = { namespace: 'cnpg-denied', backup: true, complete: true, egress: {} };
export const PRICED: Declaration = { namespace: 'cnpg-priced', backup: true, complete: true };
export const HANGING: Declaration = { namespace: 'cnpg-hangs', pooled: true, watched: true };
export const POOLED: Declaration = {
  namespace: 'cnpg-pooler',
  single: true,
  backup: true,
  pooled: true,
  watched: true,
  transactions: true,
  config: { max_connections: '50' },
};
/** PgBouncer's own default, for the control. */
export const OVERSIZED: Declaration = { ...POOLED, poolerConfig: { default_pool_size: '20' } };
export const CROWDED: Declaration = { namespace: 'cnpg-crowded' };
export const ASYNCHRONOUS: Declaration = { namespace: 'cnpg-asynchronous', backup: true };
/** The declaration of 622ad5b.k8s.yaml.gz, which that release has synthesized. */
export const RELEASED: Declaration = { namespace: 'cnpg-released', backup: true, store: { plaintext: true } };
export const LOST: Declaration = { namespace: 'cnpg-lost', backup: true, single: true };
export const RECOVERED: Declaration = { ...LOST, paths: { backup: 'recovered', restore: undefined } };
export const LATE_BACKUP: Declaration = { namespace: 'cnpg-late-backup', single: true };
export const RETAINED: Declaration = { namespace: 'cnpg-retained' };
export const RETAINED_SINGLE: Declaration = { namespace: 'cnpg-retained-single', single: true };
export const DISPOSABLE: Declaration = { ...RETAINED_SINGLE, disposable: true };
export const PLAIN: Declaration = { namespace: 'cnpg-options' };
export const WITH_WAL_VOLUME: Declaration = { ...PLAIN, walVolume: true };
export const EXPOSED: Declaration = { ...WITH_WAL_VOLUME, exposed: true };

export const EXTERNAL = { host: 'db.example.com', nodePort: 30032 };

export const SINGLE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };

export function common({ namespace, version = PostgresVersion.V17, mebibytes = 512, config, egress }: Declaration) {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', egress }).applyTo(app);
  const props = {
    version,
    storage: DataStorage.persistent(Size.gibibytes(2)),
    resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(mebibytes) } },
    // Backups and new standbys wait for a checkpoint, which is otherwise spread over minutes.
    config: { checkpoint_completion_target: '0', ...config },
    operator: CloudNativePg.existing({
      version: CLOUDNATIVE_PG_VERSION,
      namespaceName: OPERATOR_NAMESPACE,
      watches: [namespace],
    }),
  };
  return { chart: new Chart(app, 'postgresql', { namespace }), props };
}

/** Returns three instances in three zones, with the witness. */
export function declare(d: Declaration): KubeObject[] {
  const { chart, props } = common(d);
  const db = declareSized(
    PostgresCluster,
    { chart, id: CLUSTER, size: d.size },
    {
      ...props,
      replicas: 3,
      guarantees: {
        survives: Failure.ZONE,
        ...(d.backup && { recoveryPoint: Duration.seconds(RECOVERY_POINT_SECONDS) }),
      },
      ...(d.single && SINGLE),
      ...(d.backup && { backup: { store: storeIn(d.namespace, d.paths?.backup, d.store) } }),
      ...(d.store?.plaintext && {
        acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the old release has no TLS')],
      }),
      ...(d.paths && { restore: { store: storeIn(d.namespace, d.paths.restore), clusterName: CLUSTER } }),
      ...(d.disposable && {
        storage: DataStorage.persistent(Size.gibibytes(2), { retain: false }),
        acceptedRisks: [Risk.accept(Rule.STORAGE_DURABLE, 'the experiment deletes the data')],
      }),
      ...(d.walVolume && { walStorage: DataStorage.persistent(Size.gibibytes(1)) }),
      ...(d.exposed && {
        externalAccess: PostgresExternalAccess.nodePort(EXTERNAL),
        superuserLogin: {},
        acceptedRisks: [
          Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'only the test reaches the nodes').limitedTo('superuserLogin'),
        ],
      }),
      pooler:
        d.complete || d.pooled
          ? { replicas: 2, config: d.poolerConfig, ...(d.transactions && { mode: PostgresPoolMode.TRANSACTION }) }
          : undefined,
      metrics: d.complete || d.watched ? Metrics.ofSystem() : undefined,
    },
  );
  const orders = db.addDatabase(DATABASE, d.complete ? { extensions: ['vector'], initSql: ITEMS } : {});
  if (d.single) {
    orders.grantReadWrite(addClient(chart, INSPECTOR));
  } else {
    addWitness(chart, orders);
  }
  if (d.transactions) addPooledClients(chart, orders);
  for (const name of d.writers ?? []) {
    orders.grantReadWrite(addClient(chart, name));
  }
  if (d.complete) {
    db.addDatabase('notes', NOTES).grantReadWrite(addClient(chart, STRANGER));
  }
  if (d.complete && !d.revoked) {
    orders.grantRead(addClient(chart, READER));
  }
  if (d.intern === 'data') {
    orders.allowReadWriteData(db.addUser(INTERN));
  }
  if (d.intern === 'owner and creator') {
    orders.allowReadWrite(db.addUser(INTERN, { createsDatabases: true }));
  }
  if (d.auditor) {
    orders[d.auditor](db.addUser(AUDITOR, { passwordSecret: Secret.fromSecretName(chart, AUDITOR, AUDITOR) }));
  }
  return Testing.synth(chart);
}

/** Returns a second cluster with one instance, which starts from the backups of the first. */
export function declareRestored(d: Declaration, before: string): KubeObject[] {
  const { chart, props } = common(d);
  const db = new PostgresCluster(chart, RESTORED, {
    ...props,
    ...SINGLE,
    restore: { store: storeIn(d.namespace), clusterName: CLUSTER, before },
  });
  db.addDatabase(DATABASE).grantReadWrite(addClient(chart, INSPECTOR));
  return Testing.synth(chart);
}
