import { ApiObject } from 'cdk8s';
import { LabelSelector, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { checkBackupFolders } from './backup-folders';
import { ClusterUsers, UsersContext } from './clients/cluster-users';
import { clusterCertificate, passwordSecretName, PUBLIC_CERTIFICATE } from './clients/credentials';
import { AdmitClientOptions, AdmitPodsOptions } from './clients/grant-options';
import { ClientProtocol, ClientUser } from './clients/protocol';
import { clusterDeclaration } from './cluster-declaration';
import { DataClusterProps } from './cluster-props';
import { addClusterRecord } from './cluster-rights';
import { storageOf } from './data-storage';
import { PlanRequest } from './engine';
import { isLibraryEngine, LibraryEngine } from './library-engine';
import { OwnEngineClients } from './own-engine/clients';
import { IClusterEngine } from './own-engine/engine-spec';
import {
  annotateGroups,
  checkCertificateRenewal,
  describeEngine,
  Description,
  setupTaskResolver,
} from './own-engine/own-engine';
import { withRestartHold } from './restart-hold';
import { Certificates, secretNameForCertificate } from '../../core/certificates/certificates';
import { checkIssuerIsNotShared } from '../../core/certificates/shared-issuer';
import { WorkloadCertificates } from '../../core/certificates/workload-certificates';
import { Guarantees, resolveGuarantees } from '../../core/guarantees/guarantees';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { addValidation } from '../../core/guarantees/validation';
import { replaceImage } from '../../core/manifests/image-fields';
import { oncePerSynthesis } from '../../core/manifests/write/single-validation';
import {
  CertificatePlan,
  ComponentKind,
  ComponentPlan,
  ConflictPlan,
  ContentPlan,
  Failure,
  PrincipalPlan,
  SecretMountPlan,
  TaskPlan,
  WorkloadPlan,
} from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { resolveAcceptedRisks, resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { checkImageRegistry } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { checkPodsProp, IDENTITY_FIELDS, refusePodFields } from '../../core/props/pod';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { resolveResources } from '../../core/props/resources';
import { checkWholeNumber } from '../../core/props/values';
import { Access } from '../../render/access';
import { selectorLabels, serviceHosts, workloadLabels } from '../../render/builtin/names';
import { passwordsTask } from '../../render/builtin/tasks/passwords';
import { chooseRenderer } from '../../render/operator/choose-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { DataWorkload } from '../data-workload';

/**
 * The core construct for a data system, such as Kafka, on built-in Kubernetes objects or with an operator. You declare
 * the guarantees; the engine derives the settings, and synthesis checks the plan and the objects against the library's
 * rules.
 */
export class DataCluster extends DataWorkload {
  /** The cluster's name, which is the first part of all object names. */
  public readonly clusterName: string;
  /** Labels and Secrets that an operator defines. Undefined if those of the engine apply. @internal */
  protected readonly _access?: Access;
  /** The registry of default images, from the props or the platform. @internal */
  protected readonly _imageRegistry?: string;
  private readonly basePlan: WorkloadPlan;
  private readonly workload: PlannedWorkload;
  private readonly certificates?: WorkloadCertificates;
  private readonly credentialSources: Pick<UsersContext, 'secretNames' | 'secretSync' | 'scriptImage'>;
  private readonly passwordSecretNames: string[] = [];
  private readonly lateCertificates: CertificatePlan[] = [];
  private readonly provideCaSecret: () => string;
  private readonly ownEngine?: Description;
  private readonly addRights: UsersContext['addRights'];
  private caSecret?: string;
  private ownEngineClients?: OwnEngineClients;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: DataClusterProps) {
    super(scope, id, props.acceptedRisks);
    const path = this.node.path;
    this.clusterName = resolveConstructName(scope, id, 'clusterName', props.clusterName);
    const certificates = props.certificates ?? Certificates.selfSigned();
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    refusePodFields(path, props.pods, IDENTITY_FIELDS, {
      problem: 'a cluster has separate ServiceAccounts for its members and its Jobs, with different permissions',
      change: 'remove it, and write the identity for backups in their ObjectStore',
    });
    this._imageRegistry = props.imageRegistry;
    const renderer = chooseRenderer(path, props.operator, this.namespaceName, site);
    if (renderer.issuesCertificates && props.certificates !== undefined) {
      refuse({
        path,
        what: 'certificates',
        got: `certificates together with ${renderer.name}`,
        expected: 'none, because the operator issues certificates itself',
        change: 'remove certificates',
      });
    }
    const metrics = props.metrics?._toRequest();
    const { secretSync } = props;
    const scriptImage = replaceImage(site.images ?? {}, imageName(IMAGES.bash, props.imageRegistry));
    this.credentialSources = { secretNames: certificates._secrets, secretSync, scriptImage };
    const request: PlanRequest = {
      path,
      name: this.clusterName,
      namespaceName: this.namespaceName,
      replicas: checkWholeNumber(path, 'replicas', props.replicas, 1, 3),
      storage: storageOf(path, props.storage._toRequest()),
      resources: resolveResources(path, props.resources),
      guarantees: resolveGuarantees(effectiveGuarantees(props)),
      site: withResolvedTokens(this, site), // engines sort the zones
      pods: checkPodsProp(path, props.pods),
      imageRegistry: checkImageRegistry(path, props.imageRegistry),
      secretNames: certificates._secrets,
      metrics,
      ...(renderer.claimPrefix && { claimPrefix: renderer.claimPrefix(this.clusterName) }),
      ...(props.operator && { operatorName: props.operator.operatorName }),
      drainsFirst: props.guards?.scaleIn ?? false,
      acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
    };
    const engine: IClusterEngine | LibraryEngine = props.engine;
    const enginePlan = isLibraryEngine(engine)
      ? engine.plan(request)
      : (this.ownEngine = describeEngine(engine, request)).plan;
    const guardedPlan = props.guards?.rollout ? withGuardedRollouts(enginePlan) : enginePlan;
    this.basePlan = withRestartHold(path, guardedPlan, renderer, props.holdRestarts);
    if (metrics && !this.basePlan.monitoring) {
      refuse({
        path,
        what: 'metrics',
        got: `metrics of ${this.basePlan.system}`,
        expected: 'none, because its engine supports no metrics exporter',
        change: 'remove metrics, and monitor the cluster by other means',
      });
    }
    checkGuards(path, props, this.basePlan);
    if (!renderer.issuesCertificates) {
      checkIssuerIsNotShared(path, certificates, this.basePlan.certificates);
      this.certificates = new WorkloadCertificates(this, 'certificates', {
        workloadName: this.clusterName,
        namespaceName: this.namespaceName,
        certificates,
        plans: this.basePlan.certificates.map((plan) => ({
          ...plan,
          secretName: secretNameForCertificate(certificates, this.clusterName, plan.name),
        })),
        labels: workloadLabels(this.basePlan),
      });
    }
    this.workload = new PlannedWorkload(
      this,
      this.basePlan,
      renderer,
      {
        prop: `clusterName '${this.clusterName}'`,
        change: 'give one of them another clusterName, or its chart another namespace',
      },
      props.pods,
      clusterDeclaration(engine, request),
    );
    if (this.ownEngine) this.addPartsOfOwnEngine(props.engine, request, this.ownEngine);
    this.addRights = addClusterRecord(this, this.basePlan);
    checkBackupFolders(this, this.basePlan, renderer);
    this._access = renderer.access?.(this.basePlan);
    this.provideCaSecret = () => this._access?.caSecretName ?? this.addPublicCertificate(certificates);
    if (props.decision !== undefined) {
      declareDecision(this, props.decision, {
        kind: 'cluster',
        plan: this.basePlan,
        operator: props.operator,
        replicas: props.replicas,
      });
    }
  }

  /** The plan of the cluster as plain data, including its tasks. @internal */
  public get _plan(): WorkloadPlan {
    return { ...this.workload.plan, certificates: [...this.basePlan.certificates, ...this.lateCertificates] };
  }

  /**
   * The name of a Secret in the cluster's namespace with the CA certificate under the key `ca.crt`, for clients that
   * have no grant. They may mount all of it, because none of its keys gives access. Except with Strimzi, the Secret
   * exists only if the program reads this property. `Certificates.secrets()` then needs a Secret for `public`.
   * @throws if the cluster has no TLS
   */
  public get caSecretName(): string {
    if (this.basePlan.certificates.length === 0) {
      refuse({
        path: this.node.path,
        what: 'caSecretName',
        problem: 'the cluster has no TLS, and so no certificate authority (CA)',
        change: 'remove plaintext, or do not read this property',
      });
    }
    return (this.caSecret ??= this.provideCaSecret());
  }

  /**
   * Returns an object of the cluster, for patches. A patched object is marked, and the rules check its patched content.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    const certificate = this.certificates?.node
      .findAll()
      .find((o) => ApiObject.isApiObject(o) && o.kind === kind && o.name === name);
    return (certificate as ApiObject) ?? this.workload.object(kind, name);
  }

  /**
   * Connects a workload to a cluster with your own engine. It gets network access, and the variables `<SYSTEM>_HOST`
   * and `<SYSTEM>_PORT`. Depending on the engine, it also gets a password in `<SYSTEM>_USERNAME` and
   * `<SYSTEM>_PASSWORD`, or a certificate in `<SYSTEM>_CERT_FILE` and `<SYSTEM>_KEY_FILE`, and `<SYSTEM>_CA_FILE`.
   * @param workload any workload that takes grants
   * @throws for the library's engines, whose constructs have grants
   */
  public admitClient(workload: IConstruct, options: AdmitClientOptions = {}): void {
    this.clientsOfOwnEngine('admitClient').admitClient(workload, options);
  }

  /**
   * Gives pods that are no workloads of this program network access to a cluster with your own engine.
   * @param pods pods or namespaces of cdk8s-plus, such as `Pods.select()`
   * @throws for the library's engines, whose constructs have `admit()`
   */
  public admitPods(pods: IConstruct, options: AdmitPodsOptions = {}): void {
    this.clientsOfOwnEngine('admitPods').admitPods(pods, options);
  }

  /** The selector of the pods that clients connect to. */
  public toPodSelectorConfig(): PodSelectorConfig {
    const { component } = this.basePlan.endpoints[0];
    const labels = this._access?.podLabels(component) ?? selectorLabels(this.basePlan, component);
    return { labelSelector: LabelSelector.of({ labels }), namespaces: { names: [this.namespaceName] } };
  }

  /** Adds a task. `produce` is called later, so that the task includes later declarations. @internal */
  protected _addTask(name: string, produce: () => TaskPlan): void {
    this.workload.addTask(name, produce);
  }

  /**
   * Mounts a Secret that is declared after the cluster into the members of a component. Only on built-in objects.
   * @internal
   */
  protected _mountSecret(component: string, secret: SecretMountPlan): void {
    this.workload.mountSecret(component, secret);
  }

  /** Changes the members of a component for a later declaration. Only on built-in objects. @internal */
  protected _changePods(component: string, change: (planned: ComponentPlan) => ComponentPlan): void {
    this.workload.changePods(component, change);
  }

  /** Gives the cluster users, credentials and grants. A subclass calls it once. @internal */
  protected _manageUsers<User extends ClientUser>(protocol: ClientProtocol<User>): ClusterUsers<User> {
    return new ClusterUsers(
      this,
      {
        ...this.credentialSources,
        name: this.clusterName,
        namespaceName: this.namespaceName,
        system: this.basePlan.system,
        site: this.basePlan.site,
        hosts: serviceHosts(this.basePlan),
        access: this._access,
        addTask: (name, produce) => this._addTask(name, produce),
        issuer: {
          addCertificate: (plan) => this.addLateCertificate(plan, protocol.logsInByCertificate),
          addPassword: (secretName) => this._addPassword(secretName),
        },
        addPrincipal: (produce) => this._addPrincipal(produce),
        addRights: this.addRights,
      },
      protocol,
    );
  }

  /** Adds a user or a group of the system. @internal */
  protected _addPrincipal(produce: () => PrincipalPlan): void {
    this.workload.addPrincipal(produce);
  }

  /** Adds a resource inside the system. @internal */
  protected _addContent(produce: () => ContentPlan): void {
    this.workload.addContent(produce);
  }

  /** Records settings that contradict a guarantee, for the rule `guarantees/contradiction`. @internal */
  protected _addConflicts(conflicts: ConflictPlan[]): void {
    this.workload.addConflicts(conflicts);
  }

  /** Adds a Secret with a random password, which is created in the cluster. @internal */
  protected _addPassword(secretName: string): void {
    if (this.passwordSecretNames.length === 0) {
      this._addTask('passwords', () => passwordsTask(this.basePlan, this.passwordSecretNames));
    }
    this.passwordSecretNames.push(secretName);
  }

  private addPartsOfOwnEngine(engine: IClusterEngine, request: PlanRequest, base: Description): void {
    checkCertificateRenewal(request.path, base.spec);
    annotateGroups(this.workload, base.plan);
    for (const name of base.passwords) this._addPassword(passwordSecretName(this.clusterName, name));
    const resolveSetupTask = setupTaskResolver(engine, request, base);
    const setupTask = () => resolveSetupTask(this.ownEngineClients?.all ?? []);
    if (base.setupTask) {
      this._addTask(base.setupTask.name, () => setupTask()!);
    } else {
      // An engine without that task may depend on its clients too.
      addValidation(
        this,
        oncePerSynthesis(() => void setupTask()),
      );
    }
  }

  private clientsOfOwnEngine(method: string): OwnEngineClients {
    if (!this.ownEngine) {
      refuse({
        path: this.node.path,
        what: `${method}()`,
        problem: `it is for your own engines, and would create no user in ${this.basePlan.system}`,
        change: "use a grant or admit() of the system's construct, such as KafkaCluster or PostgresCluster",
      });
    }
    this.ownEngineClients ??= new OwnEngineClients(
      this,
      this.ownEngine,
      (protocol) => this._manageUsers(protocol),
      (name, produce) => this._addTask(name, produce),
    );
    return this.ownEngineClients;
  }

  /**
   * Returns the name of a Secret that only serves to provide the CA. cert-manager writes a CA only into the Secret of a
   * certificate, so this adds one whose subject has no permissions.
   */
  private addPublicCertificate(certificates: Certificates): string {
    const secretName = secretNameForCertificate(certificates, this.clusterName, PUBLIC_CERTIFICATE);
    this.addLateCertificate({
      ...clusterCertificate({ name: this.clusterName, namespaceName: this.namespaceName }, PUBLIC_CERTIFICATE, []),
      secretName,
    });
    return secretName;
  }

  private addLateCertificate(plan: CertificatePlan, isLogin = false): void {
    const wouldLogIn = this.basePlan.certificates.some(({ acceptsAnySubject }) => acceptsAnySubject);
    this.certificates!.add(plan, { forTls: isLogin || !wouldLogIn });
    this.lateCertificates.push(plan);
  }
}

/** The rules that report a member without a standby. */
const DOWNTIME_RULES = [Rule.AVAILABILITY_SINGLE_POINT.id, Rule.AVAILABILITY_PAUSE.id];

/**
 * Returns the declared guarantees, in which `servesDuringMaintenance` is false by default for one member that survives
 * no failure. A program that accepts this downtime as a risk keeps the guarantee, because engines derive members from
 * it: Kafka would go from three controllers to one.
 */
function effectiveGuarantees(props: DataClusterProps): Guarantees | undefined {
  const { replicas, guarantees } = props;
  if (replicas !== 1 || guarantees?.survives !== Failure.NONE) return guarantees;
  const acceptsDowntime = resolveAcceptedRisks(props.acceptedRisks).some(({ rule }) => DOWNTIME_RULES.includes(rule));
  const { servesDuringMaintenance = acceptsDowntime } = guarantees;
  return { ...guarantees, servesDuringMaintenance };
}

/**
 * Returns the plan with the rollout guard on all StatefulSets. The guard only checks whether pods are Ready, so it
 * works with all engines.
 */
function withGuardedRollouts(plan: WorkloadPlan): WorkloadPlan {
  const components = plan.components.map((component) =>
    component.kind === ComponentKind.STATEFUL_SET ? { ...component, guardedRollout: true } : component,
  );
  return { ...plan, components };
}

/** Refuses `guards.scaleIn` if it would have no effect. */
function checkGuards(path: string, { guards }: DataClusterProps, plan: WorkloadPlan): void {
  if (!guards?.scaleIn || plan.components.some((component) => component.drainsFirst)) return;
  refuse({
    path,
    what: 'guards.scaleIn',
    problem: `${plan.system} has no members that must be drained before they are removed`,
    change: 'remove guards.scaleIn',
  });
}
