import { PostgresSiteOptions, DeclaredSite } from './declared-site';
import { refuse, warn } from '../../../core/guarantees/message';
import { ObjectStoreRequest, SitePlan } from '../../../core/plan';
import { ObjectStore } from '../../../workloads/store/object-store';

/** The folder of a store, without the address and the credentials with which it is reached. */
function formatStoreFolder({ kind, account, bucket, path }: ObjectStoreRequest): string {
  return `${kind}://${[account, bucket, path].filter(Boolean).join('/')}`;
}

/**
 * Returns the host of a compatible store, or undefined for Amazon S3, which can also be declared as a compatible store
 * for access with keys.
 */
function findCustomHost({ endpoint }: ObjectStoreRequest): string | undefined {
  const host = endpoint?.replace(/^https?:\/\//, '').toLowerCase();
  return host?.endsWith('.amazonaws.com') ? undefined : host;
}

function isSameLocation(one: ObjectStoreRequest, other: ObjectStoreRequest): boolean {
  return formatStoreFolder(one) === formatStoreFolder(other) && findCustomHost(one) === findCustomHost(other);
}

/** @throws if the sites would write into one folder, or a site would read another folder than the other site writes */
export function checkSiteStores(path: string, sites: PostgresSiteOptions[]): void {
  const stores = sites.map(({ store }) => store._toRequest().objects!);
  if (isSameLocation(stores[0], stores[1])) {
    refuse({
      path,
      what: 'store',
      problem: `both sites would write their backups into ${formatStoreFolder(stores[0])}, and overwrite each other's WAL`,
      change: 'give each site a bucket that survives the loss of the other, or at least another path',
    });
  }
  for (const [index, { name, remoteAccess }] of sites.entries()) {
    const remoteStore = remoteAccess === undefined ? stores[index] : remoteAccess._toRequest().objects!;
    if (formatStoreFolder(remoteStore) === formatStoreFolder(stores[index])) continue;
    refuse({
      path,
      what: `remoteAccess of ${name}`,
      got: formatStoreFolder(remoteStore),
      expected: `${formatStoreFolder(stores[index])}, where that site writes`,
      change: 'write the same bucket and path as in its store',
    });
  }
}

/** @throws if the cluster would write its backups where the other site does not read them */
export function checkIsSiteStore(path: string, site: DeclaredSite, declared: ObjectStore): void {
  const [actual, expected] = [declared, site.store].map((store) => store._toRequest().objects!);
  if (isSameLocation(actual, expected)) return;
  refuse({
    path,
    what: 'backup.store',
    problem: `it is not the store of the site ${site.name}, from which the other site replicates`,
    change: 'write backup: { store: site.store }',
  });
}

/**
 * Returns the store of the other site, as this site reads it. @throws if its platform can't have that cloud identity
 */
export function resolveOtherSiteStore(
  path: string,
  site: DeclaredSite,
  { platform, identityAnnotations }: SitePlan,
): ObjectStoreRequest {
  const { name, store, _otherSite: other } = site;
  const [ownStore, remoteStore] = [store, other.remoteAccess ?? other.store].map((each) => each._toRequest().objects!);
  // With remoteAccess the user states that it works, for example through the other provider's webhook.
  const unsupportedAnnotation = Object.keys(remoteStore.identity?.annotations ?? {}).find(
    (key) => identityAnnotations && !identityAnnotations.includes(key),
  );
  if (unsupportedAnnotation !== undefined && other.remoteAccess === undefined) {
    refuse({
      path,
      what: 'site',
      problem: `${name} must read the store of ${other.name}, but ${platform} does not provide the identity in ${unsupportedAnnotation}`,
      change: `give the site ${other.name} a remoteAccess with credentials that work on ${platform}`,
    });
  }
  if (ownStore.endpoint !== undefined && remoteStore.endpoint !== undefined && ownStore.region !== remoteStore.region) {
    warn('postgresql/store-regions', {
      path,
      what: 'site',
      problem: `the stores of ${name} and ${other.name} have different regions, but the backup plugin signs the requests to both for ${ownStore.region ?? remoteStore.region}`,
      change: 'configure both stores to accept one region, and write it in both',
    });
  }
  return remoteStore;
}
