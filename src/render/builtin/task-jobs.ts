import { JsonPatch } from 'cdk8s';
import { leavingMark } from './change-marks';
import { contentHash } from './content-hash';
import { cronJob } from './cron-job';
import { egressPolicy, ownPods, taskConnections } from './egress/policy';
import { metadata } from './manifest';
import { checkTaskName, currentName, partName, TASK_HASH_LENGTH } from './names';
import { closedPolicy } from './network-policy';
import { RenderedObjects } from './rendered-objects';
import { policyRule, role } from './role';
import { serviceAccount } from './service-account';
import { sharedTask } from './shared-job';
import { exclusiveTasks, identityOf, isPermitted, taskData, taskJobSpec } from './task';
import { listConfigMaps } from './task-lists';
import { whileSame } from './while-same';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { lazy } from '../../core/manifests/write/lazy';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { TaskPlan, TaskWhen, WorkloadPlan } from '../../core/plan';

/** Renders the tasks of a plan as Jobs and CronJobs, with their ServiceAccounts, permissions and scripts. */
export class TaskJobs {
  /** The tasks of each Job. */
  private readonly tasks: (() => TaskPlan)[] = [];
  private readonly sharedJobs = new Map<
    string,
    { readonly tasks: (() => TaskPlan)[]; readonly object: PlannedObject }
  >();
  private readonly withEgress = new Set<string>();

  /** `members`: the labels of the pods that tasks connect to. */
  constructor(
    private readonly path: string,
    private readonly plan: WorkloadPlan,
    private readonly rendered: RenderedObjects,
    private readonly members = [ownPods(plan)],
  ) {}

  /** The task of each Job, including later declarations. */
  public get all(): TaskPlan[] {
    return this.tasks.map((task) => task());
  }

  /**
   * Adds a one-shot task. `produce` is called again at synthesis, so that it includes later declarations. The schedule and
   * the permissions of the task must be the same both times.
   */
  public addTask(name: string, produce: () => TaskPlan): PlannedObject {
    const { job, exclusive } = produce();
    if (job === undefined) return this.addJob(name, [produce], ([task]) => task);
    checkTaskName(this.path, this.plan, name, false);
    let shared = this.sharedJobs.get(job);
    if (shared === undefined) {
      const tasks = [produce];
      shared = { tasks, object: this.addJob(job, tasks, (parts) => sharedTask(this.path, this.plan, job, parts)) };
      this.sharedJobs.set(job, shared);
    } else {
      shared.tasks.push(produce);
      if (exclusive) this.addCurrent(name, shared.object);
    }
    this.rendered.alias(partName(this.plan, name), shared.object);
    return shared.object;
  }

