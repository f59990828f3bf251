import { Size } from 'cdk8s';
import { StorageRequest } from './engine';
import { refuse } from '../../core/guarantees/message';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

const CLASS_NAME = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/;

/**
 * Options of persistent storage.
 */
export interface PersistentStorageOptions {
  /**
   * The name of the StorageClass. It should create volumes in the zone of their pod (`WaitForFirstConsumer`).
   * @default - the class of the platform
   */
  readonly storageClass?: string;
  /**
   * Whether PersistentVolumeClaims (PVCs) are kept when the cluster is deleted, so that the same manifests start again
   * with its data. They are also kept when it is scaled in, except on CloudNativePG and k8ssandra-operator. Confluent's
   * operator can't keep them from kubectl, so synthesis fails there unless you accept that risk.
   * @default true
   */
  readonly retain?: boolean;
}

/**
 * The storage of each member.
 */
export class DataStorage {
  /**
   * A persistent volume for each member.
   * @param size the size of each volume: 1 MiB or more. Volumes can only grow, if their class supports it.
   */
  public static persistent(size: Size, options: PersistentStorageOptions = {}): DataStorage {
    const { storageClass } = options;
    if (storageClass !== undefined && !CLASS_NAME.test(storageClass)) {
      refuse({
        path: 'DataStorage.persistent',
        what: 'storageClass',
        got: formatValue(storageClass),
        expected: 'the name of a StorageClass',
        change: `write storageClass: ${suggestValidSpelling(storageClass, CLASS_NAME, 'fast')}`,
      });
    }
    return new DataStorage({
      persistent: true,
      bytes: sizeInBytes(size),
      storageClass,
      retain: options.retain ?? true,
    });
  }

  /**
   * The local disk of the node. Its data is deleted with the pod. It violates `keepsAcknowledgedWrites` for members
   * with state: accept the risk `Rule.STORAGE_DURABLE`, or lower the guarantee.
   * @param limit the limit of each member; a pod that exceeds it is evicted
   */
  public static ephemeral(limit: Size): DataStorage {
    return new DataStorage({ persistent: false, bytes: sizeInBytes(limit), retain: false });
  }

  private constructor(private readonly request: StorageRequest) {}

  /** Returns the storage as plain data, for engines. @internal */
  public _toRequest(): StorageRequest {
    return this.request;
  }
}

function sizeInBytes(size: Size): number {
  return size.toKibibytes() * 1024;
}

/** Checks the size of the storage. */
export function storageOf(path: string, storage: StorageRequest): StorageRequest {
  if (!(storage.bytes >= 1024 * 1024)) {
    refuse({
      path,
      what: 'storage',
      got: `${storage.bytes} bytes`,
      expected: '1 MiB or more',
      change: 'write storage: DataStorage.persistent(Size.gibibytes(100))',
    });
  }
  return storage;
}
