import { chartOn, collectWarnings, flink, Kind, KINDS, manifestsOf, postgres, training } from './stack';
import {
  CloudNativePg,
  Kueue,
  OperatorInstall,
  Platform,
  PodOptions,
  StrimziOperator,
  VendoredOperator,
} from '../../../src';
import { listImages } from '../../../src/cli/images/list-images';
import { run } from '../../../src/cli/main';
import { podTemplates } from '../../examples/programs';
import { broom, folderWith, strimzi, vendored } from '../../operators/vendor/stand-ins';

const warnings = collectWarnings();
const MIRROR = 'mirror.example.com/all';
const DIGEST = `@sha256:${'a'.repeat(64)}`;
const TOKEN = { name: 'TOKEN', secretName: 'login', key: 'token' };
const TOKEN_RENDERED = { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'login', key: 'token' } } };

const imagesOf = (manifests: any[]) => listImages(manifests).map(({ image }) => image);
const find = (manifests: any[], kind: string) => manifests.find((object) => object.kind === kind);
const templatesOf = (manifests: any[]) => podTemplates(manifests).map(({ template }) => template);

test('all platforms take the defaults', () => {
  const defaults = { imageRegistry: MIRROR, pods: { labels: { team: 'a' } }, images: { 'a/b:1': 'c/b:1' } };
  for (const platform of [
    Platform.eks({ region: 'eu-central-1', storageClass: 'gp3', ...defaults }),
    Platform.gke({ region: 'us-central1', ...defaults }),
    Platform.aks({ region: 'eastus', ...defaults }),
    Platform.onPrem(defaults),
  ]) {
    expect(platform._toSite()).toMatchObject(defaults);
  }
});

describe.each(KINDS)('%s', (kind) => {
  test('takes its default images from the registry of the platform', () => {
    const images = imagesOf(manifestsOf(kind, { imageRegistry: MIRROR }));
    expect(
      images.filter((image) => !image.startsWith(`${MIRROR}/`) && image !== 'registry.example.com/app:1.0'),
    ).toEqual([]);
  });

  test('can pin each listed image by digest, and its setup Jobs then get other names', () => {
    const before = manifestsOf(kind);
    const after = manifestsOf(kind, {
      images: Object.fromEntries(imagesOf(before).map((image) => [image, image + DIGEST])),
    });
    expect(imagesOf(after)).toEqual(imagesOf(before).map((image) => image + DIGEST));
    expect(warnings()).not.toContain('images[');
    const hashed = (manifests: any[]) =>
      manifests
        .filter((object) => object.kind === 'Job')
        .map(({ metadata }) => metadata.name)
        .filter((name) => /-[\da-f]{6,}$/.test(name) && !name.includes('-leader-'));
    expect(hashed(after).filter((name) => hashed(before).includes(name))).toEqual([]);
  });

  test('has the same manifests on a platform with empty additions', () => {
    expect(manifestsOf(kind, { pods: {} })).toEqual(manifestsOf(kind));
  });
});

test("a construct's own values win, and the other values of the platform stay", () => {
  const platform: PodOptions = {
    labels: { team: 'all', tier: 'data' },
    nodeSelector: { pool: 'general', arch: 'arm64' },
    priorityClass: 'low',
    imagePullSecrets: ['mirror'],
    environment: { TOKEN: 'none', TZ: 'UTC' },
    secretVariables: [{ ...TOKEN, name: 'LEVEL' }],
    mounts: [
      { path: '/mnt/a', secretName: 'all' },
      { path: '/mnt/b', secretName: 'all' },
    ],
  };
  const pods: PodOptions = {
    labels: { team: 'own' },
    nodeSelector: { pool: 'fast' },
    priorityClass: 'high',
    imagePullSecrets: ['own', 'mirror'],
    environment: { LEVEL: 'debug' },
    secretVariables: [TOKEN],
    mounts: [{ path: '/mnt/a', configMapName: 'own', keys: ['x'] }],
  };
  const chart = chartOn({ pods: platform, imageRegistry: MIRROR });
  postgres(chart, { pods }, { imageRegistry: 'own.example.com' });
  expect(imagesOf(chart.toJson()).filter((image) => !image.startsWith('own.example.com/'))).toEqual([]);
  for (const { metadata, spec } of templatesOf(chart.toJson())) {
    expect(metadata.labels).toMatchObject({ team: 'own', tier: 'data' });
    expect(spec).toMatchObject({
      nodeSelector: { pool: 'fast', arch: 'arm64' },
      priorityClassName: 'high',
      imagePullSecrets: [{ name: 'mirror' }, { name: 'own' }],
    });
    const variables = spec.containers[0].env.filter(({ name }: any) => ['LEVEL', 'TOKEN', 'TZ'].includes(name));
    expect(new Set(variables)).toEqual(
      new Set([{ name: 'LEVEL', value: 'debug' }, TOKEN_RENDERED, { name: 'TZ', value: 'UTC' }]),
    );
    expect(spec.volumes.slice(-2)).toEqual([
      { name: 'pods-mount-0', secret: { secretName: 'all' } },
      { name: 'pods-mount-1', configMap: { name: 'own', items: [{ key: 'x', path: 'x' }] } },
    ]);
  }
});

