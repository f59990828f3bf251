// Kafka keeps its guarantees during maintenance and failures.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { GATES } from '../../../harness/cluster/control-plane';
import { recorder } from '../../../harness/record';
import { clients } from '../experiments/clients';
import {
  activeController,
  killAll,
  killOne,
  laggardComesBackFirst,
  loseDisks,
  loseLastLeader,
  loseZone,
  rollWithoutZone,
} from '../experiments/crashes';
import { installWithFounderLate, installWithZoneMissing } from '../experiments/installation';
import { deleteWhileStarting } from '../experiments/interrupted-start';
import { drain, evictTwo, roll } from '../experiments/maintenance';
import { topicLife } from '../experiments/topics';
import { KafkaWorld } from '../world';
import { SIX, THREE } from '../worlds';

const record = recorder('kafka', true);
let cluster: LocalCluster;
let three: KafkaWorld;
let six: KafkaWorld;
/** The deletion of the cluster with six brokers, which runs in parallel to the next tests. */
let leaving: Promise<void> | undefined;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  three = new KafkaWorld(cluster.api, THREE);
  six = new KafkaWorld(cluster.api, SIX);
});

afterAll(async () => {
  await Promise.all([leaving ?? six?.remove(), three?.remove()]);
  cluster?.api.close();
});

describe('three brokers and three controllers in three zones', () => {
  test('are installed and serve clients while a zone is missing, and are complete when it returns', async () => {
    await record('install-zone-missing', () => installWithZoneMissing(cluster, three, 'zone-c'));
  });
  test('serve declared clients with a certificate or a password, and reject others', async () => {
    await record('clients', () => clients(three));
  });
  test('create topics, add partitions and change settings, and reject fewer partitions', async () => {
    await record('topics', () => topicLife(three));
  });
});

describe("six brokers in the same zones, with the zone from the pod's label,", () => {
  test('are installed, although the disk of the controller that bootstraps the cluster is two minutes late', async () => {
    await cluster.growTo(6, GATES);
    await record('install-founder-late', () => installWithFounderLate(cluster, six, 120));
  });
  test('survive the loss of a zone and a restarted broker, like the three brokers', async () => {
    const [ofThree, ofSix] = await loseZone(cluster, [three, six], 'zone-c');
    await record('lose-zone-three', async () => ofThree);
    await record('lose-zone-six', async () => ofSix);
    leaving = six.remove();
    leaving.catch(() => undefined); // afterAll() awaits it and gets the error
  });
});

describe('the three brokers', () => {
  test('restart in parallel with the controllers, one of each at a time', async () => {
    await record('roll', () => roll(three, ['broker', 'controller']));
  });
  test('do not restart while a zone is lost, and do so when it returns', async () => {
    await three.apply({ ...three.declaration, guardedRollout: true });
    await record('roll-without-zone', () => rollWithoutZone(cluster, three));
  });
  test('also restart one at a time if Kubernetes supports several (MaxUnavailableStatefulSet)', async () => {
    await cluster.restartControlPlane({ ...GATES, MaxUnavailableStatefulSet: true });
    await three.allReady(); // after the restart of the API server, pods can be marked as not Ready for a moment
    await record('roll-max-unavailable', () => roll(three, ['broker', 'controller']));
  });
  test('allow only one of two evictions at the same time', async () => {
    await record('evict-brokers', () => evictTwo(three, 'broker'));
  });
  test('allow a node drain', async () => {
    await record('drain', async () => drain(three, (await three.member('broker', 1)).spec.nodeName));
  });
  test('stop if their pod is deleted during the start', async () => {
    await record('delete-starting', () => deleteWhileStarting(cluster, three));
  });
  test('keep all messages after a broker is killed', async () => {
    await record('kill-broker', () => killOne(cluster, three, 'broker', 1));
  });
  test('keep all messages after the active controller is killed', async () => {
    await record('kill-active-controller', async () =>
      killOne(cluster, three, 'controller', await activeController(three)),
    );
  });
  test('keep all messages after all processes are killed at once', async () => {
    await record('kill-all', () => killAll(cluster, three));
  });
  test.each([0, 1, 2])('keep all messages after a restart with empty disks for ordinal %i', async (ordinal) => {
    await record(`lose-disks-${ordinal}`, () => loseDisks(cluster, three, ordinal));
  });
  test('keep all messages if the last leader returns with an empty disk', async () => {
    await record('lose-last-leader', () => loseLastLeader(cluster, three, 0));
  });
  test('do not elect a broker as leader that missed messages, even if it returns first', async () => {
    await record('laggard-first', () => laggardComesBackFirst(three));
  });
});
