import { INTEGRATIONS } from './frameworks';
import { QueuePlan, SitePlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { IWorkQueue } from '../../render/operator/work-queue';
import { checkSees } from '../custom-resources/custom-renderer';
import { checkedQueue } from '../queues';

/** https://kueue.sigs.k8s.io/docs/reference/labels-and-annotations/ */
const QUEUE = 'kueue.x-k8s.io/queue-name';
const PRIORITY = 'kueue.x-k8s.io/priority-class';

/** A LocalQueue. A label of the work selects it, and Kueue suspends the work until there is quota for all of its pods. */
export class KueueQueue implements IWorkQueue {
  constructor(
    private readonly kueue: IInstalledOperator,
    private readonly frameworks: string[],
    private readonly name: string,
    private readonly priorityClass?: string,
  ) {
    checkedQueue('Kueue.queue', name);
    if (priorityClass !== undefined) checkedQueue('Kueue.queue', priorityClass);
  }

  public _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan {
    checkSees(this.kueue, path, namespaceName, site);
    return {
      name: this.name,
      keptBy: this.kueue.operatorName,
      startsTogether: true,
      kinds: this.frameworks,
      addedBy: toldOf(this.frameworks),
      // webhooks of Kueue suspend the work, and Kueue resumes it: https://kueue.sigs.k8s.io/docs/tasks/run/jobs/; the queue can be stopped, and the
      // work deactivated: https://kueue.sigs.k8s.io/docs/reference/kueue.v1beta1/ (LocalQueueSpec.stopPolicy, WorkloadSpec.active)
      heldBackBy: `stopPolicy: Hold in the LocalQueue ${this.name}, or active: false in the Workload that Kueue creates`,
      labels: withoutUndefined({ [QUEUE]: this.name, [PRIORITY]: this.priorityClass }),
    };
  }

  public _attach(): void {}
}

/** Returns how to declare the current frameworks plus one more. */
function toldOf(frameworks: string[]): Record<string, string> {
  const others = INTEGRATIONS.map(({ name }) => name).filter((name) => !frameworks.includes(name));
  return Object.fromEntries(
    others.map((name) => [name, `frameworks: [${[...frameworks, name].map((each) => `'${each}'`).join(', ')}]`]),
  );
}
