import { QueuePlan, SitePlan } from '../../../../core/plan';
import { checkSees } from '../../../../operators/custom-resources/custom-renderer';
import { checkedQueue, SPARK_WORK, VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { IWorkQueue } from '../../../../render/operator/work-queue';
import { PYTORCH_JOB, TF_JOB, VOLCANO_JOB } from '../abilities';

/** A queue of Volcano. Built-in Jobs can't use it, because Volcano counts only pods that belong to a PodGroup. */
export class VolcanoQueue implements IWorkQueue {
  constructor(
    private readonly volcano: IInstalledOperator,
    private readonly name: string,
  ) {
    checkedQueue('Volcano.queue', name);
  }

  public _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan {
    checkSees(this.volcano, path, namespaceName, site);
    return {
      name: this.name,
      keptBy: this.volcano.operatorName,
      startsTogether: true,
      kinds: [...[VOLCANO_JOB, TF_JOB, PYTORCH_JOB].map(({ work }) => work), SPARK_WORK],
      scheduler: VOLCANO_SCHEDULER,
    };
  }

  public _attach(): void {}
}
