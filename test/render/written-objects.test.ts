import { ApiObject, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import { DataCluster, DataStorage, KafkaCluster, KafkaVersion, Risk, Rule, Warnings, WorkloadFacts } from '../../src';
import {
  BACKED_UP_CLUSTERS,
  BackedUpCluster,
  CLOUD_NATIVE_PG,
  K8SSANDRA,
  POSTGRES,
  removeObject,
  shopChart,
  STORE,
  VALKEY,
} from '../fixtures/backed-up-clusters';
import { errorOf, expectAcceptableError } from '../risks';
import { captured } from '../systems/kafka/connect/declare';
import { warningsOf } from '../warnings';

/** Synthesizes an edited cluster. Returns its written backup, and its warnings about backups and risks as `id text`. */
function synthesize({ create }: BackedUpCluster, edit: (db: DataCluster) => void, props?: object) {
  const chart = shopChart();
  let db!: DataCluster;
  warningsOf(() => {
    db = create(chart, props);
    edit(db);
    Testing.synth(chart);
  });
  const warnings = Warnings.of(db)
    .all.filter(({ id }) => /^(backup|risk)\//.test(id))
    .map(({ id, message }) => `${id} ${message}`);
  return { warnings, backup: WorkloadFacts.of(db).backup };
}

/** Expects an error for an edit, which its risk accepts without a warning. Returns the backup that is then written. */
function expectContradiction(system: BackedUpCluster, edit: (db: DataCluster) => void, error: RegExp, props = {}) {
  const { warnings, backup } = expectAcceptableError(
    (acceptedRisks) => synthesize(system, edit, { ...props, acceptedRisks }),
    error,
  );
  expect(warnings).toEqual([]);
  return backup;
}

const patching =
  ([kind, name]: readonly [string, string], patch: JsonPatch) =>
  (db: DataCluster) =>
    db.object(kind, name).addJsonPatch(patch);

describe.each(BACKED_UP_CLUSTERS)('$name', (system) => {
  test('has its backups and no warning if only a label of their schedule is patched', () => {
    const label = JsonPatch.add('/metadata/labels/team', 'shop');
    expect(synthesize(system, patching(system.schedule, label))).toMatchObject({
      warnings: [],
      backup: { schedule: '0 3 * * *' },
    });
  });

  const remove = (db: DataCluster) => removeObject(db.object(...system.schedule));

  test('breaks its RPO if the schedule is removed', () => {
    const error = /it is removed, so no backups are made, which breaks recoveryPoint \(RPO\) of 90000 s/;
    expect(expectContradiction(system, remove, error)).toBeUndefined();
  });

  test('gets a warning for a removed schedule that no guarantee needs', () => {
    expect(synthesize(system, remove, { guarantees: system === POSTGRES ? undefined : {} })).toEqual({
      warnings: [expect.stringMatching(/^backup\/stopped .*it is removed/)],
      backup: undefined,
    });
  });

  test('has no warning after the second fix', () => {
    const props = { backup: undefined, guarantees: system === POSTGRES ? undefined : {} };
    expect(synthesize(system, () => {}, props)).toEqual({ warnings: [], backup: undefined });
  });
});

describe.each([POSTGRES, VALKEY])('the CronJob of $name', (system) => {
  test.each([
    ['suspend', true],
    ['jobTemplate/spec/suspend', true],
    ['jobTemplate/spec/parallelism', 0],
    ['schedule', '0 0 31 2 *'],
  ])('makes no backups with %s: %s', (field, value) => {
    const patch = patching(system.schedule, JsonPatch.add(`/spec/${field}`, value));
    const error = new RegExp(`patch of spec.${field.replaceAll('/', '.')}, .*RPO`);
    expect(expectContradiction(system, patch, error)).toBeUndefined();
  });

  test('makes backups with suspend: false', () => {
    const { warnings, backup } = synthesize(system, patching(system.schedule, JsonPatch.add('/spec/suspend', false)));
    expect(warnings).toEqual([]);
    expect(backup).toBeDefined();
  });

  test('breaks the RPO if it starts weekly, and the props that the error names keep it', () => {
    const weekly = patching(system.schedule, system.weekly);
    expectContradiction(system, weekly, /writes of 60\d{4} s, which breaks/);
    const error = errorOf(() => synthesize(system, weekly));
    const [, schedule, seconds] = /schedule: '(.*)' } and recoveryPoint: Duration.seconds\((\d+)\)/.exec(error)!;
    const props = {
      backup: { store: STORE, schedule },
      guarantees: { recoveryPoint: Duration.seconds(Number(seconds)) },
    };
    expect(synthesize(system, () => {}, props).warnings).toEqual([]);
  });

  test.each([
    ['0 * * * *', Size.mebibytes(50)],
    ['*/5 * * * *', Size.kibibytes(200)], // a copy takes longer than the interval
  ])('makes the same backups with the patch to %s as with the prop that the warning names', (schedule, speed) => {
    const withSchedule = (cron: string) => ({
      backup: { store: STORE, speed, schedule: cron },
      guarantees: { recoveryPoint: Duration.days(3) },
    });
    const patch = patching(system.schedule, JsonPatch.replace('/spec/schedule', schedule));
    const patched = synthesize(system, patch, withSchedule('0 3 * * *'));
    expect(patched.warnings).toEqual([expect.stringContaining(`fix: backup: { schedule: '${schedule}' } instead`)]);
    expect(synthesize(system, () => {}, withSchedule(schedule))).toEqual({ warnings: [], backup: patched.backup });
  });
});

describe.each([CLOUD_NATIVE_PG, K8SSANDRA])('the schedule of $name', (system) => {
  const kindAndName = system.schedule.join(' ');
  const risk = Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'the bucket is being moved').limitedTo(kindAndName);

  test('can only be suspended with a risk', () => {
    expect(() => synthesize(system, patching(system.schedule, system.suspension))).toThrow('guarantees/contradiction');
  });

  test('makes no backups if it is suspended', () => {
    const { backup } = synthesize(system, patching(system.schedule, system.suspension), { acceptedRisks: [risk] });
    expect(backup).toBeUndefined();
  });

  test('is read after a patch, and decides the RPO unless a log is archived', () => {
    const { backup } = synthesize(system, patching(system.schedule, system.weekly), { acceptedRisks: [risk] });
    expect(backup!.schedule).toBe('0 3 * * 0');
    expect(backup!.losesSeconds > 7 * 86400).toBe(system === K8SSANDRA);
  });
});

