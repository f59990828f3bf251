// One ring of three members with Cassandra's own delays.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { ZONES } from '../../../harness/cluster/zones';
import { Figures, recorder } from '../../../harness/record';
import { THREE } from '../declaration';
import { noDefaultLogin, noPlaintext, replicatedAndEncrypted, useGrants } from '../experiments/access';
import { silent } from '../experiments/alerts';
import { freeze, kill, loseZone, stopAll } from '../experiments/failures';
import { installWithoutZone } from '../experiments/installation';
import { drain, roll } from '../experiments/maintenance';
import { repair } from '../experiments/repair';
import { CassandraWorld } from '../world';

const record = recorder('cassandra', true);
let world: CassandraWorld;

beforeAll(async () => {
  world = new CassandraWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), THREE);
  await record('install-without-zone', () => installWithoutZone(world, ZONES[0]));
});
afterAll(() => world.remove().finally(() => world.api.close()));

const EXPERIMENTS: [title: string, name: string, experiment: (on: CassandraWorld) => Promise<Figures>][] = [
  ['a drain keeps a quorum', 'drain', drain],
  ['writes continue without a zone', 'zone', loseZone],
  ["the default superuser can't log in", 'default-login', noDefaultLogin],
  ['a client without TLS is refused', 'plaintext', noPlaintext],
  ['a workload can do what was granted and nothing else', 'grants', useGrants],
  ['keyspaces and roles have a copy in each rack, and members use TLS', 'replicated', replicatedAndEncrypted],
  ['a healthy ring serves the metrics, and no alert fires', 'metrics', silent],
  ['the scheduled repair restores rows that a member has missed', 'repair', repair],
  ['a rolling restart keeps a quorum', 'roll', roll],
  ['a killed member comes back', 'kill', kill],
  ['a frozen member blocks evictions, and is restarted', 'frozen', freeze],
  ['the ring comes back after a crash of all members', 'all-stopped', stopAll],
];

test.each(EXPERIMENTS)('%s', (...[, name, experiment]) => record(name, () => experiment(world)));
