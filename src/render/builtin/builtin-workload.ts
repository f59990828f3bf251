import { Construct } from 'constructs';
import { sharedClaims } from './claim';
import { configMap, hasConfigMap } from './config-map';
import { jobOf, scheduledJob } from './cron-job';
import { deployment } from './deployment';
import { checkBudgets, disruptionBudget } from './disruption-budget';
import { drainGuard } from './drain-guard';
import { exposedServices } from './exposed-service';
import { workJob } from './job';
import { launchedTemplate, withLaunchedPods } from './launched';
import { Manifest } from './manifest';
import { monitoringObjects } from './monitoring';
import { checkNames, partName, zoneReaderName } from './names';
import { networkPolicy } from './network-policy';
import { hasPermissions } from './pod';
import { founds, hasFiles, readsNode } from './prepare-container';
import { readBack } from './read-back';
import { RenderedObjects } from './rendered-objects';
import { componentRoles, foundingRole, zoneReader } from './role';
import { rolloutGuard } from './rollout-guard';
import { scaleInGuard } from './scale-in-guard';
import { clientServices, headlessService, memberServices, needsHeadlessService } from './service';
import { componentAccounts } from './service-account';
import { waitingJob } from './starter';
import { statefulSet } from './stateful-set';
import { TaskJobs } from './task-jobs';
import { withUniqueSelectors } from './unique-selectors';
import { unreadPatches } from './unread';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { itemsOf } from '../../core/manifests/value';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { ComponentLife, ComponentPlan, TaskPlan, WorkloadPlan } from '../../core/plan';
import { withFlavors } from '../queue-flavors';
import { Rendering } from '../renderer';
import { addedContainers, checkVolumeReferences, MountingPods, mountsOf } from '../volume-references';
import { componentConnections, egressPolicy } from './egress/policy';

/**
 * Renders a plan as built-in Kubernetes objects, in the order in which they are needed.
 */
export class BuiltinWorkload implements Rendering {
  private readonly plan: WorkloadPlan;
  private readonly path: string;
  private readonly rendered: RenderedObjects;
  private readonly jobs: TaskJobs;
  /** The objects of `podOwners()`. */
  private readonly owners: PlannedObject[] = [];
  /** The plan from which the pods were rendered last. */
  private podsPlan: WorkloadPlan;
  private lastRead?: { patches: number; plan: WorkloadPlan };

  constructor(scope: Construct, plan: WorkloadPlan) {
    this.rendered = new RenderedObjects(scope, plan.namespaceName);
    this.plan = plan;
    this.podsPlan = plan;
    this.path = scope.node.path;
    this.jobs = new TaskJobs(this.path, plan, this.rendered);
    checkNames(this.path, plan);
    checkBudgets(this.path, plan);
    this.addAll(sharedClaims(plan));
    // the pods of all components mount it
    for (const component of plan.components.filter(({ name }) => name === plan.commonFiles)) {
      this.addConfigMap(component);
    }
    for (const component of plan.components) this.addComponent(withLaunchedPods(this.path, plan, component));
    for (const budget of plan.budgets) this.add(disruptionBudget(this.path, plan, budget));
    this.addAll(scaleInGuard(this.path, plan));
    this.addAll(drainGuard(plan));
    this.addAll(rolloutGuard(this.path, plan));
    this.addAll(
      withUniqueSelectors(this.path, plan, [...clientServices(this.path, plan), ...exposedServices(this.path, plan)]),
    );
    this.addAll(monitoringObjects(plan));
    for (const task of plan.tasks) this.addTask(task.name, () => task);
    checkVolumeReferences(scope, () => [...this.ownedPods(), ...this.launchedPods()]);
  }

  /** All objects in the order in which they were created. */
  public get objects(): PlannedObject[] {
    return this.rendered.all;
  }

  /** The patched objects. Their content may differ from the plan. */
  public get patchedObjects(): PlannedObject[] {
    return this.rendered.patched;
  }

  /** Returns an object. For a task's Job, use the name without the hash. The name of an object in another namespace ends with ` in <namespace>`. */
  public object(kind: string, name: string): PlannedObject {
    return this.rendered.object(kind, name);
  }

  /** Adds a task, and returns its Job or CronJob. */
  public addTask(name: string, produce: () => TaskPlan): PlannedObject {
    return this.jobs.addTask(name, produce);
  }

  public replacePods(plan: WorkloadPlan): void {
    const { path } = this;
    this.rendered.replace(
      this.owners,
      plan.components.flatMap((component) => podOwners(path, plan, withLaunchedPods(path, plan, component))),
    );
    this.podsPlan = plan;
    this.lastRead = undefined;
  }

  /** A task creates the resources inside the system. */
  public addContent(): void {}

  /** A task creates the users. */
  public addPrincipal(): void {}

