import { TrainingRequest } from './framework';
import { refuse } from '../../core/guarantees/message';
import {
  Audience,
  ComponentKind,
  SuccessPolicy,
  LossEffect,
  RanksPlan,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../core/plan';

/** The values that a framework adds to a request. */
interface Gang {
  /** The framework's name in lower case. */
  readonly system: string;
  /** The name of the component. */
  readonly component: string;
  /** The port at which the pods connect to each other. */
  readonly port: number;
  /** How the pods find each other and divide the work. */
  readonly ranks: RanksPlan;
  /** When it is done. */
  readonly successPolicy: SuccessPolicy;
  /** Variables that get the value of another one, unless they have a value. */
  readonly copiedVariables?: Record<string, string>;
}

/** The exit code of a process that was stopped by SIGTERM: 128 + 15. */
const EXIT_SIGTERM = 143;

/**
 * Returns the plan of pods that work together. Each pod has an index and a stable name. An elastic job continues with
 * some of its pods, others need all.
 */
export function gangPlan(request: TrainingRequest, gang: Gang): WorkloadPlan {
  const { path, image, maxRestarts, deadlineSeconds, fatalExitCodes, suspended, progress, gangScheduler, ...rest } =
    request;
  const {
    command,
    user,
    resources,
    environment,
    secretVariables,
    volumes,
    shared,
    interruptible,
    pods,
    termination,
    identity,
    ...more
  } = rest;
  const {
    podsWithoutDevices: _,
    slice,
    oneTemplate: __,
    args: ___,
    startSeconds,
    temporaryBytes,
    secrets,
    stores,
    shell = true,
    ...workload
  } = more;
  const { component: name } = gang;
  const { elastic, roles } = gang.ranks;
  if (!shell && request.oneTemplate && roles.length > 1) {
    refuse({
      path,
      what: 'shell',
      got: 'false for a Kubernetes Job with several roles',
      expected: 'an image with a shell, because a script sets the variables of each role',
      change: 'add sh to the image and remove shell, or write operator: JobSetController.existing({ ... })',
    });
  }
  const ranks: RanksPlan = {
    ...(elastic && { startPods: elastic.minReplicas }),
    ...gang.ranks,
    ...(shell && { startSeconds }),
  };
  const replicas = ranks.roles.reduce((sum, role) => sum + role.replicas, 0);
  const workers = ranks.roles.filter((role) => !role.resources).reduce((sum, role) => sum + role.replicas, 0);
  if (slice && workers !== slice.workers) {
    refuse({
      path,
      what: 'accelerators.topology',
      got: `${slice.topology}, a slice for ${slice.workers} workers, in a job with ${workers}`,
      expected: `${slice.workers} workers, because a slice does not start before each of its machines has one`,
      change: `write ${slice.workers} workers, or another topology`,
    });
  }
  return {
    ...workload,
    system: gang.system,
    version: image,
    components: [
      {
        name,
        kind: ComponentKind.JOB,
        replicas,
        image,
        command,
        runAsUser: user,
        resources,
        ports: [{ name: ranks.port, containerPort: gang.port, audience: Audience.PEERS, peers: [name] }],
        // collective operations choose their ports while they run
        anyPortPeers: [name],
        environment,
        ...(!shell && { withoutShell: true }),
        ...(shell && gang.copiedVariables && { copiedVariables: gang.copiedVariables }),
        ranks,
        secretVariables,
        secrets,
        volumes,
        temporaryBytes,
        shared,
        identity,
        stores,
        interruptible,
        termination,
        update: { strategy: UpdateStrategy.REPLACE },
        job: {
          successPolicy: gang.successPolicy,
          // Kubernetes counts failed pods, and if one pod is lost, all of them fail
          backoffLimit: maxRestarts * replicas,
          activeDeadlineSeconds: deadlineSeconds,
          fatalExitCodes,
          uncountedExitCodes: [EXIT_SIGTERM],
          zeroWhenStopped: shell,
          suspended,
        },
        pod: pods,
      },
    ],
    groups: [
      {
        name: 'gang',
        components: [name],
        copies: replicas,
        servesWith: ranks.elastic?.minReplicas ?? replicas,
        takeover: Takeover.NOT_NEEDED,
        lossOfOne: LossEffect.START_OVER,
        holdsState: false,
        progress,
        maxRestarts,
        gangScheduler,
      },
    ],
    // Each eviction interrupts all pods. A PDB would spread the evictions over time, so the work would be
    // interrupted once for each node.
    pdbs: [],
    endpoints: [],
    certificates: [],
    tasks: [],
    conflicts: [],
  };
}
