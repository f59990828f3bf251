import { Effect, FieldPath } from './known-kind';
import { ObjectName } from '../manifests/kube-object';
import { indexBy } from '../manifests/lookups';
import { Fields } from '../manifests/value';

/** A Job, a Deployment or a StatefulSet of a system. */
export interface SystemWorkload {
  /** The component or task that it runs: `leader`, `sync`. */
  readonly component: string;
  readonly name: string;
  readonly command: string[];
  /** Its variables, without those that come from a Secret or from a field. */
  readonly environment: Record<string, string>;
  /** The ConfigMaps that its pods mount. */
  readonly configMaps: string[];
  /** The times and the time zone of a CronJob. */
  readonly schedule?: string;
  /** The number of pods of a StatefulSet, or the number that it has when it is resumed. */
  readonly members?: number;
  /** Whether a StatefulSet, a Job or a CronJob is suspended. */
  readonly suspended?: boolean;
  /** Whether a StatefulSet keeps its pods when its template changes, because of `holdRestarts`. */
  readonly held?: boolean;
  /** The version of the binaries in a StatefulSet. */
  readonly version?: string;
  /** The pod template as a text. The pods are replaced if it changes. */
  readonly template: string;
}

/** A ConfigMap that pods mount. */
export interface MountedConfigMap {
  /** The name of its volume. */
  readonly volume: string;
  /** Undefined if the manifests don't contain the ConfigMap. */
  readonly files?: Record<string, string>;
  readonly annotations: Record<string, string>;
}

/** A system that this library rendered, as its manifests describe it. */
export interface DeclaredSystem {
  /** Undefined if the manifests specify no namespace. */
  readonly namespace?: string;
  readonly name: string;
  readonly workloads: SystemWorkload[];
  /** Files by the name of their ConfigMap. */
  readonly files: Record<string, Record<string, string>>;
  /** The ConfigMaps that its pods mount, also those that another system wrote for its clients. */
  readonly mountedConfigMaps?: MountedConfigMap[];
  /** The specs of custom resources, such as those of an operator that runs the system, by their kind. */
  readonly resources: Record<string, Fields>;
  /** The kind and the name of the issuer that signs its certificates. Undefined if cert-manager issues none. */
  readonly issuer?: string;
}

/** A change of a resource that is declared with this library but is not a Kubernetes object, such as a topic. */
export interface SystemChange {
  readonly namespace?: string;
  /** The construct or class that declares it: `KafkaTopic`. */
  readonly kind: string;
  /** Its name. If a system can have several of them, the name of the system comes first: `events/orders`. */
  readonly name: string;
  /** The changed field. Empty if the resource is no longer declared. */
  readonly path: FieldPath;
  readonly was?: unknown;
  readonly is?: unknown;
  readonly effect: Effect;
  /** The effect of the change, and what to do. */
  readonly remedy: string;
  /** True if no order of steps makes this change in the existing system. */
  readonly impossible?: boolean;
  /** True if a restart stops all processing until it is done. */
  readonly stopsWork?: boolean;
  /** Whether the change of one of the system's objects only carries out this one, so that reports need not list it. */
  readonly implies?: (field: ChangedField) => boolean;
}

/** A changed field of a Kubernetes object. */
export interface ChangedField {
  readonly object: ObjectName;
  /** As `check` prints it. Empty for an object that was added or removed. */
  readonly path: string;
  readonly was?: unknown;
  readonly is?: unknown;
}

/** Compares all systems of one kind with their previous state. Returns only changes that the user should know about. */
export type CompareSystems = (previous: DeclaredSystem[], next: DeclaredSystem[]) => SystemChange[];

const systemsByName = indexBy(({ name, namespace }: DeclaredSystem) => [name, `${name} in ${namespace ?? ''}`]);

/** Finds the same system in other manifests. A system without a namespace matches any namespace. */
export function findSameSystem(system: DeclaredSystem, systems: DeclaredSystem[]): DeclaredSystem | undefined {
  const { name, namespace } = system;
  return (
    systemsByName(systems, `${name} in ${namespace ?? ''}`)[0] ??
    systemsByName(systems, namespace === undefined ? name : `${name} in `)[0]
  );
}

/**
 * Returns kubectl's option for the namespace of a system or an object, with a leading space. Empty if the manifests
 * specify no namespace.
 */
export function namespaceOption({ namespace }: { readonly namespace?: string }): string {
  return namespace === undefined ? '' : ` -n ${namespace}`;
}
