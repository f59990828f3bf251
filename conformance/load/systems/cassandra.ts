// Cassandra: writes during compactions and repairs.
import { stress, StressRun } from './cassandra-stress';
import { LocalCluster } from '../../harness/cluster/cluster';
import { MemberSize } from '../../harness/member-size';
import { Figures } from '../../harness/record';
import { CASSANDRA_IMAGE } from '../../images/cassandra/recipe';
import { WITNESS } from '../../systems/cassandra/client';
import {
  CassandraDeclaration,
  CLUSTER,
  KEYSPACE,
  MEMBER,
  MEMBERS,
  OPTIMIZING_COMPILER,
} from '../../systems/cassandra/declaration';
import { ringInstallation } from '../../systems/cassandra/gray-failures';
import { CassandraWorld } from '../../systems/cassandra/world';
import { Destination, LoadedSystem } from '../loaded-system';
import { Loads } from '../loads';

const MIB = 1024 * 1024;
const ROW_BYTES = 16 * 1024;

/** The rows fill the memtables, which get a quarter of the heap, several times or to the point of a flush. */
const AMOUNTS = {
  development: { replicas: 1, heap: '384M', rows: 20_000 },
  default: { replicas: 3, heap: '4G', rows: 30_000 },
};

export function cassandraDeclaration(size: MemberSize): CassandraDeclaration {
  const { replicas } = AMOUNTS[size];
  return { namespace: `load-cassandra-${size}`, size, replicas, shortDelays: true, withoutReader: true, loaded: true };
}

/** Returns the address, the CA and the login with which the tool reaches a destination. */
async function connectionOf(world: CassandraWorld, { address, tls }: Destination) {
  const { api, namespace } = world;
  const ca = tls ? await api.secretValue(namespace, `${MEMBERS}-tls`, 'ca.crt') : undefined;
  if (address) return { address, ca };
  const service = (await api.get('v1', 'Service', `${MEMBERS}-0`, namespace))!;
  const password = await api.secretValue(namespace, `${CLUSTER}-${WITNESS}-password`, 'password');
  return { address: service.spec.clusterIP as string, ca, login: { user: WITNESS, password } };
}

async function fill(world: CassandraWorld, size: MemberSize, loads: Loads): Promise<Figures> {
  const { replicas, rows } = AMOUNTS[size];
  const large: Omit<StressRun, 'amount'> = {
    ...(await connectionOf(world, { tls: true })),
    bytes: ROW_BYTES,
    threads: 128,
  };
  await stress({ ...large, amount: `n=${rows}` });
  loads.repeat('writes', () => stress({ ...large, amount: 'duration=30s', perSecond: 100 }));
  let turn = 0;
  const nodetool = async (...words: string[]) =>
    world.run((await world.members())[turn % replicas], 'nodetool', ...words);
  // One after the other, because a member has memory for one run of nodetool.
  const maintain = async () => {
    turn++;
    await nodetool('flush', KEYSPACE);
    await nodetool('compact', KEYSPACE);
    await nodetool('repair', '--full', '--partitioner-range', KEYSPACE);
  };
  loads.repeat('a compaction and a repair', maintain, 10);
  return { dataMebibytes: Math.round((rows * ROW_BYTES) / MIB) };
}

/** The settings without which a server doesn't start, and TLS for the clients that want it. */
const UPSTREAM_SETTINGS = `cluster_name: upstream
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10000ms
listen_address: $POD_IP
rpc_address: $POD_IP
seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "$POD_IP"}]}]
client_encryption_options:
  enabled: true
  optional: true
  ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}
  keystore: /data/keystore.pem
  truststore: /tls/ca.crt`;

export function loadedCassandra(cluster: LocalCluster, size: MemberSize): LoadedSystem {
  const world = new CassandraWorld(cluster, cassandraDeclaration(size));
  return {
    ...ringInstallation(world),
    namespace: world.namespace,
    labels: `app.kubernetes.io/component=${MEMBER}`,
    container: MEMBER,
    upstream: {
      image: CASSANDRA_IMAGE,
      user: 999,
      // The default heap is half of the node's memory.
      script: `cat /tls/tls.key /tls/tls.crt > /data/keystore.pem
        cat > /data/cassandra.yaml <<END\n${UPSTREAM_SETTINGS}\nEND
        export MAX_HEAP_SIZE=${AMOUNTS[size].heap} CASSANDRA_LOG_DIR=/data JVM_EXTRA_OPTS=${OPTIMIZING_COMPILER}
        exec cassandra -f -Dcassandra.config=file:///data/cassandra.yaml -Dcassandra.storagedir=/data \\
          -Dcassandra.skip_wait_for_gossip_to_settle=0`,
      port: 9042,
      certificate: `${MEMBERS}-tls`,
    },
    measure: async (destination) =>
      stress({ ...(await connectionOf(world, destination)), amount: 'duration=10s', bytes: 1000, threads: 32 }),
    fill: (loads) => fill(world, size, loads),
  };
}
