import { Construct } from 'constructs';
import { INTEGRATIONS } from './frameworks';
import { KueueQueueOptions } from './props';
import { warn } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import type { PlannedObject } from '../../core/manifests/write/planned-object';
import { QueuePlan, SitePlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { checkLabels, checkTolerations } from '../../core/props/pod';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { IWorkQueue } from '../../render/operator/work-queue';
import { lostTolerationKeys } from '../../render/queue-flavors';
import { checkQueueName } from '../queues';

/** https://kueue.sigs.k8s.io/docs/reference/labels-and-annotations/ */
const QUEUE_LABEL = 'kueue.x-k8s.io/queue-name';
const PRIORITY_LABEL = 'kueue.x-k8s.io/priority-class';
/**
 * With the value IfNotPresent, Flux only creates an object:
 * https://fluxcd.io/flux/components/kustomize/kustomizations/#controlling-the-apply-behavior-of-resources
 */
const FLUX_APPLY_ANNOTATION = 'kustomize.toolkit.fluxcd.io/ssa';

/**
 * A LocalQueue. A label of the work selects it, and Kueue suspends the work until there is quota for all of its pods.
 */
export class KueueQueue implements IWorkQueue {
  constructor(
    private readonly kueue: IInstalledOperator,
    private readonly frameworks: string[],
    private readonly name: string,
    private readonly options: KueueQueueOptions,
  ) {
    checkQueueName('Kueue.queue', name);
    if (options.priorityClass !== undefined) checkQueueName('Kueue.queue', options.priorityClass);
    for (const { nodeLabels = {}, tolerations = [] } of options.flavors ?? []) {
      checkLabels('Kueue.queue', 'flavors.nodeLabels', nodeLabels);
      checkTolerations('Kueue.queue', 'flavors.tolerations', tolerations);
    }
  }

  public _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan {
    this.kueue._checkUsable(path, namespaceName, site.kubernetesMinor);
    const { flavors, priorityClass } = this.options;
    return {
      name: this.name,
      controller: this.kueue.operatorName,
      startsTogether: true,
      kinds: this.frameworks,
      addedBy: enableFrameworkHints(this.frameworks),
      // webhooks of Kueue suspend the work, and Kueue resumes it: https://kueue.sigs.k8s.io/docs/tasks/run/jobs/; the
      // queue can be stopped, and the work deactivated: https://kueue.sigs.k8s.io/docs/reference/kueue.v1beta1/
      // (LocalQueueSpec.stopPolicy, WorkloadSpec.active)
      heldBackBy: `stopPolicy: Hold in the LocalQueue ${this.name}, or active: false in the Workload that Kueue creates`,
      labels: withoutUndefined({ [QUEUE_LABEL]: this.name, [PRIORITY_LABEL]: priorityClass }),
      // a rejected apply of one object would keep Flux from applying all others
      ...(flavors ? { flavors } : { annotationsIfOverwritten: { [FLUX_APPLY_ANNOTATION]: 'IfNotPresent' } }),
    };
  }

  public _attach(scope: Construct): void {
    const objects = scope.node.children.filter((child): child is PlannedObject => 'renderedAnnotations' in child);
    const { path } = scope.node;
    if (objects.some(({ renderedAnnotations }) => FLUX_APPLY_ANNOTATION in renderedAnnotations)) {
      this.warnOfUnknownFlavors(path);
    }
    const runtime = objects.find(({ kind }) => kind === 'TrainingRuntime');
    if (runtime) this.checkTolerationsKept(path, runtime);
  }

  /**
   * Refuses a TrainJob whose pods would lose tolerations at a restart. Kueue patches a TrainJob with the tolerations
   * of the flavor alone. JobSet keeps the others only until it creates the Jobs again.
   */
  private checkTolerationsKept(path: string, runtime: PlannedObject): void {
    const lost = lostTolerationKeys(this.options.flavors ?? [], runtime.content());
    if (lost.length === 0) return;
    refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, 'queue: tolerations', {
      path,
      what: 'queue',
      problem: `the tolerations of a ResourceFlavor replace those of a TrainJob, so its pods no longer tolerate ${lost.join(', ')} after a restart`,
      change: "add the job's tolerations to the ResourceFlavor and to flavors, or use a JobSetController",
    });
  }

  private warnOfUnknownFlavors(path: string): void {
    warn('kueue/unknown-flavors', {
      path,
      what: 'queue',
      problem:
        'if a ResourceFlavor adds node labels or tolerations to those of the pods, a second apply with kubectl or Argo CD fails. Flux only creates the job, and does not check its health',
      change: `write queue('${this.name}', { flavors: [{ nodeLabels, tolerations }] }) with the flavors of the ClusterQueue, or flavors: [] if they have neither`,
    });
  }
}

/** Returns, for each framework that is not enabled, the code that enables it beside the current ones. */
function enableFrameworkHints(frameworks: string[]): Record<string, string> {
  const disabled = INTEGRATIONS.map(({ name }) => name).filter((name) => !frameworks.includes(name));
  return Object.fromEntries(
    disabled.map((name) => [name, `frameworks: [${[...frameworks, name].map((each) => `'${each}'`).join(', ')}]`]),
  );
}
