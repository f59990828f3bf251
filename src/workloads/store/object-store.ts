import { IConstruct } from 'constructs';
import { grantStore } from './store-grant';
import { StoreGrantOptions } from './store-grant-options';
import type { ISink, ISource } from '../../core/flow/ends';
import type { FlowClient, FlowConnection, SinkUse } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { ObjectStoreKind, ObjectStoreRequest, StoreCaRequest } from '../../core/plan';
import { AZURE_CLIENT_ID, AZURE_POD_LABELS } from '../../core/platform/azure-identity';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { registerIfToken, hasToken } from '../../core/props/tokens';
import { formatValue } from '../../core/props/values';
import { IStore, StoreRequest } from '../../core/store/store';
import { storeSink, storeSource } from '../../core/store/store-flow';

/**
 * Options of all object stores.
 */
export interface ObjectStoreOptions {
  /**
   * The prefix of the object names: `fraud`, `teams/shop/fraud`.
   * @default - none: the whole bucket
   */
  readonly path?: string;
}

/**
 * Amazon S3.
 */
export interface S3Options extends ObjectStoreOptions {
  /** The bucket. */
  readonly bucket: string;
  /**
   * The region, such as `eu-central-1`.
   * @default - the variable AWS_REGION, which EKS sets in the pods. Flink and Medusa start with us-east-1 and are
   * redirected to the bucket's region. Set the region for partitions other than `aws`.
   */
  readonly region?: string;
  /**
   * The IAM role of the pods, `arn:aws:iam::111122223333:role/fraud`. It becomes the annotation
   * `eks.amazonaws.com/role-arn` of their ServiceAccount. The role must trust each ServiceAccount that has this
   * annotation in the manifests, such as `<job>-driver` and `<job>-executor` of Spark.
   * @see https://docs.aws.amazon.com/eks/latest/userguide/associate-service-account-role.html
   * @default - none: EKS Pod Identity, which needs no annotation, or the role of the node
   */
  readonly roleArn?: string;
  /**
   * The KMS key that encrypts written objects (SSE-KMS),
   * `arn:aws:kms:eu-central-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab`. Set it if the bucket's policy
   * demands the key in each upload. Backups without an operator also need it if the key is the bucket's default. The
   * role needs `kms:GenerateDataKey` and `kms:Decrypt`. A training program that calls boto3 itself must pass on the
   * variable `AWS_SSE_KMS_KEY_ID`.
   * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/UsingKMSEncryption.html
   * @default - uploads name no key, and get the default encryption of the bucket
   */
  readonly kmsKeyArn?: string;
}

/**
 * An S3-compatible object store, such as MinIO or Ceph.
 */
export interface S3CompatibleOptions extends ObjectStoreOptions {
  /** The bucket. */
  readonly bucket: string;
  /**
   * The URL, `https://minio.storage.svc:9000`. Buckets are addressed by path, not by host name. With `http://`, each
   * construct and grant that uses the store must accept the risk `Rule.SECURITY_ENCRYPTED`.
   */
  readonly endpoint: string;
  /**
   * The region that clients sign their requests for. Set it if the host name of the endpoint begins with `s3.` or
   * `s3-`: Flink would use the next part of the name, such as `storage` in `s3.storage.svc`, and most stores reject
   * that.
   * @default - none: most clients use `us-east-1`
   */
  readonly region?: string;
  /** A Secret with the access keys, in the namespace of the workload. Its values don't appear in manifests. */
  readonly secretName: string;
  /**
   * The key of the access key ID in the Secret.
   * @default 'access-key'
   */
  readonly accessKey?: string;
  /**
   * The key of the secret access key in the Secret.
   * @default 'secret-key'
   */
  readonly secretKey?: string;
  /**
   * A Secret with the private CA that signed the certificate of the endpoint, in the namespace of the workload. It may
   * contain several CAs, in PEM format. Running pods may keep the CAs that they started with. The images of Flink and
   * Spark need `keytool` and Java 11 or later, as the official ones have.
   * @default - the endpoint has a certificate of a public CA, or no TLS
   */
  readonly caSecretName?: string;
  /**
   * The key of the CA in that Secret.
   * @default 'ca.crt'
   */
  readonly caKey?: string;
  /**
   * Whether the uploads of CloudNativePG and of granted workloads carry the checksums of current AWS SDKs
   * (`x-amz-checksum-*`). A bucket with Object Lock may refuse uploads without a checksum, and older stores refuse
   * these. It has no effect on other clients.
   * @default false
   */
  readonly checksums?: boolean;
}

