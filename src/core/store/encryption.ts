import { checkSameInAllStores } from './access';
import { ObjectStoreKind, ObjectStoreRequest, SecretMountPlan } from '../plan';

/*
 * The private CAs and the KMS keys of the stores that the same pods access.
 */

const CA_VOLUME = 'store-ca';
const NO_KEY = 'no key';

/** Returns a mount for each different CA. It shows no other key of the Secret, which may also contain a private key. */
export function caMounts(stores: ObjectStoreRequest[]): SecretMountPlan[] {
  const cas = new Map(stores.flatMap(({ ca }) => (ca ? [[`${ca.secretName}/${ca.key}`, ca] as const] : [])));
  return [...cas.values()].map((ca, index) => {
    const name = index === 0 ? CA_VOLUME : `${CA_VOLUME}-${index}`;
    return { name, ...ca, path: `/etc/${name}` };
  });
}

/** Returns the path of the CA in its mount. */
export function caFile({ path, key }: SecretMountPlan): string {
  return `${path}/${key}`;
}

/**
 * Returns the KMS key of written stores for which a client has only one setting. Readers need none, because S3 stores
 * the key's name with each object.
 * @throws if the keys differ, because the objects of one store would then be encrypted with the key of another
 */
export function commonKmsKey(path: string, writtenStores: ObjectStoreRequest[]): string | undefined {
  const [first, ...others] = writtenStores.filter(({ kind }) => kind === ObjectStoreKind.S3);
  for (const { kmsKeyArn } of others) {
    checkSameInAllStores(path, 'kmsKeyArn', first.kmsKeyArn ?? NO_KEY, kmsKeyArn ?? NO_KEY);
  }
  return first?.kmsKeyArn;
}

/**
 * Returns the settings with which Hadoop's file system for S3 encrypts the objects of each bucket. They exist since
 * Hadoop 3.3.2.
 * https://hadoop.apache.org/docs/r3.3.4/hadoop-aws/tools/hadoop-aws/encryption.html
 */
export function hadoopKmsSettings(path: string, writtenStores: ObjectStoreRequest[]): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const { bucket } of writtenStores.filter(({ kmsKeyArn }) => kmsKeyArn !== undefined)) {
    settings[`fs.s3a.bucket.${bucket}.encryption.algorithm`] = 'SSE-KMS';
    settings[`fs.s3a.bucket.${bucket}.encryption.key`] = commonKmsKey(
      path,
      writtenStores.filter((store) => store.bucket === bucket),
    )!;
  }
  return settings;
}
