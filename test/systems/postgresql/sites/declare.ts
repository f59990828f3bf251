import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import {
  CloudNativePg,
  DataStorage,
  Metrics,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresPrimary,
  PostgresSiteOptions,
  PostgresSites,
  PostgresVersion,
} from '../../../../src';

export const EAST = { name: 'east', store: ObjectStore.s3({ bucket: 'east-backups' }) };
export const WEST = { name: 'west', store: ObjectStore.s3({ bucket: 'west-backups' }) };

export function token(location = '0/5000028'): string {
  return Buffer.from(
    JSON.stringify({
      latestCheckpointTimelineID: '1',
      redoWalFile: '000000010000000000000005',
      databaseSystemIdentifier: '7588000000000000000',
      latestCheckpointREDOLocation: location,
      timeOfLatestCheckpoint: 'Sat Dec 26 14:00:00 2026',
      operatorVersion: '1.30.2',
    }),
  ).toString('base64');
}

/** Three instances with a database and a user, in an app of their own. */
export function cluster(
  props: Partial<PostgresClusterProps>,
  platform = Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' }),
) {
  const app = new App();
  platform.applyTo(app);
  const chart = new Chart(app, 'c', { namespace: 'shop' });
  const db = new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { recoveryPoint: Duration.minutes(2) },
    operator: CloudNativePg.existing({ version: '1.30.2' }),
    metrics: Metrics.ofSystem(),
    ...props,
  });
  const orders = db.addDatabase('orders', { extensions: ['pg_stat_statements'] });
  orders.allowReadWrite(db.addUser('web'));
  const objects = (): any[] => Testing.synth(chart);
  const find = (kind: string, name = '') =>
    objects().find((object) => object.kind === kind && object.metadata.name.startsWith(name));
  return { db, orders, objects, find };
}

interface Options {
  readonly sites?: PostgresSiteOptions[];
  readonly east?: Partial<PostgresClusterProps>;
  readonly west?: Partial<PostgresClusterProps>;
  readonly platform?: Platform;
}

export function pair(
  primary = PostgresPrimary.at('east'),
  { sites: list = [EAST, WEST], east, west, platform }: Options = {},
) {
  const sites = new PostgresSites({ sites: list, primary });
  return {
    east: cluster({ site: sites.site('east'), ...east }, platform),
    west: cluster({ site: sites.site('west'), ...west }, platform),
  };
}
