/*
 * Situations of teams, with the answer and the facts behind it. The expected answers are model-labelled from the
 * sources in the comments. Answers that a case doesn't state have their defaults: a team in office hours that knows
 * Kubernetes and the system, three zones, no operators.
 */
import { decisions, ids, inEmptyFolder } from './command';

inEmptyFolder();

/**
 * Returns the verdict, the gaps of each way (`all` has the common ones), the remaining risks, and the verdict after
 * each flip.
 */
function ask(system: string, answers = '') {
  const [{ verdict, gaps, alternatives, risks, flips }] = decisions(
    system,
    ...(answers === '' ? [] : ['--set', answers]),
  );
  return {
    verdict,
    gaps: { all: ids(gaps), ...Object.fromEntries(alternatives.map((one) => [one.operator, ids(one.gaps)])) },
    // facts.test.ts checks this one, which describes this library and not the situation
    risks: ids(risks).filter((id) => id !== 'operator/not-run'),
    flips: Object.fromEntries(flips.map((flip) => [flip.set, flip.verdict])),
  };
}

const MANAGED = 'NO, use a managed service';
const NOWHERE = 'NO, and virtual machines would have the same gaps';
const BUILT_IN = 'YES, built-in objects';

describe('PostgreSQL', () => {
  const ON_OPERATOR = 'YES, CloudNativePG 1.30';

  // docs/postgresql/README.md#when-do-i-need-an-operator
  test('NO: the orders of a shop must survive a lost zone, in a cluster where operators are not allowed', () => {
    expect(ask('postgresql')).toMatchObject({
      verdict: MANAGED,
      gaps: { 'built-in': ['operation/failover'], 'cloudnative-pg': ['operator/not-allowed'] },
      flips: { 'mayInstallOperators=yes': ON_OPERATOR },
    });
  });

  // docs/reference/proof.md#cloudnative-pg: in `lost-disk` the service returns by failover, and a person only brings
  // the third copy back
  test('YES: the same with operators, although a lost disk waits for office hours', () => {
    expect(ask('postgresql', 'mayInstallOperators=yes')).toMatchObject({
      verdict: ON_OPERATOR,
      risks: ['operator/single-replica', 'operation/lost-disk', 'operator/lost-data'],
    });
  });

  // docs/reference/proof.md#postgresql: `backup` and `restore`
  test('YES: the database of an internal wiki may be down until Monday, and needs no operator', () => {
    expect(ask('postgresql', 'survives=none recoveryPoint=1d mayInstallOperators=yes')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['availability/single-point', 'storage/single-copy', 'operation/lost-disk', 'operation/upgrade'],
    });
  });

  // docs/postgresql/cloudnative-pg.md#guarantees-and-synchronous-replication: the log is archived within a minute; dumps run every five minutes at
  // best
  test('YES: one instance that may lose two minutes of writes needs the operator, for its archive', () => {
    expect(ask('postgresql', 'survives=none recoveryPoint=2m mayInstallOperators=yes')).toMatchObject({
      verdict: ON_OPERATOR,
      gaps: { 'built-in': ['recovery/provided'] },
    });
  });

  // docs/tasks/backup.md#restore-a-backup: a person declares the cluster that restores
  test('NO: payments must be back four hours after a disaster, but the team only works office hours', () => {
    expect(ask('postgresql', 'recoveryTime=4h mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { 'all': ['people/reaction'], 'cloudnative-pg': [] },
      flips: { 'onCall=always': ON_OPERATOR, 'recoveryTime=3d': ON_OPERATOR },
    });
  });

  // docs/reference/rules.md#the-arithmetic: one of two zones has two of three instances, and a commit needs two
  test('NO: a company with two server rooms and no cloud wants to lose neither a room nor a commit', () => {
    expect(ask('postgresql', 'zones=2 mayBeManaged=no mayInstallOperators=yes')).toMatchObject({
      verdict: NOWHERE,
      gaps: { all: ['size/zones'] },
      flips: { 'zones=3': ON_OPERATOR, 'survives=node': ON_OPERATOR },
    });
  });

  test('NO: database administrators who have never used Kubernetes, on their own hardware', () => {
    expect(ask('postgresql', 'knows=postgresql,restores mayBeManaged=no')).toMatchObject({
      verdict: 'NO, use virtual machines',
      gaps: { all: ['skill/kubernetes'] },
    });
  });

  test('NO: the only copy of the data, and a team that has never restored a backup', () => {
    expect(ask('postgresql', 'knows-=restores mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { all: ['backup/untested'] },
      flips: { 'knows+=restores': ON_OPERATOR, 'accept+=backup/untested': ON_OPERATOR },
    });
  });
});

