// The program of docs/guide.md, which is the development variant of examples/shop, on one node.
import { checkUnused, clusterOfThisRun, Ground, testWithPower } from '../../harness/ground';
import { onlyGrantedPodsConnect } from '../../harness/guarantees/stranger';
import { recorder } from '../../harness/record';
import { changePasswords, restart } from '../applications';
import { development, NAMESPACE } from '../example';
import { Project } from '../guide';
import { applyAllSteps, firstQuery, runNightlyJobs, sell, sendOrder } from '../journey';
import { World } from '../world';

const CLOSED_NODES = ['node-1', 'node-2'];

const record = recorder('shop', true);
let ground: Ground, world: World, project: Project;

beforeAll(async () => {
  ground = await clusterOfThisRun(0);
  await checkUnused(ground, NAMESPACE);
  const { api, local } = ground;
  local?.api.run('cordon', ...CLOSED_NODES);
  world = new World(api, NAMESPACE, development());
  project = new Project({ bin: local?.parts.kube, kubeconfig: local?.admin ?? process.env.CONFORMANCE_KUBECONFIG! });
});
afterAll(async () => {
  ground?.local?.api.run('uncordon', ...CLOSED_NODES);
  project?.remove();
  await world?.remove();
  ground?.api.close();
});

test('the first program of the guide answers a query', () => record('first-query', () => firstQuery(world, project)));
test('the whole program is installed on one node', () => record('install', () => applyAllSteps(world, project)));
test('an order travels through all systems', () => record('order', () => sendOrder(world, project)));
testWithPower('a pod without a grant connects to neither Kafka nor Flink', () =>
  record('stranger', () =>
    onlyGrantedPodsConnect(ground.local!, NAMESPACE, [
      { servers: 'events-broker', granted: 'web' },
      { servers: 'events-controller', granted: 'events-broker' },
      { servers: 'sales-leader', granted: 'sales-worker' },
      { servers: 'sales-worker', granted: 'sales-leader' },
    ]),
  ),
);
test.each([
  ['PostgreSQL', 'db-server'],
  ['Valkey', 'queue-server'],
  ['Kafka', 'events-broker'],
  ['Flink', 'sales-worker'],
])('it does so after a restart of %s', (system, pods) =>
  record(`restart-${system.toLowerCase()}`, () => restart(world, pods, sell)),
);
test('the passwords get special characters', () =>
  record('password', () => changePasswords(world, ['report', 'forecast'])));
test('Spark and the training read the orders at night', () => record('night', () => runNightlyJobs(world, project)));
