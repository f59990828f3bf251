// One program for two sites. Each is a namespace with its own store, and has one instance and a witness.
import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { CLOUDNATIVE_PG_VERSION } from '../../../../harness/artifacts';
import { ZONES } from '../../../../harness/cluster/zones';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { storeIn } from '../../../../harness/object-store';
import { addWitness } from '../../witness';
import { CLUSTER, DATABASE, OPERATOR_NAMESPACE } from '../declaration';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  Metrics,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresPrimary,
  PostgresSite,
  PostgresSites,
  PostgresVersion,
} from 'cdk8s-data';

/** The names of the sites, and of their namespaces. */
export const EAST = 'east',
  WEST = 'west';
/** The smallest that the library accepts. */
export const RECOVERY_POINT_SECONDS = 60;
/** The Secret with the CA of the other site's store. */
export const OTHER_CA = 's3-other-ca';

export interface Program {
  readonly primary: PostgresPrimary;
  /** The paths in the stores, by site. Default: the root. */
  readonly paths?: Readonly<Record<string, string>>;
  /** Databases besides that of the witness. */
  readonly databases?: readonly string[];
}

function declareAt(
  namespace: string,
  store: ObjectStore,
  site?: PostgresSite,
  databases: readonly string[] = [],
): Chart {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'postgresql', { namespace });
  const db = new PostgresCluster(chart, CLUSTER, {
    version: PostgresVersion.V17,
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(2)),
    resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(512) } },
    guarantees: {
      survives: Failure.NONE,
      servesDuringMaintenance: false,
      recoveryPoint: Duration.seconds(RECOVERY_POINT_SECONDS),
    },
    // Backups wait for a checkpoint, which is otherwise spread over minutes.
    config: { checkpoint_completion_target: '0' },
    operator: CloudNativePg.existing({
      version: CLOUDNATIVE_PG_VERSION,
      namespaceName: OPERATOR_NAMESPACE,
      watches: [namespace],
    }),
    backup: { store },
    metrics: Metrics.ofSystem(),
    site,
  });
  addWitness(chart, db.addDatabase(DATABASE), 1);
  for (const name of databases) {
    db.addDatabase(name, { initSql: ['CREATE TABLE items (name text)'] });
  }
  return chart;
}

/** Returns the cluster of the first site before it has a second one. */
export function declareSingle(): KubeObject[] {
  return Testing.synth(declareAt(EAST, storeIn(EAST)));
}

/** Returns the objects of each site. */
export function declarePair({ primary, paths = {}, databases }: Program): Record<string, KubeObject[]> {
  const names = [EAST, WEST];
  const sites = new PostgresSites({
    sites: names.map((name) => ({
      name,
      store: storeIn(name, paths[name]),
      remoteAccess: storeIn(name, paths[name], { caSecretName: OTHER_CA }),
    })),
    primary,
  });
  const charts = names.map((name) => sites.site(name)).map((site) => declareAt(site.name, site.store, site, databases));
  return Object.fromEntries(charts.map((chart) => [chart.namespace, Testing.synth(chart)]));
}
