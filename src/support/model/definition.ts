import { DataDefinition } from './data-definition';
import { LiveDefinition } from './live';
import { Inventory } from './read/inventory';
import { Settings } from './read/settings';
import { System, SystemDesign, Pool, poolsWithRole } from './system';
import { DecidingField } from './verdict';
import { KubeObject } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';

/** The container of a workload that runs a system. */
export interface ServerContainer {
  /** The last part of the image's repository: `redis`. */
  readonly image: string;
  /** The version in the image's tag: `7.4`. */
  readonly version?: string;
  /** The names of the container and the workload, and the pod's labels for its component and role, in lower case. */
  readonly names: string;
  readonly command: string;
  readonly ports: readonly number[];
  /** The command or the path of its readiness probe. */
  readonly probe: string;
  /** The names, images and commands of the pod's other containers. */
  readonly sidecars: string;
  readonly settings: Settings;
}

/** The pods of a workload, with the container that runs the server in them. */
export type ServerPool = Pool & ServerContainer & Pick<System, 'originalVersion'>;

/** A data system: how to recognize its servers, and what they need to serve. */
export interface SystemDefinition {
  readonly engine: string;
  readonly title: string;
  /** The documents for the behaviour and the defaults in `design`. */
  readonly sources: readonly string[];
  /** The names of its usual images. */
  readonly images: RegExp;
  /**
   * Signs of a server in any other image, which needs two of them: a word in its name, a port, a command, a variable
   * that no client has.
   */
  readonly signs: {
    readonly name: RegExp;
    readonly ports: readonly number[];
    readonly command: RegExp;
    readonly variable?: RegExp;
  };
  /**
   * The images of proxies that clients pass through. Their pools get the role `proxy`, and are not passed to `design`.
   */
  readonly proxyImages?: RegExp;
  readonly data: DataDefinition;
  /** The settings with the addresses of other members, by which workloads are joined into one system. */
  readonly peerSettings?: readonly string[];
  /** The roles without data. */
  readonly statelessRoles?: readonly string[];
  /** The reason and the suggested change that are reported for a server that keeps its data only in memory. */
  readonly inMemoryProblem?: Pool['misplaced'];
  /** What `status` uses if this library runs the system on built-in objects. */
  readonly live?: LiveDefinition;
  /** Returns the role, or undefined if the container is no member. */
  roleOf(server: ServerContainer): string | undefined;
  /** Returns the setting by which the server keeps its data only in memory. */
  findInMemorySetting?(server: ServerContainer): DecidingField | undefined;
  /** Returns the structure of the system that these workloads form. */
  design(servers: readonly ServerPool[], inventory: Inventory): SystemDesign;
}

/** A system that an operator runs for a custom resource. */
export interface ManagedSystem extends SystemDesign {
  readonly system: SystemDefinition;
  readonly pools: readonly Pool[];
  /** The name, if it is not that of the resource. */
  readonly name?: string;
  readonly version?: unknown;
  /** Other resources that add pods. */
  readonly otherResources?: readonly KubeObject[];
}

/** An operator with its default configuration. It is assumed to run outside of the failed node or zone. */
export interface OperatorDefinition {
  /** The kinds of its custom resources, with their groups. */
  readonly kinds: readonly string[];
  /** The other kinds that `read` looks up. `status` reads only the declared kinds from the cluster. */
  readonly relatedKinds?: readonly string[];
  readonly sources: readonly string[];
  /** For PVCs that outlive a resource: their label with its name, and the name of their system in this library. */
  readonly keptClaims?: { readonly label: string; readonly system: string };
  /** What `status` uses if this library has written the resource. */
  readonly live?: LiveDefinition;
  /** Returns the systems that the operator runs for a custom resource. */
  read(resource: KubeObject, inventory: Inventory): ManagedSystem[];
}

/** Returns the settings of several workloads together. */
export function mergedSettings(servers: readonly ServerPool[]): Settings {
  return Settings.merge(servers.map(({ settings }) => settings));
}

/** Splits workloads by a key, such as the name of a shard. */
export function splitBy<P>(pools: readonly P[], keyOf: (pool: P) => string): P[][] {
  return [...groupByKeys(pools, (pool) => [keyOf(pool)]).values()];
}

/** Whether a label or the end of a name marks the servers as replicas. */
export function isNamedReplica({ names }: Pick<ServerContainer, 'names'>): boolean {
  return /(^|[ -])(replicas?|standby|secondary|slaves?|followers?|read)( |$)/.test(names);
}

/**
 * Returns each primary with its replicas. With several primaries the replicas are omitted, because their primary is
 * unknown.
 */
export function groupByPrimary(servers: readonly ServerPool[]): ServerPool[][] {
  const primaries = servers.filter(({ role }) => role !== 'replica');
  return primaries.length === 1
    ? [[...primaries, ...poolsWithRole(servers, 'replica')]]
    : primaries.map((primary) => [primary]);
}
