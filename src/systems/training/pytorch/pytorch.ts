import { checkTorchrunOptions, AllowedTorchrunOptions, guessLaunchers } from './command';
import { checkLauncher } from './launchers';
import { refuse, warn } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { SuccessPolicy, ElasticPlan, TerminationPlan, WorkloadPlan } from '../../../core/plan';
import { formatValue, checkWholeNumber } from '../../../core/props/values';
import { completeVersion } from '../../../core/props/version';
import { formatCommandCode } from '../../../workloads/training/command';
import { withoutOverriddenDefaults } from '../../../workloads/training/defaults';
import { ITrainingFramework, TrainingRequest } from '../../../workloads/training/framework';
import { gangPlan } from '../../../workloads/training/gang';
import { parseLauncher } from '../../../workloads/training/launcher';

/**
 * Options of an elastic job, in which nodes can join and leave.
 */
export interface PyTorchElasticOptions {
  /** The smallest number of nodes with which the job continues: from 1 to `nodes`. */
  readonly minNodes: number;
  /**
   * How often the processes may restart from the last checkpoint because nodes joined or left, or because a process
   * failed. One such event can use several restarts.
   * @default 100
   */
  readonly maxRestarts?: number;
}

/**
 * Options of distributed training. Each node is a pod with one or more processes.
 */
export interface PyTorchDistributedOptions {
  /** The number of nodes, 1 or more. In an elastic job, this is the largest number. */
  readonly nodes: number;
  /**
   * The number of processes in each node, 1 or more. Each process needs a device, if the nodes have devices. With
   * Trainium, write the number of cores.
   * @default - one for each device; one without devices
   */
  readonly processesPerNode?: number;
  /**
   * Makes the job elastic: it continues while nodes join and leave. If the first node is lost, all of them restart.
   * @default - not elastic: the job needs all nodes
   */
  readonly elastic?: PyTorchElasticOptions;
  /**
   * The version of PyTorch in the image, such as `2.12` or `2.6.0+cu124`. Before 2.12, torchrun kills its processes 30
   * seconds after the stop signal.
   * @default - unknown: the library prints a warning if a checkpoint takes longer
   */
  readonly torchVersion?: string;
}

/**
 * The port of the first node. These are the defaults of torchrun, without and with elastic nodes:
 * https://docs.pytorch.org/docs/stable/elastic/run.html
 */
const STATIC_PORT = 29500;
const ELASTIC_PORT = 29400;
/**
 * How long the nodes wait for each other, in seconds. The default of torchrun is 10 minutes, which is also the longest
 * delay before Kubernetes replaces a failed pod. Some nodes would therefore give up just before the others are ready.
 */
const JOIN_SECONDS = 1800;
/** The name to which a risk is limited if the launcher prevents the last checkpoint. */
const LAST_CHECKPOINT = 'last checkpoint';
/**
 * How long torchrun waits for its processes after SIGTERM by default. Since PyTorch 2.12, this can be configured:
 * torch/distributed/run.py
 */
const SHUTDOWN_SECONDS = 30;
const MINOR_WITH_SHUTDOWN_TIMEOUT = 12;
/** Additional seconds for torchrun itself. The grace period of the pod is 30 seconds longer than a checkpoint. */
const SHUTDOWN_SLACK_SECONDS = 15;
/** The default is high, because each node that joins again causes a restart. */
const DEFAULT_MAX_RESTARTS = 100;
/**
 * A device with several cores, each of which takes a process. AWS starts 32 processes on the 16 devices of
 * trn1.32xlarge: dp_bert_hf_pretrain of
 * https://github.com/aws-neuron/aws-neuron-eks-samples
 */
const NEURON = 'aws.amazon.com/neuron';

/**
 * Distributed training with PyTorch. `torchrun` starts the processes of each node, and reads its options from
 * environment variables (`PET_*`). The command begins with it: `['torchrun', 'train.py']`. With one process in each
 * node, the command may also start the trainer directly: `['python', 'train.py']`. Exit codes of the trainer are only
 * available without torchrun, which exits with 1 for every error.
 */