test('variables of the library and of the construct win over those of the platform', () => {
  const chart = chartOn({ pods: { environment: { LEVEL: 'info', TOKEN: 'none', TRAINING_RUN: 'all' } } });
  flink(chart, { pods: { environment: { LEVEL: 'debug' }, secretVariables: [TOKEN] } });
  training(chart, 'train', {});
  const [leader, , trainer] = templatesOf(chart.toJson()).map(({ spec }) => spec.containers[0].env);
  expect(leader).toEqual(expect.arrayContaining([{ name: 'LEVEL', value: 'debug' }, TOKEN_RENDERED]));
  expect(trainer).toContainEqual({ name: 'TRAINING_RUN', value: 'r1' });
});

test("spot of a training wins over the platform's node selector, which still places the pod that waits", () => {
  const capacity = 'eks.amazonaws.com/capacityType';
  const chart = chartOn({ pods: { nodeSelector: { [capacity]: 'ON_DEMAND' } } });
  training(chart, 'tune', {}, { spot: true, after: training(chart, 'train', {}) });
  expect(templatesOf(chart.toJson()).map(({ spec }) => spec.nodeSelector[capacity])).toEqual([
    'ON_DEMAND',
    'SPOT',
    'ON_DEMAND',
  ]);
});

describe('the resources of operators', () => {
  const pods = { secretVariables: [TOKEN], mounts: [{ path: '/mnt/ca', configMapName: 'ca' }] };
  const volume = { name: 'pods-mount-0', configMap: { name: 'ca' } };
  const mount = { name: 'pods-mount-0', mountPath: '/mnt/ca', readOnly: true };
  const container = { env: [TOKEN_RENDERED], volumeMounts: [mount] };
  /** Kafka's members also have the checks for full and empty volumes. */
  const ofKafka = {
    env: [{ name: 'BASH_ENV' }, { name: 'CDK8S_DATA_BROKERS' }, { name: 'CDK8S_DATA_FUNCTIONS' }],
    volumes: [volume, { configMap: { name: 'events-start-checks' } }, { configMap: { name: 'events-initialized' } }],
    volumeMounts: [mount, { mountPath: '/mnt/cdk8s-data/start-checks' }, { mountPath: '/mnt/cdk8s-data/initialized' }],
  };

  test("Strimzi's helpers get the variables and files of the platform, but not those for the brokers", () => {
    const manifests = manifestsOf('strimzi', { pods }, { pods: { environment: { KAFKA_OPTS: '-Da=b' } } });
    expect(find(manifests, 'KafkaNodePool').spec.template).toMatchObject({
      pod: { volumes: ofKafka.volumes },
      kafkaContainer: {
        env: [...ofKafka.env, { name: 'KAFKA_OPTS' }, TOKEN_RENDERED],
        volumeMounts: ofKafka.volumeMounts,
      },
    });
    const { entityOperator, cruiseControl } = find(manifests, 'Kafka').spec;
    expect(entityOperator.template).toMatchObject({
      pod: { volumes: [volume] },
      topicOperatorContainer: { ...container, env: [{ name: 'STRIMZI_USE_FINALIZERS' }, TOKEN_RENDERED] },
      userOperatorContainer: container,
    });
    expect(cruiseControl.template).toMatchObject({ pod: { volumes: [volume] }, cruiseControlContainer: container });
  });

  test.each([
    ['Kafka', [{ secret: { secretName: 'events-broker-tls' } }], [{ mountPath: '/mnt/cdk8s-data/tls/admin' }]],
    ['KRaftController', [], []],
  ])("Confluent's %s gets them", (kind, loginVolumes, loginMounts) => {
    expect(find(manifestsOf('confluent', { pods }), kind).spec).toMatchObject({
      podTemplate: { envVars: [...ofKafka.env, TOKEN_RENDERED] },
      mountedVolumes: {
        volumes: [volume, ...loginVolumes, ...ofKafka.volumes.slice(1)],
        volumeMounts: [mount, ...loginMounts, ...ofKafka.volumeMounts.slice(1)],
      },
    });
  });

  test('k8ssandra gets them, and Reaper the variables', () => {
    const { cassandra, reaper } = find(manifestsOf('k8ssandra', { pods }), 'K8ssandraCluster').spec;
    expect(cassandra.containers[0]).toMatchObject({ env: [TOKEN_RENDERED], volumeMounts: [{ name: 'tls' }, mount] });
    expect(cassandra.extraVolumes.volumes).toContainEqual(volume);
    expect(reaper.additionalEnvVars).toEqual([TOKEN_RENDERED]);
  });

  test('CloudNativePG projects files, and warns of a folder of the platform that it cannot mount', () => {
    const manifests = manifestsOf(
      'cloudNativePg',
      { pods },
      { pods: { mounts: [{ path: '/projected/ldap', secretName: 'ldap', keys: ['ca.crt'] }] } },
    );
    expect(find(manifests, 'Cluster').spec).toMatchObject({
      env: [TOKEN_RENDERED],
      projectedVolumeTemplate: {
        sources: expect.arrayContaining([
          { secret: { name: 'ldap', items: [{ key: 'ca.crt', path: 'ldap/ca.crt' }] } },
        ]),
      },
    });
    expect(find(manifests, 'Pooler').spec.template.spec).toMatchObject({ containers: [container], volumes: [volume] });
    expect(warnings()).toContain('pods.mounts /mnt/ca: CloudNativePG mounts files only in /projected');
  });

  test.each<Kind>(['strimzi', 'cloudNativePg'])(
    '%s refuses a folder of the construct that it cannot mount, and accepts the fix',
    (kind) => {
      const declare = (path: string) => manifestsOf(kind, {}, { pods: { mounts: [{ path, secretName: 'ca' }] } });
      expect(() => declare('/etc/ca')).toThrow('pods.mounts /etc/ca');
      const [, fixed] = /fix: path: '(.*)'/.exec(errorOf(() => declare('/etc/ca')))!;
      expect(JSON.stringify(declare(fixed))).toContain(fixed);
    },
  );
});

