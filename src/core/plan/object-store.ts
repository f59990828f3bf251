import { CloudIdentity } from './identity';

/**
 * The API of an object store.
 */
export enum ObjectStoreKind {
  /** Amazon S3 and compatible stores. */
  S3 = 's3',
  /** Azure Data Lake Storage Gen2. */
  ABFS = 'abfs',
  /** Google Cloud Storage. */
  GCS = 'gcs',
}

/** Access keys of an object store, in an existing Secret. */
export interface StoreKeysRequest {
  /** The Secret's name. */
  readonly secretName: string;
  /** The key of the access key ID in the Secret. */
  readonly accessKey: string;
  /** The key of the secret access key in the Secret. */
  readonly secretKey: string;
}

/** The certificates of a private CA, in an existing Secret. */
export interface StoreCaRequest {
  /** The Secret's name. */
  readonly secretName: string;
  /** The key of the certificates in the Secret, which are in PEM format. */
  readonly key: string;
}

/** An object store as plain data, validated and with all defaults filled in. */
export interface ObjectStoreRequest {
  /** The API of the store. */
  readonly kind: ObjectStoreKind;
  /** The bucket, or the container. */
  readonly bucket: string;
  /** The storage account. ABFS only. */
  readonly account?: string;
  /**
   * The host name of the storage account. ABFS only.
   * @default - `<account>.dfs.core.windows.net`
   */
  readonly host?: string;
  /** The prefix of the object names, without slashes at either end. Empty for the whole bucket. */
  readonly path: string;
  /**
   * The URL of an S3-compatible store. S3 only.
   * @default - Amazon S3
   */
  readonly endpoint?: string;
  /**
   * The region. S3 only.
   * @default - the region that the platform sets in the pods
   */
  readonly region?: string;
  /**
   * The cloud identity of the pods.
   * @default - the identity that the platform assigns to their ServiceAccount by default
   */
  readonly identity?: CloudIdentity;
  /** Access keys instead of a cloud identity. S3 only. */
  readonly keys?: StoreKeysRequest;
  /**
   * The CA that signed the certificate of `endpoint`.
   * @default - a public CA
   */
  readonly ca?: StoreCaRequest;
  /** Whether `endpoint` is known to accept the upload checksums of current AWS SDKs. */
  readonly checksums?: boolean;
  /**
   * The KMS key that encrypts written objects. Amazon S3 only.
   * @default - the default encryption of the bucket
   */
  readonly kmsKeyArn?: string;
}
