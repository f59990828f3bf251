import { statefulSet, WorkloadOptions } from './manifests';
import { KubeObject } from '../../../src/core/manifests/kube-object';

/** A server of each system with its data in a folder, and the options that name another folder. */
interface Sample {
  readonly engine: string;
  readonly image: string;
  readonly folder: string;
  readonly options?: WorkloadOptions;
  at(folder: string): WorkloadOptions;
}

const variable = (name: string) => (folder: string) => ({ env: { [name]: folder } });
const args =
  (...words: string[]) =>
  (folder: string) => ({ args: words.map((word) => word.replace('FOLDER', folder)) });

const minio = args('server', 'FOLDER');
const vault = args('server', 'storage "file" { path = "FOLDER" }');
const keeper = args('--', '<log_storage_path>FOLDER</log_storage_path>');

export const SAMPLES: readonly Sample[] = [
  { engine: 'postgresql', image: 'postgres:17.2', folder: '/var/lib/postgresql/data', at: variable('PGDATA') },
  { engine: 'mysql', image: 'mysql:8.4.3', folder: '/var/lib/mysql', at: args('--datadir=FOLDER') },
  {
    engine: 'redis',
    image: 'redis:7.4.2',
    folder: '/data',
    options: { args: ['--appendonly', 'yes'] },
    at: args('--appendonly', 'yes', '--dir', 'FOLDER'),
  },
  { engine: 'mongodb', image: 'mongo:8.0.4', folder: '/data/db', at: args('--dbpath', 'FOLDER') },
  { engine: 'cassandra', image: 'cassandra:5.0.2', folder: '/var/lib/cassandra', at: variable('CASSANDRA_DATA_DIR') },
  {
    engine: 'elasticsearch',
    image: 'docker.elastic.co/elasticsearch/elasticsearch:8.17.0',
    folder: '/usr/share/elasticsearch/data',
    at: variable('path.data'),
  },
  {
    engine: 'clickhouse-keeper',
    image: 'clickhouse/clickhouse-keeper:25.3',
    folder: '/keeper',
    options: keeper('/keeper'),
    at: keeper,
  },
  {
    engine: 'clickhouse',
    image: 'clickhouse/clickhouse-server:25.3',
    folder: '/var/lib/clickhouse',
    at: variable('CLICKHOUSE_DATA_DIR'),
  },
  {
    engine: 'cockroachdb',
    image: 'cockroachdb/cockroach:v25.1.0',
    folder: '/cockroach/cockroach-data',
    at: args('start', '--store=path=FOLDER,size=90%'),
  },
  {
    engine: 'redpanda',
    image: 'redpandadata/redpanda:v25.1.1',
    folder: '/var/lib/redpanda/data',
    at: args('--data_directory=FOLDER'),
  },
  {
    engine: 'kafka',
    image: 'confluentinc/cp-kafka:7.9.0',
    folder: '/var/lib/kafka/data',
    at: variable('KAFKA_LOG_DIRS'),
  },
  {
    engine: 'pulsar',
    image: 'apachepulsar/pulsar:4.0.1',
    folder: '/pulsar/data',
    options: { args: ['bin/pulsar', 'standalone'] },
    at: variable('journalDirectory'),
  },
  { engine: 'rabbitmq', image: 'rabbitmq:4.1.0', folder: '/var/lib/rabbitmq', at: variable('RABBITMQ_MNESIA_BASE') },
  {
    engine: 'nats',
    image: 'nats:2.11.0',
    folder: '/tmp/nats',
    options: { args: ['-js'] },
    at: args('-js', '-sd', 'FOLDER'),
  },
  {
    engine: 'zookeeper',
    image: 'bitnami/zookeeper:3.9.3',
    folder: '/bitnami/zookeeper/data',
    at: variable('ZOO_DATA_DIR'),
  },
  { engine: 'etcd', image: 'bitnami/etcd:3.6.1', folder: '/bitnami/etcd/data', at: args('--data-dir', 'FOLDER') },
  {
    engine: 'consul',
    image: 'hashicorp/consul:1.21.0',
    folder: '/consul/data',
    options: { args: ['agent', '-server'] },
    at: args('agent', '-server', '-data-dir=FOLDER'),
  },
  { engine: 'vault', image: 'hashicorp/vault:1.20.0', folder: '/vault/data', options: vault('/vault/data'), at: vault },
  {
    engine: 'minio',
    image: 'minio/minio:RELEASE.2025-04-22T22-12-26Z',
    folder: '/export',
    options: minio('/export'),
    at: minio,
  },
];

/** The server of a sample, with a claim at its folder. */
export function serverOf({ image, folder, options }: Sample, more: WorkloadOptions = {}): KubeObject {
  return statefulSet('db', image, { mountPath: folder, ...options, ...more });
}
