import { JsonPatch } from 'cdk8s';
import { memoizeLast } from './memoize-last';
import { combineTasks } from './shared-job';
import { exclusiveTasks, serviceAccountOwner, taskHasPermissions, taskConfigMapData, taskJobSpec } from './task';
import { listConfigMaps } from './task-lists';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { lazy } from '../../../core/manifests/write/lazy';
import { PlannedObject } from '../../../core/manifests/write/planned-object';
import { cachedWhileReading } from '../../../core/manifests/write/read-cache';
import { TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { createdConfigMapsAnnotation } from '../annotations/change-hints';
import { contentHash } from '../content-hash';
import { cronJob } from '../jobs/cron-job';
import { objectMetadata } from '../manifest';
import { checkTaskName, currentJobConfigMapName, partName, TASK_HASH_LENGTH } from '../names';
import { egressPolicy, workloadPodLabels, taskEgressSource } from '../networking/egress/policy';
import { denyIngressPolicy } from '../networking/network-policy';
import { policyRule, roleAndBinding } from '../rbac/role';
import { serviceAccount } from '../rbac/service-account';
import { RenderedObjects } from '../rendered-objects';

/** Renders the tasks of a plan as Jobs and CronJobs, with their ServiceAccounts, permissions and scripts. */
export class TaskJobs {
  /** The tasks of each Job. */
  private readonly tasks: (() => TaskPlan)[] = [];
  private readonly sharedJobs = new Map<
    string,
    { readonly tasks: (() => TaskPlan)[]; readonly object: PlannedObject }
  >();
  /** The first task of each name. A scheduled task and a one-shot task of the same name share what is identical. */
  private readonly firstOfName = new Map<string, { readonly task: TaskPlan; readonly hashedName: () => string }>();

  /** `memberLabels`: the labels of the pods that tasks connect to. */
  constructor(
    private readonly path: string,
    private readonly plan: WorkloadPlan,
    private readonly rendered: RenderedObjects,
    private readonly memberLabels = [workloadPodLabels(plan)],
  ) {}

  /** The task of each Job, including later declarations. */
  public get all(): TaskPlan[] {
    return this.tasks.map((task) => task());
  }

  /**
   * Adds a one-shot task. `produce` is called again at synthesis, so that it includes later declarations. The schedule
   * and the permissions of the task must be the same both times.
   */
  public addTask(name: string, produce: () => TaskPlan): PlannedObject {
    const { job, exclusive } = produce();
    if (job === undefined) return this.addJob(name, [produce], ([task]) => task);
    checkTaskName(this.path, this.plan, name, false);
    let shared = this.sharedJobs.get(job);
    if (shared === undefined) {
      const tasks = [produce];
      shared = { tasks, object: this.addJob(job, tasks, (parts) => combineTasks(this.plan, job, parts)) };
      this.sharedJobs.set(job, shared);
    } else {
      shared.tasks.push(produce);
      if (exclusive) this.addCurrentJobConfigMap(name, shared.object);
    }
    return shared.object;
  }

  /**
   * Adds a Job or CronJob with the objects that it needs. A Job can't be changed, so its name ends with a hash of
   * everything that it does. `combine` makes one task of its `tasks`.
   */
  private addJob(name: string, tasks: (() => TaskPlan)[], combine: (parts: TaskPlan[]) => TaskPlan): PlannedObject {
    const produce = () => tasks.map((task) => task());
    const initialTask = combine(produce());
    const scheduled = initialTask.kind === TaskKind.CRON_JOB;
    const combineCached = memoizeLast(combine);
    const currentTask = cachedWhileReading(() => combineCached(produce()));
    checkTaskName(this.path, this.plan, name, scheduled);
    this.checkNotComponentName(name);
    this.tasks.push(currentTask);
    const baseName = partName(this.plan, name);

    let job: PlannedObject | undefined;
    const nameCached = memoizeLast(([parts, patches]: [TaskPlan[], JsonPatch[]]) => {
      const task = combineCached(parts);
      return `${baseName}-${contentHash([taskJobSpec(this.path, this.plan, task, ''), task.schedule, task.files, patches], TASK_HASH_LENGTH)}`;
    });
    const hashedName = cachedWhileReading(() => nameCached([produce(), job?.appliedPatches ?? []]));
    const { commonFiles } = this.plan;
    const first = this.firstOfName.get(name);
    const shares = (field: keyof TaskPlan) => first !== undefined && first.task[field] === initialTask[field];
    const scriptsName = shares('files') ? first!.hashedName : hashedName;
    const scriptsConfigMapName = () => (commonFiles === undefined ? scriptsName() : partName(this.plan, commonFiles));
    const jobSpec = lazy(() => taskJobSpec(this.path, this.plan, currentTask(), scriptsConfigMapName()));

    if (serviceAccountOwner(this.plan, initialTask) === name) {
      this.rendered.add(serviceAccount(this.plan, name, initialTask.identity));
    }
    if (taskHasPermissions(initialTask) && !shares('permissions')) {
      const rules = lazy(() => currentTask().permissions!.map(policyRule));
      for (const manifest of roleAndBinding(this.plan, name, baseName, rules)) this.rendered.add(manifest);
    }
    if (initialTask.deniesIngress && !shares('deniesIngress')) this.rendered.add(denyIngressPolicy(this.plan, name));
    if (!first) {
      this.firstOfName.set(name, { task: initialTask, hashedName });
      this.addEgress(name);
    }
    // A run must always find the scripts that it was created with, also after a retry.
    if (initialTask.files.length > 0 && commonFiles === undefined && !shares('files')) {
      this.rendered.add(
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: objectMetadata(this.plan, baseName, name),
          immutable: true,
          data: lazy(() => taskConfigMapData(this.path, currentTask())),
        } satisfies k8s.ConfigMap,
        hashedName,
      );
    }
    if (initialTask.listVariables) this.rendered.addAtSynthesis(() => listConfigMaps(this.plan, currentTask()));
    for (const task of exclusiveTasks(initialTask)) {
      this.addCurrentJobConfigMap(task, {
        get name() {
          return hashedName();
        },
      });
    }
    if (scheduled) {
      job = this.rendered.add(
        cronJob(
          this.plan,
          name,
          lazy(() => currentTask().schedule!),
          jobSpec,
          initialTask,
        ),
      );
    } else {
      job = this.rendered.add(
        {
          apiVersion: 'batch/v1',
          kind: 'Job',
          metadata: objectMetadata(this.plan, baseName, name, createdConfigMapsAnnotation(initialTask)),
          spec: jobSpec,
        } satisfies k8s.Job,
        hashedName,
      );
    }
    return job;
  }

  /** Adds the egress policy of the tasks with a name. */
  private addEgress(name: string): void {
    const connections = () =>
      taskEgressSource(
        this.plan,
        this.all.filter((task) => task.name === name),
        this.memberLabels,
      );
    for (const manifest of egressPolicy(this.plan, connections)) this.rendered.add(manifest);
  }

  /** Renders the ConfigMap with the name of the newest Job of an exclusive task. Older Jobs read it and exit. */
  private addCurrentJobConfigMap(task: string, job: { readonly name: string }): void {
    const name = currentJobConfigMapName(this.plan, task);
    this.rendered.add({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: objectMetadata(this.plan, name, task),
      data: lazy(() => ({ name: job.name })),
    } satisfies k8s.ConfigMap);
  }

  private checkNotComponentName(name: string): void {
    if (!this.plan.components.some((component) => component.name === name)) return;
    refuse({
      path: this.path,
      what: `name of task ${name}`,
      got: 'the name of a component',
      expected: 'a different name, because Services and policies would treat its pods as members',
      change: 'rename it',
    });
  }
}
