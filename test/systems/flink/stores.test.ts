import { Size } from 'cdk8s';
import { deployment, rendered } from './operator/render/declare';
import {
  ClaimAccess,
  Delivery,
  Failure,
  ObjectStore,
  Risk,
  Rule,
  S3CompatibleOptions,
  SharedVolume,
  Sink,
  Source,
  StreamProcessorProps,
} from '../../../src';
import { isAccessRecord } from '../../../src/cli/access/records';
import { encryptedStore, KMS_KEY, privateStore, trustedByJava } from '../../fixtures/stores';
import { complaint, configuration, declare, findings, synth } from '../../workloads/stream/declare';

const PLUGIN = 'flink-s3-fs-hadoop-2.3.0.jar';
const ROLE = 'arn:aws:iam::111122223333:role/fraud';
const ON_VOLUME = { state: SharedVolume.create(Size.gibibytes(10)) };

function minio(bucket: string, change: Partial<S3CompatibleOptions> = {}): ObjectStore {
  return ObjectStore.s3Compatible({ bucket, endpoint: 'https://minio:9000', secretName: 'keys', ...change });
}

/** Returns the pods of leaders and workers. Leaders list the files of a source, so both need the access. */
function pods(props: Partial<StreamProcessorProps>): any[] {
  const { find, objects } = synth(props);
  const leaders = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('fraud-leader'));
  return [leaders, find('Deployment', 'fraud-worker')].map(({ spec }) => spec.template.spec);
}

const variable = (pod: any, name: string) => pod.containers[0].env.find((each: any) => each.name === name);
const s3Settings = (settings: Record<string, string>) =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => /^(fs\.s3a|s3)\./.test(key)));