export class PyTorch {
  /**
   * Distributed training. All nodes connect to the address of the first node, which never changes.
   * @throws if `nodes` is less than 1, or less than `elastic.minNodes`
   */
  public static distributed(options: PyTorchDistributedOptions): ITrainingFramework {
    const path = 'PyTorch.distributed';
    const { processesPerNode, elastic } = options;
    const nodes = checkWholeNumber(path, 'nodes', options.nodes, 1);
    if (processesPerNode !== undefined) checkWholeNumber(path, 'processesPerNode', processesPerNode, 1);
    return new PyTorchFramework(
      nodes,
      processesPerNode,
      elastic && resolveElastic(path, nodes, elastic),
      supportsShutdownTimeout(path, options.torchVersion),
    );
  }

  private constructor() {}
}

/** Returns whether torchrun can be configured to wait longer than 30 seconds. Undefined if the version is unknown. */
function supportsShutdownTimeout(path: string, version?: string): boolean | undefined {
  if (version === undefined) return undefined;
  const [, major, minor] =
    /^v?(\d+)\.(\d+)([.+a-z][\w.+-]*)?$/.exec(version) ??
    refuse({
      path,
      what: 'torchVersion',
      got: formatValue(version),
      expected: 'a version of PyTorch',
      change: `write torchVersion: '${completeVersion(version, [], 2) ?? '2.12'}'`,
    });
  return Number(major) > 2 || (Number(major) === 2 && Number(minor) >= MINOR_WITH_SHUTDOWN_TIMEOUT);
}

function resolveElastic(
  path: string,
  nodes: number,
  { minNodes, maxRestarts = DEFAULT_MAX_RESTARTS }: PyTorchElasticOptions,
): ElasticPlan {
  checkWholeNumber(path, 'elastic.minNodes', minNodes, 1);
  if (minNodes > nodes) {
    refuse({
      path,
      what: 'elastic.minNodes',
      got: `${minNodes} of ${nodes} nodes`,
      expected: `${nodes} or fewer`,
      change: `write nodes: ${minNodes}, or minNodes: ${nodes}`,
    });
  }
  return {
    minReplicas: minNodes,
    maxReplicas: nodes,
    restarts: checkWholeNumber(path, 'elastic.maxRestarts', maxRestarts, 0),
  };
}

/** Nodes that are connected by torchrun. */
class PyTorchFramework implements ITrainingFramework {
  constructor(
    private readonly nodes: number,
    private readonly processesPerNode?: number,
    private readonly elastic?: ElasticPlan,
    private readonly hasShutdownTimeout?: boolean,
  ) {}

  public _plan(request: TrainingRequest): WorkloadPlan {
    const { nodes, elastic } = this;
    const devices = Object.values(request.resources.extendedResources ?? {}).reduce(
      (sum, count) => sum + Number(count),
      0,
    );
    const processes = this.processesPerNode ?? Math.max(1, devices);
    this.checkRequest(request, processes, devices);
    const environment = withoutOverriddenDefaults(request.pods, {
      PET_NPROC_PER_NODE: String(processes),
      ...(elastic ? elasticEnvironment(request.name, elastic) : staticEnvironment(nodes)),
      ...(!elastic && processes === 1 && processEnvironment(nodes)),
      // No script copies the variable before the entry point of an image.
      ...(!elastic && processes === 1 && request.args && { NODE_RANK: '{index}' }),
      ...this.shutdownEnvironment(request),
    });
    return gangPlan(
      { ...request, termination: this.resolveShutdown(request) },
      {
        system: 'pytorch',
        component: 'node',
        port: elastic ? ELASTIC_PORT : STATIC_PORT,
        ranks: {
          strategy: 'distributed',
          roles: [{ name: 'node', replicas: nodes }],
          port: 'rendezvous',
          processes,
          elastic,
          environment,
        },
        // Elastic nodes connect through the first node. When that one is done, a node that joins late would wait for it
        // until the timeout.
        successPolicy: elastic ? SuccessPolicy.FIRST : SuccessPolicy.ALL,
        ...(!elastic && processes === 1 && { copiedVariables: LIGHTNING_VARIABLES }),
      },
    );
  }

  /** Returns the variable that makes torchrun wait for a last checkpoint, if its default is too short. */
  private shutdownEnvironment({ termination: { stopSeconds } }: TrainingRequest): Record<string, string> {
    if (stopSeconds <= SHUTDOWN_SECONDS || this.hasShutdownTimeout === false) return {};
    return { TORCH_ELASTIC_SHUTDOWN_TIMEOUT: String(stopSeconds + SHUTDOWN_SLACK_SECONDS) };
  }

