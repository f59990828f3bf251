import { PlanRequest } from './engine';
import {
  BorrowedFilePlan,
  CloudIdentity,
  ObjectStoreKind,
  ObjectStoreRequest,
  SecretMountPlan,
  SecretVariable,
} from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { checkImage } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { caFile, caMounts } from '../../core/store/encryption';

/*
 * The official images of the data systems have no client for object stores, so pods copy rclone (MIT licence), a static
 * program, from its own image.
 */

export const RCLONE_PATH = '/opt/rclone/rclone';
export const PUBLIC_ROOTS_PATH = '/opt/authorities/ca-certificates.crt';
/** S3 accepts 10,000 parts of an upload, and Azure 50,000. */
const MAX_UPLOAD_PARTS = 10000;
/** rclone takes larger parts for a file that needs them, if it knows its size. */
const MIN_PART_MEBIBYTES = 8;

/** The parts of a pod that reads or writes the backups of a cluster. */
interface RcloneClient {
  readonly environment: Record<string, string>;
  readonly secretVariables: SecretVariable[];
  /** The private CA of the store. Add these to the other Secrets of the pod. */
  readonly secrets: SecretMountPlan[];
  readonly borrowed: BorrowedFilePlan[];
  readonly identity: CloudIdentity;
  readonly stores: ObjectStoreRequest[];
}

/** The request of a cluster, with the option that selects rclone. */
export interface BackupRequest extends PlanRequest {
  readonly rcloneImage?: string;
}

/**
 * The size of one part of an upload in MiB. rclone keeps parts in memory, and does not know the size of a dump in
 * advance.
 */
export function uploadPartMebibytes({ storage }: PlanRequest): number {
  return Math.max(MIN_PART_MEBIBYTES, Math.ceil(storage.bytes / MIB / MAX_UPLOAD_PARTS));
}

/**
 * Returns the client for the folder of a cluster. Scripts run `$RCLONE`, and find the folder in `$BACKUPS`. They must
 * copy AWS_REGION to RCLONE_S3_REGION, as store.sh does. A manifest can't do that, because EKS adds its variable after
 * all others.
 */
export function rcloneClient(request: BackupRequest, store: ObjectStoreRequest, clusterName: string): RcloneClient {
  const { keys, identity = {} } = store;
  const secrets = caMounts([store]);
  return {
    environment: {
      BACKUPS: rcloneRemote(store, clusterName, uploadPartMebibytes(request)),
      RCLONE: RCLONE_PATH,
      RCLONE_CONFIG: '/dev/null',
      SSL_CERT_FILE: PUBLIC_ROOTS_PATH,
      ...(store.ca && { RCLONE_CA_CERT: caFile(secrets[0]) }),
    },
    secrets,
    secretVariables:
      keys === undefined
        ? []
        : [
            { name: 'AWS_ACCESS_KEY_ID', secretName: keys.secretName, key: keys.accessKey },
            { name: 'AWS_SECRET_ACCESS_KEY', secretName: keys.secretName, key: keys.secretKey },
          ],
    borrowed: rcloneFiles(request.path, request),
    identity,
    stores: [store],
  };
}

/** Returns the program and the public CAs, which a pod copies from the image of rclone. */
export function rcloneFiles(
  path: string,
  { rcloneImage, imageRegistry }: Pick<BackupRequest, 'rcloneImage' | 'imageRegistry'>,
): BorrowedFilePlan[] {
  const image = checkImage(path, 'rcloneImage', rcloneImage ?? imageName(IMAGES.rclone, imageRegistry));
  return [
    { name: 'rclone', image, source: '/usr/local/bin/rclone', path: RCLONE_PATH, bytes: 256 * MIB },
    { name: 'authorities', image, source: '/etc/ssl/certs/ca-certificates.crt', path: PUBLIC_ROOTS_PATH },
  ];
}

/** Returns rclone's address of a folder in a store. */
export function rcloneRemote(store: ObjectStoreRequest, folder: string, partMebibytes = MIN_PART_MEBIBYTES): string {
  const path = [store.bucket, store.path, folder].filter(Boolean).join('/');
  return `:${backendOptions(store, partMebibytes).join(',')}:${path}`;
}

/**
 * The parts of rclone's connection string: https://rclone.org/docs/#connection-strings. The pods need no permission to
 * create buckets.
 */
function backendOptions(
  { kind, endpoint, region, account, host, kmsKeyArn }: ObjectStoreRequest,
  mebibytes: number,
): string[] {
  const uploadOptions = [`chunk_size=${mebibytes}M`, 'upload_concurrency=2'];
  switch (kind) {
    case ObjectStoreKind.S3:
      return [
        's3',
        ...(endpoint === undefined ? ['provider=AWS'] : ['provider=Other', `endpoint="${endpoint}"`]),
        ...(region === undefined ? [] : [`region=${region}`]),
        // Without the first of these, rclone takes the ETag of an encrypted object for its MD5 sum, and reports the
        // upload as corrupted.
        ...(kmsKeyArn === undefined ? [] : ['server_side_encryption="aws:kms"', `sse_kms_key_id="${kmsKeyArn}"`]),
        'env_auth',
        'no_check_bucket',
        ...uploadOptions,
      ];
    case ObjectStoreKind.ABFS:
      return [
        'azureblob',
        `account=${account}`,
        `endpoint="https://${host!.replace('.dfs.', '.blob.')}"`,
        'env_auth',
        'no_check_container',
        ...uploadOptions,
      ];
    case ObjectStoreKind.GCS:
      return ['gcs', 'env_auth', 'bucket_policy_only', 'no_check_bucket'];
  }
}
