import { BackupPlan, RestorePlan } from './backup';
import { CertificatePlan } from './certificate';
import { ClaimPlan } from './claim';
import { ComponentPlan } from './component';
import { ContentPlan, PrincipalPlan } from './content';
import { EndpointPlan } from './endpoint';
import { FlowPlan } from './flow';
import { PdbPlan, GroupPlan } from './group';
import { AcceptedRisk, ConflictPlan, GuaranteeFacts } from './guarantees';
import { MonitoringPlan } from './monitoring';
import { OperationPlan } from './operation';
import { QueuePlan } from './queue';
import { RebalancePlan } from './rebalance';
import { SitePlan } from './site';
import { SitePairPlan } from './site-pair';
import { TaskPlan } from './task';

/** The properties of an existing system that the rules check. */
export interface ExistingPlan {
  /** Whether clients connect over TLS. */
  readonly encrypted: boolean;
  /** Whether its principals without credentials authenticate with settings of their own, such as a cloud identity. */
  readonly hasOtherLogins?: boolean;
}

/**
 * The description of a workload, as plain data. An engine creates it; the renderers and the rules read it. The
 * structure is the same for every system, and contains no Kubernetes objects.
 */
export interface WorkloadPlan {
  /** The workload's name. All names of its objects begin with it. */
  readonly name: string;
  /**
   * The name that all runs share, if each run is a separate workload. ServiceAccounts and PVCs have this name, because
   * they outlive a run.
   * @default - name: there is only one run
   */
  readonly workName?: string;
  /** The Kubernetes namespace. */
  readonly namespaceName: string;
  /** The system's name in lower case, `kafka`. */
  readonly system: string;
  /** The system's version. */
  readonly version: string;
  /**
   * The version of the stored data and the protocol, if it is raised separately from the binaries: a metadata version
   * or a feature level.
   * @default - none: `version` covers both
   */
  readonly stateVersion?: string;
  /**
   * The version or feature that the library's own tests don't cover, such as `kafka 4.5`. It becomes part of the
   * manifests.
   * @default - none: the tests cover everything
   */
  readonly unproven?: string;
  /** One line for those who review the manifests, such as the cost of a failure. It becomes an annotation. */
  readonly summary?: string;
  /** The guarantees. */
  readonly guarantees: GuaranteeFacts;
  /** The platform for which the plan is made. */
  readonly site: SitePlan;
  /**
   * The properties of a system that the program does not declare. Its plan has tasks, but no components.
   * @default - the plan describes the system
   */
  readonly existing?: ExistingPlan;
  /** The components. Each is a set of identical pods. */
  readonly components: ComponentPlan[];
  /** The groups of members that depend on each other. */
  readonly groups: GroupPlan[];
  /** Volumes that the pods share. */
  readonly claims?: ClaimPlan[];
  /** The components whose pods all run on the same node, so that they can share a PVC with `ClaimAccess.ONE_NODE`. */
  readonly onOneNode?: string[];
  /**
   * The systems that it reads from and writes to.
   * @default - none are declared
   */
  readonly flows?: FlowPlan[];
  /**
   * The queue in which it waits.
   * @default - none: it starts immediately
   */
  readonly queue?: QueuePlan;
  /**
   * The component with the ConfigMap that holds the files of all components, and the scripts of all tasks.
   * @default - each component and each task has its own ConfigMap
   */
  readonly commonFiles?: string;
  /**
   * The image for the library's own scripts, which prepare members and create passwords. It needs bash, and a wget that
   * verifies certificates.
   * @default - the images of the components
   */
  readonly scriptImage?: string;
  /** Limits on how many pods may be evicted at the same time. */
  readonly pdbs: PdbPlan[];
  /** The addresses that clients use. */
  readonly endpoints: EndpointPlan[];
  /** The certificates that the workload and its clients need. */
  readonly certificates: CertificatePlan[];
  /** One-shot tasks. */
  readonly tasks: TaskPlan[];
  /** The resources that are declared inside the system. With built-in objects a task creates them. */
  readonly contents?: ContentPlan[];
  /**
   * The users of the system. With built-in objects a task creates them.
   * @default - none besides the workload's own
   */
  readonly principals?: PrincipalPlan[];
  /**
   * Options of the engine that only affect files, environment variables or commands. An operator generates these
   * itself, so it can't apply the options.
   */
  readonly builtinOptions?: string[];
  /**
   * The speed of a rebalance. With built-in objects a task applies it.
   * @default - the default of the renderer
   */
  readonly rebalance?: RebalancePlan;
  /** Its backups. */
  readonly backup?: BackupPlan;
  /**
   * The backup from which it starts.
   * @default - it starts empty
   */
  readonly restore?: RestorePlan;
  /**
   * Its role among two Kubernetes clusters with the same data.
   * @default - it runs in only one
   */
  readonly pair?: SitePairPlan;
  /**
   * How it is monitored.
   * @default - it exports no metrics
   */
  readonly monitoring?: MonitoringPlan;
  /**
   * The operations on the workload with built-in objects, and how far they are automated.
   * @default - unknown
   */
  readonly operations?: OperationPlan[];
  /**
   * Hints how to fix rule violations, by the rule's id. Each hint is the smallest change where the workload is
   * declared. The error adds the numbers of replicas and zones, and the weaker guarantees, with which the rule holds.
   * @default - the general hint of the rule
   */
  readonly changes?: Record<string, string>;
  /** Rules that may be violated, each with a reason. */
  readonly acceptedRisks: AcceptedRisk[];
  /** Explicit settings that contradict a guarantee. */
  readonly conflicts: ConflictPlan[];
}
