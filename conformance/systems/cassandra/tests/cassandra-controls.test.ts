// Negative controls: the same experiments fail with an intentional defect, each with the expected error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { CARELESS, ownSeeds } from '../broken';
import { FAULTY, KEYSPACE } from '../declaration';
import { noDefaultLogin, noPlaintext } from '../experiments/access';
import { inNewPod, loseDisk } from '../experiments/disks';
import { loseZone } from '../experiments/failures';
import { install } from '../experiments/installation';
import { repair } from '../experiments/repair';
import { withWorld } from '../world';

const mustFail = mustFailWith(recorder('cassandra-controls', false), Broken);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

const foundSeveralRings = () =>
  withWorld(cluster, { ...FAULTY, namespace: 'cassandra-seeds' }, [ownSeeds], (world) =>
    mustFail('own-seeds', /not exactly one ring: .* has 1 members/, () => install(world)),
  );

test(
  'each missing precaution breaks its guarantee',
  () =>
    withWorld(cluster, FAULTY, CARELESS, async (world) => {
      // at the same time, because an installation mostly waits
      await Promise.all([install(world), foundSeveralRings()]);
      await mustFail('default-login', /cassandra\/cassandra is accepted/, () => noDefaultLogin(world));
      await mustFail('plaintext', /without TLS is accepted/, () => noPlaintext(world));
      await mustFail('no-repair', /no repair: .* still lacks (\d+) of \1 rows/, () => repair(world, 120));
      await mustFail('no-streaming', /acknowledged rows are lost/, () => loseDisk(world, 0, inNewPod));

      const [, member] = await world.settled(),
        oneCopy = `ALTER KEYSPACE ${KEYSPACE} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}`;
      await world.eventually(oneCopy, () => world.run(member, 'cqlsh', '--execute', oneCopy));
      await mustFail('one-copy', /writes found no quorum/, () => loseZone(world));
    }),
  3_600_000,
);
