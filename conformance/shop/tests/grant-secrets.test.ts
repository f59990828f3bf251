// The Secrets that CloudNativePG and Kafka write for their clients, and the bundle of a job.
import { clusterOfThisRun } from '../../harness/ground';
import { recorder } from '../../harness/record';
import { InstalledCloudNativePg } from '../../systems/postgresql/cloudnative-pg/operator';
import { declare, NAMESPACE, OTHER_NAMESPACE } from '../secrets/declaration';
import {
  connectByUrl,
  connectFromOtherNamespace,
  install,
  verifyWithBundle,
  writeToKafka,
} from '../secrets/experiments';
import { World } from '../world';

const record = recorder('grant-secrets', false);
const objects = declare();
/** The cluster has no External Secrets Operator. */
const copying = objects.filter(({ apiVersion }) => apiVersion.startsWith('external-secrets.io/'));
let operator: InstalledCloudNativePg, world: World, other: World;

beforeAll(async () => {
  const { api } = await clusterOfThisRun();
  const applied = objects.filter((each) => !copying.includes(each));
  // The ClusterRoles of Kafka have no namespace.
  const worldOf = (namespace: string) =>
    new World(
      api,
      namespace,
      applied.filter(({ metadata }) => (metadata.namespace ?? NAMESPACE) === namespace),
    );
  world = worldOf(NAMESPACE);
  other = worldOf(OTHER_NAMESPACE);
  operator = new InstalledCloudNativePg(api);
  await operator.install([NAMESPACE]);
  await record('install', () => install(world));
});
afterAll(async () => {
  await other.remove();
  await world.remove();
  await operator.remove();
  world.api.close();
});

test('psycopg connects to CloudNativePG with its URL', () => record('url', () => connectByUrl(world, 'wiki')));
test('kafka-python writes with the Secret of a chart', () => record('kafka', () => writeToKafka(world)));
test('a client in another namespace connects with a copy of its URL', () =>
  record('other-namespace', () => connectFromOtherNamespace(other, copying)));
test('a job verifies two clusters with its bundle', () => record('bundle', () => verifyWithBundle(world)));
