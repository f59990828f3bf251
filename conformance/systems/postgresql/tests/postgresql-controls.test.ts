// Negative controls: the same experiments fail with manifests that have intentional defects, each with the expected
// error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { DEFECTS } from '../broken';
import { Backups } from '../experiments/backups';
import { emptyDisk, kill, restart } from '../experiments/failures';
import { install, logins, renew } from '../experiments/installation';
import { grants, removeGrant } from '../experiments/rights';
import { PostgresWorld } from '../world';
import { FAULTY } from '../worlds';

const mustFail = mustFailWith(recorder('postgresql-controls', false), Broken);
let world: PostgresWorld;

beforeAll(async () => {
  world = new PostgresWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), FAULTY, DEFECTS);
  await install(world);
});
afterAll(async () => {
  await world.remove();
  world.api.close();
});

test('a server that accepts plaintext is detected', () =>
  mustFail('plaintext', /^a login without TLS: got a session/, () => logins(world)));

test('a reader with the rights of a writer is detected', () =>
  mustFail('writing-reader', /^the reader runs INSERT.*got no error/, () => grants(world)));

test('an older Job without its check brings a removed user back', () =>
  mustFail('older-job', /after the older Job: got no error/, () => removeGrant(world)));

test('a server without a signal keeps its old certificate', () =>
  mustFail('no-reload', /still shows the old certificate/, () => renew(world)));

test('asynchronous commits are lost when the server is killed', () =>
  mustFail('asynchronous', /acknowledged rows are lost/, () => kill(world)));

test('a server that waits for its clients is killed', () =>
  mustFail('smart-shutdown', /was not shut down cleanly/, () => restart(world)));

test('a retention by age alone deletes the backups of lost data', async () => {
  const backups = new Backups(world);
  await backups.prepare();
  await mustFail('deletes-other-data', /-1 was deleted/, () => backups.retention());
});

test('a server without the record of its data starts empty', () =>
  mustFail('initializes-again', /^the server has started/, () => emptyDisk(world)));
