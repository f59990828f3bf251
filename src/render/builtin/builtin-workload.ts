import { Construct } from 'constructs';
import { drainGuard } from './admission-policies/drain-guard';
import { rolloutGuard } from './admission-policies/rollout-guard';
import { scaleInGuard } from './admission-policies/scale-in-guard';
import { deployment } from './controllers/deployment';
import { podDisruptionBudget } from './controllers/pod-disruption-budget';
import { statefulSet } from './controllers/stateful-set';
import { initStepRoles } from './init-containers/init-step';
import { needsBootstrapDecision, hasFiles, readsZoneFromNode } from './init-containers/prepare-container';
import { workingFilesConfigMaps } from './init-containers/working-files';
import { unwrapCronJob, wrapInCronJob } from './jobs/cron-job';
import { componentJob } from './jobs/job';
import { jobWithStarter } from './jobs/starter-job';
import { Manifest } from './manifest';
import { monitoringObjects } from './monitoring/monitoring';
import { componentEgressSource, egressPolicy } from './networking/egress/policy';
import { exposedServices } from './networking/exposed-service';
import { networkPolicy } from './networking/network-policy';
import { clientServices, headlessService, memberServices, needsHeadlessService } from './networking/service';
import { withUniqueSelectors } from './networking/unique-selectors';
import { readPlanFromObjects } from './patches/read-back';
import { unverifiablePatchConflicts } from './patches/unverifiable-patches';
import { checkBuiltinPlan } from './plan-check';
import { launchedPodTemplate, withLaunchedPods } from './pods/launched-pods';
import { hasPermissions } from './pods/pod';
import { componentRoles, bootstrapRole, zoneReaderRole } from './rbac/role';
import { componentServiceAccounts } from './rbac/service-account';
import { RenderedObjects } from './rendered-objects';
import { TaskJobs } from './tasks/task-jobs';
import { configMap } from './volumes/config-map';
import { sharedClaims } from './volumes/persistent-volume-claim';
import type * as k8s from '../../core/manifests/k8s';
import { asItems } from '../../core/manifests/value';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { ComponentKind, ComponentPlan, TaskPlan, WorkloadPlan } from '../../core/plan';
import { withFlavors } from '../queue-flavors';
import { Rendering } from '../renderer';
import {
  addedContainers,
  addVolumeMountValidation,
  PodVolumeUsage,
  readContainersAndVolumes,
} from '../volume-references';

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
    checkBuiltinPlan(this.path, plan);
    this.addAll(sharedClaims(plan));
    // first, because the pods of all components mount the common ConfigMap
    for (const component of plan.components.filter(({ name }) => name === plan.commonFiles)) {
      this.addConfigMap(component);
    }
    for (const component of plan.components) this.addComponent(withLaunchedPods(this.path, plan, component));
    for (const pdb of plan.pdbs) this.add(podDisruptionBudget(plan, pdb));
    this.addAll(scaleInGuard(plan));
    this.addAll(drainGuard(plan));
    this.addAll(rolloutGuard(plan));
    this.addAll(withUniqueSelectors(this.path, plan, [...clientServices(plan), ...exposedServices(plan)]));
    this.addAll(monitoringObjects(plan));
    for (const task of plan.tasks) this.addTask(task.name, () => task);
    addVolumeMountValidation(scope, () => [...this.ownedPods(), ...this.launchedPods()]);
  }

  /** All objects in the order in which they were created. */
  public get objects(): PlannedObject[] {
    return this.rendered.all;
  }

  /** The patched objects. Their content may differ from the plan. */
  public get patchedObjects(): PlannedObject[] {
    return this.rendered.patched;
  }

  /**
   * Returns an object. For a task's Job, use the name without the hash. The name of an object in another namespace ends
   * with ` in <namespace>`.
   */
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

  /** Does nothing, because a task creates the resources inside the system. */
  public addContent(): void {}

  /** Does nothing, because a task creates the users. */
  public addPrincipal(): void {}

  /** The number of patches, over all objects. */
  public get patchCount(): number {
    return this.rendered.patchCount;
  }

  /** Returns the plan that the objects implement, including patches. */
  public readBack(): WorkloadPlan {
    const { patchCount } = this;
    if (this.lastRead?.patches !== patchCount) {
      const patchedPlan = readPlanFromObjects(
        this.plan,
        this.objects.map((object) => object.content()),
      );
      const scheduled = this.plan.components.filter(({ job }) => job?.schedule ?? job?.after).map(({ name }) => name);
      this.lastRead = {
        patches: patchCount,
        plan: {
          ...patchedPlan,
          conflicts: [...patchedPlan.conflicts, ...unverifiablePatchConflicts(this.objects, scheduled)],
        },
      };
    }
    return this.lastRead!.plan;
  }

  /** Returns the mounts and volumes of each pod template. Older API servers don't check those of a StatefulSet. */
  private ownedPods(): PodVolumeUsage[] {
    return this.owners.flatMap((owner) => {
      const { spec } = unwrapCronJob(owner.content());
      if (spec?.template === undefined) return [];
      const { containers, volumes } = readContainersAndVolumes(spec.template.spec);
      const claims = asItems<k8s.PersistentVolumeClaim>(spec.volumeClaimTemplates);
      return {
        owner: `${owner.kind} ${owner.nameWithoutHash}`,
        containers,
        volumes: [...claims.flatMap(({ metadata }) => metadata?.name ?? []), ...volumes],
        isComplete: owner.kind !== 'StatefulSet',
      };
    });
  }

  private launchedPods(): PodVolumeUsage[] {
    return this.podsPlan.components
      .filter(({ launchedBy, pod }) => launchedBy && addedContainers(pod).length > 0)
      .map((component) => ({
        owner: `the ${component.name} pods`,
        ...readContainersAndVolumes(launchedPodTemplate(this.path, this.podsPlan, component).spec),
        isComplete: false,
      }));
  }

  private addComponent(component: ComponentPlan): void {
    const { path, plan } = this;
    this.addAll(componentServiceAccounts(plan, component));
    if (hasPermissions(component)) this.addAll(componentRoles(plan, component));
    this.addAll(initStepRoles(plan, component));
    if (needsBootstrapDecision(component)) this.addAll(bootstrapRole(plan, component));
    const zoneReaders = plan.components.filter((one) => readsZoneFromNode(plan, one));
    if (component === zoneReaders[0]) this.addAll(zoneReaderRole(plan, zoneReaders));
    if (hasFiles(component) && plan.commonFiles === undefined) this.addConfigMap(component);
    this.addAll(workingFilesConfigMaps(plan, component));
    if (needsHeadlessService(component)) this.add(headlessService(plan, component));
    if (component.ports.length > 0) {
      this.add(networkPolicy(plan, component, () => this.jobs.all));
    }
    this.addAll(egressPolicy(plan, () => componentEgressSource(plan, component)));
    for (const manifest of podOwners(path, plan, component)) this.owners.push(this.add(manifest));
  }

  private addConfigMap(component: ComponentPlan): void {
    this.add(configMap(this.path, this.plan, component, () => this.jobs.all));
  }

  private addAll(manifests: Manifest[]): void {
    for (const manifest of manifests) this.add(manifest);
  }

  private add(manifest: Manifest): PlannedObject {
    return this.rendered.add(manifest);
  }
}

/** Renders the object that creates the pods of a component, and the objects that only this one needs. */
function podOwners(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  if (component.launchedBy) return [];
  switch (component.kind) {
    case ComponentKind.STATEFUL_SET:
      return [
        ...(component.stableAddresses ? memberServices(plan, component) : []),
        statefulSet(path, plan, component),
      ];
    case ComponentKind.DEPLOYMENT:
      return [deployment(path, plan, component)];
    case ComponentKind.JOB:
      return jobManifests(path, plan, component);
  }
}

function jobManifests(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  const { schedule, after } = component.job ?? {};
  const job = componentJob(path, plan, component);
  if (after) return jobWithStarter(path, plan, component, job);
  return [schedule ? wrapInCronJob(job, schedule) : withFlavors(path, plan, job)];
}