  /**
   * Returns the shutdown plan with torchrun's time limit, if that is certain. Refuses a launcher that prevents the
   * last checkpoint, and warns of one that may.
   */
  private resolveShutdown({ path, command, args, termination }: TrainingRequest): TerminationPlan {
    const launcher = guessLaunchers(args ?? command).at(-1)?.by;
    // The deepspeed launcher has no handler for SIGTERM: deepspeed/launcher/runner.py of DeepSpeed 0.20.
    if (launcher === 'deepspeed' && termination.stopSeconds > 0) {
      refuseUnlessAccepted(Rule.DATA_INTEGRITY, LAST_CHECKPOINT, {
        path,
        what: args ? 'args' : 'command',
        problem:
          'the deepspeed launcher exits on SIGTERM without passing it to the trainer, so no last checkpoint is written',
        change: 'start the trainer with torchrun, which DeepSpeed supports too',
      });
    }
    if (
      (launcher !== 'torchrun' && launcher !== 'accelerate') ||
      this.hasShutdownTimeout ||
      termination.stopSeconds <= SHUTDOWN_SECONDS
    ) {
      return termination;
    }
    // The rule can refuse the job, so it only gets a limit that is certain.
    if (this.hasShutdownTimeout === false && parseLauncher(command).by === 'torchrun') {
      return { ...termination, killedAfterSeconds: SHUTDOWN_SECONDS };
    }
    const complaint = {
      path,
      what: 'checkpoints.takes',
      problem:
        `${launcher === 'accelerate' ? 'accelerate launch uses torchrun, and ' : ''}torchrun of PyTorch before 2.12 kills its processes after ` +
        `${SHUTDOWN_SECONDS} s, so a last checkpoint of ${termination.stopSeconds} s is lost`,
      change:
        this.hasShutdownTimeout === false
          ? 'use PyTorch 2.12 or later and write its version in torchVersion, or make checkpoints faster'
          : "write torchVersion: '2.12' in PyTorch.distributed if the image has that version or a later one",
    };
    if (this.hasShutdownTimeout === false) refuseUnlessAccepted(Rule.DATA_INTEGRITY, LAST_CHECKPOINT, complaint);
    else warn('training/last-checkpoint-lost', complaint);
    return termination;
  }

  private checkRequest(request: TrainingRequest, processesPerNode: number, devices: number): void {
    const { path, command, fatalExitCodes, resources } = request;
    if (devices > 0 && processesPerNode > devices && resources.extendedResources?.[NEURON] === undefined) {
      refuse({
        path,
        what: 'framework',
        problem: `each process needs a device, but processesPerNode is ${processesPerNode} and accelerators.perWorker is ${devices}`,
        change: `write processesPerNode: ${devices}, or remove it`,
      });
    }
    const launcher = parseLauncher(command);
    if (launcher.by === 'python' && (processesPerNode > 1 || this.elastic)) {
      refuse({
        path,
        what: 'command',
        problem: `${formatCommandCode(command)} starts a single process on each node, but ${this.elastic ? 'elastic nodes' : `${processesPerNode} processes per node`} need torchrun`,
        change: `write command: ${formatCommandCode(['torchrun', ...launcher.program])}, or ${this.hintToAvoidTorchrun}`,
      });
    }
    if (launcher.by === 'python' && this.nodes === 1 && devices > 1) {
      warn('training/unused-accelerators', {
        path,
        what: 'framework',
        problem: `the single process gets LOCAL_RANK, so Accelerate and Hugging Face's Trainer run in distributed mode, and use one of the ${devices} accelerators`,
        change: 'remove framework with the next run',
      });
    }
    checkLauncher(request, { nodes: this.nodes, processesPerNode, isElastic: this.elastic !== undefined });
    if (launcher.by !== 'torchrun') return;
    checkTorchrunOptions(path, launcher.options, this.allowedTorchrunOptions(processesPerNode, devices));
    const hiddenExitCode = fatalExitCodes.find((code) => !isLauncherExitCode(code));
    if (hiddenExitCode !== undefined) {
      refuse({
        path,
        what: 'fatalExitCodes',
        problem: `exit code ${hiddenExitCode} can't identify a fatal error, because torchrun exits with 1 for every error of the trainer`,
        change: `remove ${hiddenExitCode} from fatalExitCodes${this.elastic || processesPerNode > 1 ? '' : ', or start the trainer with python instead of torchrun'}`,
      });
    }
  }

