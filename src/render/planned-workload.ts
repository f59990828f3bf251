import { ApiObject, App, Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { admissionWarnings, withPlatformMinCpu } from './admission';
import { BUILTIN_RENDERER } from './builtin/builtin-renderer';
import { volumeOwnerWarnings } from './builtin/init-containers/volume-check';
import { checkWorkloadName } from './builtin/names';
import { checkNeighbours, registerDataSystem } from './neighbours';
import { withPodOptions } from './pod-options';
import { Renderer, Rendering } from './renderer';
import { SecretEntry, secretRegister } from './secret-register';
import { validateObjectSizes } from './size-limits';
import { Naming, addUniqueNameValidation } from './unique-names';
import { unmountedVolumeWarnings } from './volume-references';
import { WrittenObjects } from './written-objects';
import { Declaration, fixedDeclaration, remainingConflicts } from '../core/guarantees/declaration';
import { holdsData } from '../core/guarantees/groups';
import { refuse, Problem, warn } from '../core/guarantees/message';
import { addValidation } from '../core/guarantees/validation';
import { ObjectEdit, verifyPlan } from '../core/guarantees/verify';
import { WarningId } from '../core/guarantees/warning-ids';
import { formatMiBOrGiB } from '../core/guarantees/words';
import { cachedWhileReading, withReadCache } from '../core/manifests/write/read-cache';
import {
  ComponentPlan,
  Failure,
  WorkloadPlan,
  ConflictPlan,
  ContentPlan,
  MechanismPlan,
  PodOptions,
  PrincipalPlan,
  SecretMountPlan,
  SitePlan,
  TaskPlan,
} from '../core/plan';
import { withoutUndefined } from '../core/plan/absent';
import { selectsSpotNodes, withDoNotDisrupt, spotSelectingProp } from '../core/props/nodes';
import { withResolvedTokens } from '../core/props/resolve-tokens';

const workloadsByConstruct = new WeakMap<IConstruct, PlannedWorkload>();

/**
 * A plan and its rendered objects. Adds later declarations to both, and checks both against the rules.
 */
export class PlannedWorkload {
  /** Returns the workload of a construct, if it has one. */
  public static findFor(construct: IConstruct): PlannedWorkload | undefined {
    return workloadsByConstruct.get(construct);
  }

  private readonly basePlan: WorkloadPlan;
  private readonly rendering: Rendering;
  private readonly tasks = new Map<string, () => TaskPlan>();
  private readonly lateSecrets = new Map<string, SecretMountPlan[]>();
  /** The components that grants have changed. */
  private readonly changedComponents = new Map<string, ComponentPlan>();
  private readonly contents: (() => ContentPlan)[] = [];
  private readonly principals: (() => PrincipalPlan)[] = [];
  private readonly conflicts: ConflictPlan[] = [];
  /** Whether `changeTogether` is running. */
  private collectsChanges = false;
  private cachedValidation?: { readonly state: string; readonly errors: string[] };

  /**
   * `pods`: the user's additions to the pods of tasks that are declared later. `naming`: the names from which object
   * names are made. `declaration`: the props that the errors of rules may ask the user to change.
   */
  constructor(
    private readonly scope: Construct,
    declared: WorkloadPlan,
    private readonly renderer: Renderer,
    naming: Naming,
    private readonly pods?: PodOptions,
    private readonly declaration: Declaration = fixedDeclaration(declared),
  ) {
    const base = (this.basePlan = this.withPlatformAndPods(declared));
    checkWorkloadName(scope.node.path, naming.prop.split(' ')[0], base);
    this.rendering = renderer.render(scope, base);
    addUniqueNameValidation(scope, naming);
    secretRegister(scope).addLate(() => this.createdSecrets());
    registerDataSystem(scope, base);
    workloadsByConstruct.set(scope, this);
    addValidation(scope, () => withReadCache(() => this.validateCached()));
  }

  /** The components, including later mounts and variables. */
  public get components(): ComponentPlan[] {
    return this.basePlan.components.map((component) =>
      this.withLateSecrets(this.changedComponents.get(component.name) ?? component),
    );
  }

  /** The plan without later declarations. */
  public get declared(): WorkloadPlan {
    return this.basePlan;
  }

  /** The objects as the program has patched or removed them so far. */
  public get written(): WrittenObjects {
    return new WrittenObjects(this.basePlan, this.rendering.objects, this.renderer.backupSchedule);
  }

  /** The platform. */
  public get site(): SitePlan {
    return this.basePlan.site;
  }

  /** The plan, including later declarations. */
  public get plan(): WorkloadPlan {
    return {
      ...this.basePlan,
      components: this.components,
      tasks: [...this.basePlan.tasks, ...[...this.tasks.values()].map((produce) => produce())],
      ...(this.contents.length > 0 && { contents: this.contents.map((produce) => produce()) }),
      ...(this.principals.length > 0 && { principals: this.principals.map((produce) => produce()) }),
      conflicts: [...this.basePlan.conflicts, ...this.conflicts],
    };
  }

  /** The renderer's name and its supported operations. */
  public get mechanism(): MechanismPlan {
    const { name, operations, operationsOf } = this.renderer;
    return { name, operations: operationsOf?.(this.basePlan) ?? operations ?? this.basePlan.operations ?? [] };
  }

  /**
   * Returns the rendered object of that kind and name.
   * @throws if it does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return this.rendering.object(kind, name);
  }

  /** Adds a one-shot task. */
  public addTask(name: string, produce: () => TaskPlan): void {
    const produceWithPods = cachedWhileReading(() =>
      withResolvedTokens(this.scope, { ...produce(), ...withoutUndefined({ pod: this.pods }) }),
    );
    this.tasks.set(name, produceWithPods);
    this.rendering.addTask(name, produceWithPods);
  }

  /** Mounts a further Secret into the members of a component. */
  public mountSecret(componentName: string, secret: SecretMountPlan): void {
    // sorted, because another order of declarations must not restart the pods
    this.lateSecrets.set(
      componentName,
      [...(this.lateSecrets.get(componentName) ?? []), secret].sort((a, b) => (a.name < b.name ? -1 : 1)),
    );
    this.renderPods();
  }

  /** Adds mounts or variables to the pods of a component. */
  public changePods(componentName: string, change: (component: ComponentPlan) => ComponentPlan): void {
    this.changedComponents.set(
      componentName,
      change(
        this.changedComponents.get(componentName) ??
          this.basePlan.components.find(({ name }) => name === componentName)!,
      ),
    );
    this.renderPods();
  }

  /** Runs a function that changes the pods several times, and renders them once at its end. */
  public changeTogether(makeChanges: () => void): void {
    this.collectsChanges = true;
    try {
      makeChanges();
    } finally {
      this.collectsChanges = false;
    }
    if (this.changedComponents.size + this.lateSecrets.size > 0) this.renderPods();
  }

  private renderPods(): void {
    if (this.collectsChanges) return;
    this.rendering.replacePods({ ...this.basePlan, components: this.components });
  }

  /** Adds a resource inside the system. */
  public addContent(produce: () => ContentPlan): void {
    this.contents.push(produce);
    this.rendering.addContent(produce);
  }

  /** Adds a user of the system. */
  public addPrincipal(produce: () => PrincipalPlan): void {
    this.principals.push(produce);
    this.rendering.addPrincipal(produce);
  }

  /** Adds settings that contradict a guarantee. */
  public addConflicts(conflicts: ConflictPlan[]): void {
    this.conflicts.push(...conflicts);
  }

  private withPlatformAndPods(declared: WorkloadPlan): WorkloadPlan {
    const { path } = this.scope.node;
    const withPods = withPodOptions(path, withResolvedTokens(this.scope, declared));
    return withPlatformMinCpu(withSteadyNodes(path, withPods), this.renderer !== BUILTIN_RENDERER);
  }

  /** Returns the declaration, whose plans include the later declarations that rules check. */
  private completeDeclaration({ tasks, principals }: WorkloadPlan): Declaration {
    const plan = (request: unknown) => {
      const edited = this.withPlatformAndPods(this.declaration.plan(request));
      const conflicts = [...edited.conflicts, ...remainingConflicts(this.conflicts, edited.guarantees)];
      return { ...edited, tasks, principals, conflicts };
    };
    return { ...this.declaration, plan, check: (edited) => this.checkOperatorAccepts(edited) };
  }

  /** @throws if the operator refuses a plan. Its renderer decides that, so the plan is rendered into another app. */
  private checkOperatorAccepts(plan: WorkloadPlan): void {
    if (this.renderer === BUILTIN_RENDERER) return;
    this.renderer.render(new Chart(new App(), 'trial', { namespace: plan.namespaceName }), plan);
  }

  private withLateSecrets(component: ComponentPlan): ComponentPlan {
    const late = this.lateSecrets.get(component.name);
    return late ? { ...component, secrets: [...(component.secrets ?? []), ...late] } : component;
  }

  private createdSecrets(): SecretEntry[] {
    const { plan, renderer, scope: owner } = this;
    const { path } = owner.node;
    const sources = new Map<string, string>();
    for (const task of plan.tasks) {
      for (const name of task.createdSecrets ?? []) sources.set(name, `the ${task.name} Job of ${path}`);
    }
    // an operator that takes over the duty of a task creates its Secrets
    for (const name of renderer.createdSecrets?.(plan) ?? []) sources.set(name, `the operator of ${path}`);
    const { namespaceName } = plan;
    return [...sources].map(([name, source]) => ({ origin: 'generated', owner, source, namespaceName, name }));
  }

  /**
   * Returns the errors of `validate()`. cdk8s validates the whole app several times, so they are cached until something
   * changes.
   */
  private validateCached(): string[] {
    checkNeighbours(this.scope, this.basePlan, this.renderer);
    const objectEdits = this.written.judge(this.scope.node.path);
    const state = [
      this.conflicts.length,
      this.contents.length,
      this.principals.length,
      this.rendering.patchCount,
      objectEdits.length,
    ].join();
    if (this.cachedValidation?.state !== state) this.cachedValidation = { state, errors: this.validate(objectEdits) };
    return this.cachedValidation.errors;
  }

  /**
   * Returns the plan that the patched objects implement. It is only needed after a patch: otherwise the objects match
   * the plan, as a test checks.
   */
  private readBack(): WorkloadPlan {
    const patchedPlan = this.rendering.readBack();
    return { ...patchedPlan, conflicts: [...patchedPlan.conflicts, ...this.conflicts] };
  }

  /** Checks the plan against the rules, and also the objects if they were patched. */
  private validate(objectEdits: ObjectEdit[]): string[] {
    const { path } = this.scope.node;
    const { plan } = this;
    const patchedPlan = this.rendering.patchCount === 0 ? plan : this.readBack();
    const declaration = this.completeDeclaration(plan);
    const planVerdict = verifyPlan(plan, path, { declaration, objectEdits });
    const patchedVerdict =
      patchedPlan === plan ? planVerdict : verifyPlan(patchedPlan, path, { declaration, objectEdits, unpatched: plan });
    const ruleWarnings = planVerdict.warnings.filter((warning) => patchedVerdict.warnings.includes(warning));
    const sizes = validateObjectSizes(this.scope);
    // a patch may mount a volume
    const unpatchedPods = this.rendering.patchCount === 0 ? plan.components.flatMap(({ pod }) => pod ?? []) : [];
    this.warnOfEach('pods/unmounted-volume', unmountedVolumeWarnings(path, unpatchedPods));
    this.warnOfEach('risk/unused', ruleWarnings);
    if (plan.unproven !== undefined) {
      warn('version/untested', {
        path,
        what: 'version',
        problem: `${plan.unproven} is not covered by this library's tests`,
        change: 'test it before you use it in production',
      });
    }
    this.warnOfEach('platform/rejected-pods', admissionWarnings(plan));
    this.warnOfEach('memory/request-below-limit', memoryEvictionWarnings(plan));
    this.warnOfEach('storage/owned-by-root', volumeOwnerWarnings(plan));
    this.warnOfEach('object/too-large', sizes.warnings);
    const patchedNames = this.rendering.patchedObjects.map(({ kind, name }) => `${kind} ${name}`).join(', ');
    const patchErrors = patchedVerdict.errors
      .filter((error) => !planVerdict.errors.includes(error))
      .map((error) => error.replace(/( \[\S+\])?\n/, (end) => ` (after the patch of ${patchedNames})${end}`));
    return [...planVerdict.errors, ...patchErrors, ...sizes.errors];
  }

  private warnOfEach(id: WarningId, warnings: (string | Omit<Problem, 'path'>)[]): void {
    const { path } = this.scope.node;
    for (const warning of warnings) warn(id, typeof warning === 'string' ? warning : { path, ...warning });
  }
}

/**
 * Warns of servers with data that request less memory than their limit.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
 */
function memoryEvictionWarnings(plan: WorkloadPlan): Omit<Problem, 'path'>[] {
  return plan.components.flatMap((component) => {
    const { memoryBytes, memoryRequestBytes } = component.resources;
    if (memoryRequestBytes === undefined || !holdsData(plan, component)) return [];
    return {
      what: `memory of ${component.name}`,
      problem:
        `the pods request ${formatMiBOrGiB(memoryRequestBytes)} and may use ${formatMiBOrGiB(memoryBytes)}, so nodes that run short of memory evict them, ` +
        'regardless of PodDisruptionBudgets and possibly several at once',
      change: 'specify only the limit',
    };
  });
}

/*
 * The option `steadyNodes` of a platform. A cloud reclaims several spot nodes at once and ignores PDBs,
 * while the guarantees count on one failure at a time. Karpenter's consolidation respects the PDBs, so it only harms
 * pods that have none.
 * https://karpenter.sh/docs/concepts/disruption/
 */

/**
 * Returns the plan in which pods with data avoid spot nodes. Those without a standby are also exempt from Karpenter's
 * consolidation.
 */
function withSteadyNodes(path: string, plan: WorkloadPlan): WorkloadPlan {
  if (!plan.site.steadyNodes) return plan;
  return {
    ...plan,
    components: plan.components.map((component) =>
      needsSteadyNodes(plan, component) ? steadyComponent(path, plan, component) : component,
    ),
  };
}

/**
 * Whether a component holds data that spot nodes would put at risk. A cache without a volume and without guarantees may
 * be lost at any time. Workers of streams and jobs have their state elsewhere.
 */
function needsSteadyNodes(plan: WorkloadPlan, component: ComponentPlan): boolean {
  const { guarantees } = plan;
  const { volumes = [] } = component;
  const hasGuarantees =
    guarantees.survives !== Failure.NONE || guarantees.keepsAcknowledgedWrites || guarantees.servesDuringMaintenance;
  return holdsData(plan, component) && (hasGuarantees || volumes.some(({ persistent }) => persistent));
}

function steadyComponent(path: string, { site, pdbs }: WorkloadPlan, component: ComponentPlan): ComponentPlan {
  const { name, replicas, pod } = component;
  if (selectsSpotNodes(site, pod)) {
    refuse({
      path,
      what: spotSelectingProp(site, pod),
      problem: `it selects spot nodes, which the ${name} pods avoid with steadyNodes, so they would never start`,
      change: 'remove these labels, or give this construct a platform with steadyNodes: false',
    });
  }
  const evictedInTurns = replicas > 1 && pdbs.some(({ components }) => components.includes(name));
  return { ...component, steady: true, ...(!evictedInTurns && { pod: withDoNotDisrupt(pod) }) };
}
