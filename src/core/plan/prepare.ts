/**
 * Information that a member needs before it starts and that its own process can't find out.
 * The init container writes it to the files `zone` and `founder`, one word each.
 */
export interface PreparePlan {
  /**
   * The zones in which the member may run. The init container writes the zone of the node, and fails if it is not in
   * this list.
   * @default - the zone is not written
   */
  readonly zones?: string[];
  /**
   * The name of the persistent volume on which the member stores whether it bootstraps the system. The first ordinal
   * gets `yes` once in the life of the workload. It gets `no` later, and all other members always do.
   * @default - no member bootstraps the system
   */
  readonly founderVolume?: string;
  /**
   * A shell pattern of files on `founderVolume` that are not empty if the member has been part of the system. Such a
   * member restores the record of the bootstrap if that was lost with the Kubernetes cluster. The first member
   * bootstraps only when the others have reported that they have no such files.
   * @default - only the first member restores the record
   */
  readonly joinedFiles?: string;
  /**
   * An image with bash and a wget that verifies certificates, for requests to the API server.
   * @default - the plan's scriptImage
   */
  readonly image?: string;
}