describe('installations of operators', () => {
  const platform = {
    imageRegistry: MIRROR,
    pods: { labels: { team: 'a' }, tolerations: [{ key: 'company' }], secretVariables: [TOKEN] },
  };

  test('a vendored release gets all defaults, and its images can be pinned', async () => {
    const install = OperatorInstall.vendored({ folder: await vendored({ 'strimzi@1.2.0': strimzi() }) });
    const declare = (images?: object) => {
      const chart = chartOn({
        ...platform,
        images,
        pods: { ...platform.pods, mounts: [{ path: '/mnt/ca', secretName: 'ca' }] },
      });
      new StrimziOperator(chart, 'strimzi', { version: '1.2.0', install });
      return chart.toJson();
    };
    const images = imagesOf(declare());
    expect(images).toEqual(
      expect.arrayContaining([`${MIRROR}/strimzi/operator:1.2.0`, `${MIRROR}/strimzi/kafka:1.2.0-kafka-4.3.1`]),
    );
    expect(imagesOf(declare(Object.fromEntries(images.map((image) => [image, image + DIGEST]))))).toEqual(
      images.map((image) => image + DIGEST),
    );
    const [{ metadata, spec }] = templatesOf(declare());
    expect(metadata.labels.team).toBe('a');
    expect(spec.containers[0].env).toContainEqual(TOKEN_RENDERED);
    expect(spec.containers[0].volumeMounts).toContainEqual({
      name: 'pods-mount-0',
      mountPath: '/mnt/ca',
      readOnly: true,
    });
    expect(spec.volumes).toContainEqual({ name: 'pods-mount-0', secret: { secretName: 'ca' } });
  });

  test('an operator without a construct gets them', async () => {
    const folder = folderWith({});
    expect(
      (await run(['vendor', 'broom@2.0.0', '--from', folderWith({ 'all.yaml': broom() }), '--to', folder])).err,
    ).toBe('');
    const chart = chartOn(platform);
    new VendoredOperator(chart, 'broom', { operatorName: 'broom', version: '2.0.0', folder });
    expect(templatesOf(chart.toJson())).toMatchObject([
      { metadata: { labels: { team: 'a' } }, spec: { containers: [{ image: expect.stringContaining(MIRROR) }] } },
    ]);
  });

  test('a chart gets them as values', () => {
    const chart = chartOn(platform);
    new CloudNativePg(chart, 'cnpg', { version: '1.30.2', chartVersion: '0.29.0', install: OperatorInstall.flux() });
    expect(find(chart.toJson(), 'HelmRelease').spec.values).toMatchObject({
      image: { repository: `${MIRROR}/cloudnative-pg/cloudnative-pg` },
      podLabels: { team: 'a' },
      additionalEnv: [TOKEN_RENDERED],
    });
    expect(warnings()).toBe('');
  });

  test('a default for which the chart has no value causes a warning, and the same value in the construct an error', () => {
    const chart = chartOn(platform);
    new Kueue(chart, 'kueue', { version: '0.19.2', watchesAll: true, install: OperatorInstall.flux() });
    const values = JSON.stringify(find(chart.toJson(), 'HelmRelease').spec.values);
    expect(values).toContain(`${MIRROR}/kueue/kueue`);
    expect(values).toContain('"key":"company"');
    expect(warnings()).toMatch(
      /kueue: pods.labels of the platform: it is not applied(.|\n )*\n.*pods.secretVariables of the platform/,
    );
    expect(
      () =>
        new Kueue(chartOn(platform), 'kueue', {
          version: '0.19.2',
          watchesAll: true,
          install: OperatorInstall.flux(),
          pods: { labels: { a: 'b' } },
        }),
    ).toThrow('pods.labels');
  });
});

