// A changed script of a Job restarts no server.
import { basename } from 'path';

/** The scripts that servers run at each start or while they serve. Jobs may use some of them too. */
const SERVER_SCRIPTS = [
  /render\/builtin\/scripts\/(kube-api|prepare|prepare-voter)\.sh$/,
  /workloads\/cluster\/scripts\/member\.sh$/,
  /kafka\/scripts\/(alive|empty-volume|external|free-space|kafka-member|ready|renew|start|start-watched|stop)\.sh$/,
  /postgresql\/scripts\/(alive|ready|start|stop)\.sh$/,
  /valkey\/scripts\/(alive|busy-loop|common|empty-volume|late-failover|proxy|proxy-state|ready|repair-aof|sentinel|server|stop)\.sh$/,
  /cassandra\/scripts\/(common|member)\.py$/,
];

/** Returns the objects of clusters with all kinds of Jobs, from a library in which some scripts have another line. */
function synthWith(isChanged: (file: string) => boolean): any[] {
  jest.resetModules();
  const fs = jest.requireActual<typeof import('fs')>('fs');
  const readFileSync = (file: any, options: any) => {
    const text = fs.readFileSync(file, options);
    return /\/scripts\/.*\.(sh|py|awk)$/.test(file) && isChanged(file) ? `${text}\nchanged = 1\n` : text;
  };
  jest.doMock('fs', () => ({ ...fs, readFileSync }));
  const { Size, Testing, Chart } = jest.requireActual<typeof import('cdk8s')>('cdk8s');
  const data = jest.requireActual<typeof import('../../../src')>('../../../src');

  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const store = data.ObjectStore.s3({ bucket: 'backups' });
  const common = { replicas: 3, storage: data.DataStorage.persistent(Size.gibibytes(20)) };
  const recovery = { backup: { store, drill: {} }, restore: { store, clusterName: 'former' } };
  const events = new data.KafkaCluster(chart, 'events', {
    ...common,
    version: data.KafkaVersion.V4_3_1,
    metrics: data.Metrics.ofSystem(),
  });
  events.addTopic('orders', { partitions: 3 });
  events.addUser('web', { authentication: data.KafkaAuthentication.scram() });
  data.PostgresCluster.development(chart, 'db', { ...recovery, version: data.PostgresVersion.V18 }).addDatabase('shop');
  new data.ValkeyCluster(chart, 'queue', { ...common, ...recovery, version: data.ValkeyVersion.V8 }).addUser('web');
  new data.CassandraCluster(chart, 'ring', { ...common, version: data.CassandraVersion.V5_0_9 }).addKeyspace('shop');
  return Testing.synth(chart);
}

const ORIGINAL = synthWith(() => false);

/** Returns the names of the objects of a kind whose spec is not among the original ones. */
function changed(objects: any[], kind: string): string[] {
  const specs = ORIGINAL.map(({ spec }) => JSON.stringify(spec));
  return objects
    .filter((object) => object.kind === kind && !specs.includes(JSON.stringify(object.spec)))
    .map(({ metadata }) => metadata.name);
}

test('all other scripts can change, and only Jobs run again', () => {
  const objects = synthWith((file) => !SERVER_SCRIPTS.some((pattern) => pattern.test(file)));
  expect(changed(objects, 'StatefulSet')).toEqual([]);
  expect(changed(objects, 'Job')).not.toEqual([]);
});

test("a changed script of a server restarts that system's servers", () => {
  const objects = synthWith((file) => basename(file) === 'server.sh');
  expect(changed(objects, 'StatefulSet')).toEqual(['queue-server']);
});