/**
 * Azure Data Lake Storage Gen2: a storage account with a hierarchical namespace.
 */
export interface AbfsOptions extends ObjectStoreOptions {
  /** The storage account. */
  readonly account: string;
  /**
   * The domain of the storage account: `core.usgovcloudapi.net` in Azure Government, `core.chinacloudapi.cn` in Azure
   * operated by 21Vianet. Python's adlfs does not read the domain from a URL: pass it
   * `account_host='<account>.blob.<domain>'`.
   * @see https://learn.microsoft.com/azure/storage/common/storage-account-overview#storage-account-endpoints
   * @default 'core.windows.net'
   */
  readonly endpointSuffix?: string;
  /** The container. */
  readonly container: string;
  /**
   * The client ID of the managed identity that the pods use through AKS workload identity. Flink's plugin does not
   * support workload identity. There it is an identity of the nodes, which must be assigned to the scale set of the
   * node pool.
   * @see https://learn.microsoft.com/azure/aks/workload-identity-overview#service-account-labels-and-annotations
   */
  readonly clientId: string;
}

/**
 * Google Cloud Storage.
 */
export interface GcsOptions extends ObjectStoreOptions {
  /** The bucket. */
  readonly bucket: string;
  /**
   * The IAM service account of the pods, `fraud@project.iam.gserviceaccount.com`. It becomes the annotation
   * `iam.gke.io/gcp-service-account`.
   * @see https://cloud.google.com/kubernetes-engine/docs/how-to/workload-identity
   * @default - none: the permissions are granted to the Kubernetes ServiceAccount itself
   */
  readonly serviceAccount?: string;
}

const SECRET_NAME = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/;
const SECRET_KEY = /^[-._a-zA-Z0-9]+$/;
const KMS_KEY = /^arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]{12}:(key|alias)\/[\w/-]+$/;

/**
 * An object store outside of the Kubernetes cluster. Pods access it with a cloud identity if possible, and otherwise
 * with keys.
 */
export class ObjectStore implements IStore, ISource, ISink {
  /** Amazon S3. @throws if an option is not valid */
  public static s3(options: S3Options): ObjectStore {
    const path = 'ObjectStore.s3';
    const { bucket, region, roleArn, kmsKeyArn } = options;
    checkBucket(path, 'bucket', bucket);
    if (region !== undefined) {
      checkOptionSyntax(
        path,
        'region',
        region,
        /^[a-z]{2,}(-[a-z]+)+-[0-9]+$/,
        'the name of a region',
        "'eu-central-1'",
      );
    }
    if (roleArn !== undefined) {
      checkOptionSyntax(
        path,
        'roleArn',
        roleArn,
        /^arn:aws[a-z-]*:iam::[0-9]{12}:role\/[\w+=,.@/-]+$/,
        'the ARN of a role',
        "'arn:aws:iam::111122223333:role/fraud'",
      );
    }
    if (kmsKeyArn !== undefined) {
      checkOptionSyntax(
        path,
        'kmsKeyArn',
        kmsKeyArn,
        KMS_KEY,
        'the ARN of a KMS key or of its alias',
        "'arn:aws:kms:eu-central-1:111122223333:key/<key ID>'",
      );
    }
    return new ObjectStore({
      kind: ObjectStoreKind.S3,
      bucket,
      path: resolvePathPrefix(path, options.path),
      region,
      ...(roleArn !== undefined && { identity: { annotations: { 'eks.amazonaws.com/role-arn': roleArn } } }),
      kmsKeyArn,
    });
  }

