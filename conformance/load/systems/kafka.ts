// Kafka: many partitions and connections, large batches, and a reader from the beginning.
import { once } from 'events';
import { connect } from 'tls';
import { LocalCluster } from '../../harness/cluster/cluster';
import { ZONES } from '../../harness/cluster/zones';
import { MemberSize } from '../../harness/member-size';
import { Figures } from '../../harness/record';
import {
  CLUSTER,
  IMAGE,
  KafkaDeclaration,
  MEASURED_TOPIC,
  OTHER_TOPIC,
  PARTITIONS,
} from '../../systems/kafka/declaration';
import { KafkaInstallation } from '../../systems/kafka/gray-failures';
import { KafkaWorld } from '../../systems/kafka/world';
import { Crowd, Held } from '../crowd';
import { PATIENCE_SECONDS } from '../experiments';
import { Destination, LoadedSystem } from '../loaded-system';
import { Loads } from '../loads';

const MIB = 1024 * 1024;
const PORT = 9092;
const UPSTREAM_TLS_PORT = 9094;
const CLIENT_FILE = `/etc/kafka/${CLUSTER}/config/client.properties`;
/** It almost fills a batch of the largest default size. */
const LARGE_BYTES = 900_000;

/** `connections` are those of each broker. `records` of the large size are written before the loads begin. */
const AMOUNTS = {
  development: { brokers: 1, partitions: 500, connections: 1000, records: 700 },
  default: { brokers: 3, partitions: 500, connections: 2000, records: 700 },
};

export function kafkaDeclaration(size: MemberSize): KafkaDeclaration {
  const { brokers, partitions } = AMOUNTS[size];
  return {
    namespace: `load-kafka-${size}`,
    size,
    brokers,
    zones: ZONES,
    kubernetesVersion: '1.34',
    allPartitions: true,
    otherTopic: { partitions },
    loaded: true,
  };
}

/** Runs a tool beside the witness. Without the optimizing compiler, TLS would be several times slower. */
async function runTool(world: KafkaWorld, tool: string): Promise<string> {
  const options = 'KAFKA_HEAP_OPTS=-Xmx256m KAFKA_JVM_PERFORMANCE_OPTS="${KAFKA_JVM_PERFORMANCE_OPTS/Level=1/Level=4}"';
  const { code, out, err } = await world.run(`${options} timeout 300 /opt/kafka/bin/${tool}`, PATIENCE_SECONDS);
  if (code !== 0) {
    throw new Error(`${tool}: ${out.slice(-300)}${err.slice(-300)}`);
  }
  return out;
}

interface Records {
  readonly topic: string;
  readonly count: number;
  readonly bytes: number;
  readonly perSecond?: number;
}

/** Returns the records a second. Throws unless all are acknowledged. */
async function produce(world: KafkaWorld, client: string, { topic, count, bytes, perSecond = -1 }: Records) {
  const report = await runTool(
    world,
    `kafka-producer-perf-test.sh ${client} --topic ${topic} --num-records ${count} --record-size ${bytes} --throughput ${perSecond}`,
  );
  const rate = new RegExp(`^${count} records sent, ([\\d.]+) records/sec.*99th`, 'm').exec(report)?.[1];
  if (rate === undefined) {
    throw new Error(`not all of ${count} records were acknowledged: ${report.slice(-300)}`);
  }
  return Number(rate);
}

function grantedClient({ bootstrap }: KafkaWorld): string {
  return `--bootstrap-server ${bootstrap} --command-config ${CLIENT_FILE}`;
}

/** Returns the options of a tool. The certificate of upstream's server lacks its address. */
function clientOf(world: KafkaWorld, { address, tls }: Destination): string {
  if (!address) return grantedClient(world);
  if (!tls) return `--bootstrap-server ${address}:${PORT}`;
  const acceptsAnyName = `<(cat ${CLIENT_FILE}; echo; echo ssl.endpoint.identification.algorithm=)`;
  return `--bootstrap-server ${address}:${UPSTREAM_TLS_PORT} --command-config ${acceptsAnyName}`;
}

