// Kafka on the real Strimzi, when kubectl deletes its resources.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import {
  deleteAndApply,
  deleteClaimsAndApply,
  install,
  loseBrokerDisk,
  loseControllerDisk,
  pruneTopic,
  uninstallCluster,
} from '../strimzi/retention';
import { StrimziWorld } from '../strimzi/world';

const record = recorder('strimzi-retain', true);
let world: StrimziWorld;

beforeAll(async () => {
  world = new StrimziWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!));
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('a broker and three controllers are installed', () => record('install', () => install(world)));

test('a pruned topic keeps its records', () => record('pruned-topic', () => pruneTopic(world)));

test('all records are back after kubectl delete -f', () => record('deleted', () => deleteAndApply(world)));

test('a controller with a new disk joins the others', () => record('controller-disk', () => loseControllerDisk(world)));

test('the cluster does not open empty without its PVCs', () => record('no-disks', () => deleteClaimsAndApply(world)));

test('the only broker starts with a new disk when a person permits it', () =>
  record('broker-disk', () => loseBrokerDisk(world)));

test('the commands of the manual delete the cluster', () => record('uninstalled', () => uninstallCluster(world)));
