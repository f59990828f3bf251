import { AbfsOptions, GcsOptions, ObjectStore, S3CompatibleOptions, S3Options } from '../../../src';

const S3: S3Options = { bucket: 'shop-flink' };
const OWN: S3CompatibleOptions = {
  bucket: 'flink',
  endpoint: 'https://minio.storage.svc:9000',
  secretName: 'minio-keys',
};
const ABFS: AbfsOptions = {
  account: 'shopstate',
  container: 'flink',
  clientId: '12345678-90ab-cdef-1234-567890abcdef',
};
const GCS: GcsOptions = { bucket: 'shop-flink' };

describe('pods access an object store with', () => {
  test('an IAM role on EKS', () => {
    const roleArn = 'arn:aws:iam::111122223333:role/fraud';
    expect(ObjectStore.s3({ ...S3, roleArn })._toRequest()).toEqual({
      objects: {
        kind: 's3',
        bucket: 'shop-flink',
        path: '',
        identity: { annotations: { 'eks.amazonaws.com/role-arn': roleArn } },
      },
    });
  });

  test('Pod Identity on EKS, which needs no annotation', () => {
    expect(ObjectStore.s3({ ...S3, path: 'teams/fraud', region: 'eu-central-1' })._toRequest()).toEqual({
      objects: { kind: 's3', bucket: 'shop-flink', path: 'teams/fraud', region: 'eu-central-1' },
    });
  });

  test('a managed identity on AKS, by annotation and label', () => {
    expect(ObjectStore.abfs(ABFS)._toRequest().objects?.identity).toEqual({
      annotations: { 'azure.workload.identity/client-id': ABFS.clientId },
      podLabels: { 'azure.workload.identity/use': 'true' },
    });
  });

  test('an IAM service account on GKE', () => {
    const serviceAccount = 'fraud@project.iam.gserviceaccount.com';
    expect(ObjectStore.gcs({ ...GCS, serviceAccount })._toRequest().objects?.identity).toEqual({
      annotations: { 'iam.gke.io/gcp-service-account': serviceAccount },
    });
    expect(ObjectStore.gcs(GCS)._toRequest().objects?.identity).toBeUndefined();
  });
});

test('regions and domains of other cloud partitions are accepted', () => {
  expect(ObjectStore.s3({ ...S3, region: 'eusc-de-east-1' })._toRequest().objects).toMatchObject({
    region: 'eusc-de-east-1',
  });
  expect(ObjectStore.abfs(ABFS)._toRequest().objects).toMatchObject({ host: 'shopstate.dfs.core.windows.net' });
  expect(ObjectStore.abfs({ ...ABFS, endpointSuffix: 'core.chinacloudapi.cn' })._toRequest().objects).toMatchObject({
    host: 'shopstate.dfs.core.chinacloudapi.cn',
  });
});

test('an S3-compatible store has access keys in a Secret', () => {
  expect(ObjectStore.s3Compatible(OWN)._toRequest().objects).toMatchObject({
    endpoint: 'https://minio.storage.svc:9000',
    keys: { secretName: 'minio-keys', accessKey: 'access-key', secretKey: 'secret-key' },
  });
});

