import { Duration, Size } from 'cdk8s';
import { refuse } from '../../core/guarantees/message';
import { ClaimAccess } from '../../core/plan';
import { nearestDurationCode } from '../../core/props/hint-code';
import { checkMountAt } from '../../core/props/mount-path';
import { IStore, StoreRequest } from '../../core/store';
import { SharedVolume } from '../../core/store/shared-volume';

/**
 * How often checkpoints are written, and how long this takes.
 */
export interface CheckpointOptions {
  /**
   * The interval between checkpoints, 1 second or more. A failure costs at most this much work, plus the time to
   * restart. The trainer must read the interval from the variable `CHECKPOINT_EVERY_SECONDS`. The library can't check
   * whether it does.
   */
  readonly every: Duration;
  /**
   * The longest time that a checkpoint takes, from the stop signal to the last byte. The grace period of the pods is 30
   * seconds longer.
   */
  readonly takes: Duration;
  /**
   * The absolute path at which the pods mount the PVC: `/fsx`. It is the first part of `CHECKPOINT_DIR`. The mount
   * hides the image's files there, and no other mount may lie above or below it. Not with an object store.
   * @default - the `mountAt` of the `SharedVolume`, otherwise `/checkpoints`
   */
  readonly mountAt?: string;
  /**
   * Whether `CHECKPOINT_DIR` is a local folder, which the pod downloads from the object store at its start, and uploads
   * whenever it has not changed for `takes`. That time must also cover an upload. Only for one pod, or a sweep.
   * @default - the `localCopy` of the job
   */
  readonly localCopy?: boolean;
}

/**
 * Options of checkpoints on a new PVC.
 */
export interface CreatedCheckpointOptions extends CheckpointOptions {
  /**
   * The name of the StorageClass. It must support volumes for many nodes: Azure Files, EFS, Filestore, NFS, CephFS.
   * The pods don't run as root, so the root of the volume must be writable for them. Filestore and NFS may ignore
   * `fsGroup`: see docs/platforms.md#shared-volumes-that-ignore-fsgroup.
   * @default - the class of the platform. Synthesis fails if that class is known to support only one node, as on AKS,
   * EKS and GKE
   */
  readonly storageClass?: string;
  /**
   * The access mode of the PVC. A job with one pod can use `ClaimAccess.ONE_NODE`, and then any storage class.
   * @default ClaimAccess.MANY_NODES
   */
  readonly access?: ClaimAccess;
}

/** The options of checkpoints as plain data. */
export interface CheckpointRequest {
  readonly store: StoreRequest;
  readonly everySeconds: number;
  readonly takesSeconds: number;
  readonly localCopy?: boolean;
}

/**
 * The store for the checkpoints of a training job. Each run has a separate folder there. The variable `CHECKPOINT_DIR`
 * contains its location.
 */
export class Checkpoints {
  /**
   * Checkpoints on an existing PVC that many nodes can mount. @throws if the name of the PVC or a duration is not valid
   */
  public static claim(claimName: string, options: CheckpointOptions): Checkpoints {
    return new Checkpoints('Checkpoints.claim', SharedVolume.existing(claimName), options);
  }

  /**
   * Checkpoints on a new PVC that outlives the runs.
   * @throws if the size is less than 1 MiB or a duration is not valid
   */
  public static create(size: Size, options: CreatedCheckpointOptions): Checkpoints {
    return new Checkpoints(
      'Checkpoints.create',
      SharedVolume.create(size, { storageClass: options.storageClass, access: options.access }),
      options,
    );
  }

  /**
   * Checkpoints in any store, such as an object store or a shared volume that only one node can mount. The trainer must
   * support the address: TensorFlow's `tf.io.gfile` supports `gs://`, but not `abfss://`.
   * @throws if a duration is not valid
   */
  public static store(store: IStore, options: CheckpointOptions): Checkpoints {
    return new Checkpoints('Checkpoints.store', store, options);
  }

  private readonly request: CheckpointRequest;

  private constructor(path: string, store: IStore, options: CheckpointOptions) {
    const declared = store._toRequest();
    this.request = {
      store: withMountPath(path, declared, checkMountAt(path, options.mountAt)),
      everySeconds: resolveSeconds(path, 'every', options.every),
      takesSeconds: resolveSeconds(path, 'takes', options.takes),
      localCopy: options.localCopy,
    };
    if (declared.volume && options.localCopy) {
      refuse({ path, what: 'localCopy', problem: 'a PVC is mounted, and needs no copy', change: 'remove localCopy' });
    }
    if (this.request.takesSeconds > this.request.everySeconds) {
      refuse({
        path,
        what: 'takes',
        got: `${this.request.takesSeconds} s for a checkpoint every ${this.request.everySeconds} s`,
        expected: 'at most the interval between checkpoints',
        change: 'write a longer interval in every',
      });
    }
  }

  /** @internal */
  public _toRequest(): any {
    return this.request;
  }
}

function withMountPath(path: string, store: StoreRequest, mountAt?: string): StoreRequest {
  if (mountAt === undefined) return store;
  if (!store.volume) {
    refuse({
      path,
      what: 'mountAt',
      problem: 'an object store is not mounted',
      change: 'remove mountAt, and let the trainer write to CHECKPOINT_DIR',
    });
  }
  return { volume: { ...store.volume, mountAt } };
}

function resolveSeconds(path: string, what: string, duration: Duration): number {
  const got = duration.toSeconds({ integral: false });
  if (!(got >= 1)) {
    refuse({
      path,
      what,
      got: `${got} seconds`,
      expected: '1 second or more',
      change: `write ${what}: ${nearestDurationCode(got, 'Duration.minutes(1)')}`,
    });
  }
  return Math.ceil(got);
}
