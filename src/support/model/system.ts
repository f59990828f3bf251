/*
 * The model of a data system. Workloads and custom resources become pools of pods; the serving conditions define which
 * pods the system needs.
 */

import { DecidingField, Judgement, Storage, Verdict } from './verdict';
import { KubeObject } from '../../core/manifests/kube-object';
import { Fields } from '../../core/manifests/value';

/** The pods of one pod template, with the labels that selectors match. */
export interface PodSet {
  readonly source: KubeObject;
  readonly replicas: number;
  readonly labels: Record<string, string>;
}

/** A value with the field that sets it. */
export interface SourcedValue<Value> {
  readonly value: Value;
  readonly field: DecidingField;
}

/** A PodDisruptionBudget (PDB). All pools that it covers refer to the same instance. */
export interface DisruptionBudget {
  /** The number of pods that may be evicted while all are healthy. */
  readonly allowedEvictions: number;
  readonly field: DecidingField;
  /** The change that allows an eviction, if it is not the usual one. */
  readonly change?: string;
}

/** Whether a Ready pod is a full `member` again, only has an open `port`, or has `started` its process. */
export type Readiness = 'member' | 'port' | 'started';

/** The changes that keep pods apart, if an operator has its own fields for them. */
export interface PlacementAdvice {
  readonly node?: string;
  readonly zone?: string;
}

/** The requests of one pod that an operator creates. */
export interface PodDemand {
  /** The spec of the pod, as far as it has resources. */
  readonly pod: Fields;
  /** The specs of its claims. */
  readonly claims: readonly Fields[];
  /** Whether the operator adds containers of which the requests are not known. */
  readonly hasSidecars?: boolean;
}

/** Pods of an operator that a system doesn't need to serve, such as an exporter. */
export interface HelperPods {
  readonly name: string;
  readonly replicas: number;
  readonly demand: PodDemand;
  /** The resource that defines them, if it is not that of the system. */
  readonly source?: KubeObject;
}

/** The pods of a system that have the same template and role, such as those of one StatefulSet. */
export interface Pool extends PodSet {
  readonly name: string;
  readonly role: string;
  readonly replicasField: DecidingField;
  /** The fields of the pod's spec that restrict its placement, and their path in the source. */
  readonly scheduling: { readonly spec: Fields; readonly path: string; readonly advice?: PlacementAdvice };
  readonly storage: SourcedValue<Storage>;
  /** The reason why the data is not on the volume that is meant for it, and the change that corrects this. */
  readonly misplaced?: { readonly reason: string; readonly change: string };
  /** Whether the pod can only run on the node that has its volume. */
  readonly isBoundToNode: boolean;
  readonly readiness: SourcedValue<Readiness>;
  /**
   * The number of pods that a rolling restart stops at once. An `operator` restarts one pod of the system at a time,
   * and waits for it.
   */
  readonly restartBatchSize: SourcedValue<number | 'operator'>;
  /** The budgets that an operator creates. */
  readonly budgets: readonly DisruptionBudget[];
  /**
   * The requests of a pod that an operator creates. Undefined if the source is a workload, which has its own template.
   */
  readonly demand?: PodDemand;
  /** The names of the members in the status of an operator's resource, also of those without a pod. */
  readonly memberNames?: readonly string[];
}

export interface MemberPod {
  readonly name: string;
  readonly pool: Pool;
  readonly ordinal: number;
}

/** A pod that does not run. */
export interface DownPod {
  readonly pod: MemberPod;
  /** Whether its data is gone. */
  readonly hasLostData: boolean;
  /** Whether it can't run again until its zone or node is back. */
  readonly staysDown: boolean;
  /**
   * Set if it was down before the event: it is `not-ready`, or its system reports it as `impaired` although it is
   * Ready.
   */
  readonly alreadyDown?: 'not-ready' | 'impaired';
}

/** The pods that are down at the same time, in the pools of one serving condition. */
export interface Outage {
  readonly down: readonly DownPod[];
  /** Pods shut down gracefully in an `eviction` and a `restart`, so replicas receive their last writes. */
  readonly cause: 'crash' | 'eviction' | 'restart';
  /** The zone of each pod, if the outage depends on the placement. */
  readonly zones?: ReadonlyMap<MemberPod, string>;
}

/** The verdict of one condition for one outage. */
export interface Outcome {
  readonly verdict: Verdict;
  readonly reason: string;
  /** A change that adds pods begins with `run`, and gets the advice to keep them apart. */
  readonly change?: string;
  /** Whether the change adds copies in another way, and needs that advice too. */
  readonly lacksCopies?: boolean;
  /** The settings that decide it, if they are not those of the condition. */
  readonly fields?: readonly DecidingField[];
}

/** A condition that the system needs to serve and to keep its data, such as a majority of its voters. */
export interface ServingCondition {
  readonly pools: readonly Pool[];
  /** The settings that define it. */
  readonly fields: readonly DecidingField[];
  /** The number of members that store each write of a client, if the condition defines that. */
  readonly copies?: number;
  /** Whether its pools are a whole database, which needs no other members. */
  readonly standsAlone?: boolean;
  judge(outage: Outage): Outcome;
}

/**
 * A condition that depends on a setting outside of the manifests. A verdict is known only if it is the same in all
 * cases.
 */
export interface UncertainCondition {
  /** A clause that names the setting: `clients set the copies of each keyspace`. */
  readonly missingInformation: string;
  readonly change: string;
  /** The plausible values of the setting, from the least safe to the safest. */
  readonly cases: readonly { readonly when: string; readonly condition: ServingCondition }[];
}

/** The structure of one system. */
export interface SystemDesign {
  readonly conditions: readonly (ServingCondition | UncertainCondition)[];
  /** The engine and its name in texts, if they differ from those of the definition. */
  readonly engine?: string;
  readonly title?: string;
  /** The structure, if the roles don't show it: `with Sentinel`. */
  readonly form?: string;
  /** The result of losing the whole Kubernetes cluster, if the system has a second site. */
  readonly siteLoss?: Judgement;
  readonly helpers?: readonly HelperPods[];
  /** Whether its operator writes backups. */
  readonly hasBackups?: boolean;
  /** The settings of its servers, which their version may refuse. */
  readonly settings?: { findMatch(pattern: RegExp): SourcedValue<string> | undefined };
}

export interface System extends SystemDesign {
  readonly name: string;
  readonly engine: string;
  /** The engine of its definition: `redis`, also for Valkey. */
  readonly family: string;
  readonly title: string;
  readonly version?: string;
  /** The whole version, if it is certain. For a fork, that of the original with the same features. */
  readonly originalVersion?: string;
  readonly objects: readonly KubeObject[];
  readonly pools: readonly Pool[];
  readonly sources: readonly string[];
}

export function totalReplicas(pools: readonly PodSet[]): number {
  return pools.reduce((sum, { replicas }) => sum + replicas, 0);
}

export function poolsWithRole<P extends Pool>(pools: readonly P[], ...roles: string[]): P[] {
  return pools.filter(({ role }) => roles.includes(role));
}

/** Returns the fields of the values that are set. */
export function decidingFields(...values: (SourcedValue<unknown> | undefined)[]): DecidingField[] {
  return values.flatMap((fact) => (fact ? [fact.field] : []));
}
