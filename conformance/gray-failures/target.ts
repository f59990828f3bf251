// The interface between the suite and a system. Each system implements it in its own folder.
import { FaultName } from './faults';
import { LocalCluster } from '../harness/cluster/cluster';
import { KubeObject } from '../harness/kubernetes/api';
import { Figures } from '../harness/record';

/** A kind of member, such as `primary`, `replica`, `broker` or `controller`. */
export interface Role {
  readonly name: string;
  /** The number of members that have it. */
  readonly count: number;
  /** The container of the server. */
  readonly container: string;
  /** The other containers of the pod that `frozen-sidecar` may stop. */
  readonly sidecars?: readonly string[];
  /** The faults that don't apply, such as those of disks for a member without a volume. */
  readonly without?: readonly FaultName[];
}

export interface Member {
  /** The name of its pod. A fault of the network follows the name to a new pod. */
  readonly pod: string;
  readonly role: string;
  /** Members of a group are peers, such as a primary and its replicas, or all brokers. */
  readonly group: string;
  /** The name of the PersistentVolumeClaim with its data. */
  readonly claim?: string;
}

/** The writes of a client during one schedule. */
export interface Writes {
  /** Waits for further acknowledgements, by default for as many as show a steady flow. Throws if they take longer. */
  goesOn(seconds: number, count?: number): Promise<void>;
  /**
   * Stops writing, and throws a Broken error if more is lost than the declared guarantees permit.
   * Returns `acknowledged`, `longestGap`, and `lost` or `lostInFailure`.
   */
  judge(): Promise<Figures>;
}

/** A state that the system doesn't leave without a person. */
export interface Exception {
  /** The faults that can cause it. After other faults, it fails the test. */
  readonly after: readonly FaultName[];
  /** The name of the alert that reports it. */
  readonly alert: string;
  /** The page and heading of its runbook, such as `docs/runbooks/kafka.md#kafkabrokersfenced`. */
  readonly runbook: string;
}

/** An installed system. */
export interface Installation {
  /** Returns the members with their current roles. It is called before each schedule, while the system is healthy. */
  members(): Promise<Member[]>;
  /** Starts a client, or a new period of one that always writes, and waits for its first writes. */
  write(): Promise<Writes>;
  /** Begins a rolling restart, and returns at once. */
  beginRollingRestart(): Promise<void>;
  /** Waits until all members have returned, and a rolling restart is complete. Throws if that takes longer. */
  settled(seconds: number): Promise<unknown>;
  /** Follows the runbook of an exception, if the condition of its alert holds. Returns whether it does. */
  followRunbook?(exception: Exception): Promise<boolean>;
  /** Deletes the namespace. It is also called if `install` has failed. */
  remove(): Promise<void>;
  /** Applies the manifests, and waits until clients can write. */
  install(): Promise<void>;
}

export interface Target {
  /** The first word of its tests and experiments, such as `valkey`. */
  readonly name: string;
  /** Its name in the first table of the proof, such as `Valkey`. */
  readonly system: string;
  /** Each claim in this namespace gets a file system of the requested size. */
  readonly namespace: string;
  /** A fault that comes alone hits the first role to which it applies. */
  readonly roles: readonly Role[];
  /**
   * Schedules that have failed with this system or another, in the notation of schedule.ts, by a name for the
   * experiment.
   */
  readonly kept: Readonly<Record<string, string>>;
  /** The kept schedules that get a row in the first table of the proof, with its text. */
  readonly events?: Readonly<Record<string, string>>;
  readonly exceptions: readonly Exception[];
  /** The faults that block clients while the servers work, so that `status` may say healthy. */
  readonly unseenByStatus?: readonly FaultName[];
  /** The time limit for the recovery after the last fault has ended. It must also hold on a busy machine. */
  readonly recoverySeconds: number;
  /** The objects that it applies. The proof depends on them. */
  declared(): readonly KubeObject[];
  open(cluster: LocalCluster): Installation;
}
