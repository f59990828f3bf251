// Writes the measurements of the proofs into the tables of docs/reference/performance.md.
import { withRows } from '../../build/markdown';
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

/** Returns the rows for which there is a proof with its load. */
function measuredRows(proof: Proof): string[][] {
  const measured = (suite: string, title: string, cells: (own: SuiteProof) => string[]) => {
    const own = proof[suite];
    return own?.load ? [[title, ...cells(own), String(own.load.mean)]] : [];
  };
  return [
    ...Object.entries(SYSTEMS).flatMap(([system, title]) => measured(`performance-${system}`, title, systemCells)),
    ...Object.entries(FULL_SERVERS).flatMap(([system, titles]) =>
      SIZES.flatMap((size) =>
        measured(`load-${system}`, titles[size], ({ experiments }) =>
          fullServerCells(experiments[`${size}-full`].figures, experiments[`${size}-throughput`].figures),
        ),
      ),
    ),
    ...HANDOVERS.flatMap(({ title, suite, experiment }) =>
      measured(suite, title, (own) => [`${own.experiments[experiment].figures.longestGap} s`]),
    ),
    ...Object.entries(CONNECTIONS).flatMap(([experiment, title]) =>
      measured('performance-valkey', title, (own) => connectionCells(own.experiments[experiment].figures)),
    ),
  ];
}

/** Replaces each row of the page that has a proof. */
export function withMeasuredRows(page: string, proof: Proof): string {
  return withRows(page, measuredRows(proof));
}