test.each<[string, () => unknown, string]>([
  [
    'a bucket with capital letters',
    () => ObjectStore.s3({ bucket: 'Shop' }),
    "ObjectStore.s3: bucket: got 'Shop', expected 3 to 63 lower-case letters",
  ],
  ['a URI as the bucket', () => ObjectStore.s3({ bucket: 's3://shop' }), "bucket: got 's3://shop'"],
  [
    'the name of a role instead of its ARN',
    () => ObjectStore.s3({ ...S3, roleArn: 'fraud' }),
    "roleArn: got 'fraud', expected the ARN of a role",
  ],
  [
    'a region of Azure',
    () => ObjectStore.s3({ ...S3, region: 'eastus' }),
    "region: got 'eastus', expected the name of a region\n  fix: region: 'eu-central-1'",
  ],
  [
    'a path that begins with a slash',
    () => ObjectStore.s3({ ...S3, path: '/fraud' }),
    "path: got '/fraud', expected names separated by single slashes, without a slash at either end",
  ],
  [
    'an endpoint with a path',
    () => ObjectStore.s3Compatible({ ...OWN, endpoint: 'https://minio/flink' }),
    "endpoint: got 'https://minio/flink', expected a URL with http:// or https://, without a path",
  ],
  [
    'an endpoint without a scheme',
    () => ObjectStore.s3Compatible({ ...OWN, endpoint: 'minio.storage:9000' }),
    "endpoint: got 'minio.storage:9000', expected a URL with http:// or https://",
  ],
  [
    'a short endpoint without a scheme',
    () => ObjectStore.s3Compatible({ ...OWN, endpoint: 'minio:9000' }),
    "endpoint: got 'minio:9000'",
  ],
  [
    'a region with a space',
    () => ObjectStore.s3Compatible({ ...OWN, region: 'my region' }),
    "region: got 'my region', expected the name of a region\n  fix: region: 'my-region'",
  ],
  ['a missing Secret', () => ObjectStore.s3Compatible({ ...OWN, secretName: '' }), "secretName: got ''"],
  [
    'a key with a space',
    () => ObjectStore.s3Compatible({ ...OWN, secretKey: 'a b' }),
    "secretKey: got 'a b', expected a key of a Secret",
  ],
  [
    'a CA for an endpoint without TLS',
    () => ObjectStore.s3Compatible({ ...OWN, endpoint: 'http://minio:9000', caSecretName: 'ca' }),
    'caSecretName: the endpoint http://minio:9000 has no TLS',
  ],
  [
    'the key of a CA without its Secret',
    () => ObjectStore.s3Compatible({ ...OWN, caKey: 'root.pem' }),
    "caKey: it is a key of the Secret caSecretName, which is missing\n  fix: caSecretName: 'minio-ca'",
  ],
  [
    'a certificate instead of its Secret',
    () => ObjectStore.s3Compatible({ ...OWN, caSecretName: '-----BEGIN CERTIFICATE-----' }),
    'expected the name of a Secret',
  ],
  [
    'a path as the key of a CA',
    () => ObjectStore.s3Compatible({ ...OWN, caSecretName: 'ca', caKey: '/etc/ca.crt' }),
    "caKey: got '/etc/ca.crt', expected a key of a Secret",
  ],
  [
    'the ID of a KMS key instead of its ARN',
    () => ObjectStore.s3({ ...S3, kmsKeyArn: '1234abcd' }),
    "kmsKeyArn: got '1234abcd', expected the ARN of a KMS key or of its alias",
  ],
  [
    'an account with a hyphen',
    () => ObjectStore.abfs({ ...ABFS, account: 'shop-state' }),
    "account: got 'shop-state', expected 3 to 24",
  ],
  [
    'a container with capital letters',
    () => ObjectStore.abfs({ ...ABFS, container: 'Flink' }),
    "container: got 'Flink'",
  ],
  [
    'an invalid client ID',
    () => ObjectStore.abfs({ ...ABFS, clientId: 'fraud' }),
    "clientId: got 'fraud', expected the client ID of a managed identity",
  ],
  ['a bucket with a slash', () => ObjectStore.gcs({ bucket: 'shop/flink' }), "bucket: got 'shop/flink'"],
  [
    'a service account of another domain',
    () => ObjectStore.gcs({ ...GCS, serviceAccount: 'fraud@example.com' }),
    "serviceAccount: got 'fraud@example.com'",
  ],
])('%s is refused', (_, act, text) => {
  expect(act).toThrow(text);
});

test.each([
  ['../x', 'x'],
  ['a/./b', 'a/b'],
  ['.a/./v1..2', '.a/v1..2'],
])('the path %s is refused, and %s is accepted', (path, fixed) => {
  expect(() => ObjectStore.s3({ bucket: 'backups', path })).toThrow(`fix: path: '${fixed}'`);
  expect(ObjectStore.s3({ bucket: 'backups', path: fixed }).flowName).toBe(`backups/${fixed}`);
});