/** Opens a connection to a broker with the certificate of the witness. */
async function connectToBroker(host: string, certificate: { cert: string; key: string }): Promise<Held> {
  const socket = connect({ host, port: PORT, ...certificate, rejectUnauthorized: false, timeout: 20_000 });
  socket.on('error', () => socket.destroy());
  socket.once('timeout', () => socket.destroy(new Error('no handshake')));
  await once(socket, 'secureConnect');
  socket.setTimeout(0).resume();
  return {
    get isOpen() {
      return !socket.destroyed;
    },
    close: () => socket.destroy(),
  };
}

async function holdConnections(world: KafkaWorld, loads: Loads, ordinal: number, count: number): Promise<void> {
  const read = async (file: string) => (await world.run(`cat /etc/kafka/${CLUSTER}/user/${file}`)).out;
  const certificate = { cert: await read('tls.crt'), key: await read('tls.key') };
  let address = '';
  const crowd = new Crowd(() => connectToBroker(address, certificate));
  const restore = async () => {
    address = (await world.member('broker', ordinal)).status.podIP;
    await crowd.restore(count);
  };
  loads.onStop(() => crowd.shrinkTo(0));
  loads.repeat(`idle connections of broker ${ordinal}`, restore, 5);
}

async function fill(world: KafkaWorld, size: MemberSize, loads: Loads): Promise<Figures> {
  const { brokers, partitions, connections, records } = AMOUNTS[size];
  const client = grantedClient(world);
  const large = { topic: OTHER_TOPIC, bytes: LARGE_BYTES };
  await produce(world, client, { ...large, count: records });
  for (let ordinal = 0; ordinal < brokers; ordinal++) {
    await holdConnections(world, loads, ordinal, connections);
  }
  loads.repeat('large batches', () => produce(world, client, { ...large, count: 100, perSecond: 5 }));
  const fromBeginning = async () => {
    const report = await runTool(
      world,
      `kafka-consumer-perf-test.sh ${client} --topic ${OTHER_TOPIC} --group load --num-records ${records} --timeout 60000 \\
      --command-property enable.auto.commit=false`,
    );
    // the fifth column of its last line
    if (!(Number(report.trim().split('\n').at(-1)!.split(',')[4]) >= records)) {
      throw new Error(`the reader has not got ${records} records: ${report.slice(-300)}`);
    }
  };
  loads.repeat('a reader from the beginning', fromBeginning, 10);
  return { dataMebibytes: Math.round((records * LARGE_BYTES) / MIB), partitions, connections };
}

export function loadedKafka({ api }: LocalCluster, size: MemberSize): LoadedSystem {
  const world = new KafkaWorld(api, kafkaDeclaration(size));
  const installation = new KafkaInstallation(world);
  return {
    namespace: world.namespace,
    labels: world.pods().labels!,
    container: 'broker',
    upstream: {
      image: IMAGE,
      user: 1000,
      script: `cat /tls/tls.key /tls/tls.crt > /data/keystore.pem
        cat /opt/kafka/config/server.properties - > /data/server.properties <<END
listeners=PLAINTEXT://:${PORT},CONTROLLER://:9093,SSL://:${UPSTREAM_TLS_PORT}
advertised.listeners=PLAINTEXT://$POD_IP:${PORT},CONTROLLER://localhost:9093,SSL://$POD_IP:${UPSTREAM_TLS_PORT}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL
ssl.keystore.type=PEM
ssl.keystore.location=/data/keystore.pem
log.dirs=/data/logs
END
        export LOG_DIR=/data
        /opt/kafka/bin/kafka-storage.sh format --standalone --cluster-id 5L6g3nShT-eMCtK--X86sw --config /data/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /data/server.properties`,
      port: PORT,
      certificate: `${CLUSTER}-broker-tls`,
    },
    prepareUpstream: (address) =>
      runTool(
        world,
        `kafka-topics.sh --bootstrap-server ${address}:${PORT} --create --topic ${MEASURED_TOPIC} --partitions ${PARTITIONS}`,
      ),
    install: () => installation.install(),
    measure: (destination) =>
      produce(world, clientOf(world, destination), { topic: MEASURED_TOPIC, count: 60_000, bytes: 1000 }),
    write: () => installation.write(),
    fill: (loads) => fill(world, size, loads),
    beginRollingRestart: () => installation.beginRollingRestart(),
    settled: (seconds) => installation.settled(seconds),
    remove: () => installation.remove(),
  };
}
