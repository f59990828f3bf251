/*
 * All that the commands know of one system. Each part is optional. `src/catalogue/systems.ts` lists the systems.
 */

import { PodUsage } from './cost/model';
import { UsageReader } from './cost/pods';
import { SystemProfile } from './decide/profile';
import { OperatorDefinition, SystemDefinition } from './model/definition';
import { Procedure, SystemSteps } from './model/procedure';
import { Inventory } from './model/read/inventory';
import { SnapshotUse } from './model/snapshots';
import { SettingsTable } from './settings/table';
import { SystemFeatures } from './versions/feature';
import { Software } from './versions/software';
import { FindHoldConflicts } from '../core/changes/held-server';
import { KnownKind } from '../core/changes/known-kind';
import { ManualScaling } from '../core/changes/manual-scaling';
import { CompareSystems, DeclaredSystem, SystemChange } from '../core/changes/system-change';
import { KubeObject } from '../core/manifests/kube-object';
import { Fields } from '../core/manifests/value';
import { BackupScheduleKind } from '../render/backup-schedules';
import { KafkaSource } from '../workloads/stream/changes/stream-state';

export interface SystemSupport {
  /** Its servers in any manifests. */
  readonly server?: ServerSupport;
  /** Its programs, by the `engine` of its model or the `software` of a family of images. */
  readonly software?: Readonly<Record<string, Software>>;
  /** The operators that run its servers. */
  readonly operators?: readonly OperatorDefinition[];
  /** The custom resources of its operators, by group and kind. */
  readonly resources?: Readonly<Record<string, ResourceSupport>>;
  /** The constructs of this library, by the label `app.kubernetes.io/name` of their objects. */
  readonly constructs?: Readonly<Record<string, ConstructSupport>>;
  /** The variables that hold the id of a cluster. Each volume has it too, and a member refuses another one. */
  readonly clusterIdVariables?: readonly string[];
  /** The custom resources that start its backups. */
  readonly backupSchedule?: BackupScheduleKind;
  /** The errors in its logs and in the status of its custom resources that `status` explains. */
  readonly logErrors?: readonly LogError[];
  /** For `cost`: the pods of those of its custom resources that run no servers. */
  readonly usageReaders?: readonly UsageReader[];
  /** For `decide`. */
  readonly profiles?: readonly SystemProfile[];
  /** The names for which `decide` has no profile, each with the operator that a profile would describe. */
  readonly withoutProfile?: readonly { names: readonly string[]; title: string; operator: string }[];
  /** For `cost`: returns the pods that a pod starts by itself. */
  findLaunchedPods?(pod: Fields): PodUsage[];
  /** For `check`: compares objects that no label of a construct identifies. */
  compareObjects?(previous: KubeObject[], next: KubeObject[]): SystemChange[];
  /** For `check`: returns how to change a Job of this system, whose pods are immutable. */
  findJobHint?(job: KubeObject): string | undefined;
  /** Returns the Secrets that a Job of this library creates without listing them. `readList` reads its variables. */
  findCreatedSecrets?(command: string, readList: (variable: string) => string[]): string[];
  /** For `check`: returns the archives that an object writes to. `readTexts` returns the texts in a value by key. */
  findArchives?(object: KubeObject, inventory: Inventory, readTexts: (value: unknown) => [string, string][]): Archive[];
}

/** A folder of an object store that only one cluster can use. */
export interface Archive {
  readonly folder: string;
  readonly endpoint?: string;
}

export interface ServerSupport {
  readonly model: SystemDefinition;
  readonly settings: SettingsTable;
  readonly steps: SystemSteps;
  readonly features: SystemFeatures;
}

export interface ResourceSupport {
  /** The effects of changes. Without them, `check` only knows whether the resource holds data. */
  readonly changes?: KnownKind;
  readonly settings?: SettingsFields;
  readonly versions?: readonly VersionField[];
  /** The operator's procedures for advice. They precede those of the system. */
  readonly procedures?: readonly Procedure[];
  /** The suffixes of the Secrets that the operator creates for it. */
  readonly secretSuffixes?: readonly string[];
  /** The suffixes of the NetworkPolicies that this library writes for its pods. */
  readonly policySuffixes?: readonly string[];
  /** Returns the volume snapshots that it takes or starts from. */
  readonly readSnapshotUse?: (object: KubeObject, inventory: Inventory) => SnapshotUse;
}

/**
 * The fields of a custom resource with the settings of its servers, according to its CRD. Paths are below `spec`, and
 * separated by white space. `*` stands for each item of a list.
 */
export interface SettingsFields {
  readonly engine: string;
  /** The fields with the server's configuration: a map, a list of lines, or the text of a file. */
  readonly config?: string;
  /** The fields with variables, or with options of the JVM. */
  readonly process?: string;
  /** The fields that are one setting each. */
  readonly single?: string;
}

/** The field of a custom resource that sets the version of its database. */
export interface VersionField {
  readonly path: string;
  /** The database system, if the field contains a version and not an image. */
  readonly system?: string;
  /** How this operator upgrades to another major version, if it can. It replaces the general advice. */
  readonly upgradeAdvice?: string;
}

export interface ConstructSupport {
  readonly title: string;
  /** A `batch` construct may be deleted when it has finished. Spark's streams have the objects of its batch jobs. */
  readonly type: 'data' | 'stream' | 'batch';
  /** The components that always have pods, each with the kind of its built-in workload. */
  readonly components?: Readonly<Record<string, string>>;
  /** The kind of the custom resource that replaces them on an operator. */
  readonly resource?: string;
  /** The suffix of the Service that clients use without an operator. */
  readonly serviceSuffix?: string;
  /** Whether clients then connect to each member, by its name in the headless Service. */
  readonly clientsAddressMembers?: boolean;
  /** The kind that an operator has for each component, by its API group. The components are then roles of members. */
  readonly componentKinds?: Readonly<Record<string, string>>;
  /** Judges the changes inside of the system, such as those of topics and users. */
  readonly compare?: CompareSystems;
  /** Returns the changes that `holdRestarts` can't defer, besides those of all systems. */
  readonly findHoldConflicts?: FindHoldConflicts;
  /** Set if `draining` does not empty its members. */
  readonly manualScaling?: ManualScaling;
  /** Whether its work stops when one of its pods restarts. */
  readonly isStoppedByRestart?: boolean;
  /** Whether it names topics after its consumer group. */
  readonly createsInternalTopics?: boolean;
  /** Returns the Kafka clusters that a stream processor reads. */
  readSources?(processor: DeclaredSystem): KafkaSource[] | undefined;
  /** For `preflight`: whether a pod with these variables reads its own zone label without a `fieldRef`. */
  readsZoneOfPod?(variables: readonly unknown[]): boolean;
}

export interface LogError {
  readonly pattern: RegExp;
  /** Whether only the last line counts, because the error is a wait that later lines have ended. */
  readonly isWait?: boolean;
  /** The line to print. @default - the line with the error */
  readonly evidence?: RegExp;
  readonly text: string;
  readonly nextStep: string;
  /** Whether it explains the other problems of its system. */
  readonly isRootCause?: boolean;
}
