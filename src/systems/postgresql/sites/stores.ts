import type { PostgresSite, PostgresSiteOptions } from './postgres-sites';
import { refuse, warn } from '../../../core/guarantees/message';
import { ObjectStoreRequest, SitePlan } from '../../../core/plan';
import { storeOf } from '../../../workloads/cluster/backups';
import { ObjectStore } from '../../../workloads/store/object-store';

/** The folder of a store, without the address and the credentials with which it is reached. */
function folderOf({ kind, account, bucket, path }: ObjectStoreRequest): string {
  return `${kind}://${[account, bucket, path].filter(Boolean).join('/')}`;
}

/** Amazon S3 can also be declared as a compatible store, for access with keys. */
function serverOf({ endpoint }: ObjectStoreRequest): string | undefined {
  const host = endpoint?.replace(/^https?:\/\//, '').toLowerCase();
  return host?.endsWith('.amazonaws.com') ? undefined : host;
}

function isSamePlace(one: ObjectStoreRequest, other: ObjectStoreRequest): boolean {
  return folderOf(one) === folderOf(other) && serverOf(one) === serverOf(other);
}

/** @throws if the sites would write into one folder, or a site would read another folder than the other site writes */
export function checkStores(path: string, sites: PostgresSiteOptions[]): void {
  const stores = sites.map(({ store }) => storeOf(path, 'store', store));
  if (isSamePlace(stores[0], stores[1])) {
    refuse({
      path,
      what: 'store',
      problem: `both sites would write their backups into ${folderOf(stores[0])}, and overwrite each other's WAL`,
      change: 'give each site a bucket that survives the loss of the other, or at least another path',
    });
  }
  for (const [at, { name, remoteAccess }] of sites.entries()) {
    const read = remoteAccess === undefined ? stores[at] : storeOf(path, 'remoteAccess', remoteAccess);
    if (folderOf(read) === folderOf(stores[at])) continue;
    refuse({
      path,
      what: `remoteAccess of ${name}`,
      got: folderOf(read),
      expected: `${folderOf(stores[at])}, where that site writes`,
      change: 'write the same bucket and path as in its store',
    });
  }
}

/** @throws if the cluster would write its backups where the other site does not read them */
export function checkOwnStore(path: string, site: PostgresSite, declared: ObjectStore): void {
  const [is, expected] = [declared, site.store].map((store) => storeOf(path, 'backup.store', store));
  if (isSamePlace(is, expected)) return;
  refuse({
    path,
    what: 'backup.store',
    problem: `it is not the store of the site ${site.name}, from which the other site replicates`,
    change: 'write backup: { store: site.store }',
  });
}

/** Returns the store of the other site, as this site reads it. @throws if its platform can't have that cloud identity */
export function otherStoreOf(
  path: string,
  site: PostgresSite,
  { platform, identityAnnotations }: SitePlan,
): ObjectStoreRequest {
  const { name, store, _other: other } = site;
  const [own, read] = [store, other.remoteAccess ?? other.store].map((each) => storeOf(path, 'site', each));
  // With remoteAccess the user states that it works, for example through the other provider's webhook.
  const foreign = Object.keys(read.identity?.annotations ?? {}).find(
    (key) => identityAnnotations && !identityAnnotations.includes(key),
  );
  if (foreign !== undefined && other.remoteAccess === undefined) {
    refuse({
      path,
      what: 'site',
      problem: `${name} must read the store of ${other.name}, but ${platform} does not provide the identity in ${foreign}`,
      change: `give the site ${other.name} a remoteAccess with credentials that work on ${platform}`,
    });
  }
  if (own.endpoint !== undefined && read.endpoint !== undefined && own.region !== read.region) {
    warn({
      path,
      what: 'site',
      problem: `the stores of ${name} and ${other.name} have different regions, but the backup plugin signs the requests to both for ${own.region ?? read.region}`,
      change: 'configure both stores to accept one region, and write it in both',
    });
  }
  return read;
}
