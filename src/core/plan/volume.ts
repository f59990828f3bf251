/** A volume that a component writes to. */
export interface VolumePlan {
  /**
   * Name in the pod. For persistent volumes it is also the name of the volume claim template: `data` gives the PVC
   * `data-<pod>`.
   */
  readonly name: string;
  /** Absolute mount path. */
  readonly path: string;
  /**
   * Size in bytes. For an emptyDir it is the size limit.
   * @default - no limit (emptyDir only)
   */
  readonly bytes?: number;
  /** Whether the volume is persistent (a PVC) or deleted with the pod (an emptyDir). */
  readonly persistent: boolean;
  /**
   * Whether the PVC is kept when the component is scaled in or deleted. Persistent volumes only.
   * @default true
   */
  readonly retain?: boolean;
  /**
   * The storage class. Persistent volumes only.
   * @default - the storage class of the site
   */
  readonly storageClass?: string;
  /** Whether the emptyDir is in memory, where it counts against the memory limit. */
  readonly inMemory?: boolean;
}

/** A Secret that is mounted as files in a component or a task. */
export interface SecretMountPlan {
  /** Name of the volume in the pod. */
  readonly name: string;
  /** The Secret's name. */
  readonly secretName: string;
  /** Absolute path of the folder in which its keys appear as files. */
  readonly path: string;
  /**
   * The only key that appears as a file, such as `ca.crt`.
   * @default - all keys
   */
  readonly key?: string;
  /**
   * The only files, each with the key whose value it has: `{ 'ca.crt': 'root.pem' }`. Not with `key`.
   * @default - each file has the name of its key
   */
  readonly keys?: Record<string, string>;
  /**
   * Whether the pod starts if the Secret does not exist. The files appear within two minutes after the Secret is
   * created.
   */
  readonly optional?: boolean;
}

/** A PVC of the workload that the pods of a component share. */
export interface SharedVolumePlan {
  /** Name of the volume in the pod. */
  readonly name: string;
  /** The name of a PVC of the plan. */
  readonly claimName: string;
  /** Absolute mount path. */
  readonly path: string;
  /** Whether the user has chosen the path. No other mount may then lie above or below it. */
  readonly pathIsChosen?: boolean;
  /** Whether the mount is read-only. */
  readonly readOnly?: boolean;
}

/**
 * A folder of the node that a component reads, such as the libraries of a driver. The pod security level `baseline`
 * refuses such pods.
 */
export interface HostPathPlan {
  /** Name of the volume in the pod. */
  readonly name: string;
  /** Absolute path on the node. The pod waits until the folder exists. */
  readonly source: string;
  /** Absolute mount path. */
  readonly path: string;
}

/** A ConfigMap that is mounted as files but not created with the component. The pods wait until it exists. */
export interface ConfigMapMountPlan {
  /** Name of the volume in the pod. */
  readonly name: string;
  /** The ConfigMap's name. */
  readonly configMapName: string;
  /** Absolute path of the folder in which its keys appear as files. */
  readonly path: string;
  /** Whether the pods start without it. Its files appear when it is created. */
  readonly optional?: boolean;
}

/**
 * An environment variable with a value from a Secret.
 */
export interface SecretVariable {
  /** The variable's name. */
  readonly name: string;
  /** The Secret's name. */
  readonly secretName: string;
  /** The key in it. */
  readonly key: string;
}

/** A file that a component reads: configuration or a script. */
export interface FilePlan {
  /** The file name without a folder. Files that end in `.sh` are executable. */
  readonly name: string;
  /** The full content. */
  readonly content: string;
  /**
   * The absolute path at which only this file is mounted.
   * @default - it is in the folder with the other files
   */
  readonly path?: string;
  /**
   * Whether a changed file restarts the pods. Otherwise each pod keeps the file that it started with.
   * @default true
   */
  readonly rolls?: boolean;
}

/**
 * A file that is copied from another image, such as an agent for the runtime. An init container with that image copies
 * the file. The image needs the program `cp`.
 */
export interface BorrowedFilePlan {
  /** Short name, such as `agent`. The init container and the volume are named after it. */
  readonly name: string;
  /** The image that contains the file. */
  readonly image: string;
  /** Absolute path of the file in that image. */
  readonly source: string;
  /** Absolute path of the file in the component's container. Its folder is read-only and contains nothing else. */
  readonly path: string;
  /**
   * The largest size of the file in bytes.
   * @default - 64 MiB
   */
  readonly bytes?: number;
}

/** A key of a Secret. */
export interface SecretKeyPlan {
  /** The Secret's name. */
  readonly secretName: string;
  /** The key in it. */
  readonly key: string;
}

/** One file with several CA certificates. An init container joins them in each new pod. */
export interface CaBundlePlan {
  /** The Secrets with the key `ca.crt`. */
  readonly secretNames: string[];
  /** The CA certificates under other keys. */
  readonly otherKeys?: SecretKeyPlan[];
  /** Whether it also has the public roots, from `/etc/ssl/certs/ca-certificates.crt` of the image. */
  readonly publicRoots?: boolean;
  /** The image of the init container. It needs bash and awk. */
  readonly image: string;
}
