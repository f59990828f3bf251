import { Size } from 'cdk8s';
import { ContainerResources, Cpu } from 'cdk8s-plus-27';
import { DevelopmentClusterProps } from './cluster-props';
import { DataStorage } from './data-storage';
import { Guarantees } from '../../core/guarantees/guarantees';
import { Failure } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';

/*
 * The values that `development()` of each cluster passes to its constructor. Volumes can't shrink, and a change of the
 * other values restarts the members, so they stay the same between releases.
 */

const VOLUME_GIBIBYTES = 2;

/** The resources of a member for development. */
export interface MemberSize {
  readonly cpuMillis: number;
  readonly memoryMebibytes: number;
}

/** The props for which `development()` has other defaults than a constructor. */
type Defaults = Required<Pick<DevelopmentClusterProps, 'replicas' | 'storage' | 'resources' | 'guarantees'>>;

/** Completes the props of `development()` to those of the cluster's constructor. */
export function withDevelopmentDefaults<Props extends DevelopmentClusterProps>(
  props: Props,
  size: MemberSize,
): Props & Defaults {
  const storage = props.storage ?? DataStorage.persistent(Size.gibibytes(VOLUME_GIBIBYTES));
  return {
    ...props,
    replicas: props.replicas ?? 1,
    storage,
    resources: developmentResources(props.resources, size),
    guarantees: developmentGuarantees(props.guarantees, storage),
  };
}

/** Adds the CPU request and the memory, unless they are given. */
export function developmentResources(given: ContainerResources | undefined, size: MemberSize): ContainerResources {
  const hasMemory = given?.memory?.limit !== undefined || given?.memory?.request !== undefined;
  return {
    ...given,
    cpu: { ...given?.cpu, request: given?.cpu?.request ?? Cpu.millis(size.cpuMillis) },
    memory: hasMemory ? given.memory : { limit: Size.mebibytes(size.memoryMebibytes) },
  };
}

/**
 * Returns the guarantees with the defaults of `development()`. With a volume that is kept, `keepsAcknowledgedWrites`
 * has the system's default, so that clients get the same settings as in production.
 */
function developmentGuarantees(given: Guarantees | undefined, storage: DataStorage): Guarantees {
  const isDisposable = storage._toRequest().retain === false;
  return {
    survives: Failure.NONE,
    servesDuringMaintenance: false,
    keepsAcknowledgedWrites: isDisposable ? false : undefined,
    ...withoutUndefined({ ...given }),
  };
}
