import { Application, resolveExecutorCores, sparkPlan } from './components';
import { CHECKPOINT_LOCATION, checkpointFolder, CHECKPOINTS_PATH, DRIVER, EXECUTOR } from './identity';
import { STREAM_OPERATIONS } from './operations';
import { hadoopUri } from './stores';
import { streamMonitoring } from './watching';
import { fix } from '../../core/guarantees/fix';
import { refuse } from '../../core/guarantees/message';
import { storeExample } from '../../core/guarantees/store-example';
import { ComponentKind, Failure, GroupPlan, LossEffect, Takeover, UpdateStrategy, WorkloadPlan } from '../../core/plan';
import { checkPodsProp } from '../../core/props/pod';
import { storeMount } from '../../core/store/store-mounts';
import { StreamProcessorProps } from '../../workloads/stream';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** Platforms that delete the Node object of a machine that is gone. */
const PLATFORMS_DELETING_LOST_NODES = ['aks', 'eks', 'gke'];

/** Refuses props that Spark has no use for. */
export function checkStreamProps(path: string, props: StreamProcessorProps): void {
  if (props.release !== undefined) {
    refuse({
      path,
      what: 'release',
      problem: 'Spark applies each change without a number, and continues from the checkpoint',
      change: 'remove release',
    });
  }
  for (const what of ['upgrade', 'restoreFrom'] as const) {
    if (props[what] === undefined) continue;
    refuse({
      path,
      what,
      problem: 'Spark has no savepoints: a changed program continues from the checkpoint',
      change: `remove ${what}. To start without the old state, write another processorName`,
    });
  }
}

/**
 * Returns the plan of a stream processor. Its driver is the only member of a StatefulSet, which never runs two pods at
 * the same time. Two drivers would write the same checkpoint.
 */
export function streamPlan(request: StreamRequest, application: Application): WorkloadPlan {
  const { path, name, namespaceName, site, state, checkpointSeconds, guarantees } = request;
  if (!state) {
    return refuse({
      path,
      what: 'state',
      problem: 'Structured Streaming keeps its offsets in a checkpoint that must outlive the driver',
      change: `write state: ${storeExample(site.platform)}`,
    });
  }
  const checkpoints = storeMount(state, `${name}-state`, () => CHECKPOINTS_PATH);
  const location = hadoopUri(checkpoints, checkpointFolder(namespaceName, name));
  const executors = Math.ceil(request.parallelism / resolveExecutorCores(path, application.options));
  const plan = sparkPlan(
    {
      ...request,
      pods: checkPodsProp(path, request.pods),
      workName: name,
      executors,
      checkpoints,
      monitoring: streamMonitoring(request),
      settings: { [CHECKPOINT_LOCATION]: location },
      driver: {
        kind: ComponentKind.STATEFUL_SET,
        update: { strategy: UpdateStrategy.ROLLING_UPDATE },
        // Kubernetes deletes the executors with their driver
        ...(request.suspended && { suspended: true }),
        environment: { CHECKPOINT_DIR: location, CHECKPOINT_EVERY_SECONDS: String(checkpointSeconds) },
      },
    },
    application,
  );
  const executorGroup: GroupPlan = {
    name: 'work',
    components: [EXECUTOR],
    copies: executors,
    servesWith: 1,
    takeover: Takeover.NOT_NEEDED,
    lossOfOne: LossEffect.PAUSE,
    holdsState: false,
    progress: { keptOutside: true, everySeconds: checkpointSeconds },
  };
  return { ...plan, guarantees, groups: [driverGroup(request), executorGroup], operations: STREAM_OPERATIONS };
}

/**
 * Returns the driver as a group for the rules, which states whether it is replaced after the declared failure. A pod of
 * a StatefulSet on a lost node is replaced when the Node object is deleted. During the outage of a zone, no platform
 * guarantees that.
 */
function driverGroup({ site, guarantees }: StreamRequest): GroupPlan {
  const isDriverReplaced =
    guarantees.survives === Failure.NONE ||
    (guarantees.survives === Failure.NODE && PLATFORMS_DELETING_LOST_NODES.includes(site.platform));
  return {
    name: DRIVER,
    components: [DRIVER],
    copies: 1,
    servesWith: 1,
    takeover: isDriverReplaced ? Takeover.NOT_NEEDED : Takeover.SAME_POD,
    lossOfOne: LossEffect.PAUSE,
    holdsState: false,
    ...(guarantees.survives === Failure.NODE && {
      moreBy: fix`use a platform that deletes the Node objects of lost machines, so that the driver is replaced`,
    }),
  };
}
