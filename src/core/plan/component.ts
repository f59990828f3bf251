import { ContainerPlan, VariablePlan } from './container';
import { CloudIdentity } from './identity';
import { JobPlan } from './job';
import { DestinationPlan } from './network';
import { ObjectStoreRequest } from './object-store';
import { PlacementPlan } from './placement';
import { PodOptions } from './pod';
import { PortPlan } from './port';
import { PreparePlan } from './prepare';
import { ProbePlan, TerminationPlan } from './probe';
import { ProgramPlan } from './program';
import { RanksPlan } from './ranks';
import { ResourcePlan } from './resources';
import { SidecarPlan } from './sidecar';
import { SweepPlan } from './sweep';
import { UpdatePlan } from './update';
import {
  BorrowedFilePlan,
  CaBundlePlan,
  ConfigMapMountPlan,
  FilePlan,
  HostPathPlan,
  SecretMountPlan,
  SecretVariable,
  SharedVolumePlan,
  VolumePlan,
} from './volume';
import { WorkingFilesPlan } from './working-files';

/**
 * Workload type of a component.
 */
export enum ComponentKind {
  /** A StatefulSet: each pod has a stable name and its own volumes. */
  STATEFUL_SET = 'StatefulSet',
  /** A Deployment: all pods are interchangeable. */
  DEPLOYMENT = 'Deployment',
  /** A Job: the pods end when their work is done. Each pod has a stable index. */
  JOB = 'Job',
}

/**
 * A permission on the Kubernetes API that the pods of a component need.
 */
export interface ApiPermission {
  /** API group, '' for the core group. */
  readonly apiGroup: string;
  /** Plural resource name, such as `configmaps`. */
  readonly resource: string;
  /** Verbs, such as `get` and `create`. */
  readonly verbs: string[];
  /**
   * Names of the objects to which the permission is limited. Kubernetes can't limit `create` to names.
   * @default - all objects
   */
  readonly resourceNames?: string[];
  /**
   * The namespaces in which the permission applies. Components only.
   * @default - the namespace of the workload
   */
  readonly namespaces?: string[];
  /**
   * Whether the permission applies to all namespaces and to cluster-scoped objects. Components only.
   * @default false
   */
  readonly clusterWide?: boolean;
}

/** A script that runs in another image before the command of each pod, with the mounts of the main container. */
export interface InitStepPlan {
  /** The image. It needs bash. */
  readonly image: string;
  /** The text of the script. */
  readonly script: string;
  /** Its environment variables. */
  readonly environment: Record<string, string>;
  /** A regular expression for the names of the main container's variables that it gets too, in any case. */
  readonly sharedVariables: string;
  /** Its permissions in the namespace. The main container gets no token for them. */
  readonly permissions?: ApiPermission[];
}

/**
 * A value that is known when a pod starts.
 */
export enum PodField {
  /** The pod's name. */
  NAME = 'name',
  /** The pod's IP address. */
  IP = 'ip',
  /** The name of the Job that owns the pod. */
  JOB_NAME = 'job-name',
}

/** The component whose processes create the pods of another component through the Kubernetes API. */
export interface LauncherPlan {
  /** The component's name. */
  readonly component: string;
  /** Its environment variable that contains the manifest of these pods, as YAML. */
  readonly variable: string;
}

