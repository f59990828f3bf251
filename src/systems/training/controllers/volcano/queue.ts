import { QueuePlan, SitePlan } from '../../../../core/plan';
import { checkOperatorUsable } from '../../../../operators/custom-resources/custom-renderer';
import { checkQueueName, SPARK_QUEUE_KIND, VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { IWorkQueue } from '../../../../render/operator/work-queue';
import { PYTORCH_JOB, TF_JOB, VOLCANO_JOB } from '../abilities';

/** A queue of Volcano. Built-in Jobs can't use it, because Volcano counts only pods that belong to a PodGroup. */
export class VolcanoQueue implements IWorkQueue {
  constructor(
    private readonly volcano: IInstalledOperator,
    private readonly name: string,
  ) {
    checkQueueName('Volcano.queue', name);
  }

  public _queue(path: string, namespaceName: string, site: SitePlan): QueuePlan {
    checkOperatorUsable(this.volcano, path, namespaceName, site);
    return {
      name: this.name,
      controller: this.volcano.operatorName,
      startsTogether: true,
      kinds: [...[VOLCANO_JOB, TF_JOB, PYTORCH_JOB].map(({ queueKind }) => queueKind), SPARK_QUEUE_KIND],
      schedulerName: VOLCANO_SCHEDULER,
    };
  }

  public _attach(): void {}
}
