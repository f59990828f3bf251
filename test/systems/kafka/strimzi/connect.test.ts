import { KafkaConnect, KafkaMirrorSource, Metrics } from '../../../../src';
import { captured, kafka, SINK, STRIMZI, synth, workers } from '../connect/declare';

const IMAGE = { image: 'registry.example.com/connect:1' };

describe('Kafka Connect on Strimzi', () => {
  test('is a KafkaConnect with the credentials of its KafkaUser, and no pods or Jobs of the library', () => {
    const { objects, find } = synth(workers({ cluster: STRIMZI, props: { metrics: Metrics.ofSystem() } }).chart);
    expect(find('KafkaConnect', 'connect')).toMatchObject({
      metadata: { annotations: { 'strimzi.io/use-connector-resources': 'true' } },
      spec: {
        authentication: {
          type: 'tls',
          certificateAndKey: { secretName: 'events-connect', certificate: 'user.crt', key: 'user.key' },
        },
        tls: { trustedCertificates: [{ secretName: 'events-cluster-ca-cert', certificate: 'ca.crt' }] },
        groupId: 'connect',
        offsetStorageTopic: 'connect-offset',
      },
    });
    const workloads = objects.filter(({ kind }) => /Job|Deployment/.test(kind));
    expect(workloads.map(({ metadata }) => metadata.name)).toEqual([expect.stringMatching(/^events-sync-/)]);
    expect(find('NetworkPolicy', 'events-client-connect').spec.ingress[0].from[0].podSelector.matchLabels).toEqual({
      'strimzi.io/cluster': 'connect',
      'strimzi.io/kind': 'KafkaConnect',
    });
  });

  test('gives a worker minutes to start, and waits longer for /health than the 10 s that it may take', () => {
    const { spec } = synth(workers({ cluster: STRIMZI }).chart).find('KafkaConnect', 'connect');
    expect(spec.livenessProbe).toEqual({
      failureThreshold: 4,
      initialDelaySeconds: 180,
      periodSeconds: 30,
      timeoutSeconds: 30,
    });
    expect(spec.readinessProbe).toEqual({ periodSeconds: 5, timeoutSeconds: 15 });
  });

  test('has a KafkaConnector for each connector, which Strimzi restarts or stops', () => {
    const { chart, connect } = workers({ cluster: STRIMZI });
    connect.addConnector('archive', { ...SINK, parallelism: 2, suspended: true, config: { 'flush.size': '9' } });
    expect(synth(chart).find('KafkaConnector', 'archive').spec).toEqual({
      autoRestart: { enabled: true },
      class: SINK.className,
      config: { 'flush.size': '9' },
      state: 'stopped',
      tasksMax: 2,
    });
  });

  test('mounts every file that a capture, a mirror or a later grant names, below /mnt', () => {
    const { chart, connect, database } = captured({ cluster: STRIMZI, props: IMAGE });
    const old = kafka(chart, 'old');
    old.addTopic('returns', { partitions: 1 });
    connect.addMirror('copy', { source: KafkaMirrorSource.cluster(old), topics: ['returns'], groups: ['billing'] });
    database.grantReadWriteData(
      connect.addConnector('sink', { ...SINK, config: { ca: '/etc/postgresql/db/trust/ca.crt' } }),
    );
    const { objects, find } = synth(chart);
    const { env, volumeMounts } = find('KafkaConnect', 'connect').spec.template.connectContainer;
    const named = JSON.stringify([env, objects.filter(({ kind }) => kind === 'KafkaConnector')]).match(
      /(\/mnt)?\/etc\/[\w./-]+/g,
    )!;
    expect(named.length).toBeGreaterThan(10);
    expect(
      named.filter((path) => !volumeMounts.some(({ mountPath }: any) => `${path}/`.startsWith(`${mountPath}/`))),
    ).toEqual([]);
  });

  test('needs an image for plugins and for a capture', () => {
    const plugins = [{ url: 'https://repo.example.com/a.zip', sha256: 'a'.repeat(64) }];
    expect(() => workers({ cluster: STRIMZI, props: { plugins } })).toThrow(
      /can't download plugins\n {2}fix: build an image/,
    );
    expect(() => captured({ cluster: STRIMZI })).toThrow(/Strimzi's image lacks Debezium/);
  });

  test('refuses one name for connectors of two groups of workers', () => {
    const { chart, events, connect } = workers({ cluster: STRIMZI, props: { connectName: 'one' } });
    for (const each of [connect, new KafkaConnect(chart, 'other', { kafka: events, replicas: 2 })]) {
      each.addConnector('archive', SINK);
    }
    expect(() => synth(chart)).toThrow(/KafkaConnector.*archive/);
  });
});
