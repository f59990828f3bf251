// Negative controls: with the defaults of CloudNativePG instead of the library's settings, the experiments fail.
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { asynchronous, lateArchive, noQuorum, softPlacement, TwoInstancesWorld } from '../cloudnative-pg/broken';
import { ASYNCHRONOUS, CROWDED } from '../cloudnative-pg/declaration';
import { firstBackup, recoveryPoint } from '../cloudnative-pg/experiments/backups';
import { inThreeZones, loseNode, readPromoted } from '../cloudnative-pg/experiments/failures';
import { promoteOn } from '../cloudnative-pg/experiments/maintenance';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { avoiding } from '../cloudnative-pg/scheduling';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

/** How long a cluster without a primary is observed after its node was marked as lost. A fail-over takes less. */
const LONG_ENOUGH_SECONDS = 75;
const LOST = /\d+ of \d+ acknowledged rows are lost/;
const record = recorder('cloudnative-pg-controls', false);
const mustFail = mustFailWith(record, Broken);
const fixture = new OperatorFixture([CROWDED.namespace, ASYNCHRONOUS.namespace]);
let world: CloudNativePgWorld;

describe('with soft placement, while one node is full', () => {
  let shared: string;

  beforeAll(async () => {
    world = new CloudNativePgWorld(fixture.cluster, CROWDED);
    // Thus the operator's leader is never lost, and only the database decides the result.
    await avoiding(fixture.cluster.api, [await fixture.operator.gather()], () => world.install(softPlacement));
    const nodes = (await world.instances()).map(({ spec }) => spec.nodeName);
    shared = nodes.find((node, at) => nodes.indexOf(node) !== at);
  });

  afterAll(() => world.remove());

  test('two instances share a node', () =>
    mustFail('soft-placement', /the instances are in/, () => inThreeZones(world)));

  test('writes stop when that node is lost, and failoverQuorum keeps all commits until it returns', async () => {
    await promoteOn(world, shared);
    await mustFail('shared-node', /writes did not continue/, () => loseNode(world, LONG_ENOUGH_SECONDS));
    await record('shared-node-returns', async () => {
      await world.writer.goesOn();
      await world.healthy();
      const { acknowledged, lost } = await world.writer.judge(Date.now());
      return { acknowledged, lost };
    });
  });

  test('commits are lost with that node without failoverQuorum', async () => {
    await world.apply(CROWDED, softPlacement, noQuorum);
    await promoteOn(world, shared);
    await mustFail('no-quorum', LOST, () => readPromoted(world));
  });
});

describe('with the defaults for replication and for the archive', () => {
  beforeAll(async () => {
    world = new TwoInstancesWorld(fixture.cluster, ASYNCHRONOUS);
    await avoiding(fixture.cluster.api, [await fixture.operator.gather()], () =>
      world.install(asynchronous, lateArchive),
    );
  });

  afterAll(() => world.remove());

  test('a commit does not reach the store within the recovery point', async () => {
    await firstBackup(world);
    await mustFail('late-archive', /is not in the store after/, () => recoveryPoint(world));
  });

  test('commits are lost with the node of the primary', () => mustFail('asynchronous', LOST, () => loseNode(world)));
});
