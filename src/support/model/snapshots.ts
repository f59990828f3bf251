import { KubeObject } from '../../core/manifests/kube-object';

/** The volume snapshots that a custom resource takes or starts from. */
export interface SnapshotUse {
  /** The volumes of which it takes snapshots. Without a name, the default class is used. */
  readonly volumes: readonly { readonly storageClass?: string; readonly snapshotClass?: string }[];
  readonly sources: readonly SnapshotSource[];
}

/** A VolumeSnapshot from which a volume is created, unless the resource has its volumes already. */
export interface SnapshotSource {
  readonly name: string;
  /** The size of that volume. */
  readonly bytes?: number;
  /** What to do if there is no such snapshot. */
  readonly fixIfMissing: string;
  /** Returns the system's own reasons against the snapshot. `now`: milliseconds since 1970. */
  readonly findProblems?: (snapshot: KubeObject, now: number) => SnapshotProblem[];
}

export interface SnapshotProblem {
  /** `warning`: the restore may work. */
  readonly outcome: 'failed' | 'warning';
  /** It completes "the VolumeSnapshot db-1 ...". */
  readonly text: string;
  readonly fix: string;
}