  /** The number of patches, over all objects. */
  public get patches(): number {
    return this.rendered.patches;
  }

  /** Returns the plan that the objects implement, including patches. */
  public readBack(): WorkloadPlan {
    const { patches } = this;
    if (this.lastRead?.patches !== patches) {
      const read = readBack(
        this.plan,
        this.objects.map((object) => object.content()),
      );
      const scheduled = this.plan.components
        .filter(({ finish }) => finish?.schedule ?? finish?.after)
        .map(({ name }) => name);
      this.lastRead = {
        patches,
        plan: { ...read, conflicts: [...read.conflicts, ...unreadPatches(this.objects, scheduled)] },
      };
    }
    return this.lastRead!.plan;
  }

  /** Older API servers don't check the template of a StatefulSet. */
  private ownedPods(): MountingPods[] {
    return this.owners.flatMap((owner) => {
      const { spec } = jobOf(owner.content());
      if (spec?.template === undefined) return [];
      const { containers, volumes } = mountsOf(spec.template.spec);
      const claims = itemsOf<k8s.PersistentVolumeClaim>(spec.volumeClaimTemplates);
      return {
        owner: `${owner.kind} ${owner.plainName}`,
        containers,
        volumes: [...claims.flatMap(({ metadata }) => metadata?.name ?? []), ...volumes],
        isComplete: owner.kind !== 'StatefulSet',
      };
    });
  }

  private launchedPods(): MountingPods[] {
    return this.podsPlan.components
      .filter(({ launchedBy, pod }) => launchedBy && addedContainers(pod).length > 0)
      .map((component) => ({
        owner: `the ${component.name} pods`,
        ...mountsOf(launchedTemplate(this.path, this.podsPlan, component).spec),
        isComplete: false,
      }));
  }

  private addComponent(component: ComponentPlan): void {
    const { path, plan } = this;
    if (!Number.isInteger(component.replicas) || component.replicas < 1) {
      refuse({
        path,
        what: `replicas of ${component.name}`,
        got: String(component.replicas),
        expected: 'a whole number of 1 or more',
        change: 'set replicas',
      });
    }
    this.addAll(componentAccounts(plan, component));
    if (hasPermissions(component)) this.addAll(componentRoles(plan, component));
    if (founds(component)) this.addAll(foundingRole(plan, component));
    const readers = plan.components.filter((one) => readsNode(plan, one));
    if (component === readers[0]) this.addZoneReader(readers);
    if (hasFiles(component) && plan.commonFiles === undefined) this.addConfigMap(component);
    if (needsHeadlessService(component)) this.add(headlessService(plan, component));
    if (component.ports.length > 0) {
      this.add(networkPolicy(path, plan, component, () => this.jobs.all));
    }
    this.addAll(egressPolicy(plan, () => componentConnections(plan, component)));
    for (const manifest of podOwners(path, plan, component)) this.owners.push(this.add(manifest));
  }

  /** The common ConfigMap can replace those of the other components. */
  private addConfigMap(component: ComponentPlan): void {
    const { path, plan } = this;
    const object = this.add(configMap(path, plan, component, () => this.jobs.all));
    for (const other of plan.components.filter((one) => hasFiles(one) && !hasConfigMap(plan, one))) {
      const renamed = (other.files ?? []).filter(({ formerName }) => formerName !== undefined);
      this.rendered.alias(
        partName(plan, other.name),
        object,
        Object.fromEntries(renamed.map(({ name, formerName }) => [`/data/${formerName}`, `/data/${name}`])),
      );
    }
  }

  /** Users' programs refer to the permissions of each component by this name. */
  private addZoneReader(readers: ComponentPlan[]): void {
    for (const manifest of zoneReader(this.plan, readers)) {
      const object = this.add(manifest);
      for (const reader of readers) this.rendered.alias(zoneReaderName(this.plan, reader), object);
    }
  }

  private addAll(manifests: Manifest[]): void {
    for (const manifest of manifests) this.add(manifest);
  }

  private add(manifest: Manifest): PlannedObject {
    return this.rendered.add(manifest);
  }
}

/** Renders the object that creates the pods of a component, with those that only it needs. */
function podOwners(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  if (component.launchedBy) return [];
  switch (component.life) {
    case ComponentLife.MEMBER:
      return [
        ...(component.stableAddresses ? memberServices(plan, component) : []),
        statefulSet(path, plan, component),
      ];
    case ComponentLife.STATELESS:
      return [deployment(path, plan, component)];
    case ComponentLife.RUN_TO_COMPLETION:
      return work(path, plan, component);
  }
}

function work(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  const { schedule, after } = component.finish ?? {};
  const job = workJob(path, plan, component);
  if (after) return waitingJob(path, plan, component, job);
  return [schedule ? scheduledJob(job, schedule) : withFlavors(path, plan, job)];
}
