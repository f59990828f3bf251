import { Size } from 'cdk8s';
import { driverOf, find, manifestsOf, OPERATOR, python, report, shop } from './declare';
import { ObjectStore, Platform, SharedVolume, SparkVersion } from '../../../src';
import { encryptedStore, KMS_KEY, privateStore, trustedByJava } from '../../fixtures/stores';
import { warningsOf } from '../../workloads/training/declare';

const ROLE = 'arn:aws:iam::111122223333:role/report';
const minio = ObjectStore.s3Compatible({
  bucket: 'lake',
  endpoint: 'https://minio.storage.svc:9000',
  secretName: 'keys',
});
const abfs = ObjectStore.abfs({ account: 'shop', container: 'lake', clientId: '00000000-0000-0000-0000-000000000000' });
const hadoop = (settings: Record<string, string>) =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => key.startsWith('spark.hadoop.')));

test('both ServiceAccounts get the role of a bucket', () => {
  const job = report({ reads: [ObjectStore.s3({ bucket: 'lake', roleArn: ROLE })] });
  expect(
    manifestsOf(job)
      .filter(({ kind }) => kind === 'ServiceAccount')
      .map(({ metadata }) => metadata.annotations),
  ).toEqual([{ 'eks.amazonaws.com/role-arn': ROLE }, { 'eks.amazonaws.com/role-arn': ROLE }]);
});

test.each([
  ['4.3.0', 'software.amazon.awssdk'],
  ['3.5.8', 'com.amazonaws'],
])('Spark %s gets the credential providers of its AWS SDK', (version, sdk) => {
  const { _plan: plan } = report({
    application: python({ version: SparkVersion.of(version) }),
    reads: [ObjectStore.s3({ bucket: 'lake' })],
  });
  expect(plan.components[1].settings!['spark.hadoop.fs.s3a.bucket.lake.aws.credentials.provider']).toContain(sdk);
});

test.each([
  ['3.5.8', undefined, true],
  ['3.5.8', ROLE, false],
  ['4.3.0', undefined, false],
])('on EKS, Spark %s with the role %s gets a warning about Pod Identity: %s', (version, roleArn, warns) => {
  const platform = Platform.eks({ region: 'eu-central-1', storageClass: 'gp3' });
  const declaring = () =>
    report({
      platform,
      application: python({ version: SparkVersion.of(version) }),
      reads: [ObjectStore.s3({ bucket: 'lake', roleArn })],
    });
  expect(warningsOf(declaring).includes('too old for EKS Pod Identity')).toBe(warns);
});

test('credential providers in config are not hidden by those of a bucket', () => {
  const config = { 'spark.hadoop.fs.s3a.aws.credentials.provider': 'shop.Provider' };
  expect(
    hadoop(driverOf(report({ application: python({ config }), reads: [ObjectStore.s3({ bucket: 'lake' })] })).settings),
  ).toEqual(config);
});

test('the endpoint of a compatible store applies to its bucket, and its keys come from the Secret', () => {
  const { settings, executor } = driverOf(report({ reads: [minio] }));
  expect(hadoop(settings)).toEqual({
    'spark.hadoop.fs.s3a.bucket.lake.endpoint': 'https://minio.storage.svc:9000',
    'spark.hadoop.fs.s3a.bucket.lake.endpoint.region': 'us-east-1',
    'spark.hadoop.fs.s3a.bucket.lake.path.style.access': 'true',
  });
  expect(executor.spec.containers[0].env).toContainEqual({
    name: 'AWS_SECRET_ACCESS_KEY',
    valueFrom: { secretKeyRef: { name: 'keys', key: 'secret-key' } },
  });
});

test('the driver and the executors use workload identity on AKS', () => {
  const { pod, executor, settings } = driverOf(report({ reads: [abfs] }, shop(Platform.aks({ region: 'eastus' }))));
  expect([pod, executor].map(({ metadata }) => metadata.labels['azure.workload.identity/use'])).toEqual([
    'true',
    'true',
  ]);
  expect(settings['spark.hadoop.fs.azure.account.oauth.provider.type.shop.dfs.core.windows.net']).toMatch(
    /WorkloadIdentityTokenProvider$/,
  );
});

