import { ObjectStore } from '../../../workloads/store/object-store';

/**
 * A Kubernetes cluster that has a copy of the data.
 */
export interface PostgresSiteOptions {
  /** Its name, such as `aws`: lower-case letters, digits and hyphens. */
  readonly name: string;
  /** The store for its backups and its write-ahead log (WAL), from which the other site replicates. */
  readonly store: ObjectStore;
  /**
   * The same bucket and path, with the address and the credentials with which the other site reads them. A site in
   * another cloud needs it.
   * @default - the other site uses `store`, with its own cloud identity or with a Secret of the same name
   */
  readonly remoteAccess?: ObjectStore;
}

/** The parts of a `PostgresSite` that its checks read. */
export interface DeclaredSite {
  readonly name: string;
  readonly store: ObjectStore;
  readonly isPrimary: boolean;
  readonly _otherSite: PostgresSiteOptions;
}