  /** The declaration with which Python can start the trainer directly. */
  private get hintToAvoidTorchrun(): string {
    if (this.elastic) return 'remove elastic';
    return this.nodes === 1 ? 'remove framework, so that one process has all accelerators' : 'processesPerNode: 1';
  }

  /** Returns the valid values for the arguments of torchrun. */
  private allowedTorchrunOptions(processes: number, devices: number): AllowedTorchrunOptions {
    const { nodes, elastic } = this;
    const forbidden = { validValues: [], change: '' };
    const common: AllowedTorchrunOptions = {
      'nnodes': elastic
        ? {
            validValues: [`${elastic.minReplicas}:${elastic.maxReplicas}`],
            change: 'set nodes and elastic.minNodes in PyTorch.distributed()',
          }
        : { validValues: [String(nodes), `${nodes}:${nodes}`], change: 'set nodes in PyTorch.distributed()' },
      'nproc-per-node': {
        validValues: [String(processes), ...(processes === devices ? ['gpu', 'auto'] : [])],
        change: 'set processesPerNode in PyTorch.distributed()',
      },
    };
    if (elastic) {
      return {
        ...common,
        'max-restarts': {
          validValues: [String(elastic.restarts)],
          change: 'set elastic.maxRestarts in PyTorch.distributed()',
        },
        'rdzv-backend': { validValues: ['c10d'], change: '' },
        'rdzv-endpoint': forbidden,
        'rdzv-id': forbidden,
        'standalone': forbidden,
      };
    }
    return {
      ...common,
      'node-rank': { validValues: nodes === 1 ? ['0'] : [], change: '' },
      'master-addr': forbidden,
      'master-port': { validValues: [String(STATIC_PORT)], change: '' },
      'rdzv-backend': { validValues: ['static'], change: 'write elastic if nodes can join and leave' },
      'rdzv-endpoint': forbidden,
      ...(nodes !== 1 && { standalone: forbidden }),
    };
  }
}

/**
 * Exit codes that don't come from the trainer: wrong arguments of torchrun, errors of the shell, and signals. Torchrun
 * exits with 1 for all errors.
 */
const isLauncherExitCode = (code: number) => [2, 126, 127].includes(code) || code > 128;

/**
 * The variables that are copied for Lightning, which reads the number of the node from NODE_RANK if torchrun does not
 * start it. Each renderer sets PET_NODE_RANK, and the user may have set NODE_RANK.
 *
 * Source: src/lightning/fabric/plugins/environments/lightning.py of https://github.com/Lightning-AI/pytorch-lightning
 */
const LIGHTNING_VARIABLES = { NODE_RANK: 'PET_NODE_RANK' };

/** Returns the variables from which torchrun reads its options. */
function staticEnvironment(nodes: number): Record<string, string> {
  return {
    PET_NNODES: String(nodes),
    PET_NODE_RANK: '{index}',
    PET_MASTER_ADDR: '{host:0}',
    PET_MASTER_PORT: String(STATIC_PORT),
    PET_RDZV_CONF: `timeout=${JOIN_SECONDS}`,
  };
}

/**
 * Returns the variables that `init_process_group` reads. With them, a single process in each node needs no torchrun,
 * which hides exit codes:
 * https://docs.pytorch.org/docs/stable/distributed.html#environment-variable-initialization
 */
function processEnvironment(nodes: number): Record<string, string> {
  return {
    MASTER_ADDR: '{host:0}',
    MASTER_PORT: String(STATIC_PORT),
    RANK: '{index}',
    WORLD_SIZE: String(nodes),
    LOCAL_RANK: '0',
  };
}

function elasticEnvironment(name: string, { minReplicas, maxReplicas, restarts }: ElasticPlan): Record<string, string> {
  return {
    PET_NNODES: `${minReplicas}:${maxReplicas}`,
    PET_MAX_RESTARTS: String(restarts),
    PET_RDZV_BACKEND: 'c10d',
    PET_RDZV_ENDPOINT: `{host:0}:${ELASTIC_PORT}`,
    PET_RDZV_ID: name,
    PET_RDZV_CONF: `join_timeout=${JOIN_SECONDS}`,
    // If all rounds share a store, nodes from the previous round don't publish their address again. A node that joins
    // later waits for it until the timeout, and then all nodes fail: next_rendezvous in
    // torch/distributed/elastic/rendezvous/dynamic_rendezvous.py, seen with PyTorch 2.6.
    TORCH_DISABLE_SHARE_RDZV_TCP_STORE: '1',
  };
}
