import { Fields } from '../../../../core/manifests/value';
import { ObjectStoreKind, ObjectStoreRequest } from '../../../../core/plan';

/**
 * Returns the address and the credentials of a store, as fields of an ObjectStore:
 * https://cloudnative-pg.io/plugin-barman-cloud/docs/object_stores/
 */
export function locationFields(store: ObjectStoreRequest): Fields & { destinationPath: string } {
  const { kind, bucket, path, endpoint, keys, ca, host } = store;
  const folder = [bucket, path].filter(Boolean).join('/');
  switch (kind) {
    case ObjectStoreKind.S3:
      return {
        destinationPath: `s3://${folder}`,
        endpointCA: ca && { key: ca.key, name: ca.secretName },
        endpointURL: endpoint,
        s3Credentials: keys
          ? {
              accessKeyId: { key: keys.accessKey, name: keys.secretName },
              secretAccessKey: { key: keys.secretKey, name: keys.secretName },
            }
          : { inheritFromIAMRole: true },
      };
    case ObjectStoreKind.ABFS:
      // Only the default chain of credentials contains workload identity.
      return {
        azureCredentials: { useDefaultAzureCredentials: true },
        destinationPath: `https://${host!.replace('.dfs.', '.blob.')}/${folder}`,
      };
    case ObjectStoreKind.GCS:
      return { destinationPath: `gs://${folder}`, googleCredentials: { gkeEnvironment: true } };
  }
}