/** A set of identical pods. */
export interface ComponentPlan {
  /** Short name, such as `broker`. The names of the objects consist of the plan's name and this one. */
  readonly name: string;
  /** Workload type. */
  readonly kind: ComponentKind;
  /**
   * Identifies a run of a component whose Kubernetes object can't be changed. It is the last part of the object's name,
   * so another run gets another object. Jobs only.
   * @default - the workload has only one run
   */
  readonly run?: string;
  /**
   * The component that creates these pods. No workload object is rendered for them, and their persistent volumes are
   * deleted with them. Deployments only.
   * @default - Kubernetes creates the pods
   */
  readonly launchedBy?: LauncherPlan;
  /** Number of pods, 1 or more. */
  readonly replicas: number;
  /**
   * Whether its pods are stopped. Its volumes and all other objects stay. A Job has `job.suspended`
   * instead.
   */
  readonly suspended?: boolean;
  /** The container image. */
  readonly image: string;
  /** Whether the image lacks `sh`, so that it can't run checks in an init container. */
  readonly withoutShell?: boolean;
  /**
   * The command and its arguments.
   * @default - the command of the image
   */
  readonly command?: string[];
  /**
   * The number of words at the end of `command` in which `$(NAME)` stands for the value of that variable.
   * @default 0
   */
  readonly userWords?: number;
  /**
   * The names of variables that get their values after the container has been created. References to them are left to
   * a script in `command`.
   * @default - those of `copiedVariables`, of the trials of a sweep, and of several roles
   */
  readonly lateVariables?: string[];
  /**
   * The arguments for the entry point of the image, or further ones for `command`. `$(NAME)` in them stands for the
   * value of that variable.
   * @default - the arguments of the image
   */
  readonly args?: string[];
  /**
   * A text, such as `{member}`, that stands for the pod's name in `command`, `environment` and the commands of
   * sidecars. It needs no shell in the image. Built-in objects only.
   */
  readonly namePlaceholder?: string;
  /**
   * The working directory of the command.
   * @default - that of the image
   */
  readonly workingDir?: string;
  /** The files that each pod finds in `workingDirectory`, which must be below /tmp. */
  readonly workingFiles?: WorkingFilesPlan;
  /** A shell script of the user that runs before `command`, in its container. Jobs only. */
  readonly setup?: string;
  /**
   * Such a script in an init container, for pods whose command a launcher or an operator sets. It shares /tmp with the
   * main container, and has the user's variables and mounts.
   */
  readonly initSetup?: string;
  /**
   * A shell script that precedes `setup`. It appends the names of its functions to the variables `on_start`, `on_stop`
   * and `on_end`. These run before `command`, before it gets SIGTERM, and after it. Jobs only.
   */
  readonly runHooks?: string;
  /** A script that runs in an init container. */
  readonly initStep?: InitStepPlan;
  /** Processes that run beside the main one in each pod. Built-in objects only, and not for Jobs. */
  readonly sidecars?: SidecarPlan[];
  /** Containers that run beside the main one, with its mounts but with their own variables. Built-in objects only. */
  readonly addedContainers?: ContainerPlan[];
  /** Such containers that run before the main one. */
  readonly initContainers?: ContainerPlan[];
  /**
   * The user's program that the component runs.
   * @default - none: the component runs the system itself
   */
  readonly program?: ProgramPlan;
  /** Numeric user and group ID of the processes, never 0. */
  readonly runAsUser: number;
  /**
   * The name of that user, if programs look it up in /etc/passwd, as PostgreSQL and Hadoop do. Where the platform
   * assigns another id, an init container adds an entry with this name. The image needs bash for that.
   * @default - the programs need no entry
   */
  readonly userName?: string;
  /** The resources of one pod. */
  readonly resources: ResourcePlan;
  /** The ports that the pods listen on. */
  readonly ports: PortPlan[];
  /**
   * Whether each pod has a Service with its name, whose address stays the same when the pod is replaced. It is for
   * systems that identify members by their IP address. Built-in StatefulSets only.
   */
  readonly stableAddresses?: boolean;
  /**
   * Names of the components whose pods may connect to any port, because the system chooses ports at run time.
   * @default - none: pods can only connect to the declared ports
   */
  readonly anyPortPeers?: string[];
  /** Environment variables with plain values. */
  readonly environment?: Record<string, string>;
  /** Environment variables with references or with any source. Built-in objects only. */
  readonly variables?: VariablePlan[];
  /** Environment variables with values that are known when the pod starts: `{ POD_IP: PodField.ADDRESS }`. */
  readonly fieldRefs?: Record<string, PodField>;
  /**
   * Environment variables that copy the value of another variable when the command starts, unless they are already set:
   * `{ NODE_RANK: 'PET_NODE_RANK' }`.
   */
  readonly copiedVariables?: Record<string, string>;
  /**
   * Environment variables whose values contain `{index}`, a placeholder for the pod's index. Jobs with
   * indexes only.
   */
  readonly indexedEnvironment?: Record<string, string>;
  /**
   * How the pods find each other and divide the work. Jobs with indexes only.
   * @default - each pod works independently
   */
  readonly ranks?: RanksPlan;
  /**
   * Independent trials, one for each index. Jobs with indexes and a command only; `job.backoffLimit`
   * applies to each trial.
   * @default - the component is not a sweep
   */
  readonly sweep?: SweepPlan;
  /** Environment variables with values from Secrets. */
  readonly secretVariables?: SecretVariable[];
  /** Settings of the system that apply with built-in objects and with operators. An operator uses only these. */
  readonly settings?: Record<string, string>;
  /**
   * Files in `<runPath>/files` of each pod. Built-in objects only. A running pod keeps the files that it started with.
   */
  readonly files?: FilePlan[];
  /**
   * Absolute path of a read-only folder that contains `files` instead of `<runPath>/files`. The ConfigMap is mounted
   * there, so the pods need no init container. Running pods see changes of all files, usually within two minutes. Not
   * with `prepare`.
   * @default - an init container copies the files
   */
  readonly filesPath?: string;
  /** Files that are copied from other images. Built-in objects only. */
  readonly borrowed?: BorrowedFilePlan[];
  /** One file with several CA certificates, `/etc/ca-bundle/ca.crt`. */
  readonly caBundle?: CaBundlePlan;
  /**
   * Secrets with CAs in PEM format that all Java processes trust beside the CAs of the image. Each needs a `key`. An
   * init container adds them to a copy of the image's trust store, so the image needs bash, keytool and Java 11 or
   * later.
   */
  readonly javaAuthorities?: SecretMountPlan[];
  /** Information that the init container provides to a member before it starts. */
  readonly prepare?: PreparePlan;
  /**
   * Absolute path of the writable in-memory folder that contains `files/`, `zone` and `founder`.
   * Required with `prepare`, and with `files` unless `filesPath` or the `path` of each file is set.
   */
  readonly runPath?: string;
  /**
   * Volumes that the pods write to.
   * @default - none: the root file system is read-only
   */
  readonly volumes?: VolumePlan[];
  /**
   * Values that the persistent volumes are created with and that can't change later, such as `{ racks: 'a b c' }`.
   * `cdk8s-data check` stops a change of them. StatefulSets only.
   */
  readonly fixedOnDisk?: Record<string, string>;
  /**
   * Size limit of /tmp in bytes. The kubelet evicts a pod that writes more. Built-in objects only.
   * @default - no limit
   */
  readonly temporaryBytes?: number;
  /** Folders of the node that are mounted read-only. Built-in objects and the controllers of training jobs only. */
  readonly hostPaths?: HostPathPlan[];
  /** Secrets that are mounted as files. */
  readonly secrets?: SecretMountPlan[];
  /** PVCs of the workload that the pods share. */
  readonly shared?: SharedVolumePlan[];
  /**
   * ConfigMaps that are mounted as files but not created by this component. The pods start when the ConfigMaps exist.
   */
  readonly configMaps?: ConfigMapMountPlan[];
  /** The cloud identity (such as an IAM role) that the pods use. */
  readonly identity?: CloudIdentity;
  /** The object stores that the pods connect to, for egress rules. */
  readonly stores?: ObjectStoreRequest[];
  /** The other servers outside of the workload that the pods connect to, for egress rules. */
  readonly destinations?: DestinationPlan[];
  /**
   * Whether the pods run on interruptible nodes (spot nodes), which can be removed with a notice of minutes or less.
   */
  readonly interruptible?: boolean;
  /** Whether the pods are kept off the platform's interruptible nodes, which not all platforms taint. */
  readonly steady?: boolean;
  /**
   * Permissions on the Kubernetes API.
   * @default - none, and the pods get no token
   */
  readonly permissions?: ApiPermission[];
  /**
   * Readiness probe. It succeeds when the pod is a full member again. Later runs in the same process are cheap and
   * local.
   * @default - the pod is ready as soon as it runs
   */
  readonly readinessProbe?: ProbePlan;
  /**
   * Liveness probe. If it fails, the container is restarted. It must not depend on other pods.
   * @default - none: the container is restarted only if its process ends
   */
  readonly livenessProbe?: ProbePlan;
  /** Startup probe. The other probes begin when it has passed. */
  readonly startupProbe?: ProbePlan;
  /**
   * The preStop hook and the termination grace period.
   * @default - no hook, and the 30 seconds of Kubernetes
   */
  readonly termination?: TerminationPlan;
  /**
   * Limits on how many pods run on one node or in one zone.
   * @default - no limits
   */
  readonly placement?: PlacementPlan[];
  /**
   * A node label, such as that of the zone, whose value must be the same on the nodes of all pods. The first pod that
   * gets a node decides the value.
   */
  readonly affinityTopologyKey?: string;
  /**
   * A node label, such as that of the node pool. All pods run on nodes with one value of it, which no other workload
   * with `exclusiveTopologyKey` uses. It replaces `affinityTopologyKey` and the limit of one pod for each node.
   */
  readonly exclusiveTopologyKey?: string;
  /** How a changed pod template is rolled out. */
  readonly update: UpdatePlan;
  /**
   * When the work counts as done or failed. Jobs only.
   * @default - done when all indexes are done, with 6 attempts
   */
  readonly job?: JobPlan;
  /** The user's additions to the pods. */
  readonly pod?: PodOptions;
  /** Ordinals of members that are being drained before they are removed. StatefulSets only. */
  readonly draining?: number[];
  /** Whether each member holds all data, so that members can be removed without being drained. StatefulSets only. */
  readonly fullCopies?: boolean;
  /**
   * Whether the volumes only hold a copy of state that is stored in another system, so that members can be added and
   * removed freely. StatefulSets only.
   */
  readonly restoresState?: boolean;
  /** Whether the API server refuses to remove members that were not in `draining` before. StatefulSets only. */
  readonly drainsFirst?: boolean;
  /**
   * The members' own record of which of them own data. With `drainsFirst`, the API server refuses to list these in
   * `draining`, and to remove them. StatefulSets only.
   * @default - none: the declaration is trusted
   */
  readonly memberRecord?: MemberRecordPlan;
  /**
   * Whether the API server refuses to restart a Ready member for a changed template while another member is not Ready.
   * StatefulSets only.
   */
  readonly guardedRollout?: boolean;
}

/** A ConfigMap that members write. It has a key for each pod that owns data, with the pod's name. */
export interface MemberRecordPlan {
  /** Its name. */
  readonly configMapName: string;
  /** How to remove members, for the API server's refusals. It continues a sentence. */
  readonly steps: string;
}
