import { Size } from 'cdk8s';
import { kafka, postgres, SINK, synth, Workers, workers } from './declare';
import { Delivery, Failure, KafkaConnectorOptions, Metrics, Risk, Rule } from '../../../../src';

const CHECKSUM = 'a'.repeat(64);
const PLUGIN = { url: 'https://repo.example.com/sink.zip', sha256: CHECKSUM };
const properties = (change?: Workers): string =>
  synth(workers(change).chart).find('ConfigMap', 'connect-worker').data['worker.properties'];

describe('workers', () => {
  test('keep their state in compacted topics with the copies of the cluster, and may use nothing else', () => {
    const { topics, rights } = synth(workers().chart);
    expect(topics('events')).toEqual(
      ['config 1', 'offset 5', 'status 5'].map((topic) => `connect-${topic} 3 cleanup.policy=compact`),
    );
    expect(new Set(rights('events').map((right) => right.replace(/^\S+ /, '')))).toEqual(
      new Set([
        'GROUP LITERAL connect',
        'TOPIC LITERAL connect-config',
        'TOPIC LITERAL connect-offset',
        'TOPIC LITERAL connect-status',
        'TRANSACTIONAL_ID LITERAL connect-cluster-connect',
        'TRANSACTIONAL_ID PREFIXED connect-',
      ]),
    );
  });

  test('admit only each other and their Jobs at the REST API', () => {
    const [{ from, ports }, ...others] = synth(workers().chart).find('NetworkPolicy', 'connect-worker').spec.ingress;
    expect([ports, others]).toEqual([[{ port: 8083, protocol: 'TCP' }], []]);
    expect(from.map(({ podSelector }: any) => podSelector.matchLabels['app.kubernetes.io/component'])).toEqual([
      'worker',
      'connectors',
      'restart',
      'sync',
    ]);
  });

  test('spread over the zones if their cluster survives one, and are evicted one at a time', () => {
    const { pod, find } = synth(workers({ cluster: { guarantees: { survives: Failure.ZONE } } }).chart);
    expect(pod('Deployment', 'connect-worker').topologySpreadConstraints).toContainEqual(
      expect.objectContaining({ topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'DoNotSchedule' }),
    );
    expect(find('PodDisruptionBudget', 'connect-worker').spec.maxUnavailable).toBe(1);
  });

  test('use transactions by default, and stay one restart away from them otherwise', () => {
    expect(properties()).toContain('exactly.once.source.support=enabled\n');
    expect(properties({ props: { guarantees: { delivery: Delivery.AT_LEAST_ONCE } } })).toContain(
      'exactly.once.source.support=preparing\n',
    );
  });

  test('scan for plugins only if the user has some', () => {
    expect(properties()).toContain('plugin.discovery=service_load');
    expect(properties({ props: { plugins: [PLUGIN] } })).not.toContain('plugin.discovery');
  });

  test('run on a cluster without TLS and users', () => {
    const acceptedRisks = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
      Risk.accept(rule, 'it runs on a laptop'),
    );
    expect(properties({ cluster: { plaintext: true, acceptedRisks } })).toContain(
      'producer.security.protocol=PLAINTEXT\n',
    );
  });

  test('may download their plugins in a namespace that denies egress', () => {
    const { find } = synth(
      workers({ props: { plugins: [PLUGIN, { ...PLUGIN, url: 'http://nexus:8081/a.jar' }] }, platform: { egress: {} } })
        .chart,
    );
    for (const port of [443, 8081]) {
      expect(find('NetworkPolicy', `connect-egress-to-${port}`).spec.egress).toEqual([
        { ports: [{ port, protocol: 'TCP' }] },
      ]);
    }
  });

  test('have their tasks restarted although a pod hangs on a lost node, and keep no failed run until KubeJobFailed fires', () => {
    const { concurrencyPolicy, jobTemplate } = synth(workers().chart).find('CronJob', 'connect-restart').spec;
    expect(concurrencyPolicy).toBe('Allow');
    expect(jobTemplate.spec.ttlSecondsAfterFinished).toBeLessThan(15 * 60);
  });

  test('get alerts with metrics', () => {
    const { rules } = synth(workers({ props: { metrics: Metrics.ofSystem() } }).chart).find('PrometheusRule', 'connect')
      .spec.groups[0];
    expect(rules.map(({ alert }: any) => alert)).toEqual([
      'KafkaConnectorFailed',
      'KafkaMirrorStalled',
      'KafkaMirrorWithoutTasks',
      'KafkaConnectWorkersMissing',
      'KafkaConnectNotRunning',
      'KafkaConnectJobFailed',
    ]);
  });

  test('get an alert that matches the name of their Job', () => {
    const { objects, find } = synth(workers({ props: { metrics: Metrics.ofSystem() } }).chart);
    const { expr } = find('PrometheusRule', 'connect').spec.groups[0].rules.at(-1);
    const pattern = new RegExp(`^${/job_name=~"(.*?)"/.exec(expr)![1]}$`);
    const matched = objects.filter(({ kind, metadata }) => kind === 'Job' && pattern.test(metadata.name));
    expect(matched.map(({ metadata }) => metadata.name)).toEqual([expect.stringMatching(/^connect-sync-/)]);
  });

  test.each<[string, Workers['props'], RegExp]>([
    [
      'a plugin without a checksum',
      { plugins: [{ url: PLUGIN.url, sha256: '' }] },
      /plugins\[0\]\.sha256: (.|\n )*curl -fsSL https:\/\/repo\.example\.com\/sink\.zip \| sha256sum/,
    ],
    [
      'a password in the address of a plugin',
      { plugins: [{ ...PLUGIN, url: 'https://me:pw@repo.example.com/a.zip' }] },
      /plugins\[0\]\.url: (?!.*me:pw)/,
    ],
    ['no cluster', { kafka: undefined }, /kafka: got nothing/],
    ['one worker that must survive a node', { replicas: 1 }, /availability\/single-point/],
    [
      'more than the cluster survives',
      { guarantees: { survives: Failure.ZONE } },
      /guarantees.survives of the Kafka cluster events/,
    ],
    ['another group', { config: { 'group.id': 'x' } }, /config\['group.id'\]: it can't be set/],
    [
      'a password as text',
      { config: { 'value.converter.basic.auth.user.info': 'me:pw' } },
      /a secret would be readable(.|\n )*\$\{env:NAME\}/,
    ],
    ['too little memory', { resources: { memory: { limit: Size.mebibytes(256) } } }, /at least 512 MiB/],
  ])('refuse %s', (_, props, error) => expect(() => synth(workers({ props }).chart)).toThrow(error));
});

