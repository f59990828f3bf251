import { IConstruct } from 'constructs';
import { declaredContents } from './cluster/declared-contents';
import { refuse } from '../core/guarantees/message';
import { AcceptedRisk, BackupPlan, Credentials, GuaranteeFacts } from '../core/plan';
import { PlannedWorkload } from '../render/planned-workload';
import { formatObject } from '../render/written-objects';

/** A declared database of PostgreSQL, or a keyspace of Cassandra. */
export interface DatabaseFacts {
  /** Its name in the system. */
  readonly name: string;
  /** The declared extensions. */
  readonly extensions: string[];
}

/** A declared topic of Kafka. */
export interface TopicFacts {
  /** Its name in Kafka. */
  readonly name: string;
  /** The number of partitions. */
  readonly partitions: number;
  /** The number of copies of each partition. */
  readonly replicationFactor: number;
  /** The declared settings, such as `retention.ms`. */
  readonly config: Record<string, string>;
}

/** A user that the program or one of its grants declares. */
export interface UserFacts {
  /** The name under which it is declared. */
  readonly name: string;
  /** How it logs in. */
  readonly credentials: Credentials;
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
  public get backup(): BackupPlan | undefined {
    return copy(this.workload.written.backup);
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
    const { databases, topics, users, patchedObjects, removedObjects } = this;
    return {
      path: this.construct.node.path,
      name,
      namespaceName,
      system,
      isExisting,
      version,
      guarantees,
      backup,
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
