// The start, a handover and the idle use of PostgreSQL on CloudNativePG. The operator is installed before.
import { LocalCluster } from '../../harness/cluster/cluster';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { recorder } from '../../harness/record';
import { switchOver } from '../../systems/postgresql/cloudnative-pg/experiments/maintenance';
import { InstalledCloudNativePg } from '../../systems/postgresql/cloudnative-pg/operator';
import { CloudNativePgWorld, HEALING_SECONDS } from '../../systems/postgresql/cloudnative-pg/world';
import { CLOUDNATIVE_PG } from '../declarations';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-cloudnative-pg', true);
let operator: InstalledCloudNativePg;
let world: CloudNativePgWorld;
let subject: Subject;

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new CloudNativePgWorld(cluster, CLOUDNATIVE_PG);
  operator = new InstalledCloudNativePg(cluster.api);
  await operator.install([world.namespace]);
  subject = {
    cluster,
    namespace: world.namespace,
    apply: () => world.api.apply(namespaceOf(world.namespace)).then(() => world.apply(CLOUDNATIVE_PG)),
    firstWrite: () => world.writer.goesOn(HEALING_SECONDS).then(() => world.writer.acknowledged[0].at),
    settled: () =>
      world
        .healthy()
        .then(() => world.setUp())
        .then(() => world.instances()),
  };
});

afterAll(async () => {
  await world?.remove();
  await operator?.remove();
  world?.api.close();
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('a standby takes over', () => record('handover', () => switchOver(world)));

test('the cluster is idle', () => record('idle', () => idle(subject)));
