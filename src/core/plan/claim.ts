/**
 * Access mode of a shared volume.
 */
export enum ClaimAccess {
  /** Pods on one node at a time can mount it (ReadWriteOnce). */
  ONE_NODE = 'one-node',
  /** Pods on any node can mount it and write to it (ReadWriteMany). */
  MANY_NODES = 'many-nodes',
  /** Pods on any node can mount it, but only read it (ReadOnlyMany). */
  MANY_READERS = 'many-readers',
}

/**
 * A PersistentVolumeClaim that several pods of the workload share. The volumes of StatefulSet members are not listed
 * here.
 */
export interface ClaimPlan {
  /** Name of the PersistentVolumeClaim (PVC). */
  readonly name: string;
  /** Access mode of the volume. */
  readonly access: ClaimAccess;
  /**
   * Size in bytes, if the library creates the PVC.
   * @default - the PVC exists already and is managed elsewhere
   */
  readonly bytes?: number;
  /**
   * The storage class, if the library creates the PVC.
   * @default - the storage class of the site
   */
  readonly storageClass?: string;
}