let warned: jest.SpyInstance;
beforeEach(() => {
  warned = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => warned.mockRestore());

describe('a bucket', () => {
  test('gives plugin, endpoint and keys to a processor whose state is on a volume', () => {
    const props = { ...ON_VOLUME, release: '1', writes: [minio('lake')] };
    for (const pod of pods(props)) {
      expect(variable(pod, 'ENABLE_BUILT_IN_PLUGINS').value).toBe(PLUGIN);
      expect(variable(pod, 'AWS_SECRET_ACCESS_KEY').valueFrom.secretKeyRef).toEqual({
        name: 'keys',
        key: 'secret-key',
      });
    }
    for (const name of ['fraud-leader', 'fraud-worker']) {
      expect(configuration(synth(props).find, name)).toMatchObject({
        's3.endpoint': 'https://minio:9000',
        's3.path.style.access': 'true',
      });
    }
    expect(warned).not.toHaveBeenCalled();
  });

  test('in the store of the state changes only the records of rights and sinks', () => {
    const state = minio('flink', { region: 'home' });
    const flows = { reads: [minio('clicks')], writes: [minio('lake', { region: 'home' })] };
    const [withFlows, without] = [synth({ state, ...flows }), synth({ state })].map(({ objects }) =>
      JSON.stringify(objects.filter((object) => !isAccessRecord(object))).replace('files: true\\n', ''),
    );
    expect(withFlows).toEqual(without);
  });

  test('gives its role to leaders and workers', () => {
    const { find } = synth({ writes: [ObjectStore.s3({ bucket: 'lake', roleArn: ROLE })] });
    for (const name of ['fraud-leader', 'fraud-worker']) {
      expect(find('ServiceAccount', name).metadata.annotations['eks.amazonaws.com/role-arn']).toBe(ROLE);
    }
  });

  test('with another endpoint or region has its own settings, and those of the state stay', () => {
    const { find } = synth({
      state: minio('flink', { region: 'home' }),
      reads: [minio('clicks', { region: 'far' })],
      writes: [minio('lake', { endpoint: 'https://ceph' })],
    });
    expect(s3Settings(configuration(find, 'fraud-worker'))).toEqual({
      ...s3Settings(configuration(synth({ state: minio('flink', { region: 'home' }) }).find, 'fraud-worker')),
      'fs.s3a.bucket.clicks.endpoint.region': 'far',
      's3.bucket.lake.endpoint': 'https://ceph',
      'fs.s3a.bucket.lake.endpoint.region': 'us-east-1',
    });
  });

  test('of another kind adds its plugin after that of the state', () => {
    const [, worker] = pods({
      reads: [ObjectStore.gcs({ bucket: 'clicks' })],
      writes: [ObjectStore.s3({ bucket: 'lake' })],
    });
    expect(variable(worker, 'ENABLE_BUILT_IN_PLUGINS').value).toBe(`${PLUGIN};flink-gs-fs-hadoop-2.3.0.jar`);
  });
});

describe('a shared volume', () => {
  const claimOf = (pod: any, name: string) =>
    pod.volumes.find((volume: any) => volume.name === name).persistentVolumeClaim.claimName;
  const mounts = (pod: any) =>
    pod.containers[0].volumeMounts
      .filter(({ mountPath }: any) => /^\/data|state$/.test(mountPath))
      .map(({ name, mountPath, readOnly }: any) => [claimOf(pod, name), mountPath, readOnly]);

  test('is mounted beside that of the state, read-only unless it is written', () => {
    const props = {
      ...ON_VOLUME,
      reads: [SharedVolume.existing('clicks')],
      writes: [SharedVolume.create(Size.gibibytes(5))],
    };
    for (const pod of pods(props)) {
      expect(mounts(pod)).toEqual([
        ['fraud-state', '/var/lib/flink/state', undefined],
        ['clicks', '/data/clicks', true],
        ['fraud-data', '/data/fraud-data', undefined],
      ]);
    }
    expect(
      synth(props)
        .objects.filter(({ kind }) => kind === 'PersistentVolumeClaim')
        .map(({ metadata }) => metadata.name),
    ).toEqual(['fraud-state', 'fraud-data']);
  });

  test('for one node is refused, because the pods are on several', () => {
    expect(findings({ writes: [SharedVolume.existing('out', { access: ClaimAccess.ONE_NODE })] }).join()).toMatch(
      /PVC out\b/,
    );
  });
});

describe('delivery to a store', () => {
  const lake = ObjectStore.s3({ bucket: 'lake' });
  const once = { reads: [Source.external('sensors')], guarantees: { delivery: Delivery.EXACTLY_ONCE } };

  test('is exactly once, because files are committed with checkpoints', () => {
    expect(findings({ ...once, writes: [lake, SharedVolume.existing('out')] })).toEqual([]);
  });

  test('is not exactly once if the program declares that it writes in another way', () => {
    expect(findings({ ...once, writes: [Sink.atLeastOnce(lake)] }).join()).toContain(
      'the sink lake is neither transactional nor idempotent',
    );
  });

  test('without state is refused, unless the program may write without the file sink', () => {
    const stateless = {
      state: undefined,
      guarantees: { survives: Failure.NONE },
      acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'it only filters')],
    };
    declare({ ...stateless, reads: [lake] });
    expect(warned).not.toHaveBeenCalled();
    expect(() => declare({ ...stateless, writes: [lake] })).toThrow(/records never appear in (.|\n )*Sink.atLeastOnce/);
    declare({ ...stateless, writes: [Sink.atLeastOnce(lake)] });
    expect(warned.mock.calls.join()).toContain("shop/fraud: writes: if the program uses Flink's file sink");
  });
});

test.each<[string, ObjectStore, ObjectStore, string]>([
  [
    'other Secrets',
    minio('flink'),
    minio('lake', { secretName: 'other' }),
    "AWS_ACCESS_KEY_ID of the stores: got 'keys' and 'other'",
  ],
  [
    'other keys of one Secret',
    minio('flink'),
    minio('lake', { secretKey: 'other' }),
    "secretKey of the stores: got 'secret-key' and 'other'",
  ],
  [
    'keys and a cloud identity',
    ObjectStore.s3({ bucket: 'flink' }),
    minio('lake'),
    'would also replace the cloud identity',
  ],
  [
    'other roles',
    ObjectStore.s3({ bucket: 'flink', roleArn: ROLE }),
    ObjectStore.s3({ bucket: 'lake', roleArn: `${ROLE}-2` }),
    'identity of the stores',
  ],
  [
    'one bucket name at two endpoints',
    minio('flink'),
    minio('flink', { endpoint: 'https://ceph' }),
    'finds a bucket only by its name',
  ],
])('stores with %s are refused', (_, state, store, message) => {
  expect(complaint(() => declare({ state, writes: [store] }))).toContain(message);
});