  /** An S3-compatible object store, such as MinIO or Ceph. @throws if an option is not valid */
  public static s3Compatible(options: S3CompatibleOptions): ObjectStore {
    const path = 'ObjectStore.s3Compatible';
    const { bucket, endpoint, region, secretName, accessKey = 'access-key', secretKey = 'secret-key' } = options;
    checkBucket(path, 'bucket', bucket);
    checkOptionSyntax(
      path,
      'endpoint',
      endpoint,
      /^https?:\/\/[A-Za-z0-9.-]+(:[0-9]+)?$/,
      'a URL with http:// or https://, without a path',
      "'https://minio.storage.svc:9000'",
    );
    if (region !== undefined) {
      checkOptionSyntax(path, 'region', region, /^[a-zA-Z0-9][\w-]*$/, 'the name of a region', "'us-east-1'");
    }
    checkOptionSyntax(path, 'secretName', secretName, SECRET_NAME, 'the name of a Secret', "'minio-keys'");
    for (const [what, key] of [
      ['accessKey', accessKey],
      ['secretKey', secretKey],
    ]) {
      checkOptionSyntax(path, what, key, SECRET_KEY, 'a key of a Secret', "'access-key'");
    }
    const keys = { secretName, accessKey, secretKey };
    const location = { bucket, path: resolvePathPrefix(path, options.path), endpoint, region };
    const ca = resolveStoreCa(path, options);
    return new ObjectStore({
      kind: ObjectStoreKind.S3,
      ...location,
      keys,
      ca,
      ...(options.checksums && { checksums: true }),
    });
  }

