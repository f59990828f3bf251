/** The limits of containers that declare none. */
export interface LimitsSitePlan {
  /** The CPU limit, in thousandths of a core. A container that requests more has its request as the limit. */
  readonly cpuMillis: number;
  /** The disk space for logs and temporary files, in bytes. */
  readonly ephemeralStorageBytes: number;
}

/** The requirements that a platform has for pods and Services before it admits them. */
export interface AdmissionSitePlan {
  /** Whether the platform assigns the user, the group and `fsGroup` of each pod, and rejects other ids. */
  readonly assignsUsers?: boolean;
  /**
   * The limits of containers that declare none.
   * @default - containers need no CPU limit and no ephemeral storage
   */
  readonly limits?: LimitsSitePlan;
  /**
   * The lowest CPU request of a pod with anti-affinity, in thousandths of a core.
   * @default - any request
   */
  readonly minAntiAffinityCpuMillis?: number;
  /**
   * The most ephemeral storage of a pod without accelerators, in bytes. Such a platform also uses the request of each
   * container as its limit.
   * @default - any size
   */
  readonly maxEphemeralStorageBytes?: number;
  /** Whether a pod with accelerators must select their model. */
  readonly needsAcceleratorModel?: boolean;
  /** Whether the Services of a namespace must have different selectors. */
  readonly uniqueSelectors?: boolean;
}