describe('Kafka', () => {
  const ON_STRIMZI = 'YES, Strimzi 1.2';

  // docs/reference/proof.md#kafka: Kafka elects its leaders itself
  test('YES: three brokers that rarely change and a team that knows Kafka need no operator, even if one is allowed', () => {
    expect(ask('kafka', 'mayInstallOperators=yes')).toMatchObject({
      verdict: BUILT_IN,
      gaps: { strimzi: [] },
      flips: { 'grows=yes': ON_STRIMZI },
    });
  });

  // docs/kafka/operators.md: only Strimzi enlarges volumes
  test('YES: a cluster that grows every month gets Strimzi', () => {
    expect(ask('kafka', 'grows=yes mayInstallOperators=yes')).toMatchObject({
      verdict: ON_STRIMZI,
      gaps: { confluent: ['operator/licence'] },
    });
  });

  // docs/tasks/maintain.md#resize-a-volume
  test('YES: the same where operators are not allowed, because larger volumes can wait for a person', () => {
    expect(ask('kafka', 'grows=yes')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['rollout/second-member', 'operation/lost-disk', 'operation/larger-volumes'],
    });
  });

  test('YES: a platform team that knows operators but not Kafka gets Strimzi, and a warning', () => {
    const { verdict, gaps, risks } = ask('kafka', 'knows=kubernetes,operators mayInstallOperators=yes');
    expect({ verdict, gaps }).toMatchObject({ verdict: ON_STRIMZI, gaps: { 'built-in': ['skill/system'] } });
    expect(risks).toContain('skill/system');
  });

  // Strimzi 1.2.0, documentation/modules/configuring/con-mm2-recovery.adoc: disaster recovery is a mirror, which this
  // library doesn't render
  test('NO: an event store whose topics are the only copy, because nothing backs Kafka up', () => {
    expect(ask('kafka', 'data=record mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { 'built-in': ['backup/none'], 'strimzi': ['backup/none'] },
      flips: { 'accept+=backup/none': BUILT_IN },
    });
  });

  // docs/reference/rules.md#the-arithmetic: one of two zones has two of three controllers
  test('NO: two zones, whichever other risk is accepted', () => {
    expect(ask('kafka', 'zones=2 accept=availability/single-point,placement/domains')).toMatchObject({
      verdict: MANAGED,
      gaps: { all: ['size/zones'] },
    });
  });

  test('NO: a project has ended, and no team responds when its Kafka fails', () => {
    expect(ask('kafka', 'onCall=none mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { all: ['people/no-owner'] },
    });
  });
});

describe('Valkey', () => {
  // docs/reference/proof.md#valkey: `zone` and `kill` need no person
  test('YES: a cache of sessions, even without a team that responds', () => {
    expect(ask('valkey', 'onCall=none')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['people/no-owner', 'rollout/second-member', 'operation/lost-disk'],
    });
  });

  // docs/reference/proof.md#valkey: `partition` lost acknowledged writes
  test('NO: account balances in Valkey, which acknowledges a write before it is copied', () => {
    expect(ask('valkey', 'data=record mayBeManaged=no')).toMatchObject({
      verdict: NOWHERE,
      gaps: { 'all': ['system/asynchronous'], 'built-in': [] },
    });
    expect(ask('valkey', 'data=record').verdict).toBe(
      'NO, use another system, or a managed service that closes this gap',
    );
  });
});

describe('Cassandra', () => {
  // docs/cassandra/README.md: Cassandra has no leader to replace, and schedules its repairs
  test('YES: a store of features that a batch job can fill again needs no operator', () => {
    expect(ask('cassandra', 'data=rebuildable')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['rollout/second-member', 'operation/lost-disk'],
    });
  });

  // k8ssandra-operator 1.32.5, apis/k8ssandra/v1alpha1; the git log of cass-operator
  test('NO: user profiles need backups, and the only operator that makes them is below the floor of maturity', () => {
    expect(ask('cassandra', 'mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { 'built-in': ['backup/none'], 'k8ssandra-operator': ['operator/alpha-api', 'operator/single-maintainer'] },
    });
  });

  // docs/cassandra/README.md#backups
  test('YES: the same team accepts both risks', () => {
    expect(
      ask('cassandra', 'mayInstallOperators=yes accept=operator/alpha-api,operator/single-maintainer'),
    ).toMatchObject({
      verdict: 'YES, k8ssandra-operator 1.32',
      risks: ['operator/alpha-api', 'operator/single-maintainer', 'operator/single-replica', 'operation/lost-disk'],
    });
  });
});

