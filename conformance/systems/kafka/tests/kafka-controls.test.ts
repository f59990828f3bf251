// Negative controls: the same experiments fail with manifests that have an intentional defect, each with the expected
// error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { all, oneAfterTheOther, softPlacement, withoutBudget, withoutReadinessProbe } from '../broken';
import { laggardComesBackFirst, loseOnlyDisks } from '../experiments/crashes';
import { install, installWithZoneMissing } from '../experiments/installation';
import { evictTwo, rollWhileBehind } from '../experiments/maintenance';
import { KafkaWorld } from '../world';
import { SINGLE, THREE, UNCLEAN } from '../worlds';

let cluster: LocalCluster;
let world: KafkaWorld | undefined;
/** The experiment with OrderedReady. It mostly waits, so it runs in parallel to the others. */
let ordered: Promise<unknown>;
/** Clusters that are being deleted while the next test runs. */
const leaving: Promise<void>[] = [];
const record = recorder('kafka-controls', false);
const mustFail = mustFailWith(record, Error);

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  const waiting = new KafkaWorld(cluster.api, { ...THREE, namespace: 'ordered' }, oneAfterTheOther);
  // The cluster is deleted immediately, because a broker that searches for a missing quorum uses a third of a core.
  ordered = install(waiting).finally(() => waiting.remove());
  ordered.catch(() => undefined); // the test that awaits the promise gets the error
});

afterEach(() => {
  if (world) {
    leaving.push(world.remove());
  }
  world = undefined;
});

afterAll(async () => {
  await Promise.all(leaving);
  cluster?.api.close();
});

test('brokers without readiness probe, preStop hook and disruption budget do not wait for copies, and are evicted together', async () => {
  world = new KafkaWorld(cluster.api, { ...THREE, namespace: 'careless' }, all(withoutReadinessProbe, withoutBudget));
  await install(world);
  await world.jobDone();
  const tooEarly = /^behind: another broker went while (the first was still starting|[1-9])/;
  await mustFail('no-gate', tooEarly, () => rollWhileBehind(world!));
  await world.allReady();
  await mustFail('no-budget', /evictions granted: 2, refused: 0/, () => evictTwo(world!, 'broker'));
});

test('a topic with one copy loses messages when a disk is emptied', async () => {
  world = new KafkaWorld(cluster.api, SINGLE);
  await install(world);
  await world.jobDone();
  await mustFail('one-copy', /^(lost|unreadable): /, () => loseOnlyDisks(cluster, world!, 1));
});

test('a topic with unclean leader elections loses messages when a broker that missed them returns first', async () => {
  world = new KafkaWorld(cluster.api, UNCLEAN);
  await install(world);
  await world.jobDone();
  await mustFail('unclean-election', /^lost: /, () => laggardComesBackFirst(world!));
});

test('brokers with readiness probe and preStop hook restart only when slow copies are in sync', async () => {
  world = new KafkaWorld(cluster.api, { ...THREE, namespace: 'careful' });
  await install(world);
  await world.jobDone();
  await record('roll-behind', () => rollWhileBehind(world!));
});

test('a cluster with the policy OrderedReady does not start, because the first controller waits for the others', async () => {
  await mustFail(
    'ordered-ready',
    /all 6 members Ready; seen last: (?!.*(broker|controller)-1 ).*controller-0 Pending prepare runs /s,
    () => ordered,
  );
});

test('members with placement as a preference share a zone while another zone is missing', async () => {
  world = new KafkaWorld(cluster.api, { ...THREE, namespace: 'wish' }, softPlacement);
  try {
    await mustFail('soft-placement', /placement: 2 (brokers|controllers) in one zone/, () =>
      installWithZoneMissing(cluster, world!, 'zone-c'),
    );
  } finally {
    await cluster.regainZone('zone-c');
  }
});