test('a shared volume is read-only unless it is written', () => {
  const [input, output] = ['input', 'output'].map((name) => SharedVolume.existing(name));
  expect(
    driverOf(report({ reads: [input, output], writes: [output] })).executor.spec.containers[0].volumeMounts,
  ).toEqual(
    expect.arrayContaining([
      { name: 'shared-0', mountPath: '/data/input', readOnly: true },
      { name: 'shared-1', mountPath: '/data/output' },
    ]),
  );
});

test('only the driver mounts the volume for event logs', () => {
  const job = report({
    application: python({ eventLogs: SharedVolume.create(Size.gibibytes(5), { storageClass: 'efs' }) }),
  });
  const { settings, container, executor } = driverOf(job);
  expect(settings).toMatchObject({ 'spark.eventLog.enabled': 'true', 'spark.eventLog.dir': 'file:///event-logs' });
  expect([container, executor].map((pod) => JSON.stringify(pod.volumeMounts ?? pod).includes('/event-logs'))).toEqual([
    true,
    false,
  ]);
  expect(find(job, 'PersistentVolumeClaim').metadata.name).toBe('report-event-logs');
});

test('event logs in a whole bucket have an absolute path', () => {
  expect(driverOf(report({ application: python({ eventLogs: minio }) })).settings['spark.eventLog.dir']).toBe(
    's3a://lake/',
  );
});

test('stores that need different access are refused', () => {
  const reads = [ObjectStore.s3({ bucket: 'clicks', roleArn: ROLE })];
  expect(() => report({ reads, writes: [ObjectStore.s3({ bucket: 'lake', roleArn: `${ROLE}2` })] })).toThrow(
    `identity of the stores: got '${ROLE}' and '${ROLE}2'`,
  );
  expect(() => report({ reads, writes: [minio] })).toThrow('fix: use keys for all S3 stores\n  or:  for none');
  expect(() => report({ writes: [1, 2].map((size) => SharedVolume.create(Size.gibibytes(size))) })).toThrow(
    'two new volumes would both be the PVC report-data',
  );
});

test('Azure with Spark 3.5 is refused', () => {
  expect(() =>
    report(
      { application: python({ version: SparkVersion.of('3.5.8') }), reads: [abfs] },
      shop(Platform.aks({ region: 'eastus' })),
    ),
  ).toThrow('workload identity needs Hadoop 3.4.1');
});

test('the driver and the executors trust a private CA, with and without the operator', () => {
  const { pod, executor } = driverOf(report({ writes: [privateStore()] }));
  const { spec } = find(report({ writes: [privateStore()], operator: OPERATOR }), 'SparkApplication');
  const templates = [pod, executor, spec.driver.template, spec.executor.template];
  expect(templates.map((template) => trustedByJava(template.spec))).toEqual(Array(4).fill(['minio-ca/ca.crt']));
});

test('written buckets and event logs are encrypted with their KMS keys', () => {
  const application = python({ eventLogs: encryptedStore('logs', `${KMS_KEY}0`) });
  const { settings } = driverOf(report({ application, reads: [encryptedStore('raw')], writes: [encryptedStore()] }));
  expect(Object.fromEntries(Object.entries(settings).filter(([key]) => key.includes('.encryption.')))).toEqual({
    'spark.hadoop.fs.s3a.bucket.lake.encryption.algorithm': 'SSE-KMS',
    'spark.hadoop.fs.s3a.bucket.lake.encryption.key': KMS_KEY,
    'spark.hadoop.fs.s3a.bucket.logs.encryption.algorithm': 'SSE-KMS',
    'spark.hadoop.fs.s3a.bucket.logs.encryption.key': `${KMS_KEY}0`,
  });
});
