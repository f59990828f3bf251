import { UnreadResource } from './report';
import { OPERATORS, SERVERS } from '../../catalogue/systems';
import { formatCount } from '../../core/guarantees/words';
import { groupKindOf, KubeObject, namespaceOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { at, asMaps } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { LiveDefinition } from '../../support/model/live';
import { readDeclaredGroups } from '../../support/model/read/declared-groups';
import { Inventory } from '../../support/model/read/inventory';
import { System } from '../../support/model/system';
import { formatShellCommand } from '../cluster/kubectl';
import { qualifiedResourceName, ApiResource } from '../cluster/lists';

export const [MINUTE, HOUR, DAY] = [60, 3600, 86400];

/** The results of the requests for a view. */
export interface Listing {
  readonly objects: readonly KubeObject[];
  /** The Secrets, which have only their names and ages. */
  readonly secrets: readonly KubeObject[];
  /** The kinds that were listed, with their group: `apps/StatefulSet`. */
  readonly kinds: ReadonlySet<string>;
  readonly unread: readonly UnreadResource[];
  /** Whether the resources of all operators in the cluster were listed, apart from those of cert-manager. */
  readonly hasReadOperators: boolean;
  /** The Deployments of all namespaces, if a construct has an operator and they can be listed. */
  readonly allDeployments: readonly KubeObject[];
}

/** The objects of a cluster at one time. */
export class ClusterView {
  public readonly inventory: Inventory;
  public readonly unread: readonly UnreadResource[];
  public readonly hasReadOperators: boolean;
  public readonly allDeployments: readonly KubeObject[];
  private readonly secrets: Inventory;
  private readonly listedKinds: ReadonlySet<string>;
  private readonly byUid: Map<string, KubeObject>;
  private readonly byOwner: Map<string, KubeObject[]>;
  private readonly events: Map<string, KubeObject[]>;

  /** `now`: milliseconds since 1970. `contextArgs`: the options of kubectl that select the cluster. */
  public constructor(
    { objects, secrets, kinds, unread, hasReadOperators, allDeployments }: Listing,
    public readonly now: number,
    private readonly contextArgs: readonly string[],
  ) {
    this.unread = unread;
    this.hasReadOperators = hasReadOperators;
    this.allDeployments = allDeployments;
    this.secrets = new Inventory(secrets);
    this.listedKinds = kinds;
    const others = objects.filter(({ kind }) => kind !== 'Event');
    this.inventory = new Inventory(others);
    this.byUid = new Map(others.map((object) => [uidOf(object), object]));
    this.byOwner = groupByKeys(others, ownerUids);
    const events = objects.filter(({ kind }) => kind === 'Event');
    this.events = groupByKeys(events, (event) => [String(at(event, 'involvedObject', 'uid'))]);
  }

  public hasRead(resource: ApiResource): boolean {
    return !this.unread.some((one) => one.resource === qualifiedResourceName(resource));
  }

  /** Whether all kinds were listed without which no system can be called healthy. */
  public get isComplete(): boolean {
    return !this.unread.some(({ isNeeded }) => isNeeded);
  }

  public hasListed(kind: string): boolean {
    return this.listedKinds.has(kind);
  }

  /** Whether an object is known not to exist in the namespace of `referrer`. */
  public lacks(kind: string, name: string, referrer: KubeObject): boolean {
    const objects = kind === 'Secret' ? this.secrets : this.inventory;
    return this.hasListed(kind) && objects.findByName(kind, name, referrer) === undefined;
  }

  /** Returns the age of a Secret in the namespace of `referrer`, as kubectl prints it: `3h20m`. */
  public findSecretAge(name: string, referrer: KubeObject): string | undefined {
    return this.secrets.findByName('Secret', name, referrer)?.age;
  }

  public ownerOf(object: KubeObject): KubeObject | undefined {
    return this.byUid.get(ownerUids(object)[0]);
  }

  /** Returns the objects of a kind that an object owns, the newest first. */
  public ownedBy(owner: KubeObject, kind: string): KubeObject[] {
    return newestFirst((this.byOwner.get(uidOf(owner)) ?? []).filter((object) => object.kind === kind));
  }

  /** Returns the message of an object's latest warning with one of these reasons. */
  public findLatestWarning(object: KubeObject, ...reasons: string[]): string | undefined {
    return this.eventsOf(object).find(({ reason }) => reasons.includes(reason))?.message;
  }

  /** Returns the events of an object that were listed, the latest first. */
  public eventsOf(object: KubeObject): KubeObject[] {
    const timeOf = (event: KubeObject) =>
      Date.parse(at(event, 'series', 'lastObservedTime') ?? event.lastTimestamp ?? event.eventTime);
    return [...(this.events.get(uidOf(object)) ?? [])].sort((a, b) => timeOf(b) - timeOf(a));
  }

  public secondsSince(time: unknown): number {
    return (this.now - Date.parse(String(time))) / 1000;
  }

  /** Returns a command of kubectl for this cluster and the namespace of an object. */
  public formatKubectl(verb: string, object: KubeObject, ...args: string[]): string {
    return formatShellCommand(['kubectl', verb, ...this.contextArgs, '-n', namespaceOf(object), ...args]);
  }

  /** `4 h ago`. */
  public formatAgo(time: unknown): string {
    return `${formatRoundedDuration(Math.max(0, this.secondsSince(time)))} ago`;
  }
}

/** `40 s`, `90 min`, `4 h`, `2 days`. */
export function formatRoundedDuration(seconds: number): string {
  if (seconds >= 2 * DAY) return formatCount(Math.floor(seconds / DAY), 'day');
  if (seconds >= 2 * HOUR) return `${Math.floor(seconds / HOUR)} h`;
  return seconds >= 2 * MINUTE ? `${Math.floor(seconds / MINUTE)} min` : `${Math.floor(seconds)} s`;
}

function uidOf(object: KubeObject): string {
  return String(at(object, 'metadata', 'uid'));
}

function ownerUids(object: KubeObject): string[] {
  return asMaps(at(object, 'metadata', 'ownerReferences')).map(({ uid }) => String(uid));
}

export function createdAt(object: KubeObject): string {
  return String(at(object, 'metadata', 'creationTimestamp'));
}

export function newestFirst(objects: readonly KubeObject[]): KubeObject[] {
  return [...objects].sort((a, b) => Date.parse(createdAt(b)) - Date.parse(createdAt(a)));
}

/** The objects of one entry. It has no pods, apart from those with the labels of this library. */
export interface ObjectGroup {
  readonly name: string;
  readonly namespace: string;
  readonly objects: readonly KubeObject[];
  readonly system?: System;
  /** The ConfigMap that stands for a system outside of the cluster. */
  readonly externalMarker?: KubeObject;
  /** Whether it only has objects that an uninstall leaves. */
  readonly isUninstalled?: boolean;
}

/**
 * Returns the health checks, runbooks and commands for a system, if this library runs it with one of its own engines.
 */
export function findLiveDefinition({ objects: [first], family }: System): LiveDefinition | undefined {
  if (!isLibraryObject(first) || readDeclaredGroups(first).length > 0) return undefined;
  return (OPERATORS.find(({ kinds }) => kinds.includes(groupKindOf(first))) ?? SERVERS.get(family)?.model)?.live;
}
