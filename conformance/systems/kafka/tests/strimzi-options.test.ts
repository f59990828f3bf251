// The props that only a cluster on Strimzi has, and its protection from pruning.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import {
  deleteCluster,
  install,
  removeClusterAndRevert,
  removeTopicsAndUser,
  update,
  useAllOperations,
  useListeners,
} from '../strimzi/options';
import { StrimziWorld } from '../strimzi/world';

const record = recorder('strimzi-options', true);
let world: StrimziWorld;

beforeAll(async () => {
  world = new StrimziWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!));
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the operator and a broker are installed', () => record('install', () => install(world)));

test('the running broker gets listeners and fsGroupChangePolicy', () => record('update', () => update(world)));

test('only an admitted pod reaches the listeners', () => record('listeners', () => useListeners(world)));

test('ALL covers only its prefix', () => record('all-operations', () => useAllOperations(world)));

test('two topics and a user are removed', () => record('removed-topics', () => removeTopicsAndUser(world)));

test('the cluster is removed, and that is reverted', () =>
  record('removed-cluster', () => removeClusterAndRevert(world)));

test('the commands of the manual delete the cluster', () => record('deleted-cluster', () => deleteCluster(world)));
