// Writes docs/reference/performance.md from the measurements of the proofs.
import { head, row } from '../../build/markdown';
import { SIZES } from '../harness/member-size';
import { Figures } from '../harness/record';
import { Proof, SuiteProof } from '../proof/proof';

/** The first cell of each system's row, by the end of its suite's name. */
const SYSTEMS = {
  'kafka': 'Kafka, 3 brokers and 3 controllers',
  'postgresql': 'PostgreSQL, 1 instance',
  'cloudnative-pg': 'PostgreSQL on CloudNativePG, 3 instances',
  'valkey': 'Valkey, 3 pods',
  'cassandra': 'Cassandra, 3 members',
  'flink': 'Flink, 2 JobManagers and 2 TaskManagers',
  'kafka-streams': 'Kafka Streams, 2 pods',
  'spark': 'Spark, a streaming query with 1 executor',
};

const HANDOVERS = [
  { title: 'Valkey', suite: 'performance-valkey', experiment: 'handover' },
  { title: 'CloudNativePG without backups', suite: 'performance-cloudnative-pg', experiment: 'handover' },
  { title: 'CloudNativePG with backups', suite: 'cloudnative-pg', experiment: 'switch-over' },
];

/** The first cells of the rows of full servers, by the end of their suite's name and by size. */
const FULL_SERVERS = {
  'valkey': { development: 'Valkey, `development()`', default: 'Valkey, 3 full pods' },
  'postgresql': { development: 'PostgreSQL, `development()`', default: 'PostgreSQL, 1 full instance' },
  'cloudnative-pg': { development: 'CloudNativePG, `development()`', default: 'CloudNativePG, 3 full instances' },
  'kafka': { development: 'Kafka, `development()`', default: 'Kafka, 3 full brokers' },
  'cassandra': { development: 'Cassandra, `development()`', default: 'Cassandra, 3 full members' },
};

const CONNECTIONS = { direct: 'directly to the primary', proxy: 'through the Service and the proxies' };

const whole = (value: number | undefined) => Math.round(value!).toLocaleString('en');
const withShare = (all: number | undefined, scripts: number | undefined) => `${whole(all)} (${whole(scripts)})`;

function systemCells({ experiments }: SuiteProof): string[] {
  const start: Figures = experiments.install.figures,
    idle: Figures = experiments.idle.figures;
  return [
    `${whole(start.firstWrite)} s`,
    withShare(start.startCpuSeconds, start.startScriptCpuSeconds),
    withShare(idle.idleMillicores, idle.idleScriptMillicores),
    whole(idle.podScriptMillicores),
    withShare(idle.idleMebibytes, idle.idleScriptMebibytes),
  ];
}

function connectionCells({ writesPerSecond, readsPerSecond, medianMicroseconds, slowMicroseconds }: Figures): string[] {
  return [
    whole(writesPerSecond),
    whole(readsPerSecond),
    `${whole(medianMicroseconds)} µs`,
    `${whole(slowMicroseconds)} µs`,
  ];
}

function fullServerCells(full: Figures, throughput: Figures): string[] {
  const amounts = {
    MiB: full.dataMebibytes,
    keys: full.keys,
    partitions: full.partitions,
    connections: full.connections,
  };
  const held = Object.entries(amounts).flatMap(([unit, amount]) => (amount ? [`${whole(amount)} ${unit}`] : []));
  return [
    held.join(', '),
    `${whole(full.peakMebibytes)} of ${whole(full.limitMebibytes)}`,
    `${whole(full.rolloutSeconds)} s`,
    ...[throughput.writesPerSecond, throughput.upstreamPerSecond, throughput.upstreamTlsPerSecond].map(whole),
  ];
}

/** Returns the row of a suite, unless it has no proof with its load. */
function measuredRow(own: SuiteProof | undefined, title: string, cells: (own: SuiteProof) => string[]): string[] {
  return own?.load ? [row(title, ...cells(own), own.load.mean)] : [];
}

function startAndIdle(proof: Proof): string[] {
  return [
    '## Startup time, idle CPU and memory',
    '',
    "The figures are sums over the servers' pods. The part of the library's probes and scripts is in parentheses.",
    '',
    ...head(
      'cluster',
      'first write',
      'CPU seconds until Ready',
      'idle millicores',
      'most for scripts in one pod',
      'idle MiB',
      'load',
    ),
    ...Object.entries(SYSTEMS).flatMap(([system, title]) =>
      measuredRow(proof[`performance-${system}`], title, systemCells),
    ),
  ];
}

function fullServers(proof: Proof): string[] {
  return [
    '## Full servers',
    '',
    "Each cluster has the memory of `development()` or the constructor's default. While it is full, all its members restart.",
    '',
    ...head(
      'cluster',
      'held',
      'most MiB used',
      'restart',
      'writes a second',
      "one server with upstream's defaults",
      'the same with TLS',
      'load',
    ),
    ...Object.entries(FULL_SERVERS).flatMap(([system, titles]) =>
      SIZES.flatMap((size) =>
        measuredRow(proof[`load-${system}`], titles[size], ({ experiments }) =>
          fullServerCells(experiments[`${size}-full`].figures, experiments[`${size}-throughput`].figures),
        ),
      ),
    ),
  ];
}

function switchovers(proof: Proof): string[] {
  return [
    '## Downtime of a switchover',
    '',
    'The pause is the longest time without an acknowledged write, for a client that connects again after each error.',
    '',
    ...head('system', 'pause', 'load'),
    ...HANDOVERS.flatMap(({ title, suite, experiment }) =>
      measuredRow(proof[suite], title, (own) => [`${own.experiments[experiment].figures.longestGap} s`]),
    ),
  ];
}

function valkeyProxy(proof: Proof): string[] {
  return [
    "## Throughput and latency of Valkey's proxy",
    '',
    ...head('connection', 'writes a second', 'reads a second', 'median latency', '99% within', 'load'),
    ...Object.entries(CONNECTIONS).flatMap(([experiment, title]) =>
      measuredRow(proof['performance-valkey'], title, (own) => connectionCells(own.experiments[experiment].figures)),
    ),
  ];
}

export function performancePage(proof: Proof): string {
  return [
    '# Performance',
    '',
    'Generated by `npm run proof` from the measurements of the suites; see [their method and hardware](../../conformance/README.md#how-performance-is-measured).',
    'All nodes and clients shared one small machine. *Load* is its mean load average: far above 2, processes waited for a core.',
    '[bench/README.md](../../bench/README.md) has the times of a synthesis and of the commands.',
    '',
    ...[startAndIdle, fullServers, switchovers, valkeyProxy].flatMap((section) => [...section(proof), '']),
  ].join('\n');
}
