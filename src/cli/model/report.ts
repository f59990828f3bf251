/*
 * The result of `cdk8s-data survives`. The text, the JSON and the page are written from it. All strings may contain
 * text from the manifests.
 */

import { DataSign } from './signs/sign';
import { Note } from '../../core/manifests/read/manifests';
import { Verdict, Storage, Judgement } from '../../support/model/verdict';
import { ExternalSystem } from '../command/external';
import { SourceLocation } from '../repository/source-locations';

export const EVENTS = ['node-loss', 'zone-loss', 'drain', 'rolling-restart', 'volume-loss'] as const;
export type EventName = (typeof EVENTS)[number];

export const EVENT_LABELS: Readonly<Record<EventName, string>> = {
  'node-loss': 'node lost',
  'zone-loss': 'zone lost',
  'drain': 'node drained',
  'rolling-restart': 'rolling restart',
  'volume-loss': 'volume lost',
};

export const EXTERNAL_SYSTEMS_NOTE = 'what they survive depends on whoever runs them';

export const SITE_LOSS_LABEL = 'site lost';

/** The names on the command line and in overviews. */
export const EVENT_SHORT_NAMES: Readonly<Record<EventName, string>> = {
  'node-loss': 'node',
  'zone-loss': 'zone',
  'drain': 'drain',
  'rolling-restart': 'restart',
  'volume-loss': 'volume',
};

export const VERDICT_LABELS: Readonly<Record<Verdict, string>> = {
  'serves': 'serves',
  'unknown': 'unknown',
  'pauses': 'pauses',
  'drain-blocked': 'drain blocked',
  'stops-until-repaired': 'stops until repaired',
  'loses-data': 'loses data',
};

export interface Report {
  readonly systems: readonly SystemReport[];
  /** Files and documents that were skipped. */
  readonly notes: readonly Note[];
  /** The skipped files that don't look like a source of objects. */
  readonly skipped: readonly string[];
  readonly notJudged: readonly NotJudged[];
  /** The systems that run elsewhere. They meet each requirement, because no change of the manifests could help. */
  readonly external?: readonly ExternalSystem[];
}

/** An object or a file that may hold data, but was not judged. */
export interface NotJudged {
  /** `shop/StatefulSet/store`, or the path of a file. */
  readonly name: string;
  /** `StatefulSet/store`. Undefined for a file. */
  readonly object?: string;
  readonly reason: string;
  /** The user's next step: a clause that begins with a verb. */
  readonly next: string;
  /** `likely` if its names or fields suggest data, and otherwise `unknown`. */
  readonly data: DataSign;
  readonly place?: SourceLocation;
  readonly environment?: string;
  /** The reason in the file of accepted findings, if it is in that file. */
  readonly accepted?: string;
}

/** A data system, with the proxies that its clients pass through. */
export interface SystemReport {
  readonly name: string;
  readonly namespace?: string;
  /** The overlay, chart or folder, if the input has several. */
  readonly environment?: string;
  readonly place?: SourceLocation;
  /** The objects that define its pods: `StatefulSet/db`. */
  readonly objects: readonly string[];
  /** `postgresql`. */
  readonly engine: string;
  /** `Redis 7.4, 1 primary, 3 replicas`. */
  readonly summary: string;
  readonly groups: readonly PoolReport[];
  /**
   * The permitted placement with the most members on one node and in one zone. Each finding has the placement that is
   * worst for its event.
   */
  readonly placement: Placement;
  /** The placement in the cluster, if the input contains the system's Pods, as the output of `kubectl get` does. */
  readonly running?: Placement;
  /** The state of these Pods. If it is set, the events start from it, in that placement. */
  readonly present?: PresentState;
  readonly events: Readonly<Record<EventName, Finding>>;
  /** The result of losing the whole Kubernetes cluster, if the system has a second site. */
  readonly siteLoss?: Judgement;
  /** The risks that the program accepted with `Risk.accept`. */
  readonly risks: readonly AcceptedRisk[];
  /** The documents that describe the behaviour and the defaults of the system, as URLs. */
  readonly sources: readonly string[];
  /**
   * Judges an incident in a placement of this system. Without a placement, it judges the worst one that the manifests
   * permit.
   */
  whatIf(incident: Incident, placement?: Placement): IncidentResult;
}

/** A group of members: the pods from one template. */
export interface PoolReport {
  readonly name: string;
  /** `StatefulSet/db`. */
  readonly object: string;
  /** A singular noun: `primary`, `replica`, `broker`, `controller`, `proxy`. */
  readonly role: string;
  readonly replicas: number;
  readonly storage: Storage;
}

/** All zones, also those without members. The name of a node is unique in the placement. */
export interface Placement {
  readonly zones: readonly { readonly name: string; readonly nodes: readonly PlacedNode[] }[];
}

export interface PlacedNode {
  readonly name: string;
  readonly members: readonly Member[];
}

/** A pod. */
export interface Member {
  /** Unique in the system: `db-0`. */
  readonly name: string;
  /** The name of its group. */
  readonly group: string;
  readonly role: string;
}

/** Failures and maintenance that happen at the same time. The names are those of a placement. */
export interface Incident {
  readonly lostZones?: readonly string[];
  readonly lostNodes?: readonly string[];
  readonly drainedNode?: string;
}

/** Whether a system serves before any event. */
export interface PresentState extends Judgement {
  /** The members that are missing or not Ready. */
  readonly notReady: readonly string[];
}

/** The result of an incident. */
export interface IncidentResult extends Judgement {
  readonly placement: Placement;
  /** The state of each member that the incident affects, by name. The other members keep running. */
  readonly members: Readonly<Record<string, MemberState>>;
}

/**
 * A member `returns` on another node with its data, `returns-empty`, `waits` for its zone or for a node that it may
 * use, or `stays` because its eviction is refused.
 */
export type MemberState = 'returns' | 'returns-empty' | 'waits' | 'stays';

/** The worst result of an event. */
export interface Finding extends Judgement {
  /** The place of the first deciding field that is written in an object of the system. */
  readonly place?: SourceLocation;
  /**
   * The incident and the placement with that result. Rolling restarts and lost volumes don't depend on the placement.
   */
  readonly worst?: { readonly incident: Incident; readonly placement: Placement };
  /** The reason in the file of accepted findings, if the finding is in it. */
  readonly accepted?: string;
}

export interface AcceptedRisk {
  /** The id of the rule: `storage/durable`. */
  readonly rule: string;
  readonly reason: string;
}