describe('on the operator', () => {
  test('leaders and workers get the keys, a folder for each plugin, and the volume', () => {
    const props = {
      state: minio('flink'),
      reads: [ObjectStore.gcs({ bucket: 'clicks' })],
      writes: [minio('lake'), SharedVolume.create(Size.gibibytes(5), { storageClass: 'efs' })],
    };
    const spec = deployment(props);
    for (const {
      podTemplate: { spec: pod },
    } of [spec.jobManager, spec.taskManager]) {
      expect(variable(pod, 'AWS_ACCESS_KEY_ID').valueFrom.secretKeyRef.name).toBe('keys');
      expect(pod.containers[0].volumeMounts.map(({ mountPath }: any) => mountPath)).toEqual(
        expect.arrayContaining([
          '/opt/flink/plugins/flink-s3-fs-hadoop-2.2.1',
          '/opt/flink/plugins/flink-gs-fs-hadoop-2.2.1',
          '/data/fraud-data',
        ]),
      );
    }
    expect(rendered(props).find(({ kind }) => kind === 'PersistentVolumeClaim').metadata.name).toBe('fraud-data');
  });

  test('endpoints and regions have keys that the operator can write as nested YAML', () => {
    const { flinkConfiguration } = deployment({
      state: minio('flink', { region: 'home' }),
      writes: [minio('lake', { endpoint: 'https://ceph', region: 'far' })],
    });
    expect(flinkConfiguration).toMatchObject({
      's3.endpoint': 'https://minio:9000',
      'fs.s3a.endpoint.region': 'home',
      's3.bucket.lake.endpoint': 'https://ceph',
      'fs.s3a.bucket.lake.endpoint.region': 'far',
    });
  });
});

describe('a private CA', () => {
  test('of the state is trusted by leaders and workers', () => {
    expect(pods({ state: privateStore() }).map((pod) => trustedByJava(pod))).toEqual([
      ['minio-ca/ca.crt'],
      ['minio-ca/ca.crt'],
    ]);
  });

  test('of each store is trusted once', () => {
    const other = privateStore({
      bucket: 'other',
      endpoint: 'https://ceph:443',
      caSecretName: 'ceph',
      caKey: 'root.pem',
    });
    const [leader] = pods({ ...ON_VOLUME, reads: [privateStore()], writes: [privateStore({ path: 'out' }), other] });
    expect(trustedByJava(leader)).toEqual(['minio-ca/ca.crt', 'ceph/root.pem']);
  });

  test('is trusted with the operator, also by the guard that reads the store', () => {
    const { jobManager, taskManager } = deployment({ state: privateStore() });
    const [leader, worker] = [jobManager, taskManager].map(({ podTemplate }) => podTemplate.spec);
    const guard = leader.initContainers.find(({ command }: any) =>
      command.some((word: string) => word.endsWith('guard-leader.sh')),
    );
    expect([trustedByJava(leader), trustedByJava(worker), trustedByJava(leader, guard)]).toEqual(
      Array(3).fill(['minio-ca/ca.crt']),
    );
  });
});

describe('a KMS key', () => {
  const encryption = (settings: Record<string, string>) =>
    Object.fromEntries(Object.entries(settings).filter(([key]) => key.includes('.encryption.')));
  const OF_LAKE = {
    'fs.s3a.bucket.lake.encryption.algorithm': 'SSE-KMS',
    'fs.s3a.bucket.lake.encryption.key': KMS_KEY,
  };

  test('of the state encrypts its bucket, with and without the operator', () => {
    expect(encryption(configuration(synth({ state: encryptedStore() }).find, 'fraud-worker'))).toEqual(OF_LAKE);
    expect(encryption(deployment({ state: encryptedStore() }).flinkConfiguration)).toEqual(OF_LAKE);
  });

  test('encrypts only its own bucket, and only if that is written', () => {
    const props = {
      state: ObjectStore.s3({ bucket: 'state' }),
      reads: [encryptedStore('raw'), encryptedStore('lake', `${KMS_KEY}0`)],
      writes: [encryptedStore()],
    };
    expect(encryption(configuration(synth(props).find, 'fraud-worker'))).toEqual(OF_LAKE);
  });

  test('must be the same for all written folders of a bucket', () => {
    expect(() => synth({ state: ObjectStore.s3({ bucket: 'lake' }), writes: [encryptedStore()] })).toThrow(
      /kmsKeyArn of the stores: got 'no key' and 'arn:/,
    );
  });
});

test('JobManagers and TaskManagers mount a volume at its chosen path', () => {
  for (const pod of pods({ reads: [SharedVolume.existing('lake', { mountAt: '/lake' })] })) {
    expect(pod.containers[0].volumeMounts).toContainEqual({ name: 'shared-0', mountPath: '/lake', readOnly: true });
  }
});