describe('Flink', () => {
  // docs/reference/proof.md#flink: `kill-leader`, `lose-node` and `release`
  test('YES: a job with a steady load, in two zones', () => {
    expect(ask('flink', 'zones=2 mayInstallOperators=yes')).toMatchObject({ verdict: BUILT_IN, risks: [] });
  });

  // Flink operator 1.15.0, docs/content/docs/custom-resource/autoscaler.md
  test('YES: a job that must follow its load needs the operator', () => {
    expect(ask('flink', 'needs=autoscaling mayInstallOperators=yes')).toMatchObject({
      verdict: 'YES, Flink operator 1.15',
      gaps: { 'built-in': ['operation/autoscaling'] },
      flips: { 'mayInstallOperators=no': MANAGED },
    });
  });
});

describe('Kafka Streams', () => {
  // docs/kafka-streams/README.md: the brokers coordinate the pods, and standby replicas take over
  test('YES: a service that counts orders needs no operator', () => {
    expect(ask('kafka-streams')).toMatchObject({ verdict: BUILT_IN, risks: ['operation/lost-disk'] });
  });

  test('NO: the same in a team without Kubernetes. It is part of their application, so no provider manages it', () => {
    expect(ask('kafka-streams', 'knows=kafka-streams').verdict).toBe('NO, run it like your other applications');
  });
});

describe('Spark', () => {
  // docs/spark/README.md#schedule-a-job-with-cron
  test('YES: a nightly report is a CronJob, and needs no operator', () => {
    expect(ask('spark', 'needs=schedule,autoscaling mayInstallOperators=yes')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['operation/lost-node'],
    });
  });

  // spark-operator 2.5.2, internal/scheduler/volcano: a PodGroup for the driver and its executors
  test('YES: several teams share the nodes through a queue, which needs the operator', () => {
    expect(ask('spark', 'needs=queue mayInstallOperators=yes')).toMatchObject({
      verdict: 'YES, spark-operator 2.5 with Volcano',
      gaps: { 'built-in': ['operation/queue'] },
      flips: { 'needs+=deadline': MANAGED },
    });
  });

  // docs/spark/README.md#failures
  test('NO: a stream must survive a lost zone, but has one driver and no standby, with or without the operator', () => {
    expect(ask('spark-streaming', 'mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      gaps: { all: ['availability/single-point'] },
      flips: { 'survives=node': BUILT_IN },
    });
  });
});

describe('training', () => {
  // docs/reference/proof.md#training: `half-gang`
  test('NO: PyTorch on four nodes without a queue, where half-started jobs hold the GPUs', () => {
    expect(ask('pytorch')).toMatchObject({
      verdict: MANAGED,
      gaps: { 'built-in': ['gang/all-or-nothing'] },
      flips: { 'mayInstallOperators=yes': 'YES, Jobs with Kueue 0.19', 'accept+=gang/all-or-nothing': BUILT_IN },
    });
  });

  // Kueue 0.19.2, site/content/en/docs/tasks/manage/setup_wait_for_pods_ready.md
  test('YES: the same with Kueue, whose quota must match the nodes', () => {
    expect(ask('pytorch', 'mayInstallOperators=yes').risks).toEqual(['queue/quota', 'operation/lost-node']);
  });

  test('YES: one researcher fine-tunes on one node, and nobody is on call', () => {
    expect(ask('pytorch', 'replicas=1 onCall=none')).toMatchObject({
      verdict: BUILT_IN,
      risks: ['people/no-owner', 'operation/lost-node'],
    });
  });

  // The READMEs of JobSet 0.12.0 ("respecting Kubernetes Deprecation Policy") and Trainer 2.3.0 ("alpha status, and
  // APIs may change")
  test('YES: a job that restarts all its pods together gets JobSet; the other two controllers that can are below the floor', () => {
    expect(ask('pytorch', 'needs=restart-all mayInstallOperators=yes')).toMatchObject({
      verdict: 'YES, JobSet 0.12 with Kueue',
      gaps: { trainer: ['operator/alpha-api'], volcano: ['operator/alpha-api'], kueue: ['operation/restart-all'] },
    });
  });

  // docs/training/controllers.md#compare-the-controllers
  test('NO: no controller is elastic and also restarts all pods', () => {
    expect(ask('pytorch', 'needs=elastic,restart-all mayInstallOperators=yes')).toMatchObject({
      verdict: MANAGED,
      flips: { 'needs-=elastic': 'YES, JobSet 0.12 with Kueue', 'needs-=restart-all': 'YES, Jobs with Kueue 0.19' },
    });
  });

  test('YES: the trials of a sweep are independent, and need no queue', () => {
    expect(ask('jax', 'needs=sweep replicas=8').verdict).toBe(BUILT_IN);
  });

  test('YES: TensorFlow with parameter servers that need other resources than the workers', () => {
    expect(ask('tensorflow', 'needs=roles,chief mayInstallOperators=yes')).toMatchObject({
      verdict: 'YES, JobSet 0.12 with Kueue',
      gaps: { kueue: ['operation/roles'] },
    });
  });
});