  /** Azure Data Lake Storage Gen2. @throws if an option is not valid */
  public static abfs(options: AbfsOptions): ObjectStore {
    const path = 'ObjectStore.abfs';
    const { account, container, clientId, endpointSuffix = 'core.windows.net' } = options;
    checkOptionSyntax(
      path,
      'account',
      account,
      /^[a-z0-9]{3,24}$/,
      '3 to 24 lower-case letters and digits',
      "'shopstate'",
    );
    checkOptionSyntax(
      path,
      'endpointSuffix',
      endpointSuffix,
      /^[a-z0-9-]+(\.[a-z0-9-]+)+$/,
      'a domain',
      "'core.usgovcloudapi.net'",
    );
    checkOptionSyntax(
      path,
      'container',
      container,
      /^(?!.*--)[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$/,
      '3 to 63 lower-case letters, digits and single hyphens',
      "'flink'",
    );
    checkOptionSyntax(
      path,
      'clientId',
      clientId,
      /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i,
      'the client ID of a managed identity',
      "'00000000-0000-0000-0000-000000000000'",
    );
    return new ObjectStore({
      kind: ObjectStoreKind.ABFS,
      bucket: container,
      account,
      host: `${account}.dfs.${endpointSuffix}`,
      path: resolvePathPrefix(path, options.path),
      identity: { annotations: { [AZURE_CLIENT_ID]: clientId }, podLabels: AZURE_POD_LABELS },
    });
  }

  /** Google Cloud Storage. @throws if an option is not valid */
  public static gcs(options: GcsOptions): ObjectStore {
    const path = 'ObjectStore.gcs';
    const { bucket, serviceAccount } = options;
    checkOptionSyntax(
      path,
      'bucket',
      bucket,
      /^[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]$/,
      'lower-case letters, digits, dots, hyphens and underscores',
      "'shop-data'",
    );
    if (serviceAccount !== undefined) {
      checkOptionSyntax(
        path,
        'serviceAccount',
        serviceAccount,
        /^[a-z0-9-]+@[a-z0-9.-]+\.gserviceaccount\.com$/,
        'the address of an IAM service account',
        "'fraud@project.iam.gserviceaccount.com'",
      );
    }
    return new ObjectStore({
      kind: ObjectStoreKind.GCS,
      bucket,
      path: resolvePathPrefix(path, options.path),
      ...(serviceAccount !== undefined && {
        identity: { annotations: { 'iam.gke.io/gcp-service-account': serviceAccount } },
      }),
    });
  }

  private constructor(private readonly objects: ObjectStoreRequest) {}

  /** The bucket or container, and the path. */
  public get flowName(): string {
    return [this.objects.bucket, this.objects.path].filter((part) => part !== '').join('/');
  }

  /** Returns the store as plain data. @internal */
  public _toRequest(): StoreRequest {
    return { objects: this.objects };
  }

  /**
   * Connects a workload that reads the store. Its containers get `BUCKET_NAME` and `BUCKET_URL`, and the endpoint,
   * region, CA and keys in the variables that the SDKs read. Without keys, its ServiceAccount gets the cloud identity.
   * The permissions are those of the keys or the identity: a grant writes no policy of the cloud.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if a container already uses a store with another endpoint or other keys
   */
  public grantRead(workload: IConstruct, options: StoreGrantOptions = {}): void {
    grantStore(this.objects, workload, options, false);
  }

  /**
   * Connects a workload that reads and writes the store, as `grantRead()` does. With `kmsKeyArn`, its containers also
   * get the key in `AWS_SSE_KMS_KEY_ID`.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if a container already uses a store with another endpoint or other keys
   */
  public grantReadWrite(workload: IConstruct, options: StoreGrantOptions = {}): void {
    grantStore(this.objects, workload, options, true);
  }

  /** Returns the same store with changed data, such as resolved tokens. @internal */
  public _withData(change: (objects: ObjectStoreRequest) => ObjectStoreRequest): ObjectStore {
    return new ObjectStore(change(this.objects));
  }

  /** @internal */
  public _connectSource(): FlowConnection {
    return storeSource(this.flowName, this._toRequest());
  }

  /** @internal */
  public _connectSink(client: FlowClient, use?: SinkUse): FlowConnection {
    return storeSink(this.flowName, this._toRequest(), client, use);
  }
}

function checkOptionSyntax(
  path: string,
  what: string,
  got: string,
  pattern: RegExp,
  expected: string,
  example: string,
): void {
  if (pattern.test(got) || registerIfToken(got)) return;
  const suggestion = suggestValidSpelling(got, pattern, example.slice(1, -1), `https://${got}`);
  refuse({ path, what, got: formatValue(got), expected, change: `write ${what}: ${suggestion}` });
}

function resolveStoreCa(
  path: string,
  { endpoint, caSecretName, caKey }: S3CompatibleOptions,
): StoreCaRequest | undefined {
  if (caSecretName === undefined) {
    if (caKey !== undefined) {
      refuse({
        path,
        what: 'caKey',
        problem: 'it is a key of the Secret caSecretName, which is missing',
        change: "write caSecretName: 'minio-ca', or remove caKey",
      });
    }
    return undefined;
  }
  const ca = { secretName: caSecretName, key: caKey ?? 'ca.crt' };
  checkOptionSyntax(path, 'caSecretName', ca.secretName, SECRET_NAME, 'the name of a Secret', "'minio-ca'");
  checkOptionSyntax(path, 'caKey', ca.key, SECRET_KEY, 'a key of a Secret', "'ca.crt'");
  if (endpoint.startsWith('http://')) {
    refuse({
      path,
      what: 'caSecretName',
      problem: `the endpoint ${endpoint} has no TLS, so no certificate would be verified`,
      change: 'write the endpoint with https://, or remove caSecretName',
    });
  }
  return ca;
}

/** https://docs.aws.amazon.com/AmazonS3/latest/userguide/bucketnamingrules.html */
function checkBucket(path: string, what: string, got: string): void {
  const [, bucket, folder] = /^(?:\w+:\/\/)?([^/:]+)\/+([^/].*?)\/*$/.exec(got) ?? [];
  if (folder !== undefined && !hasToken(got)) {
    const change = `write ${what}: '${bucket}', path: '${folder}'`;
    refuse({ path, what, got: formatValue(got), expected: 'a name without a scheme or a path', change });
  }
  checkOptionSyntax(
    path,
    what,
    got,
    /^(?!.*\.\.)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/,
    '3 to 63 lower-case letters, digits, dots and hyphens',
    "'shop-data'",
  );
}

/** Checks a name prefix. It has no slashes at its ends. */
function resolvePathPrefix(path: string, got = ''): string {
  if (got !== '') {
    checkOptionSyntax(
      path,
      'path',
      got,
      /^[\w.=-]+(\/[\w.=-]+)*$/,
      'names separated by single slashes, without a slash at either end',
      "'teams/shop/fraud'",
    );
  }
  const names = got.split('/');
  const plainNames = names.filter((name) => name !== '.' && name !== '..');
  if (plainNames.length < names.length) {
    refuse({
      path,
      what: 'path',
      problem: `'${got}' has the name '.' or '..', which clients treat differently: rclone writes backups there, but a restore finds none`,
      change: `write path: '${plainNames.join('/')}', and move existing objects there or make a new backup`,
    });
  }
  return got;
}
