import { ApiObject, App } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector, NetworkPolicyPeerConfig, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { describeLostNodeCost } from './cost';
import { DataSet } from './data-set';
import { checkFolderWriters } from './folder-writers';
import { resolveRunFolders, RunFolders } from './folders';
import { checkHiddenFailures } from './hidden-failures';
import { checkCheckpointsAreUsed, checkTemporaryOutputs } from './lost-results';
import { Ability, abilityFeatureName, neededAbilities } from './needs';
import { checkDataFromOtherJobs, outputAsData } from './output';
import { addOutputPathValidation } from './output-paths';
import { trainingPlan } from './plan';
import { resolveTrainingRequest } from './request';
import { ruleHints } from './rule-hints';
import { SingleProcess } from './single-process';
import { findStartedScripts } from './started-scripts';
import { TrainingJobProps } from './training-props';
import { checkReferences } from './variable-references';
import { checkScriptExists } from './working-files';
import { declareRisks } from '../../core/guarantees/named-violations';
import { SitePlan, WorkloadPlan } from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { requireChartNamespace, resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { checkNamePart } from '../../core/props/values';
import { StoreUse } from '../../core/store/store';
import { AwaitedJob } from '../../render/after';
import { BUILTIN_RENDERER } from '../../render/builtin/builtin-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { Renderer } from '../../render/renderer';
import { Naming } from '../../render/unique-names';
import { resolveWorkingFiles } from '../files/working-files';
import { registerJobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';
import { recordBuckets } from '../grantees/workload-rights';

/**
 * The core construct for one run of a training job. Its pods train a model together, and each of them has an index and
 * a stable name. If a pod is lost, the job restarts from its last checkpoint. A run can't be changed: each new run is a
 * separate job.
 */
export class TrainingJob extends Construct implements IPodSelector, INetworkPolicyPeer {
  /**
   * The job's name with its run, `mnist-r7`, which is the first part of all object names. Only the objects that all
   * runs share have names without the run.
   */
  public readonly jobName: string;
  /** Its Kubernetes namespace. */
  public readonly namespaceName: string;
  private readonly workload: PlannedWorkload;
  private readonly asEarlierJob: AwaitedJob;
  private readonly folders: RunFolders;
  /** The job in `after`, the job in that one's `after`, and so on. */
  private readonly awaitedJobs: TrainingJob[];

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: TrainingJobProps) {
    super(scope, id);
    declareRisks(this, props.acceptedRisks);
    const { path } = this.node;
    const name = resolveConstructName(scope, id, 'jobName', props.jobName);
    this.jobName = `${name}-${checkNamePart(path, 'run', props.run, 'r7')}`;
    this.namespaceName = requireChartNamespace(this);
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    const mechanism = chooseRenderer(path, props, this.namespaceName, site);
    const queue = props.queue?._queue(path, this.namespaceName, site);
    const framework = props.framework ?? new SingleProcess(props);
    const earlier = props.after?.asEarlierJob;
    const grantee = registerJobGrantee(this, this.namespaceName, name);
    const folders = resolveRunFolders(path, name, props, props.after?.folders.checkpoints);
    const context = {
      path,
      workName: name,
      name: this.jobName,
      namespaceName: this.namespaceName,
      site,
      mechanism,
      queue,
      folders,
      recordStores: (uses: StoreUse[]) => recordBuckets(grantee, uses),
    };
    const request = resolveTrainingRequest(context, props);
    const files = resolveWorkingFiles(path, props.files ?? [], App.of(this).outdir);
    checkScriptExists(request, files);
    const scripts = findStartedScripts(request, files);
    checkHiddenFailures(request, scripts);
    const plan: WorkloadPlan = {
      ...trainingPlan(framework, request, props, { workName: name, files, folders, earlier }),
      workName: name,
      changes: ruleHints(site, props),
    };
    this.asEarlierJob = { construct: this, plan };
    this.folders = folders;
    this.awaitedJobs = props.after ? [props.after, ...props.after.awaitedJobs] : [];
    checkDataFromOtherJobs(this, props.data ?? [], this.awaitedJobs);
    this.workload = new PlannedWorkload(this, plan, mechanism, trainingNaming(name, props.run), props.pods);
    checkFolderWriters({ job: this, namespaceName: this.namespaceName, props, awaited: this.awaitedJobs }, folders);
    grantee.attachWorkload(this.workload);
    props.queue?._attach(this, plan);
    checkReferences(request, props);
    checkTemporaryOutputs(request, props, scripts, folders);
    checkCheckpointsAreUsed(request, props, files, folders);
    addOutputPathValidation(this, request, props);
    if (props.decision !== undefined) {
      const [component] = plan.components;
      // The default exit codes don't apply with a controller.
      const needs = neededAbilities(component)
        .filter(([ability]) => ability !== Ability.FATAL_EXIT_CODES || props.fatalExitCodes)
        .map(([ability]) => abilityFeatureName(ability));
      declareDecision(this, props.decision, {
        kind: 'training',
        plan,
        operator: props.operator,
        replicas: component.replicas,
        needs,
      });
    }
  }

  /** The plan of the job as plain data. @internal */
  public get _plan(): WorkloadPlan {
    return this.workload.plan;
  }

  /**
   * One line about the cost of a lost node in accelerator hours, for the output of a program. With accelerators, it is
   * also the annotation `cdk8s-data/summary`.
   */
  public get summary(): string {
    return `${this.node.path}: ${describeLostNodeCost(this.asEarlierJob.plan)}`;
  }

  /**
   * Returns the `output` of this run for the `data` of another job, which finds it in the variable `DATA_<NAME>`.
   * @param name lower-case letters, digits and hyphens
   * @throws if this job has no `output`
   */
  public outputAs(name: string): DataSet {
    const scheduled = this.asEarlierJob.plan.components.some(({ job }) => job?.schedule !== undefined);
    return outputAsData(this, scheduled, name, this.folders.output);
  }

  /**
   * Returns an object of the job, for patches. A patched object is marked, and the rules check it with the patches.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return this.workload.object(kind, name);
  }

  /** The selector of all its pods. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return jobPodSelector(this.asEarlierJob.plan.system, this.jobName, this.namespaceName);
  }

  /** The job as a peer in other network policies. */
  public toNetworkPolicyPeerConfig(): NetworkPolicyPeerConfig {
    return { podSelector: this.toPodSelectorConfig() };
  }

  /** The job as a pod selector. */
  public toPodSelector(): IPodSelector | undefined {
    return this;
  }
}

/**
 * Returns the texts for errors about colliding object names, and marks the objects that runs share. Several runs of a
 * job can exist at the same time, because each has a different name.
 */
function trainingNaming(job: string, run: string): Naming {
  return {
    prop: `jobName '${job}' and run '${run}'`,
    change: 'give one of them another run, or another jobName',
    shared: {
      workName: job,
      existingClaimCode: (name) => `Checkpoints.claim('${name}', { ... })`,
      identityRemedy: 'use the same cloud identity for the stores of both, or give one of them another jobName',
    },
  };
}

function chooseRenderer(path: string, { operator }: TrainingJobProps, namespaceName: string, site: SitePlan): Renderer {
  if (operator === undefined) return BUILTIN_RENDERER;
  return operator._mechanism(path, namespaceName, site);
}
