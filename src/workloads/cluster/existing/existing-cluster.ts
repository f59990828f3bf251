import { ISecret } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { ExistingClusterProps, LoginSecret } from './existing-props';
import { ExistingServer, ServerDescription } from './existing-server';
import { resolveGuarantees } from '../../../core/guarantees/guarantees';
import { refuse } from '../../../core/guarantees/message';
import { declareRisks } from '../../../core/guarantees/named-violations';
import { EXISTING_LABEL, ExistingLevel, ExistingMarker, existingMarkerName } from '../../../core/manifests/existing';
import type * as k8s from '../../../core/manifests/k8s';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { ConflictPlan, DestinationPlan, Failure, GuaranteeFacts, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { resolveAcceptedRisks, resolveConstructName } from '../../../core/props/construct';
import { riskAnnotations } from '../../../render/builtin/annotations/accepted-risks';
import { BUILTIN_RENDERER } from '../../../render/builtin/builtin-renderer';
import { workloadLabels } from '../../../render/builtin/names';
import { registerAdminSecrets } from '../../../render/neighbours';
import { PlannedWorkload } from '../../../render/planned-workload';
import { resolveJobsOnlyPlan } from '../../jobs-only-plan';
import { ClusterUsers, UsersContext } from '../clients/cluster-users';
import { passwordAuthentication, passwordSecretName, UserCredentials } from '../clients/credentials';
import { UrlGrantOptions } from '../clients/grant-options';
import { ClientProtocol, ClientUser } from '../clients/protocol';
import { SecretSync } from '../clients/secret-sync';
import { addClusterRecord } from '../cluster-rights';

/** The part of an existing system that its own construct derives from the props. */
export interface ExistingSystem extends Pick<ServerDescription, 'hosts' | 'ports' | 'hasNamelessLogins'> {
  /** The name of the system in a declared cluster's plan: `postgresql`. */
  readonly system: string;
  /** The address for the commands: `host:port`, or the bootstrap servers. */
  readonly address: string;
  /** The address of the Jobs, if it is another one. */
  readonly adminAddress?: string;
  readonly level: ExistingLevel;
  /** Whether a task of the system creates the users that have no `login`, and the Secrets with their passwords. */
  readonly createsUsers?: boolean;
  /** Whether clients without a `login` authenticate with settings of their own, such as a cloud identity. */
  readonly hasOtherLogins?: boolean;
}

/** The options of `addUser()` that choose its credentials. */
export interface LoginOptions {
  readonly login?: LoginSecret;
  readonly passwordSecret?: ISecret;
}

/**
 * A system that the program does not declare. It has users, grants and tasks like a `DataCluster`, but no members. The
 * constructs of the systems extend it, and programs see them only through an interface.
 */
export class ExistingCluster extends Construct {
  public readonly clusterName: string;
  public readonly namespaceName: string;
  public readonly server: ExistingServer;
  /** The guarantees that the program states. */
  public readonly statedGuarantees: GuaranteeFacts;
  /** The plan without later tasks. It has no components. */
  public readonly basePlan: WorkloadPlan;
  /** The registry of default images, from the props or the platform. */
  public readonly imageRegistry?: string;
  private readonly workload: PlannedWorkload;
  private readonly secretSync?: SecretSync;
  private readonly scriptImage: string;
  private readonly addRights: UsersContext['addRights'];

  /** @throws if a prop is not valid */
  constructor(
    scope: Construct,
    id: string,
    props: ExistingClusterProps,
    private readonly existing: ExistingSystem,
  ) {
    super(scope, id);
    declareRisks(this, props.acceptedRisks);
    const { system } = existing;
    this.clusterName = resolveConstructName(scope, id, 'clusterName', props.clusterName);
    const { plan, pods, imageRegistry } = resolveJobsOnlyPlan(this, { name: this.clusterName, system }, props);
    this.namespaceName = plan.namespaceName;
    this.imageRegistry = imageRegistry;
    this.secretSync = props.secretSync;
    this.scriptImage = plan.scriptImage;
    const { survives = Failure.NONE, keepsAcknowledgedWrites = false } = props.guarantees ?? {};
    this.statedGuarantees = resolveGuarantees({ survives, keepsAcknowledgedWrites, servesDuringMaintenance: false });
    const description = {
      ...existing,
      caSecretName: `${this.clusterName}-${system}-ca`,
      scriptImage: this.scriptImage,
    };
    this.server = new ExistingServer(this, description, props);
    this.basePlan = {
      ...plan,
      existing: { encrypted: !this.server.plaintext, hasOtherLogins: existing.hasOtherLogins },
      acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
    };
    const naming = {
      prop: `clusterName '${this.clusterName}'`,
      change: 'give one of them another clusterName, or its chart another namespace',
    };
    this.workload = new PlannedWorkload(this, this.basePlan, BUILTIN_RENDERER, naming, pods);
    if (existing.level === 'manage') registerAdminSecrets(this, this.namespaceName);
    this.addMarker();
    this.addRights = addClusterRecord(this, this.basePlan);
  }

  /** The destinations of the clients' egress rules. */
  public get destinations(): DestinationPlan[] {
    return this.server.destinations;
  }

  public addTask(name: string, produce: () => TaskPlan): void {
    this.workload.addTask(name, produce);
  }

  public addConflicts(conflicts: ConflictPlan[]): void {
    this.workload.addConflicts(conflicts);
  }

  /**
   * Gives the system users and grants. A subclass calls it once, and passes the result of `resolveCredentials()` with
   * each user.
   */
  protected manageUsers<User extends ClientUser>(protocol: ClientProtocol<User>): ClusterUsers<User> {
    return new ClusterUsers(
      this,
      {
        name: this.clusterName,
        namespaceName: this.namespaceName,
        system: this.basePlan.system,
        site: this.basePlan.site,
        hosts: this.existing.hosts,
        findAdminLogin: () => this.server.logins.get('admin'),
        secretSync: this.secretSync,
        scriptImage: this.scriptImage,
        addTask: (name, produce) => this.addTask(name, produce),
        addPrincipal: (produce) => this.workload.addPrincipal(produce),
        addRights: this.addRights,
      },
      protocol,
    );
  }

  /**
   * Returns the credentials of a user: its own `login`, its name with its `passwordSecret`, those that a task creates,
   * or the system's `login`.
   * @param systemName its name on the server, if that differs
   */
  protected resolveCredentials(name: string, options: LoginOptions, systemName = name): UserCredentials {
    const { path } = this.node;
    const what = `addUser('${name}')`;
    const { secretName } = passwordAuthentication(options);
    if (options.login !== undefined && secretName !== undefined) {
      refuse({ path, what, problem: 'login and passwordSecret both name its password', change: 'remove one of them' });
    }
    if (options.login !== undefined) return this.server.passwordLogin(`${what}.login`, options.login);
    if (secretName !== undefined) return this.server.userLogin(systemName, secretName);
    if (!this.existing.createsUsers) return this.server.login;
    return this.server.userLogin(systemName, passwordSecretName(this.clusterName, name));
  }

  /** @throws if the server has no TLS, and so no file with a CA */
  protected checkHasTls(what: string): void {
    if (!this.server.plaintext) return;
    refuse({
      path: this.node.path,
      what,
      problem: 'the server has no TLS, and so no certificate authority (CA)',
      change: 'write ca instead of plaintext, or do not read this property',
    });
  }

  /** Refuses a grant with `plaintext: true` if the server has TLS. All grants of a server without TLS are plaintext. */
  public checkPlaintextGrant({ plaintext }: Pick<UrlGrantOptions, 'plaintext'>): void {
    if (!plaintext || this.server.plaintext) return;
    refuse({
      path: this.node.path,
      what: 'grant(workload)',
      problem: 'the grant has plaintext: true, but the server is declared with TLS',
      change: 'remove it. If the server also accepts connections without TLS, declare it again with plaintext: true',
    });
  }

  /** Adds the ConfigMap by which the commands recognize an existing system. */
  private addMarker(): void {
    const { system, address, adminAddress, level } = this.existing;
    const data: ExistingMarker = {
      system,
      name: this.clusterName,
      address,
      ...(adminAddress && { adminAddress }),
      level,
    };
    new PlainObject(this, 'marker', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: existingMarkerName(this.clusterName, system),
        namespace: this.namespaceName,
        labels: { ...workloadLabels(this.basePlan), [EXISTING_LABEL]: 'true' },
        annotations: riskAnnotations(this.basePlan),
      },
      data,
    } satisfies k8s.ConfigMap);
  }
}

/** Returns the path of a construct that does not exist yet, for the checks before `super()`. */
export function futureConstructPath(scope: Construct, id: string): string {
  return [scope.node.path, id].filter(Boolean).join('/');
}