describe('replaced images', () => {
  test('rclone and PgBouncer have props', () => {
    const [builtin, operated] = [chartOn(), chartOn()];
    postgres(builtin, {}, { rcloneImage: `own/rclone${DIGEST}` });
    postgres(
      operated,
      {},
      { operator: CloudNativePg.existing({ version: '1.30.2' }), pooler: { image: `own/pgbouncer${DIGEST}` } },
    );
    expect(imagesOf(builtin.toJson()).filter((image) => image.includes('rclone'))).toEqual([`own/rclone${DIGEST}`]);
    expect(find(operated.toJson(), 'Pooler').spec.pgbouncer.image).toBe(`own/pgbouncer${DIGEST}`);
  });

  test('a pin of an image that the library does not use causes one warning', () => {
    const chart = chartOn({ images: { 'docker.io/library/bash:4.0': `docker.io/library/bash:4.0${DIGEST}` } });
    postgres(chart, {});
    chart.toJson();
    chart.toJson();
    expect(warnings().match(/no construct uses this image/g)).toHaveLength(1);
  });

  test('a replacement with another version causes a warning', () => {
    Platform.onPrem({ images: { 'docker.io/library/postgres:17.12-trixie': 'own.example.com:5000/postgres:18.1' } });
    expect(warnings()).toContain('lacks the tag 17.12-trixie');
  });
});

describe('bad input', () => {
  const BAD: [any, string][] = [
    [{ secretVariables: [{ name: 'A', secretName: 'login' }] }, 'pods.secretVariables'],
    [{ secretVariables: { A: 'login' } }, 'pods.secretVariables'],
    [{ secretVariables: [TOKEN], environment: { TOKEN: 'x' } }, 'pods declares TOKEN twice'],
    [{ mounts: [{ path: 'relative', secretName: 'a' }] }, 'an absolute path'],
    [{ mounts: [{ path: '/mnt/../etc', secretName: 'a' }] }, 'an absolute path'],
    [{ mounts: [{ path: '/a' }] }, 'either secretName or configMapName'],
    [{ mounts: [{ path: '/a', secretName: 'a', configMapName: 'a' }] }, 'either secretName or configMapName'],
    [{ mounts: [{ path: '/a', secretName: 'a', keys: ['../b'] }] }, 'one or more keys'],
    [
      {
        mounts: [
          { path: '/a', secretName: 'a' },
          { path: '/a', secretName: 'b' },
        ],
      },
      'pods declares /a twice',
    ],
  ];

  test.each(BAD)('%j is refused by the platform and by all kinds of constructs', (pods, expected) => {
    expect(() => Platform.onPrem({ pods })).toThrow(expected);
    for (const platform of [{}, { pods: { labels: { a: 'b' } } }]) {
      for (const kind of ['kafka', 'flink', 'spark', 'training'] as const) {
        expect(() => manifestsOf(kind, platform, { pods })).toThrow(expected);
      }
    }
  });

  test.each<[object, string]>([
    [{ pods: { sidecars: [{ name: 'log' }] } }, 'Platform.onPrem: pods.sidecars'],
    [{ imageRegistry: 'https://mirror' }, 'Platform.onPrem: imageRegistry'],
    [{ images: { 'a:1': 'a:1@sha256:short' } }, "Platform.onPrem: images['a:1']"],
  ])('the platform refuses %j', (options, expected) => {
    expect(() => Platform.onPrem(options)).toThrow(expected);
  });

  test("a folder or a variable from a Secret can't replace one of the library", () => {
    expect(() => manifestsOf('postgres', {}, { pods: { mounts: [{ path: '/tmp', secretName: 'a' }] } })).toThrow(
      '/tmp twice',
    );
    expect(() => manifestsOf('postgres', {}, { pods: { secretVariables: [{ ...TOKEN, name: 'PGHOST' }] } })).toThrow(
      'PGHOST',
    );
  });
});

function errorOf(declare: () => unknown): string {
  try {
    declare();
  } catch (error) {
    return (error as Error).message;
  }
  return '';
}
