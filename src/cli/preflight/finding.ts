import type { ManifestRequirements } from './requirements';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { formatShortList } from '../../support/model/words';
import { KubectlResult } from '../cluster/kubectl';
import { ApiResource } from '../cluster/lists';

export type ObjectsRead = KubectlResult<KubeObject[]>;

/** The facts that don't depend on manifests. */
export interface ClusterFacts {
  /** `v1.34.2-gke.1500`. */
  readonly version: KubectlResult<string>;
  /** The served versions of each API group. */
  readonly versionsByGroup: ReadonlyMap<string, readonly string[]>;
  readonly nodes: ObjectsRead;
  readonly storageClasses: ObjectsRead;
  readonly csiDrivers: ObjectsRead;
  /** The kinds of the group auto.gke.io. Undefined if they can't be read. */
  readonly gkeResources?: readonly ApiResource[];
  /** The Deployments of all namespaces. */
  readonly deployments: ObjectsRead;
  /** The ConfigMap that the cluster autoscaler writes in kube-system. */
  readonly autoscalerStatus: KubectlResult<unknown>;
}

export interface NamespaceFacts {
  /** The value is undefined if the namespace does not exist. */
  readonly object: KubectlResult<KubeObject | undefined>;
  readonly quotas: ObjectsRead;
  readonly limitRanges: ObjectsRead;
  readonly pods: ObjectsRead;
  readonly claims: ObjectsRead;
  readonly jobs: ObjectsRead;
  readonly issuers: ObjectsRead;
  /** Empty unless the manifests use snapshots. */
  readonly snapshots: ObjectsRead;
  readonly secretNames: KubectlResult<string[]>;
}

export interface PreflightFacts extends ClusterFacts {
  /** The kinds of each served API version that the manifests use. */
  readonly resources: ReadonlyMap<string, KubectlResult<ApiResource[]>>;
  readonly namespaces: ReadonlyMap<string, NamespaceFacts>;
  readonly pods: ObjectsRead;
  readonly clusterIssuers: ObjectsRead;
  /** Empty unless the manifests use snapshots. */
  readonly snapshotClasses: ObjectsRead;
  /** The keys of the permissions that the user has, of those that the manifests need. */
  readonly grantedPermissions: KubectlResult<ReadonlySet<string>>;
}

/** `warning`: it may work, for example after an autoscaler has added nodes. `unknown`: the facts could not be read. */
export type PreflightOutcome = 'passed' | 'warning' | 'unknown' | 'failed';

export interface PreflightFinding {
  readonly outcome: PreflightOutcome;
  readonly text: string;
  /** The objects that it affects: `StatefulSet/db`. */
  readonly objects?: readonly string[];
  /** A clause that begins with a verb. */
  readonly fix?: string;
}

/** Compares the manifests with the cluster. Returns no finding if the check doesn't apply to the manifests. */
export type PreflightCheck = (requirements: ManifestRequirements, facts: PreflightFacts) => PreflightFinding[];

export function unreadableFinding(subject: string, { failure }: { readonly failure: string }): PreflightFinding {
  return { outcome: 'unknown', text: `${subject} can't be read: ${failure}` };
}

/** Returns the findings, or else one that says what has passed. */
export function findingsOrPassed(findings: PreflightFinding[], text: string): PreflightFinding[] {
  return findings.length > 0 ? findings : [{ outcome: 'passed', text }];
}

export function objectReferences(...objects: readonly KubeObject[]): string[] {
  return objects.map((object) => `${object.kind}/${objectNameOf(object).name}`);
}

/** Returns each name once, in a short list. */
export function formatDistinctNames(names: Iterable<string>): string {
  return formatShortList([...new Set(names)].sort(), 6);
}
