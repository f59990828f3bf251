import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { complaint, configuration, declare, jar, synth, FIRST_RUN } from './declare';
import {
  ClaimAccess,
  DataStorage,
  Delivery,
  Failure,
  FlinkApplication,
  FlinkStateBackend,
  FlinkVersion,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  Metrics,
  ObjectStore,
  Platform,
  Risk,
  Rule,
  Savepoint,
  SharedVolume,
  Sink,
  Source,
  StreamProcessor,
  StreamProcessorProps,
} from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { ChangeClass } from '../../../src/cli/check/risk/change-class';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { PlannedWorkload } from '../../../src/render/planned-workload';
import { structuralFindings } from '../../render/builtin/structure';

const STATELESS: Partial<StreamProcessorProps> = {
  state: undefined,
  acceptedRisks: [
    Risk.accept(Rule.CHECKPOINT_DURABLE, 'a filter without memory'),
    Risk.accept(Rule.AVAILABILITY_SINGLE_POINT, 'back in a minute'),
  ],
};

const main = (object: any) => object.spec.template.spec.containers[0];
const variables = (object: any) =>
  Object.fromEntries(main(object).env.map((e: any) => [e.name, e.value ?? e.valueFrom.secretKeyRef]));

describe('leaders', () => {
  test.each([
    [Failure.NONE, 1],
    [Failure.NODE, 2],
    [Failure.ZONE, 2],
  ])('for the guarantee survives: %s, there are %d', (survives, count) => {
    expect(synth({ guarantees: { survives } }).find('Job', 'fraud-leader').spec.parallelism).toBe(count);
  });

  test('run on different nodes and in different zones, and their Job has no limit for failures', () => {
    const { spec } = synth({ guarantees: { survives: Failure.ZONE } }).find('Job', 'fraud-leader');
    expect(spec.backoffLimit).toBe(2147483647);
    expect(spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
    expect(spec.template.spec.topologySpreadConstraints[0]).toMatchObject({
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
    });
  });

  test('may change ConfigMaps', () => {
    const { find } = synth();
    const verbs = (name: string) => find('Role', name).rules.map((rule: any) => [rule.resources, rule.verbs]);
    expect(verbs('fraud-leader')).toEqual([
      [['configmaps'], ['create', 'list', 'watch']],
      [['configmaps'], ['delete', 'get', 'patch', 'update']],
    ]);
  });

  test('may change only the ConfigMaps of their run', () => {
    const names = (change: Partial<StreamProcessorProps>) =>
      synth(change).find('Role', 'fraud-leader').rules[1].resourceNames;
    expect(names({})).toEqual([
      expect.stringMatching(/^fraud\.1-6b86b273ff-[0-9a-f]{16}0{16}-config-map$/),
      `fraud.${FIRST_RUN}-cluster-config-map`,
    ]);
    const later = synth({}, { version: FlinkVersion.of('2.4.0') }).find('Role', 'fraud-leader').rules;
    expect(later).toEqual([
      {
        apiGroups: [''],
        resources: ['configmaps'],
        verbs: ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'],
      },
    ]);
  });

  test('without state have no standby and no access to the API server, and workers find the only leader by its Service', () => {
    const { find } = synth(STATELESS);
    expect(find('Deployment', 'fraud-leader').spec.replicas).toBe(1);
    expect(find('Role', 'fraud-leader')).toBeUndefined();
    expect(configuration(find, 'fraud-worker')).toMatchObject({ 'jobmanager.rpc.address': 'fraud-leader.streams.svc' });
    expect(configuration(find, 'fraud-worker')).not.toHaveProperty(['high-availability.type']);
    expect(variables(find('Deployment', 'fraud-leader'))).toMatchObject({ HIGHLY_AVAILABLE: 'false' });
    expect(find('Service', 'fraud-leader').spec.clusterIP).toBe('None');
  });

  test('without state can be changed in one commit, and there are never two of them', () => {
    const before = synth(STATELESS),
      after = synth(
        { ...STATELESS, parallelism: 6 },
        { image: 'registry.example.com/fraud:2', arguments: ['--threshold', '200'] },
      );
    expect(before.find('Job', 'fraud-leader')).toBeUndefined();
    expect(before.find('ConfigMap', 'fraud-leader').immutable).toBeUndefined();
    expect(before.find('Deployment', 'fraud-leader').spec.strategy).toEqual({ type: 'Recreate' });
    const files = ({ find }: typeof before) =>
      find('Deployment', 'fraud-leader').spec.template.metadata.annotations['cdk8s-data/files'];
    expect(files(after)).not.toBe(files(before));
    expect(after.find('ConfigMap', 'fraud-leader').data.image).toBe('registry.example.com/fraud:2\n');
    const found = compareManifests(before.objects, after.objects);
    expect(found.map(({ object }) => `${object.kind} ${object.name}`)).toEqual(
      expect.arrayContaining(['Deployment fraud-leader', 'Deployment fraud-worker']),
    );
    expect(decideVerdict(found, [])).toMatchObject({ exitCode: 0, worst: ChangeClass.ROLLING_RESTART });
  });

  test.each<[string, Platform, string]>([
    ['on AKS', Platform.aks({ region: 'westeurope', kubernetesVersion: '1.34' }), 'ObjectStore.abfs({ account:'],
    [
      'on EKS',
      Platform.eks({ region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3' }),
      "ObjectStore.s3({ bucket: '<bucket>' })",
    ],
    [
      'on GKE',
      Platform.gke({ region: 'europe-west1', kubernetesVersion: '1.34' }),
      "ObjectStore.gcs({ bucket: '<bucket>' })",
    ],
    ['on premises', Platform.onPrem(), 'ObjectStore.s3Compatible({ bucket:'],
  ])('without a standby are reported with an example of a store %s', (_, platform, store) => {
    expect(declare({ state: undefined, platform }).processor.node.validate().join()).toContain(
      `there is only 1 leader pod, so no other can take over while it is down [availability/single-point]\n  fix: state: ${store}`,
    );
  });

  test('without state are listed with an automatic change of the program', () => {
    const how = (change: Partial<StreamProcessorProps>) =>
      PlannedWorkload.findFor(declare(change).processor)!.mechanism.operations.find(
        ({ name }) => name === 'change of the program',
      )!.automation;
    expect([how({}), how(STATELESS)]).toEqual(['helper', 'automatic']);
  });
});

describe('workers', () => {
  test.each([
    [4, 1, undefined, 4],
    [7, 2, undefined, 4],
    [7, 2, 5, 5],
  ])(
    'for a parallelism of %d with %d slots each, and %p declared, there are %d',
    (parallelism, slotsPerWorker, workers, made) => {
      const { find } = synth({ parallelism }, { slotsPerWorker, workers });
      expect(find('Deployment', 'fraud-worker').spec.replicas).toBe(made);
      expect(configuration(find, 'fraud-worker')).toMatchObject({
        'taskmanager.numberOfTaskSlots': String(slotsPerWorker),
        'parallelism.default': String(parallelism),
      });
    },
  );

  test('the number of key groups does not depend on the parallelism', () => {
    for (const parallelism of [1, 700]) {
      expect(configuration(synth({ parallelism }).find, 'fraud-leader')).toMatchObject({
        'pipeline.max-parallelism': '720',
      });
    }
  });

  test('with persistent volumes are members of a StatefulSet that recover their state from the volume', () => {
    const { find } = synth({}, { localRecovery: { size: Size.gibibytes(50), storageClass: 'fast' } });
    const set = find('StatefulSet', 'fraud-worker');
    expect(set.spec.volumeClaimTemplates[0].spec).toMatchObject({
      resources: { requests: { storage: '50Gi' } },
      storageClassName: 'fast',
    });
    expect(set.spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenDeleted: 'Delete', whenScaled: 'Delete' });
    expect(variables(set)).toMatchObject({ RESOURCE_ID: 'true' });
    expect(configuration(find, 'fraud-worker')).toMatchObject({
      'execution.state-recovery.from-local': 'true',
      'execution.checkpointing.local-backup.enabled': 'true',
    });
    expect(configuration(find, 'fraud-leader')).not.toHaveProperty(['execution.state-recovery.from-local']);
  });

  test('without state have no state on disk and no managed memory, unless a state backend is declared', () => {
    expect(configuration(synth(STATELESS).find, 'fraud-worker')).toMatchObject({
      'state.backend.type': 'hashmap',
      'taskmanager.memory.managed.fraction': '0',
    });
    expect(
      configuration(synth(STATELESS, { stateBackend: FlinkStateBackend.ROCKSDB }).find, 'fraud-worker'),
    ).toMatchObject({ 'state.backend.type': 'rocksdb' });
    expect(configuration(synth().find, 'fraud-worker')).toMatchObject({ 'state.backend.type': 'rocksdb' });
  });

  test('can have a limit for the disk of the node, or a volume with a size in localRecovery', () => {
    const workerResources = { ephemeralStorage: { limit: Size.gibibytes(50) } };
    const { spec } = synth({}, { workerResources }).find('Deployment', 'fraud-worker').spec.template;
    expect(spec.volumes).toContainEqual({ name: 'work', emptyDir: { sizeLimit: '50Gi' } });
    expect(spec.containers[0].resources.requests).toMatchObject({ 'ephemeral-storage': '50Gi' });
    expect(complaint(() => synth({}, { workerResources, localRecovery: { size: Size.gibibytes(50) } }))).toContain(
      'write the size in localRecovery.size',
    );
    expect(complaint(() => synth({}, { leaderResources: workerResources }))).toContain(
      'fix: remove it: JobManagers keep no state on disk',
    );
  });

  test('with state on the heap have no managed memory and no incremental checkpoints', () => {
    const { find } = synth({}, { stateBackend: FlinkStateBackend.HASHMAP });
    expect(configuration(find, 'fraud-worker')).toMatchObject({
      'taskmanager.memory.managed.fraction': '0',
      'execution.checkpointing.incremental': 'false',
    });
  });
});

describe('the program', () => {
  test('in a jar gets all arguments after --, with their references to variables', () => {
    const { find } = synth({}, { entryClass: 'shop.Fraud', arguments: ['--jars', '$(HOME)', 'two words'] });
    expect(main(find('Job', 'fraud-leader')).command).toEqual([
      'bash',
      '/run/member/files/start-leader.sh',
      '--job-classname',
      'shop.Fraud',
      '--jars',
      'local:///opt/flink/usrlib/fraud.jar',
      '--',
      '--jars',
      '$(HOME)',
      'two words',
    ]);
  });

  test('as a script runs with the declared Python', () => {
    const application = FlinkApplication.python({
      version: FlinkVersion.V2_3_0,
      image: 'x:1',
      script: '/opt/fraud.py',
      python: '/usr/bin/python3',
      arguments: ['-v'],
      stateBackend: FlinkStateBackend.HASHMAP,
    });
    const { find } = synth({ application });
    expect(main(find('Job', 'fraud-leader')).command.slice(2)).toEqual([
      '--job-classname',
      'org.apache.flink.client.python.PythonDriver',
      '--',
      '-pyclientexec',
      '/usr/bin/python3',
      '-pyexec',
      '/usr/bin/python3',
      '-py',
      '/opt/fraud.py',
      '-v',
    ]);
    // Python processes use managed memory even if the state does not
    expect(configuration(find, 'fraud-worker')).not.toHaveProperty(['taskmanager.memory.managed.fraction']);
  });

  test('is in the plan, from which operators start it', () => {
    expect(declare({}, { arguments: ['a'] }).processor._plan.components[0].program).toEqual({
      archive: 'local:///opt/flink/usrlib/fraud.jar',
      arguments: ['a'],
    });
  });

  test('has the same environment in leaders and workers, with references to Secrets', () => {
    const { find } = synth({
      pods: {
        environment: { LEVEL: '1' },
        secretVariables: [{ name: 'PASSWORD', secretName: 'ledger', key: 'password' }],
      },
    });
    for (const object of [find('Job', 'fraud-leader'), find('Deployment', 'fraud-worker')]) {
      expect(variables(object)).toMatchObject({ LEVEL: '1', PASSWORD: { name: 'ledger', key: 'password' } });
    }
  });
});

describe('runs', () => {
  const next: Partial<StreamProcessorProps> = { release: '2' };

  test('the first of two commits changes no leader and no worker, and adds a Job that stops the run', () => {
    const before = synth(),
      stopping = synth({ upgrade: Savepoint.to('r8') });
    for (const [kind, name] of [
      ['Job', 'fraud-leader'],
      ['Deployment', 'fraud-worker'],
      ['ConfigMap', 'fraud-leader'],
      ['ConfigMap', 'fraud-worker'],
    ]) {
      expect(stopping.find(kind, name)).toEqual(before.find(kind, name));
    }
    const job = stopping.find('Job', 'fraud-savepoint');
    expect(variables(job)).toMatchObject({
      RECORD: 'fraud-savepoint-r8',
      REST: 'http://fraud-rest.streams.svc:8081',
      TARGET: 's3://shop-flink/streams/fraud/savepoints/r8',
      NAMESPACE: 'streams',
    });
    expect(stopping.find('Role', 'fraud-savepoint').rules).toEqual([
      { apiGroups: [''], resources: ['configmaps'], verbs: ['create'] },
      { apiGroups: [''], resources: ['configmaps'], resourceNames: ['fraud-savepoint-r8'], verbs: ['get'] },
    ]);
    const rest = stopping
      .find('NetworkPolicy', 'fraud-leader')
      .spec.ingress.find((rule: any) => rule.ports[0].port === 8081);
    expect(rest.from.map((peer: any) => peer.podSelector.matchLabels['app.kubernetes.io/component'])).toEqual([
      'leader',
      'savepoint',
    ]);
  });

  describe('cdk8s-data check', () => {
    const changed = { image: 'registry.example.com/fraud:2' };
    const judged = (before: any[], after: any[]) => {
      const found = compareManifests(before, after);
      const says = (kind: string, name: string) =>
        found.find(({ object }) => object.kind === kind && object.name === name)?.remedy;
      return { ...decideVerdict(found, []), says };
    };

    test('accepts both commits, one after the other', () => {
      const first = synth({ upgrade: Savepoint.to('r8') });
      expect(judged(synth().objects, first.objects).exitCode).toBe(0);
      expect(judged(first.objects, synth(next, changed).objects).exitCode).toBe(0);
      expect(
        judged(synth(next, changed).objects, synth({ ...next, upgrade: Savepoint.to('r9') }, changed).objects).exitCode,
      ).toBe(0);
    });

    test('accepts a single commit with a higher release', () => {
      expect(judged(synth().objects, synth(next, changed).objects).exitCode).toBe(0);
    });

    test('refuses a change under the same release, and explains how to make it', () => {
      const { worst, says } = judged(synth().objects, synth({}, changed).objects);
      expect(worst).toBe(ChangeClass.FORBIDDEN);
      for (const kind of ['Job', 'ConfigMap']) {
        expect(says(kind, `fraud-leader-${FIRST_RUN}`)).toMatch(/^raise release/);
      }
    });
  });

  test('workers may record the start of their release, and end the leaders of earlier ones', () => {
    const { find } = synth();
    expect(find('Role', 'fraud-worker').rules.map(({ resources, verbs }: any) => [resources[0], verbs])).toEqual([
      ['configmaps', ['create', 'list', 'watch']],
      ['pods', ['list']],
      ['jobs', ['delete', 'list']],
    ]);
    expect(main(find('Deployment', 'fraud-worker')).command.slice(2)).toEqual([
      's3://shop-flink/streams/fraud',
      `/streams/fraud.${FIRST_RUN}`,
      expect.stringMatching(/^[0-9a-f]{32}$/),
      'fraud',
      `fraud-leader-${FIRST_RUN}`,
      `fraud-savepoint-${FIRST_RUN}`,
    ]);
  });

  test("the leaders' scripts have no comments but their first line", () => {
    const { data } = synth().find('ConfigMap', 'fraud-leader');
    expect(data['start-leader.sh'].match(/^\s*#/gm)).toHaveLength(1);
  });

  test('the longest names of a processor and a savepoint are valid in every later commit', () => {
    const [processorName, run] = ['f'.repeat(41), 'r'.repeat(12)];
    for (const change of [
      {},
      { upgrade: Savepoint.to(run) },
      { release: '1.10.100.1000', upgrade: Savepoint.to('x'.repeat(12)) },
    ]) {
      expect(() => synth({ processorName, ...change }, { localRecovery: { size: Size.gibibytes(5) } })).not.toThrow();
    }
  });

  test('a run is stopped with the savepoint for the next run', () => {
    const { find } = synth({ ...next, upgrade: Savepoint.to('r9') });
    expect(variables(find('Job', 'fraud-savepoint'))).toMatchObject({ RECORD: 'fraud-savepoint-r9' });
    expect(find('Deployment', 'fraud-worker').spec.template.spec.containers[0].command).toContain(
      variables(find('Job', 'fraud-savepoint')).JOB_ID,
    );
  });

  test('the files of a run are immutable, and contain the image with which workers compare theirs', () => {
    const { find } = synth(next);
    expect(find('ConfigMap', 'fraud-leader')).toMatchObject({
      immutable: true,
      data: { image: 'registry.example.com/fraud:1\n' },
    });
    const workers = find('Deployment', 'fraud-worker');
    expect(workers.spec.template.spec.volumes).toContainEqual({
      name: 'leaders',
      configMap: { name: find('Job', 'fraud-leader').metadata.name },
    });
    expect(variables(workers)).toMatchObject({
      IMAGE: 'registry.example.com/fraud:1',
      IMAGE_FILE: '/etc/flink/leaders/image',
    });
  });
});

describe('Kafka', () => {
  function pipeline(
    change: Partial<StreamProcessorProps> = {},
    cluster: Partial<KafkaClusterProps> = {},
    sink = (topic: any): any => topic,
  ) {
    const chart = new Chart(new App(), 'shop', { namespace: 'streams' });
    const events = new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(1)),
      ...cluster,
    });
    const orders = events.addTopic('orders', { partitions: 4 }),
      alerts = events.addTopic('alerts', { partitions: 4 });
    const processor = new StreamProcessor(chart, 'fraud', {
      application: jar(),
      parallelism: 4,
      state: ObjectStore.s3({ bucket: 'shop-flink' }),
      release: '1',
      reads: [orders],
      writes: [sink(alerts)],
      guarantees: { delivery: Delivery.EXACTLY_ONCE },
      ...change,
    });
    return { chart, events, orders, alerts, processor };
  }
  const file = (chart: Chart, name: string) =>
    (Testing.synth(chart) as any[]).find((o) => o.kind === 'ConfigMap' && o.metadata.name === 'events-fraud-client')
      .data[name];
  const rights = ({ events }: { events: KafkaCluster }) =>
    events._plan.principals![0].rights.map(
      (r) => `${r.operations.join('+')} ${r.resource} ${r.name}${r.prefixed ? '*' : ''}`,
    );

  test('the processor is a user with only the necessary permissions', () => {
    expect(rights(pipeline())).toEqual([
      'READ GROUP fraud',
      'DESCRIBE+WRITE TOPIC alerts',
      'DESCRIBE+READ TOPIC orders',
      'DESCRIBE+WRITE TRANSACTIONAL_ID fraud-*',
    ]);
  });

  test('without transactions the user has no permission for them', () => {
    for (const way of [
      pipeline({}, {}, Sink.idempotent),
      pipeline({ guarantees: {} }),
      pipeline({ guarantees: {} }, {}, Sink.atLeastOnce),
    ]) {
      expect(rights(way)).toEqual(['READ GROUP fraud', 'DESCRIBE+WRITE TOPIC alerts', 'DESCRIBE+READ TOPIC orders']);
      expect(file(way.chart, 'producer.properties')).not.toContain('transaction');
    }
  });

  test('the files contain the properties of every client, and the settings for the flows', () => {
    const { chart } = pipeline();
    expect(file(chart, 'client.properties')).toContain('bootstrap.servers=events.streams.svc:9092\n');
    expect(file(chart, 'consumer.properties')).toContain('group.id=fraud\nisolation.level=read_committed\n');
    expect(file(chart, 'consumer.properties')).not.toContain('acks');
    expect(file(chart, 'producer.properties')).toContain('acks=all\n');
    expect(file(chart, 'producer.properties')).toContain('transaction.timeout.ms=900000\n');
  });

  test('leaders and workers have the files in the same folders as other clients', () => {
    const objects: any[] = Testing.synth(pipeline().chart);
    for (const kind of ['Job', 'Deployment']) {
      const pod = objects.find((o) => o.kind === kind && /^fraud-(leader|worker)/.test(o.metadata.name)).spec.template
        .spec;
      expect(pod.containers[0].volumeMounts).toContainEqual({
        name: 'kafka-events-user',
        mountPath: '/etc/kafka/events/user',
        readOnly: true,
      });
      expect(pod.containers[0].volumeMounts).toContainEqual({
        name: 'kafka-events-config',
        mountPath: '/etc/kafka/events/config',
        readOnly: true,
      });
      expect(pod.volumes).toContainEqual({
        name: 'kafka-events-user',
        secret: { secretName: 'events-fraud-tls', defaultMode: 0o440 },
      });
    }
  });

  test('the network policy admits the pods of the processor', () => {
    const policy = (Testing.synth(pipeline().chart) as any[]).find(
      (o) => o.kind === 'NetworkPolicy' && o.metadata.name === 'events-client-fraud',
    );
    expect(policy.spec.ingress[0].from[0].podSelector.matchLabels).toEqual({
      'app.kubernetes.io/name': 'flink',
      'app.kubernetes.io/instance': 'fraud',
    });
    expect(policy.spec.ingress[0].ports[0].port).toBe(9092);
  });

  test('the plan contains the topics as flows', () => {
    expect(pipeline().processor._plan.flows).toEqual([
      { name: 'events/orders', direction: 'in', end: 'replayable' },
      {
        name: 'events/alerts',
        direction: 'out',
        end: 'transactional',
        transactionSeconds: 900,
        longestTransactionSeconds: 900,
      },
    ]);
  });

  test('a parallelism above the number of partitions gives a warning', () => {
    const warned = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    try {
      pipeline({ release: '1' });
      pipeline({ release: '1', parallelism: 6, reads: [Source.external('sensors')] });
      expect(warned).not.toHaveBeenCalled();
      pipeline({ parallelism: 6 });
      expect(warned.mock.calls.join()).toContain(
        'shop/fraud: parallelism: got 6, and 4 partitions in all topics that it reads',
      );
    } finally {
      warned.mockRestore();
    }
  });

  test.each<[string, Partial<StreamProcessorProps>, Partial<KafkaClusterProps>, Duration, string]>([
    [
      'longer than the default limit of the brokers',
      {},
      {},
      Duration.minutes(20),
      'sink events/alerts has a transaction timeout of 1200 s, but allows at most 900 s',
    ],
    [
      'longer than the declared limit of the brokers',
      {},
      { config: { 'transaction.max.timeout.ms': '60000' } },
      Duration.minutes(2),
      'a transaction timeout of 120 s, but allows at most 60 s',
    ],
    [
      'shorter than the time between checkpoints',
      { checkpointEvery: Duration.minutes(10) },
      {},
      Duration.minutes(5),
      'time out after 300 s but may be open for 1310 s (600 s between checkpoints',
    ],
  ])('transactions %s are reported', (_, change, cluster, timeout, message) => {
    const { processor } = pipeline(change, cluster, (topic) => Sink.transactional(topic, { timeout }));
    expect(processor.node.validate().join('\n')).toContain(message);
  });

  test('a checkpoint interval above the limit of the brokers is reported, even without a declared timeout', () => {
    expect(
      pipeline({ checkpointEvery: Duration.minutes(20) })
        .processor.node.validate()
        .join('\n'),
    ).toContain('time out after 900 s but may be open for 1910 s (1200 s between checkpoints');
  });

  test('two transaction timeouts in one cluster are refused, because they are in the same file', () => {
    const twice = () => {
      const { chart, orders, alerts } = pipeline();
      new StreamProcessor(chart, 'other', {
        application: jar(),
        parallelism: 1,
        writes: [
          Sink.transactional(alerts, { timeout: Duration.minutes(2) }),
          Sink.transactional(orders, { timeout: Duration.minutes(5) }),
        ],
      });
    };
    expect(complaint(twice)).toContain(
      'shop/other: writes: the topics of the cluster events share one transaction timeout, but 120 s and 300 s are declared',
    );
  });

  test('each processor is a separate user, and the name of another user is refused', () => {
    const { chart, events, orders } = pipeline();
    new StreamProcessor(chart, 'second', {
      application: jar(),
      parallelism: 1,
      reads: [orders],
      state: ObjectStore.s3({ bucket: 'shop-flink' }),
      release: '1',
    });
    expect(events._plan.principals!.map(({ name }) => name)).toEqual(['fraud', 'second']);
    const shop = new Deployment(chart, 'shop', { containers: [{ image: 'x' }] });
    orders.grantConsume(shop, { group: 'shop' });
    expect(
      complaint(
        () =>
          new StreamProcessor(chart, 'again', {
            processorName: 'shop',
            application: jar(),
            parallelism: 1,
            reads: [orders],
          }),
      ),
    ).toContain("connect(shop/again): got the user 'shop' for it, which already exists");
  });

  test('a processor in another namespace is refused, because it could not mount the Secret', () => {
    const { orders } = pipeline();
    const other = new Chart(new App(), 'other', { namespace: 'elsewhere' });
    expect(
      complaint(() => new StreamProcessor(other, 'x', { application: jar(), parallelism: 1, reads: [orders] })),
    ).toContain('got a workload in the namespace elsewhere, expected streams');
  });

  test('in a plaintext cluster the processor has no user, and the network policy admits it', () => {
    const { chart } = pipeline(
      {},
      {
        plaintext: true,
        acceptedRisks: [
          Risk.accept(Rule.SECURITY_ENCRYPTED, 'a closed network'),
          Risk.accept(Rule.SECURITY_AUTHENTICATED, 'a closed network'),
        ],
      },
    );
    expect(file(chart, 'producer.properties')).toContain('security.protocol=PLAINTEXT\n');
    expect((Testing.synth(chart) as any[]).some((o) => o.metadata.name === 'events-client-fraud')).toBe(true);
  });
});

describe('stores', () => {
  test('Amazon S3 uses the plugin of the same version and the cloud identity of the pods', () => {
    const { find } = synth({
      state: ObjectStore.s3({
        bucket: 'shop-flink',
        path: 'a/b',
        region: 'eu-central-1',
        roleArn: 'arn:aws:iam::111122223333:role/fraud',
      }),
    });
    expect(variables(find('Job', 'fraud-leader'))).toMatchObject({
      ENABLE_BUILT_IN_PLUGINS: 'flink-s3-fs-hadoop-2.3.0.jar',
    });
    expect(configuration(find, 'fraud-leader')).toMatchObject({
      'execution.checkpointing.dir': 's3://shop-flink/a/b/streams/fraud/checkpoints',
      'high-availability.storageDir': 's3://shop-flink/a/b/streams/fraud/ha',
      's3.endpoint.region': 'eu-central-1',
      'fs.s3a.aws.credentials.provider': 'com.amazonaws.auth.DefaultAWSCredentialsProviderChain',
    });
    expect(find('ServiceAccount', 'fraud-worker').metadata.annotations).toEqual({
      'eks.amazonaws.com/role-arn': 'arn:aws:iam::111122223333:role/fraud',
    });
  });

  test('an S3-compatible store has an address, and keys that are in no configuration file', () => {
    const { find } = synth({
      state: ObjectStore.s3Compatible({ bucket: 'flink', endpoint: 'https://minio:9000', secretName: 'keys' }),
    });
    expect(configuration(find, 'fraud-worker')).toMatchObject({
      's3.endpoint': 'https://minio:9000',
      's3.path.style.access': 'true',
    });
    expect(variables(find('Deployment', 'fraud-worker'))).toMatchObject({
      AWS_ACCESS_KEY_ID: { name: 'keys', key: 'access-key' },
      AWS_SECRET_ACCESS_KEY: { name: 'keys', key: 'secret-key' },
    });
  });

  test.each([
    ['https://s3.storage.svc:9000', undefined, 'us-east-1'],
    ['https://s3.storage.svc:9000', 'home', 'home'],
    ['https://s3.eu-central-1.wasabisys.com', undefined, undefined],
    ['https://minio.storage.svc:9000', undefined, undefined],
  ])('Flink takes no other word of %s for a region, with the region %s', (endpoint, region, setting) => {
    const state = ObjectStore.s3Compatible({ bucket: 'flink', secretName: 'keys', endpoint, region });
    const { find } = synth({ release: '1', state });
    expect(configuration(find, 'fraud-worker')['s3.endpoint.region']).toBe(setting);
  });

  test('Azure Data Lake Storage uses the identity of the nodes, without a tenant', () => {
    const clientId = '00000000-0000-0000-0000-000000000001';
    const { find } = synth(
      { state: ObjectStore.abfs({ account: 'shopstate', container: 'flink', clientId }) },
      { version: FlinkVersion.of('2.3.1') },
    );
    expect(configuration(find, 'fraud-leader')).toMatchObject({
      'execution.checkpointing.dir': 'abfss://flink@shopstate.dfs.core.windows.net/streams/fraud/checkpoints',
      'fs.azure.account.oauth.provider.type': 'org.apache.hadoop.fs.azurebfs.oauth2.MsiTokenProvider',
      'fs.azure.account.oauth2.client.id': clientId,
      'fs.azure.account.oauth2.msi.tenant': '',
    });
    expect(variables(find('Job', 'fraud-leader'))).toMatchObject({
      ENABLE_BUILT_IN_PLUGINS: 'flink-azure-fs-hadoop-2.3.1.jar',
    });
  });

  test('Azure Data Lake Storage needs a declared tenant with Flink 1.x, which reads no empty value', () => {
    const [state, tenant] = [
      ObjectStore.abfs({ account: 'shopstate', container: 'flink', clientId: '00000000-0000-0000-0000-000000000001' }),
      'fs.azure.account.oauth2.msi.tenant',
    ];
    const version = FlinkVersion.of('1.20.3');
    expect(complaint(() => declare({ state }, { version }))).toBe(
      `shop/fraud: config['${tenant}']: got nothing, expected a value, because the store needs one, and Flink 1.20 can't read an empty value\n  ` +
        `fix: config: { '${tenant}': '...' }\n  or:  version: FlinkVersion.V2_3_0`,
    );
    const { find } = synth({ state }, { version, config: { [tenant]: 'contoso' } });
    expect(configuration(find, 'fraud-leader', 'flink-conf.yaml')).toMatchObject({ [tenant]: 'contoso' });
  });

  test('Google Cloud Storage has locations that begin with gs://', () => {
    const { find } = synth({ state: ObjectStore.gcs({ bucket: 'shop-flink' }) });
    expect(configuration(find, 'fraud-leader')).toMatchObject({
      'execution.checkpointing.savepoint-dir': 'gs://shop-flink/streams/fraud/savepoints',
    });
  });

  test('a shared volume is mounted into all pods', () => {
    const { find, objects } = synth({ state: SharedVolume.create(Size.gibibytes(100), { storageClass: 'nfs' }) });
    expect(find('PersistentVolumeClaim', 'fraud-state').spec).toMatchObject({
      accessModes: ['ReadWriteMany'],
      storageClassName: 'nfs',
    });
    expect(configuration(find, 'fraud-leader')).toMatchObject({
      'execution.checkpointing.dir': 'file:///var/lib/flink/state/streams/fraud/checkpoints',
    });
    expect(main(find('Deployment', 'fraud-worker')).volumeMounts).toContainEqual({
      name: 'state',
      mountPath: '/var/lib/flink/state',
    });
    expect(variables(find('Job', 'fraud-leader'))).not.toHaveProperty('ENABLE_BUILT_IN_PLUGINS');
    expect(objects).not.toHaveLength(0);
  });

  test('a volume that only one node can mount is reported', () => {
    const { processor } = declare({ state: SharedVolume.existing('disk', { access: ClaimAccess.ONE_NODE }) });
    expect(processor.node.validate().join()).toContain(
      'only one node can mount the PVC disk (ClaimAccess.ONE_NODE), but 6 pods share it',
    );
  });
});

describe('metrics', () => {
  const metrics = Metrics.ofSystem();

  test("have Flink's Prometheus reporter, a port, and a label with the processor", () => {
    const { find } = synth({ metrics });
    expect(configuration(find, 'fraud-worker')).toMatchObject({
      'metrics.reporters': 'prom',
      'metrics.reporter.prom.port': '9249',
      'metrics.reporter.prom.scope.variables.additional': 'flink_processor:streams/fraud',
      // otherwise the label would be streams_fraud
      'metrics.reporter.prom.filterLabelValueCharacters': 'false',
    });
    for (const object of [find('Job', 'fraud-leader'), find('Deployment', 'fraud-worker')]) {
      expect(main(object).ports).toContainEqual({ name: 'metrics', containerPort: 9249, protocol: 'TCP' });
    }
    expect(find('PodMonitor', 'fraud').spec.podMetricsEndpoints[0]).toMatchObject({ port: 'metrics' });
  });

  test('have alerts, each for the condition of a rule', () => {
    const alerts = declare({ metrics }).processor._plan.monitoring!.alerts;
    expect(alerts.map(({ name, rule }) => `${name} ${rule}`)).toEqual([
      'FlinkJobNotRunning availability/single-point',
      'FlinkJobRestarting availability/pause',
      'FlinkCheckpointsMissing checkpoint/durable',
      'FlinkCheckpointsFailing checkpoint/durable',
      'FlinkStandbyMissing availability/single-point',
      'FlinkWorkersMissing availability/pause',
      'FlinkWatermarkStalled availability/pause',
    ]);
    for (const { expression } of alerts) expect(expression).toContain('{flink_processor="streams/fraud"}');
  });

  test('have no alerts for standbys and checkpoints that are not declared', () => {
    const alertsOf = (change: Partial<StreamProcessorProps>) =>
      declare({ metrics, ...change }).processor._plan.monitoring!.alerts;
    const names = (change: Partial<StreamProcessorProps>) => alertsOf(change).map(({ name }) => name);
    expect(names({ guarantees: { survives: Failure.NONE } })).not.toContain('FlinkStandbyMissing');
    expect(names({ state: undefined })).not.toContain('FlinkCheckpointsMissing');
    expect(names({ state: undefined })).not.toContain('FlinkCheckpointsFailing');
  });

  test('have an alert for missing checkpoints that depends on their interval', () => {
    const rare = declare({ metrics, checkpointEvery: Duration.hours(1) }).processor._plan.monitoring!.alerts.find(
      ({ name }) => name === 'FlinkCheckpointsMissing',
    )!;
    expect(rare.threshold).toBe(18000);
  });
});

test.each<[string, Partial<StreamProcessorProps>, object]>([
  ['with defaults', {}, {}],
  [
    'with metrics, a savepoint for the next run, and volumes',
    { metrics: Metrics.ofSystem(), upgrade: Savepoint.to('r8') },
    { localRecovery: { size: Size.gibibytes(5) } },
  ],
  [
    'restored, with a shared volume',
    { restoreFrom: Savepoint.none('r8'), state: SharedVolume.create(Size.gibibytes(5)) },
    {},
  ],
])('the objects of a processor are consistent: %s', (_, change, options) => {
  const external = ['fraud-savepoint-r8', `fraud-savepoint-${FIRST_RUN}`]; // created in the cluster
  expect(
    structuralFindings(synth(change, options).objects, {
      externalSecrets: [],
      external,
      kubernetesMinor: 34,
    }),
  ).toEqual([]);
});

test('an untested version is marked in the plan, and Flink 1.x gets its own configuration format', () => {
  const { find } = synth({}, { version: FlinkVersion.of('1.20.3') });
  expect(Object.keys(find('ConfigMap', 'fraud-leader').data)).toContain('flink-conf.yaml');
  expect(declare({}, { version: FlinkVersion.of('1.20.3') }).processor._plan.unproven).toBe('flink 1.20');
});
