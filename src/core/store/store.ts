import { ClaimAccess, ObjectStoreRequest } from '../plan';

/** A shared volume as plain data. */
export interface SharedVolumeRequest {
  /**
   * The name of an existing PVC.
   * @default - a new PVC with a name that the workload defines
   */
  readonly claimName?: string;
  /** The access mode. */
  readonly access: ClaimAccess;
  /**
   * Size in bytes of a new PVC.
   * @default - the PVC exists
   */
  readonly bytes?: number;
  /**
   * The storage class of a new PVC.
   * @default - the class of the platform
   */
  readonly storageClass?: string;
  /**
   * The absolute mount path.
   * @default - the workload chooses it
   */
  readonly mountAt?: string;
}

/** Storage outside of the pods: exactly one of the fields is set. */
export interface StoreRequest {
  /** An object store. */
  readonly objects?: ObjectStoreRequest;
  /** A shared volume. */
  readonly volume?: SharedVolumeRequest;
}

/** A store that a workload reads or writes. */
export interface StoreUse {
  /** The store. */
  readonly store: StoreRequest;
  /** Whether the workload writes to it. */
  readonly written: boolean;
}

/**
 * Storage outside of the pods that outlives them: `ObjectStore` or `SharedVolume`.
 */
export interface IStore {
  /** Returns the storage as plain data. @internal */
  _toRequest(): StoreRequest;
}