describe('a connector', () => {
  function declared(options: Partial<KafkaConnectorOptions> = {}) {
    const { chart, events, connect } = workers();
    const orders = events.addTopic('orders', { partitions: 3 });
    return { chart, connect, connector: connect.addConnector('archive', { ...SINK, reads: [orders], ...options }) };
  }

  test('reads its topics in a group of its own', () => {
    const { settings, rights } = synth(declared({ parallelism: 3 }).chart);
    expect(settings('archive')).toEqual({
      'name': 'archive',
      'connector.class': SINK.className,
      'tasks.max': '3',
      'topics': 'orders',
      'consumer.override.group.id': 'connect-archive',
    });
    expect(rights('events')).toEqual(
      expect.arrayContaining(['READ GROUP LITERAL connect-archive', 'READ TOPIC LITERAL orders']),
    );
  });

  test('keeps neither the workers nor the Job from starting while its Secret is missing', () => {
    const { pod } = synth(declared({ secrets: [{ setting: 'token', secretName: 'warehouse', key: 'token' }] }).chart);
    for (const { volumes } of [pod('Deployment', 'connect-worker'), pod('Job', 'connect-sync')]) {
      expect(volumes.filter(({ secret }: any) => secret?.optional)).toMatchObject([
        { secret: { secretName: 'warehouse' } },
      ]);
    }
  });

  test('is suspended by a file, because Linux limits the size of a variable', () => {
    const { find, variables } = synth(declared({ suspended: true }).chart);
    expect(Object.keys(find('ConfigMap', 'connect-sync').data)).toContain('archive.suspended');
    expect(JSON.stringify(variables('Job', 'connect-sync'))).not.toContain('archive');
  });

  test('refers to the file of a Secret, which is mounted once', () => {
    const secrets = ['user', 'password'].map((key) => ({ setting: `connection.${key}`, secretName: 'warehouse', key }));
    const { settings, pod } = synth(declared({ secrets }).chart);
    expect(settings('archive')['connection.password']).toBe(
      '${directory:/etc/kafka-connect/secrets/warehouse:password}',
    );
    expect(
      pod('Deployment', 'connect-worker').containers[0].volumeMounts.filter(({ mountPath }: any) =>
        mountPath.endsWith('/warehouse'),
      ),
    ).toHaveLength(1);
  });

  test('takes a grant, which reaches the workers', () => {
    const { chart, connector } = declared({ config: { 'connection.password': '${env:PGPASSWORD}' } });
    postgres(chart, 'db').addDatabase('reports').grantReadWriteData(connector);
    const { variables, find } = synth(chart);
    expect(variables('Deployment', 'connect-worker')).toMatchObject({ PGDATABASE: 'reports', PGUSER: 'connect' });
    expect(
      find('NetworkPolicy', 'db-client-connect').spec.ingress[0].from[0].podSelector.matchLabels[
        'app.kubernetes.io/component'
      ],
    ).toBe('worker');
  });

  test.each<Partial<KafkaConnectorOptions>>([{ suspended: true }, { config: { 'flush.size': '9' } }])(
    'changes by a new Job and no new workers: %j',
    (options) => {
      const [before, after] = [{}, options].map((each) => synth(declared(each).chart));
      expect(after.find('Job', 'connect-sync').metadata.name).not.toBe(
        before.find('Job', 'connect-sync').metadata.name,
      );
      expect(after.find('Deployment', 'connect-worker')).toEqual(before.find('Deployment', 'connect-worker'));
    },
  );

  test.each([
    ['connection.password', 'hunter2'],
    ['aws.secret.access.key', 'hunter2'],
    ['snowflake.private.key', 'hunter2'],
    ['splunk.hec.token', 'hunter2'],
    ['connection.uri', 'mongodb://me:hunter2@mongo/db'],
    ['connection.url', 'jdbc:postgresql://db/x?user=${env:PGUSER}&password=hunter2'],
  ])('refuses the secret in %s, without printing it', (key, value) => {
    expect(() => declared({ config: { [key]: value } })).toThrow(
      /^(?!.*hunter2).*a secret would be readable(.|\n )*write secrets:/,
    );
  });

  test.each([
    ['connection.uri', 'mongodb://me:${env:PASSWORD}@mongo/db'],
    ['aws.access.key.id', 'AKIA'],
    ['key.field', 'id'],
    ['use.token', 'true'],
    ['sasl.jaas.config', 'software.amazon.msk.auth.iam.IAMLoginModule required;'],
  ])('accepts %s: %s', (key, value) =>
    expect(synth(declared({ config: { [key]: value } }).chart).settings('archive')[key]).toBe(value),
  );

  test.each<[string, Partial<KafkaConnectorOptions>, RegExp]>([
    ['topics beside reads', { config: { topics: 'other' } }, /it follows from reads/],
    ['the slot of a capture', { config: { 'slot.name': 'cdk8s_data_connect_orders' } }, /belong to captures/],
  ])('refuses %s', (_, options, error) => expect(() => declared(options)).toThrow(error));

  test('refuses a name twice, and a topic of another cluster', () => {
    const { chart, connect } = declared();
    expect(() => connect.addConnector('archive', SINK)).toThrow(/declared twice/);
    expect(() =>
      connect.addConnector('b', { ...SINK, reads: [kafka(chart, 'other').addTopic('orders', { partitions: 3 })] }),
    ).toThrow(/topics of the cluster events/);
  });
});
