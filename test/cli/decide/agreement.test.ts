import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  CommonClusterProps,
  DataCluster,
  DataRole,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  ObjectStore,
  OnCall,
  Platform,
  PostgresCluster,
  PostgresVersion,
  StrimziOperator,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { decide } from '../../../src/cli/decide/decision';
import { findSystemByName } from '../../../src/cli/decide/systems';
import { PlannedWorkload } from '../../../src/render/planned-workload';
import { CHECKED_ON } from '../../../src/support/decide/projects';

const storage = DataStorage.persistent(Size.gibibytes(10));
const backup = { store: ObjectStore.s3({ bucket: 'backups' }), speed: Size.gibibytes(10) };
const kafka = (chart: Chart, props: CommonClusterProps) =>
  new KafkaCluster(chart, 'c', { ...props, version: KafkaVersion.V4_3_1, storage });
const postgres = (chart: Chart, props: CommonClusterProps) =>
  new PostgresCluster(chart, 'c', { ...props, version: PostgresVersion.V17, storage, backup });
const cassandra = (chart: Chart, props: CommonClusterProps) =>
  new CassandraCluster(chart, 'c', { ...props, version: CassandraVersion.V5_0_9, storage });

const WAYS: [string, string, (chart: Chart, props: CommonClusterProps) => DataCluster][] = [
  ['kafka', 'built-in', kafka],
  [
    'kafka',
    'strimzi',
    (chart, props) =>
      kafka(chart, { ...props, operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) }),
  ],
  ['postgresql', 'built-in', postgres],
  [
    'postgresql',
    'cloudnative-pg',
    (chart, props) => postgres(chart, { ...props, operator: CloudNativePg.existing({ version: '1.30.2' }) }),
  ],
  ['cassandra', 'built-in', cassandra],
  [
    'valkey',
    'built-in',
    (chart, props) => new ValkeyCluster(chart, 'c', { ...props, version: ValkeyVersion.V8, storage }),
  ],
];

const STRONGEST = {
  survives: Failure.ZONE,
  keepsAcknowledgedWrites: true,
  servesDuringMaintenance: true,
  replicas: 3,
  zones: 3,
  recoveryPoint: Infinity,
};
const BOTH = [false, true];
const GRID = [
  ...Object.values(Failure).flatMap((survives) =>
    BOTH.flatMap((keepsAcknowledgedWrites) =>
      BOTH.flatMap((servesDuringMaintenance) =>
        [1, 2, 3].flatMap((replicas) =>
          (survives === Failure.ZONE ? [1, 2, 3] : [3]).map((zones) => ({
            ...STRONGEST,
            survives,
            keepsAcknowledgedWrites,
            servesDuringMaintenance,
            replicas,
            zones,
          })),
        ),
      ),
    ),
  ),
  ...[59, 60, 300, 301].map((recoveryPoint) => ({
    ...STRONGEST,
    survives: Failure.NONE,
    servesDuringMaintenance: false,
    replicas: 1,
    recoveryPoint,
  })),
];

function declared(
  declare: (typeof WAYS)[number][2],
  { replicas, zones, recoveryPoint, ...guarantees }: typeof STRONGEST,
): DataCluster | string {
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'].slice(0, zones), kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  try {
    const point = recoveryPoint < Infinity ? Duration.seconds(recoveryPoint) : undefined;
    const cluster = declare(chart, { replicas, guarantees: { ...guarantees, recoveryPoint: point } });
    Testing.synth(chart);
    return cluster;
  } catch (error) {
    return (error as Error).message;
  }
}

describe.each(WAYS)('%s on %s', (id, way, declare) => {
  function judged(answers: typeof STRONGEST) {
    const given = { ...answers, data: DataRole.REBUILDABLE, onCall: OnCall.ALWAYS, mayInstallOperators: true };
    const { gaps, candidates } = decide({ system: findSystemByName(id)!, given }, CHECKED_ON);
    const candidate = candidates.find(({ mechanism }) => mechanism.id === way)!;
    return {
      operations: candidate.mechanism.operations,
      gaps: [...gaps, ...candidate.gaps].filter((gap) => !gap.id.startsWith('operator/')),
    };
  }

  test('decide finds a gap in exactly those sizes and guarantees that synthesis refuses', () => {
    const results = GRID.map((answers) => ({
      answers,
      gaps: judged(answers).gaps.map((gap) => gap.id),
      synthesis: declared(declare, answers),
    }));
    const disagreeing = results.filter(({ gaps, synthesis }) => gaps.length > 0 !== (typeof synthesis === 'string'));
    expect(
      disagreeing.map(
        ({ answers, gaps, synthesis }) =>
          `${Object.values(answers)}: ${typeof synthesis === 'string' ? synthesis : gaps}`,
      ),
    ).toEqual([]);
    expect(new Set(results.map(({ gaps }) => gaps.length > 0))).toEqual(new Set([true, false]));
  });

  test('decide uses the rows that the construct returns as its mechanism', () => {
    const answers = [...GRID].reverse().find((one) => one.recoveryPoint === Infinity && judged(one).gaps.length === 0)!;
    const { operations } = PlannedWorkload.findFor(declared(declare, answers) as DataCluster)!.mechanism;
    // decide assumes Strimzi's Drain Cleaner, and names it as a risk
    const rows = (all: typeof operations) => all.filter(({ name }) => way !== 'strimzi' || name !== 'safe drain');
    expect(rows([...judged(answers).operations])).toEqual(rows(operations));
  });
});
