import { Duration, Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { IConstruct } from 'constructs';
import { Accelerator } from './accelerator';
import { Checkpoints } from './checkpoints';
import { DataSet } from './data-set';
import { ITrainingFramework } from './framework';
import { Network } from './network';
import { RunFolder } from './store-locations';
import { Sweep } from './sweep';
import { Risk } from '../../core/guarantees/risk';
import { Metrics } from '../../core/metrics/metrics';
import { PodOptions } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { DecisionOptions } from '../../core/props/decision';
import { IStore } from '../../core/store';
import { AwaitedJob } from '../../render/after';
import { ITrainingController } from '../../render/operator/installed-operator';
import { IWorkQueue } from '../../render/operator/work-queue';
import { TrainingFiles } from '../files/training-files';

/** A `TrainingJob` that another one can wait for. */
export interface ITrainingJob extends IConstruct {
  /**
   * `awaited`: the job in its `after`, the job in that one's `after`, and so on.
   * @internal
   */
  readonly _run: AwaitedJob & { readonly checkpoints?: RunFolder; readonly awaited: IConstruct[] };
}

/**
 * Properties of a `TrainingJob`.
 */
export interface TrainingJobProps {
  /**
   * The name of this run, `r7`: lower-case letters, digits and hyphens. It is the last part of the job's name, so each
   * run is a separate job. The API server rejects changes of a job, so a change of the image, the files, the command or
   * the number of workers needs a new run.
   */
  readonly run: string;
  /**
   * An earlier run, `r1`, from which this one takes over the folder of the checkpoints, so that more memory or a mended
   * script keeps the progress. Later runs keep that name. The pods wait until those of the former run have ended,
   * and keep a copy of its folder. Not with `schedule`.
   * @default - the run starts with an empty folder
   */
  readonly continues?: string;
  /**
   * How its processes work together: `PyTorch.distributed({ nodes: 4 })`, `Jax.distributed(...)`,
   * `TensorFlow.multiWorker(...)`, or a custom framework.
   * @default - one pod with a single process, which has all accelerators of the pod and no variables for distributed
   * training
   */
  readonly framework?: ITrainingFramework;
  /**
   * The image with the framework, a shell (`sh`), and the trainer unless it is in `files`. The file system is
   * read-only, except for `/tmp`, `/dev/shm`, the cache, the output, the checkpoints and the volumes of `pods`. Caches
   * must be in one of these folders, so `HOME` is `/tmp` and `USER` is `trainer`, unless `pods.environment` sets them.
   */
  readonly image: string;
  /**
   * Code and configuration that are not in the image: `[TrainingFiles.fromDirectory('trainer')]`. Each pod gets a copy
   * in `/tmp/workdir`, which becomes the working directory. What a successful trainer has written there is copied to
   * the subfolder `workdir` of the output or the checkpoints; without either, the run fails. The image needs `find`.
   * Without `command` or a shell, the folder is read-only. The files are in an immutable ConfigMap, so they can have
   * 1 MiB together, and a change needs a new `run`, also with `schedule`, in each job that has the changed file.
   * @default - none: the working directory is that of the image
   */
  readonly files?: TrainingFiles[];
  /**
   * A shell script that each pod runs before `command`, in the same container and working directory:
   * `'pip install -r requirements.txt'`. Its first failing statement fails the pod. Its variables don't reach the
   * command, but `$HOME/.local/bin` is on the `PATH`. Its time does not count towards `stalledAfter`.
   * @default - none
   */
  readonly setup?: string;
  /**
   * The command and its arguments, which replace the entry point of the image. All pods have the same:
   * `['python', 'train.py']`, for PyTorch `['torchrun', 'train.py']`. `$(NAME)` stands for the value of that variable.
   * @default - the entry point of the image, with `args`
   */
  readonly command?: string[];
  /**
   * The arguments that follow `command`: `['--output_dir=$(CHECKPOINT_DIR)']`.
   *
   * Without `command`, they go to the entry point of the image, and an empty list keeps the arguments of the image. No
   * script of the library runs before the entry point, so a trainer that exits with 0 after SIGTERM counts as complete,
   * and `stalledAfter`, `startDeadline`, parameters of a sweep, and several roles without an operator need `command`.
   * @default - none: the job has a `command`
   */
  readonly args?: string[];
  /**
   * Whether the image contains `sh`. Without it, the command starts directly: `startDeadline` is refused,
   * `NODE_RANK` is not set, and a trainer that exits with 0 after SIGTERM counts as complete.
   * @default true
   */
  readonly shell?: boolean;
  /**
   * The resources of one worker. Memory is required, and a single value is both request and limit. CPU is only limited
   * if `cpu.limit` is set. `ephemeralStorage` is the size of `/tmp`, and is reserved on the disk of the node.
   */
  readonly resources: ContainerResources;
  /**
   * The accelerators of the workers, such as GPUs.
   * @default - none: the workers compute on CPUs
   */
  readonly accelerators?: Accelerator;
  /**
   * The network between the workers: `Network.efa({ ... })`, `Network.gpuDirect({ ... })`, `Network.rdma({ ... })` or
   * `Network.tcp()`.
   * @default - TCP, with a warning if several workers have GPUs
   */
  readonly network?: Network;
  /**
   * Runs the job once for each trial of a sweep, as one Job. The framework must have one node. Needs Kubernetes 1.29,
   * and no `operator`.
   * @default - one training
   */
  readonly sweep?: Sweep;
  /**
   * A job in the same namespace that must succeed first; of a sweep, all trials must end and one must succeed. Until
   * then, this job holds no node and no quota. The variable `AFTER_CHECKPOINT_DIR` contains the location of that job's
   * checkpoints. Not with `schedule` or `operator`. The manifests hold this job as the template of a suspended
   * CronJob.
   * @default - the job starts immediately
   */
  readonly after?: ITrainingJob;
  /**
   * The image that waits for `after` and `continues`, and opens object stores. It needs bash, and a wget that verifies
   * certificates. With `shell: false`, it also copies `files`.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
  /**
   * The image from which the pods copy rclone, if the job writes to an object store or has a `localCopy`.
   * @default - docker.io/rclone/rclone:1.76.0
   */
  readonly rcloneImage?: string;
  /**
   * Registry, with an optional path, that replaces the one of the default `scriptImage` and `rcloneImage`:
   * `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise docker.io
   */
  readonly imageRegistry?: string;
  /**
   * Repeats the job on a cron schedule: `'0 3 * * *'`. Each start has its own folder for checkpoints, named after the
   * variable `RUN_ID`. A start waits for the previous one, and is skipped after `startDeadline`, except with `@every`.
   * Changes apply to the next start without another `run`, except those of `files`. Needs `deadline`, and no
   * `operator`.
   * @default - the job runs once
   */
  readonly schedule?: string;
  /**
   * The time zone of `schedule`: `Europe/Berlin`.
   * @default 'Etc/UTC'
   */
  readonly timeZone?: string;
  /**
   * Scrapes the trainer's metrics at the port `METRICS_PORT`, and adds alerts and optionally a dashboard:
   * `Metrics.ofSystem()`. The trainer serves the gauges `training_step`, `training_loss` and
   * `training_checkpoint_step`.
   * @default - no metrics and no alerts
   */
  readonly metrics?: Metrics;
  /**
   * The size limit of `/dev/shm`, through which the processes of a pod exchange data. It is in memory and counts
   * against the memory limit of the pod.
   * @default - only the memory limit of the pod
   */
  readonly sharedMemory?: Size;
  /**
   * The size limit of `/tmp`. A pod that writes more is evicted, which counts as a failure. A size above 50 GiB is
   * also reserved on the node. Not with `resources.ephemeralStorage`, which reserves any size.
   * @default - `resources.ephemeralStorage`, otherwise 50 GiB; on GKE Autopilot without accelerators 9 GiB
   */
  readonly temporaryStorage?: Size;
  /**
   * A shared volume for caches, such as downloaded models. It outlives the pods and the runs. The variable
   * `XDG_CACHE_HOME` contains its path: `/cache`, or the `mountAt` of the volume.
   * @default - none: caches are in `/tmp` and are lost with each pod
   */
  readonly cache?: IStore;
  /**
   * The store for checkpoints, and how often they are written.
   * @default - none: a failure loses all progress. This is a risk that must be accepted (`Rule.CHECKPOINT_DURABLE`),
   * except for one pod without accelerators, and in a job without `framework` that has `output`
   */
  readonly checkpoints?: Checkpoints;
  /**
   * The store for the results, such as prepared data, scores or the final model. The variable `OUTPUT_DIR` contains the
   * location of this run's folder there, which the program creates. Other jobs read it with `outputAs()`. A new PVC is
   * named `<job>-output`, and all runs share it.
   * @default - none
   */
  readonly output?: IStore;
  /**
   * Data that the job reads.
   * @default - no declared data
   */
  readonly data?: DataSet[];
  /**
   * Whether the trainer gets local folders instead of the addresses of object stores. Each pod downloads its data and
   * the checkpoints to `/tmp` before it starts. It uploads new checkpoints while it trains, and the output when it has
   * succeeded. Entries of `data` and the options of `checkpoints` can override it. Uploads need `command`, and `find`
   * in the image.
   * @default false
   */
  readonly localCopy?: boolean;
  /**
   * How often the job may restart from its last checkpoint before it counts as failed: 0 or more. If pods need each
   * other, the failure of one restarts all of them, and counts as one attempt.
   * @default 3
   */
  readonly attempts?: number;
  /**
   * How often the job, or each trial of a sweep, may restart because nodes are removed. To limit orderly reclaims too,
   * write `countEvictions: true`. Kubernetes counts failed pods without their reason, so the limit for all failures is
   * the sum of this and `attempts`.
   * @default - 20 with `spot`, unless `attempts` is 0 or the job is a sweep; otherwise 0
   */
  readonly interruptions?: number;
  /**
   * Whether pods count that are evicted or exit with 143, as after an orderly reclaim or drain. Then `attempts` and
   * `interruptions` limit all restarts; a job whose other pods continue, such as an elastic one, allows that number for
   * each pod. Suspensions never count. Not with `TrainingOperator`.
   * @default false
   */
  readonly countEvictions?: boolean;
  /**
   * Stops a trainer that hangs, so that its accelerators are not idle. In each pod, the trainer touches the file
   * `PROGRESS_FILE` after each step. If it has not done so for this time, the job restarts from its last checkpoint,
   * which counts as an attempt. The time must be longer than the start of the trainer, a checkpoint and an evaluation.
   * In elastic jobs and with `TrainingOperator`, it also runs while pods wait for a replaced node.
   * Whole seconds. The image needs `sh` and `stat`. With several roles, a pod is watched only after its first touch.
   * @default - only `deadline` ends a trainer that hangs
   */
  readonly stalledAfter?: Duration;
  /**
   * How long pods may wait for each other, at the start and after each interruption, until all of them have a node
   * (with `elastic`: `minNodes`). After that, the job fails, and the waiting pods release their nodes. Whole seconds.
   * The image must contain `getent`. Not with `TrainingOperator` or `Volcano`.
   * @default - 1 hour, with `spot` 3 hours; none with these operators, with `shell: false` and without `command`
   */
  readonly startDeadline?: Duration;
  /**
   * The longest time that the job may run, from its first pod on. Whole seconds.
   * @default - no limit
   */
  readonly deadline?: Duration;
  /**
   * Exit codes after which the job fails immediately, because another attempt can't succeed. With `torchrun`, the exit
   * code of a pod is that of torchrun, which is 1 for every error of the trainer.
   * @default - 2, 126 and 127: wrong arguments or a missing script (Python), a command that is missing or can't be
   * executed (shell); none with a controller
   */
  readonly fatalExitCodes?: number[];
  /**
   * Whether the job is suspended: no pods are created, and running pods stop after a checkpoint. With `schedule`, only
   * further starts are prevented.
   * @default false
   */
  readonly suspended?: boolean;
  /**
   * Whether the job runs on interruptible nodes (spot nodes), which can be removed at any time. Only with checkpoints,
   * if the job needs any.
   * @default false
   */
  readonly spot?: boolean;
  /**
   * The queue in which the job waits until there is capacity for all of its pods.
   * @default - none: some pods may hold nodes while they wait for the others. With several pods, this is a risk that
   * must be accepted (`Rule.GANG_ALL_OR_NOTHING`)
   */
  readonly queue?: IWorkQueue;
  /**
   * The operator that runs the job. The same declaration is then rendered as the operator's custom resource.
   * @default - no operator; a Kubernetes Job is created
   */
  readonly operator?: ITrainingController;
  /**
   * Numeric user and group ID of the processes, never 0.
   * @default 1000
   */
  readonly user?: number;
  /**
   * Labels, node selectors, tolerations, sidecars and other additions to all pods of the job.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * The platform: its nodes, storage classes and Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27
   */
  readonly platform?: Platform;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * Facts about the team, from which `cdk8s-data decide` answers whether the job should run on Kubernetes, and with
   * which operator.
   * @default - none: the command ignores the job
   */
  readonly decision?: DecisionOptions;
  /**
   * The job's name without the run.
   * @default - the construct's ID
   */
  readonly jobName?: string;
}
