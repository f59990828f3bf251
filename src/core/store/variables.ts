import { ObjectStoreKind, ObjectStoreRequest } from '../plan';
import { withoutUndefined } from '../plan/absent';

/* The addresses and environment variables that clients of object stores read. */

const ROOT_URL_BY_KIND: Record<ObjectStoreKind, (store: ObjectStoreRequest) => string> = {
  [ObjectStoreKind.S3]: ({ bucket }) => `s3://${bucket}`,
  [ObjectStoreKind.GCS]: ({ bucket }) => `gs://${bucket}`,
  [ObjectStoreKind.ABFS]: ({ bucket, account, host = `${account}.dfs.core.windows.net` }) =>
    `abfss://${bucket}@${host}`,
};

/** Returns the address of a store with its path: `s3://shop-data/uploads`. */
export function storeUrl(store: ObjectStoreRequest): string {
  const root = ROOT_URL_BY_KIND[store.kind](store);
  return store.path === '' ? root : `${root}/${store.path}`;
}

/** Returns the variables of the AWS SDKs, and of fsspec's file system for Azure. */
export function sdkVariables({ kind, region, endpoint, account }: ObjectStoreRequest): Record<string, string> {
  return withoutUndefined({
    // boto3 only reads AWS_DEFAULT_REGION:
    // https://boto3.amazonaws.com/v1/documentation/api/latest/guide/configuration.html
    ...(region !== undefined && { AWS_REGION: region, AWS_DEFAULT_REGION: region }),
    AWS_ENDPOINT_URL: endpoint,
    ...(kind === ObjectStoreKind.ABFS && { AZURE_STORAGE_ACCOUNT_NAME: account! }),
  });
}

/**
 * Returns the variables with the KMS key for uploads. The AWS SDKs read no such variable, so a program that uses them
 * must pass the key on. The first two variables are those of Apache Arrow's object_store. The third is for s3fs:
 * https://filesystem-spec.readthedocs.io/en/latest/features.html#configuration
 */
export function kmsVariables(key: string | undefined): Record<string, string> {
  if (key === undefined) return {};
  return {
    AWS_SERVER_SIDE_ENCRYPTION: 'aws:kms',
    AWS_SSE_KMS_KEY_ID: key,
    FSSPEC_S3: JSON.stringify({ s3_additional_kwargs: { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: key } }),
  };
}