test('CloudNativePG has no backups without their ObjectStore', () => {
  const remove = (db: DataCluster) => removeObject(db.object('ObjectStore', 'db-backups'));
  expect(expectContradiction(CLOUD_NATIVE_PG, remove, /db-backups: it is removed, so no backups/)).toBeUndefined();
});

test('CloudNativePG keeps its backups without the ObjectStore of a restore', () => {
  const remove = (db: DataCluster) => removeObject(db.object('ObjectStore', 'db-restore'));
  const props = { restore: { store: STORE, clusterName: 'old' } };
  expect(expectContradiction(CLOUD_NATIVE_PG, remove, /db-restore: it is removed/, props)).toBeDefined();
});

test('k8ssandra keeps its backups without the schedule of purges', () => {
  const remove = (db: DataCluster) => removeObject(db.object('MedusaBackupSchedule', 'db-purge'));
  expect(expectContradiction(K8SSANDRA, remove, /db-purge: it is removed/)).toBeDefined();
});

describe.each([POSTGRES, VALKEY, CLOUD_NATIVE_PG])('the drill of $name', (system) => {
  // with an operator, each patch of a spec needs a risk
  const acceptedRisks = [
    Risk.accept(Rule.GUARANTEES_CONTRADICTION, 'the drill is paused').limitedTo('CronJob db-drill'),
  ];
  const props = { backup: { store: STORE, drill: {} }, acceptedRisks };
  const isAboutBackups = (warning: string) => warning.startsWith('backup/');
  const drill = ['CronJob', 'db-drill'] as const;

  test.each([
    ['suspended', patching(drill, POSTGRES.suspension)],
    ['removed', (db: DataCluster) => removeObject(db.object(...drill))],
  ])('is not part of the backups if it is %s', (_, edit) => {
    const { warnings, backup } = synthesize(system, edit, props);
    expect(warnings.filter(isAboutBackups)).toEqual([
      expect.stringMatching(/^backup\/drill-stopped shop\/db: CronJob db-drill/),
    ]);
    expect(backup).toBeDefined();
    expect(backup!.drill).toBeUndefined();
  });

  test('is the same with a patched schedule as with the prop that the warning names', () => {
    const patched = synthesize(system, patching(drill, POSTGRES.weekly), props);
    expect(patched.warnings.filter(isAboutBackups)).toEqual([
      expect.stringContaining("backup: { drill: { schedule: '0 3 * * 0' } }"),
    ]);
    const declared = synthesize(system, () => {}, { backup: { store: STORE, drill: { schedule: '0 3 * * 0' } } });
    expect(declared).toEqual({ warnings: [], backup: patched.backup });
  });
});

const KAFKA: BackedUpCluster = {
  ...POSTGRES,
  name: 'Kafka',
  create: (chart, props) =>
    new KafkaCluster(chart, 'db', {
      ...props,
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(5)),
    }),
};

test.each<readonly [BackedUpCluster, string, string]>([
  [KAFKA, 'PodDisruptionBudget', 'node drains'],
  [VALKEY, 'PodDisruptionBudget', 'node drains'],
  [KAFKA, 'NetworkPolicy', 'the connections'],
  ...BACKED_UP_CLUSTERS.map((system) => [system, 'NetworkPolicy', 'the connections'] as const),
  [POSTGRES, 'ServiceAccount', 'the guarantees'],
])('%#: a removed object is an error', (system, kind, effect) => {
  const remove = ({ node }: DataCluster) =>
    removeObject(node.children.filter(ApiObject.isApiObject).find((object) => object.kind === kind)!);
  expectContradiction(system, remove, new RegExp(`${kind} db.*: it is removed, so ${effect}`));
});

test('an object that is removed after a synthesis is reported by the next one', () => {
  const edit = (db: DataCluster) => {
    db.node.validate();
    removeObject(db.object(...POSTGRES.schedule));
  };
  expect(() => synthesize(POSTGRES, edit)).toThrow('so no backups are made');
});

describe('the CronJob that restarts failed connectors', () => {
  const patched = (path: string, value: unknown) => (acceptedRisks: Risk[]) => {
    const { chart, connect } = captured({ props: { acceptedRisks } });
    connect.object('CronJob', 'connect-restart').addJsonPatch(JsonPatch.add(path, value));
    return warningsOf(() => Testing.synth(chart));
  };

  test('is stopped only with an accepted risk', () => {
    expectAcceptableError(
      patched('/spec/suspend', true),
      /CronJob connect-restart.* stopped by the patch of spec.suspend/,
    );
  });

  test('may get another schedule', () => {
    expect(() => patched('/spec/schedule', '*/3 * * * *')([])).not.toThrow();
  });
});
