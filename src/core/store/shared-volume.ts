import { Size } from 'cdk8s';
import { IStore, SharedVolumeRequest, StoreRequest } from './store';
import { storeSink, storeSource } from './store-flow';
import type { ISink, ISource } from '../flow/ends';
import type { FlowClient, FlowConnection, SinkUse } from '../flow/flow-client';
import { refuse } from '../guarantees/message';
import { ClaimAccess } from '../plan';
import { checkMountAt } from '../props/mount-path';
import { formatValue } from '../props/values';

/**
 * Options of an existing PVC.
 */
export interface ExistingVolumeOptions {
  /**
   * The access mode of the PVC.
   * @default ClaimAccess.MANY_NODES
   */
  readonly access?: ClaimAccess;
  /**
   * The absolute path at which jobs and stream processors mount the volume: `/fsx`. All uses of the volume in a job
   * share this mount, which is writable if one of them writes. It hides the image's files there, and no other mount may
   * lie above or below it. The `state` of a stream processor keeps its own path. Don't change it for a running stream,
   * whose state has the absolute paths of the files that it has read.
   * @default - a path for each use: `/checkpoints`, `/output`, `/cache`, `/data/<name>`; in `reads` and `writes`,
   * `/data/<claim>`
   */
  readonly mountAt?: string;
}

/**
 * Options of a new PVC.
 */
export interface CreatedVolumeOptions extends ExistingVolumeOptions {
  /**
   * The name of the StorageClass. It must support volumes for many nodes: Azure Files, EFS, Filestore, NFS, CephFS.
   * The pods don't run as root, so the root of the volume must be writable for them. Filestore and NFS may ignore
   * `fsGroup`: see docs/platforms.md#shared-volumes-that-ignore-fsgroup.
   * @default - the class of the platform. Synthesis fails if that class is known to support only one node, as on AKS,
   * EKS and GKE
   */
  readonly storageClass?: string;
}

/**
 * A volume that pods share and that outlives them.
 */
export class SharedVolume implements IStore, ISource, ISink {
  /**
   * Uses an existing PersistentVolumeClaim (PVC) in the namespace of the workload.
   * @throws if the name or the mount path is not valid
   */
  public static existing(claimName: string, options: ExistingVolumeOptions = {}): SharedVolume {
    const path = 'SharedVolume.existing';
    checkName(path, 'claimName', claimName, "'datasets'");
    return new SharedVolume({
      claimName,
      access: options.access ?? ClaimAccess.MANY_NODES,
      mountAt: checkMountAt(path, options.mountAt),
    });
  }

  /**
   * Creates a PersistentVolumeClaim (PVC), which is kept when the workload is deleted. The workload defines its name.
   * @param size 1 MiB or more. It can only grow later, if the class supports that.
   * @throws if the size is less than 1 MiB, or the mount path is not valid
   */
  public static create(size: Size, options: CreatedVolumeOptions = {}): SharedVolume {
    const path = 'SharedVolume.create';
    const { storageClass } = options;
    const bytes = size.toKibibytes() * 1024;
    if (!(bytes >= 1024 * 1024)) {
      refuse({
        path,
        what: 'size',
        got: `${bytes} bytes`,
        expected: '1 MiB or more',
        change: 'write Size.gibibytes(100)',
      });
    }
    if (storageClass !== undefined) checkName(path, 'storageClass', storageClass, "'azurefile-csi-premium'");
    return new SharedVolume({
      access: options.access ?? ClaimAccess.MANY_NODES,
      bytes,
      storageClass,
      mountAt: checkMountAt(path, options.mountAt),
    });
  }

  private constructor(private readonly volume: SharedVolumeRequest) {}

  /** The name of the PVC, if it exists. */
  public get flowName(): string {
    return this.volume.claimName ?? 'a new volume';
  }

  /** Returns the volume as plain data. @internal */
  public _toRequest(): StoreRequest {
    return { volume: this.volume };
  }

  /** @internal */
  public _connectSource(): FlowConnection {
    return storeSource(this.flowName, this._toRequest());
  }

  /** @internal */
  public _connectSink(client: FlowClient, use?: SinkUse): FlowConnection {
    return storeSink(this.flowName, this._toRequest(), client, use);
  }
}

function checkName(path: string, what: string, name: string, example: string): void {
  if (/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(name) && name.length <= 253) return;
  refuse({
    path,
    what,
    got: formatValue(name),
    expected: 'lower-case letters, digits, dots and hyphens',
    change: `write ${example}`,
  });
}
