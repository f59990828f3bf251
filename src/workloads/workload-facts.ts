import { IConstruct } from 'constructs';
import { declaredContents, DatabaseFacts, TopicFacts, UserFacts } from './cluster/declared-contents';
import { holdsData } from '../core/guarantees/groups';
import { refuse } from '../core/guarantees/message';
import { AcceptedRisk, GuaranteeFacts, ObjectStoreKind } from '../core/plan';
import { PlannedWorkload } from '../render/planned-workload';
import { formatObject } from '../render/written-objects';

/** An object store of backups. */
export interface ObjectStoreFacts {
  /** The API of the store. */
  readonly kind: ObjectStoreKind;
  /** The bucket, or the container. */
  readonly bucket: string;
  /** The prefix of the object names, without slashes at either end. Empty for the whole bucket. */
  readonly path: string;
  /**
   * Azure's storage account.
   * @default - none
   */
  readonly account?: string;
  /**
   * The URL of an S3-compatible store.
   * @default - that of the cloud
   */
  readonly endpoint?: string;
  /**
   * The region of an S3 bucket.
   * @default - the region that the platform sets in the pods
   */
  readonly region?: string;
  /**
   * The KMS key that encrypts the objects in Amazon S3.
   * @default - the default encryption of the bucket
   */
  readonly kmsKeyArn?: string;
}

/** A regular trial restore of the newest backup. */
export interface DrillFacts {
  /** When drills start, in the syntax of CronJobs. */
  readonly schedule: string;
  /**
   * The condition that the restored data must meet, in the system's language.
   * @default - the data is not empty
   */
  readonly check?: string;
}

/** Regular backups in an object store. */
export interface BackupFacts {
  /** The store. The backups are in a folder with the workload's name. */
  readonly store: ObjectStoreFacts;
  /** When full backups start, in the syntax of CronJobs. */
  readonly schedule: string;
  /** The number of days for which backups are kept. */
  readonly keepDays: number;
  /** The most writes that a restore loses, in seconds (RPO). */
  readonly losesSeconds: number;
  /** The duration of a restore in seconds, if the volumes are full (RTO). */
  readonly restoresSeconds: number;
  /**
   * The regular trial restore.
   * @default - none
   */
  readonly drill?: DrillFacts;
}

/**
 * The read-only properties of a cluster, an existing server, a stream processor or a job, for a company's own rules.
 * Each property has the current state, so read it in a validation. They are no members of the constructs, and so can't
 * collide with those of a subclass.
 */
export class WorkloadFacts {
  /**
   * Returns the facts of one of the library's constructs, or of a subclass.
   * @throws for other constructs, such as one that only contains a cluster
   */
  public static of(construct: IConstruct): WorkloadFacts {
    const workload = PlannedWorkload.findFor(construct);
    if (workload) return new WorkloadFacts(construct, workload);
    return refuse({
      path: construct?.node?.path || 'WorkloadFacts.of',
      what: 'construct',
      problem: 'it is no cluster, existing server, stream processor or job of this library',
      change: 'call WorkloadFacts.allIn(), which finds those in a construct',
    });
  }

  /** Returns the facts of all such constructs in an app, a chart or another scope. */
  public static allIn(scope: IConstruct): WorkloadFacts[] {
    return scope.node.findAll().filter(PlannedWorkload.findFor).map(WorkloadFacts.of);
  }

  private constructor(
    /** The construct that these facts describe. */
    public readonly construct: IConstruct,
    private readonly workload: PlannedWorkload,
  ) {}

  /** The name with which the names of its objects begin. */
  public get name(): string {
    return this.workload.declared.name;
  }

  /** Its Kubernetes namespace. */
  public get namespaceName(): string {
    return this.workload.declared.namespaceName;
  }

  /** The system in lower case, such as `postgresql`, `kafka`, `valkey`, `cassandra` or `flink`. */
  public get system(): string {
    return this.workload.declared.system;
  }

  /** Whether it comes from `existing()`. The library then knows neither its version nor its backups. */
  public get isExisting(): boolean {
    return this.workload.declared.existing !== undefined;
  }

  /** The declared version of the system, such as `4.3.1`. Undefined for an existing server. */
  public get version(): string | undefined {
    return this.isExisting ? undefined : this.workload.declared.version;
  }

  /** The declared guarantees, with their defaults. The library gives none for an existing server. */
  public get guarantees(): GuaranteeFacts {
    return copy(this.workload.declared.guarantees);
  }

  /**
   * The backups that the written objects make. Undefined if none are declared, or if their schedule is suspended or
   * removed. A patched schedule is included, and a suspended or removed drill is omitted.
   */
  public get backup(): BackupFacts | undefined {
    const { backup } = this.workload.written;
    if (!backup) return undefined;
    const { store, schedule, keepDays, losesSeconds, restoresSeconds, drill } = backup;
    const { kind, bucket, path, account, endpoint, region, kmsKeyArn } = store;
    return copy({
      store: { kind, bucket, path, account, endpoint, region, kmsKeyArn },
      schedule,
      keepDays,
      losesSeconds,
      restoresSeconds,
      drill: drill && { schedule: drill.schedule, check: drill.check },
    });
  }

  /**
   * Whether a cluster keeps all of its data on persistent volumes. False for an existing server, a stream processor and
   * a job, which have no data of their own in the Kubernetes cluster.
   */
  public get hasPersistentStorage(): boolean {
    const plan = this.workload.declared;
    const servers = plan.components.filter((component) => holdsData(plan, component));
    return servers.length > 0 && servers.every(({ volumes = [] }) => volumes.some(({ persistent }) => persistent));
  }

  /** The rules that may be violated, each with its reason. */
  public get acceptedRisks(): AcceptedRisk[] {
    return copy(this.workload.declared.acceptedRisks);
  }

  /** The declared databases or keyspaces. */
  public get databases(): DatabaseFacts[] {
    return copy(declaredContents(this.construct).databases);
  }

  /** The declared topics. */
  public get topics(): TopicFacts[] {
    return copy(declaredContents(this.construct).topics);
  }

  /** The users of `addUser()`, of grants and of `superuserLogin`, without those of the library's own pods. */
  public get users(): UserFacts[] {
    return copy(declaredContents(this.construct).users);
  }

  /** The kinds and names of the patched objects, such as `CronJob db-backup`. */
  public get patchedObjects(): string[] {
    return this.workload.written.patched.map(formatObject);
  }

  /** The kinds and names of the objects that the program has removed with `tryRemoveChild()`. */
  public get removedObjects(): string[] {
    return this.workload.written.removed.map(formatObject);
  }

  /** Returns all facts as plain data, with the construct's `path` instead of the construct. */
  public toJson(): any {
    const { name, namespaceName, system, isExisting, version, guarantees, backup, acceptedRisks } = this;
    const { hasPersistentStorage, databases, topics, users, patchedObjects, removedObjects } = this;
    return {
      path: this.construct.node.path,
      name,
      namespaceName,
      system,
      isExisting,
      version,
      guarantees,
      backup,
      hasPersistentStorage,
      acceptedRisks,
      databases,
      topics,
      users,
      patchedObjects,
      removedObjects,
    };
  }
}

/** Copies plain data, so that a rule can't change the manifests. */
function copy<Data>(data: Data): Data {
  return data && JSON.parse(JSON.stringify(data));
}
