// PostgreSQL at two sites on the real CloudNativePG. Two namespaces with two stores stand for two Kubernetes clusters.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Figures, recorder } from '../../../harness/record';
import { InstalledCloudNativePg } from '../cloudnative-pg/operator';
import { EAST, WEST } from '../cloudnative-pg/sites/declaration';
import * as experiments from '../cloudnative-pg/sites/experiments';

let cluster: LocalCluster;
let operator: InstalledCloudNativePg;
let pair: experiments.Pair;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  operator = new InstalledCloudNativePg(cluster.api);
  await operator.install([EAST, WEST]);
  pair = new experiments.Pair(cluster);
});

afterAll(async () => {
  await Promise.all(pair?.sites.map((site) => site.prometheus.stop().then(() => site.remove())) ?? []);
  await operator?.remove();
  cluster?.api.close();
});

const recordFigures = recorder('cloudnative-pg-sites', true);

function record(name: string, run: () => Promise<Figures>): Promise<void> {
  return recordFigures(name, () =>
    run().catch(async (error) => {
      for (const site of pair.sites) {
        process.stdout.write(`${await site.describe()}\n`);
      }
      throw error;
    }),
  );
}

describe('two sites', () => {
  test('begin with an installed cluster', () => record('second-site', () => experiments.addSecondSite(pair)));
  test('have no traffic between them', () => record('no-traffic', () => experiments.noTraffic(pair)));
  test('move the primary', () => record('move', () => experiments.move(pair, pair.east, pair.west)));
  test('move it back', () => record('move-back', () => experiments.move(pair, pair.west, pair.east)));
  test('cancel a move', () => record('cancel', () => experiments.move(pair, pair.east, pair.east)));
  test('fail over without the store of the primary', () =>
    record('failover', () => experiments.loseSiteAndStore(pair)));
  test('stop the writes of the returned site', () => record('returned', () => experiments.fenceReturnedSite(pair)));
  test('clone the returned site again', () => record('cloned-again', () => experiments.cloneAgain(pair)));
  test('have no alert with an idle primary', () => record('idle', () => experiments.idlePrimary(pair)));
  test('fail over with the store of the primary', () => record('failover-back', () => experiments.loseSite(pair)));
});
