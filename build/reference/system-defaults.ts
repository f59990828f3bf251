// All clusters share the props of ClusterProps, whose docstrings can't name the default of each system. These are read
// from real plans.
import { App, Chart, Size } from 'cdk8s';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  DataCluster,
  DataStorage,
  KafkaCluster,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyVersion,
} from '../../src';
import { MIB } from '../../src/core/props/bytes';

/** Returns defaults that replace those of the docstrings, by `<struct>.<prop>`. */
export function systemDefaults(): Record<string, string> {
  const chart = new Chart(new App(), 'reference', { namespace: 'reference' });
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(chart);
  const size = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(100)) };
  const operator = CloudNativePg.existing({ version: '1.30.2' });
  const valkey = (replicas: number) =>
    new ValkeyCluster(chart, `valkey${replicas}`, { version: ValkeyVersion.V8, replicas });
  const [single, replicated] = [valkey(1), valkey(3)];
  return {
    'CassandraClusterProps.resources': resourcesOf(
      new CassandraCluster(chart, 'cassandra', { version: CassandraVersion.V5_0_9, ...size }),
    ),
    'KafkaClusterProps.resources': resourcesOf(
      new KafkaCluster(chart, 'kafka', { version: KafkaVersion.V4_3_1, ...size }),
    ),
    'PostgresClusterProps.resources': resourcesOf(
      new PostgresCluster(chart, 'postgres', { version: PostgresVersion.V17, operator, ...size }),
    ),
    'ValkeyClusterProps.resources': resourcesOf(replicated),
    'ValkeyClusterProps.guarantees': `with one instance ${guaranteesOf(single)}; with more ${guaranteesOf(replicated)}`,
  };
}

/** Returns the resources of the members that clients connect to. */
function resourcesOf({ _plan: { components, endpoints } }: DataCluster): string {
  const { cpuMillis = 0, memoryBytes } = components.find(({ name }) => name === endpoints[0].component)!.resources;
  return `${cpuMillis / 1000} CPU and ${memoryBytes / MIB} MiB of memory`;
}

function guaranteesOf({
  _plan: {
    guarantees: { survives, keepsAcknowledgedWrites, servesDuringMaintenance },
  },
}: DataCluster): string {
  return `\`{ survives: Failure.${survives.toUpperCase()}, keepsAcknowledgedWrites: ${keepsAcknowledgedWrites}, servesDuringMaintenance: ${servesDuringMaintenance} }\``;
}
