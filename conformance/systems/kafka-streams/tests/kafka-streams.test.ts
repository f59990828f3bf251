// A Kafka Streams program between two topics counts each record exactly once. The negative controls follow on the same
// broker.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { GATES } from '../../../harness/cluster/control-plane';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { onlyGrantedPodsConnect } from '../../../harness/guarantees/stranger';
import { recorder } from '../../../harness/record';
import { NAMESPACE, PROCESSOR } from '../declaration';
import { beCareless, install, kill, loseVolume, loseZone, rejoin, roll, scaleIn, scaleOut } from '../experiments';
import { StreamsWorld } from '../world';

const record = recorder('kafka-streams', true);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
let world: StreamsWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  await cluster.growTo(4, GATES);
  world = new StreamsWorld(cluster);
});
afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

describe('a program with exactly-once delivery', () => {
  test('counts each order once after it is installed', () => record('install', () => install(world)));

  test('refuses a pod without a grant', () =>
    record('stranger', () =>
      onlyGrantedPodsConnect(cluster, NAMESPACE, [
        { servers: `${PROCESSOR}-worker-0`, granted: `${PROCESSOR}-worker-1` },
      ]),
    ));

  test('keeps its tasks and its state during a rolling update', () => record('roll', () => roll(world)));

  test('keeps its state when its pods join as new members', () => record('rejoin', () => rejoin(world)));

  test('counts each order once after a process is killed', () => record('kill', () => kill(world)));

  test('restores the state of a lost volume', () => record('lose-volume', () => loseVolume(world)));

  test('spreads its tasks and standby replicas over four pods', () => record('scale-out', () => scaleOut(world)));

  test('counts each order once after it is scaled back to two pods', () => record('scale-in', () => scaleIn(world)));

  test('continues with its standby replicas when a zone is lost', () => record('lose-zone', () => loseZone(world)));
});

describe('negative controls', () => {
  test('with at-least-once delivery, a killed process counts orders twice', () =>
    mustFail('at-least-once', /got [1-9]\d* orders twice/, async () => {
      await beCareless(world);
      await kill(world, 0);
    }));

  test('without standby replicas, a pod restores the state of a lost one', () =>
    mustFail('no-standby', /other pod restored/, () => loseZone(world, 0)));
});
