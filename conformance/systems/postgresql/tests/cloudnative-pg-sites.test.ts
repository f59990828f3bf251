// PostgreSQL at two sites on the real CloudNativePG. Two namespaces with two stores stand for two Kubernetes clusters.
import { secondApply } from '../../../harness/guarantees/second-apply';
import { Figures, recorder } from '../../../harness/record';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { EAST, WEST } from '../cloudnative-pg/sites/declaration';
import * as experiments from '../cloudnative-pg/sites/experiments';

const fixture = new OperatorFixture([EAST, WEST]);
let pair: experiments.Pair;

beforeAll(() => {
  pair = new experiments.Pair(fixture.cluster);
  for (const site of pair.sites) {
    fixture.addTeardown(() => site.prometheus.stop().then(() => site.remove()));
  }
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
  test('are not changed by a second apply', () =>
    record('second-apply', () => secondApply(pair.east.api, [...pair.east.objects(), ...pair.west.objects()])));
  test('move it back', () => record('move-back', () => experiments.move(pair, pair.west, pair.east)));
  test('cancel a move', () => record('cancel', () => experiments.move(pair, pair.east, pair.east)));
  test('fail over without the store of the primary', () =>
    record('failover', () => experiments.loseSiteAndStore(pair)));
  test('stop the writes of the returned site', () => record('returned', () => experiments.fenceReturnedSite(pair)));
  test('clone the returned site again', () => record('cloned-again', () => experiments.cloneAgain(pair)));
  test('have no alert with an idle primary', () => record('idle', () => experiments.idlePrimary(pair)));
  test('fail over with the store of the primary', () => record('failover-back', () => experiments.loseSite(pair)));
});
