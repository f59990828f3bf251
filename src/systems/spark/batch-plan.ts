import { Application, sparkPlan } from './components';
import { EXIT_FILES_LOST } from './driver-checks';
import { DRIVER, EXECUTOR } from './identity';
import { BATCH_OPERATIONS } from './operations';
import { checkRunnerFeatures } from './runner-features';
import { batchMonitoring } from './watching';
import { refuse } from '../../core/guarantees/message';
import {
  ComponentKind,
  SuccessPolicy,
  Failure,
  LossEffect,
  PodField,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../core/plan';
import { DO_NOT_DISRUPT } from '../../core/props/nodes';
import { withNativeSidecars } from '../../core/props/pod-spec';
import { BatchRequest } from '../../workloads/batch/batch-application';

/** An eviction costs the whole attempt, so neither Karpenter nor the cluster autoscaler removes the driver's node. */
const DRIVER_ANNOTATIONS = { ...DO_NOT_DISRUPT, 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' };
const NEW_RUN_REMEDY = 'write a new name in run, which runs the changed job from its beginning';

/** Returns the plan of a batch job. Its driver runs to completion. */
export function batchPlan(request: BatchRequest, application: Application): WorkloadPlan {
  const { path, workName, schedule, after, attempts, deadlineSeconds, suspended, queue } = request;
  const pods = request.pods && withNativeSidecars(request.pods);
  checkRunnerFeatures(request);
  if (pods?.sidecars?.length) {
    refuse({
      path,
      what: 'pods.sidecars',
      problem: "a sidecar would keep the driver's pod running after the program has ended",
      change:
        "give it restartPolicy: 'Always', so that it ends with the driver, and the platform a kubernetesVersion of 1.29 or later, or move it to executorPods of the application",
    });
  }
  const plan = sparkPlan(
    {
      ...request,
      pods,
      monitoring: batchMonitoring(request),
      driver: {
        kind: ComponentKind.JOB,
        update: { strategy: UpdateStrategy.REPLACE, ...(!schedule && { asks: NEW_RUN_REMEDY }) },
        job: {
          successPolicy: SuccessPolicy.ANY,
          fatalExitCodes: [EXIT_FILES_LOST],
          backoffLimit: attempts,
          activeDeadlineSeconds: deadlineSeconds,
          suspended,
          schedule,
          after,
        },
        fieldRefs: { RUN_ID: PodField.JOB_NAME },
        pod: { ...pods, annotations: { ...DRIVER_ANNOTATIONS, ...pods?.annotations } },
      },
    },
    application,
  );
  const group = { servesWith: 1, takeover: Takeover.NOT_NEEDED, holdsState: false };
  return {
    ...plan,
    workName,
    queue,
    // A lost driver interrupts the work. It continues after the failure, not during it.
    guarantees: { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false },
    groups: [
      {
        ...group,
        name: DRIVER,
        components: [DRIVER],
        copies: 1,
        lossOfOne: LossEffect.START_OVER,
        maxRestarts: attempts,
      },
      {
        ...group,
        name: 'work',
        components: [EXECUTOR],
        copies: request.maxExecutors ?? request.executors,
        lossOfOne: LossEffect.NOTHING,
      },
    ],
    operations: BATCH_OPERATIONS,
  };
}