  /** A Job can't be changed, so its name ends with a hash of everything that it does. `combined` makes one task of its `tasks`. */
  private addJob(name: string, tasks: (() => TaskPlan)[], combined: (parts: TaskPlan[]) => TaskPlan): PlannedObject {
    const produce = () => tasks.map((task) => task());
    const first = combined(produce());
    const scheduled = first.when === TaskWhen.SCHEDULE;
    const taskOf = whileSame((parts: TaskPlan[]) => this.checkedTask(name, first, combined(parts)));
    const content = () => taskOf(produce());
    checkTaskName(this.path, this.plan, name, scheduled);
    this.checkTaskIsNew(name);
    this.checkTaskRights(first);
    this.tasks.push(content);
    const plain = partName(this.plan, name);

    let job: PlannedObject | undefined;
    const nameOf = whileSame(([parts, patches]: [TaskPlan[], JsonPatch[]]) => {
      const task = taskOf(parts);
      return `${plain}-${contentHash([taskJobSpec(this.path, this.plan, task, ''), task.schedule, task.files, patches], TASK_HASH_LENGTH)}`;
    });
    const hashed = () => nameOf([produce(), job?.appliedPatches ?? []]);
    const { commonFiles } = this.plan;
    const scripts = () => (commonFiles === undefined ? hashed() : partName(this.plan, commonFiles));
    const jobSpec = lazy(() => taskJobSpec(this.path, this.plan, content(), scripts()));

    if (identityOf(this.plan, first) === name) this.rendered.add(serviceAccount(this.plan, name, first.identity));
    if (isPermitted(first)) {
      const rules = lazy(() => content().permissions!.map(policyRule));
      for (const manifest of role(this.plan, name, plain, rules)) this.rendered.add(manifest);
    }
    if (first.closed) this.rendered.add(closedPolicy(this.plan, name));
    this.addEgress(name);
    // A run must always find the scripts that it was created with, also after a retry.
    if (first.files.length > 0 && commonFiles === undefined) {
      this.rendered.add(
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: metadata(this.plan, plain, name),
          immutable: true,
          data: lazy(() => taskData(this.path, content())),
        } satisfies k8s.ConfigMap,
        hashed,
      );
    }
    if (first.listVariables) this.rendered.addAtSynthesis(() => listConfigMaps(this.plan, content()));
    for (const task of exclusiveTasks(first)) {
      this.addCurrent(task, {
        get name() {
          return hashed();
        },
      });
    }
    if (scheduled) {
      job = this.rendered.add(
        cronJob(
          this.plan,
          name,
          lazy(() => content().schedule!),
          jobSpec,
          first,
        ),
      );
    } else {
      job = this.rendered.add(
        {
          apiVersion: 'batch/v1',
          kind: 'Job',
          metadata: metadata(this.plan, plain, name, leavingMark(first)),
          spec: jobSpec,
        } satisfies k8s.Job,
        hashed,
      );
    }
    return job;
  }

  /** A scheduled task and a one-shot task of the same name share their policy. */
  private addEgress(name: string): void {
    if (this.withEgress.has(name)) return;
    this.withEgress.add(name);
    const connections = () =>
      taskConnections(
        this.plan,
        this.all.filter((task) => task.name === name),
        this.members,
      );
    for (const manifest of egressPolicy(this.plan, connections)) this.rendered.add(manifest);
  }

  /** Renders the ConfigMap with the name of the newest Job of an exclusive task. Older Jobs read it and exit. */
  private addCurrent(task: string, job: { readonly name: string }): void {
    const name = currentName(this.plan, task);
    this.rendered.add({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: metadata(this.plan, name, task),
      data: lazy(() => ({ name: job.name })),
    } satisfies k8s.ConfigMap);
  }

  private checkTaskIsNew(name: string): void {
    if (!this.plan.components.some((component) => component.name === name)) return;
    refuse({
      path: this.path,
      what: `name of task ${name}`,
      got: 'the name of a component',
      expected: 'a different name, because Services and policies would treat its pods as members',
      change: 'rename it',
    });
  }

  private checkTaskRights({ name, permissions = [] }: TaskPlan): void {
    if (!permissions.some(({ clusterWide, namespaces }) => clusterWide || namespaces)) return;
    refuse({
      path: this.path,
      what: `permissions of task ${name}`,
      got: 'a permission outside of the namespace',
      expected: "permissions in the workload's namespace",
      change: 'move the permission to a component, or remove clusterWide and namespaces',
    });
  }

  private checkedTask(name: string, first: TaskPlan, task: TaskPlan): TaskPlan {
    const shape = ({ when, permissions, files, exclusive }: TaskPlan) =>
      `${when}${exclusive ? ', exclusive' : ''}, ${permissions?.length ? 'with' : 'without'} RBAC permissions, ${files.length ? 'with' : 'without'} files`;
    if (task.name !== name || shape(task) !== shape(first)) {
      refuse({
        path: this.path,
        what: `task ${name}`,
        got: `${task.name}: ${shape(task)}`,
        expected: `${name}: ${shape(first)}, as at the time when it was added`,
        change: 'add a separate task',
      });
    }
    return task;
  }
}
