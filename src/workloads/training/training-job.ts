import { App } from 'cdk8s';
import { PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { describeLostNodeCost } from './cost';
import { DataSet } from './data-set';
import { checkFolderWriters } from './folder-writers';
import { resolveRunFolders } from './folders';
import { TrainingRequest } from './framework';
import { checkHiddenFailures } from './hidden-failures';
import { checkCheckpointsAreUsed, checkTemporaryOutputs } from './lost-results';
import { Ability, abilityFeatureName, neededAbilities } from './needs';
import { checkDataFromOtherJobs, outputAsData } from './output';
import { addOutputPathValidation } from './output-paths';
import { trainingPlan } from './plan';
import { resolveTrainingRequest } from './request';
import { SHELL_PROGRAM } from './shell';
import { SingleProcess } from './single-process';
import { findStartedScripts } from './started-scripts';
import { RunFolder } from './store-locations';
import { ITrainingJob, TrainingJobProps } from './training-props';
import { checkScriptExists } from './working-files';
import { Fix, fix, formatAlternatives } from '../../core/guarantees/fix';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { SitePlan, WorkloadPlan } from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { variableNames } from '../../core/props/pod';
import { checkNamePart } from '../../core/props/values';
import { referencedNames } from '../../core/props/variable-references';
import { StoreUse } from '../../core/store/store';
import { chooseRenderer } from '../../render/operator/choose-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { Naming } from '../../render/unique-names';
import { DataWorkload } from '../data-workload';
import { resolveWorkingFiles } from '../files/working-files';
import { registerJobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';
import { recordBuckets } from '../grantees/workload-rights';

/** A shell's reference to one of the library's variables. */
const SHELL_REFERENCE =
  /\$\{?((?:AFTER_)?CHECKPOINT_\w+|DATA_\w+|OUTPUT_DIR|TRIAL_\w+|PET_\w+|RUN_ID|TRAINING_RUN|PROGRESS_FILE|METRICS_PORT|(?:NODE_)?RANK|WORLD_SIZE|MASTER_ADDR)\b\}?/;

/** The variables with a folder, each with the declaration that defines it. */
const FOLDER_VARIABLES: [name: RegExp, declaration: string][] = [
  [/^CHECKPOINT_DIR$/, 'checkpoints'],
  [/^OUTPUT_DIR$/, 'output'],
  [/^AFTER_CHECKPOINT_DIR$/, 'after, with a job that has checkpoints'],
  [/^DATA_/, 'an entry of data with that name'],
];

/** Refuses references to the library's variables that would reach the trainer as text. */
function checkReferences(request: TrainingRequest, { command = [], args = [] }: TrainingJobProps): void {
  const { path, environment, pods } = request;
  const defined = [...Object.keys(environment), ...variableNames(pods)];
  const hasShell = [...command, ...args].some((word) => SHELL_PROGRAM.test(word));
  const textsByProp = { command, args, 'pods.environment': Object.values(pods.environment ?? {}) };
  for (const [what, texts] of Object.entries(textsByProp)) {
    for (const name of referencedNames(...texts).filter((each) => !defined.includes(each))) {
      const [, declaration] = FOLDER_VARIABLES.find(([pattern]) => pattern.test(name)) ?? [];
      if (declaration === undefined) continue;
      refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, `${what}: ${name}`, {
        path,
        what,
        problem: `the job has no variable ${name}, so the trainer gets the text $(${name}) as its folder`,
        change: `declare ${declaration}`,
      });
    }
    if (hasShell && what !== 'pods.environment') continue;
    // A text with spaces may be a script that the trainer or the entry point passes to a shell.
    const [reference, name] = SHELL_REFERENCE.exec(texts.filter((text) => !/\s/.test(text)).join('\n')) ?? [];
    if (reference === undefined) continue;
    refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, `${what}: ${name}`, {
      path,
      what,
      problem: `no shell replaces ${reference}, so the trainer gets that text`,
      change: `write $(${name})`,
    });
  }
}

/** The time for a checkpoint in the hints, unless the platform leaves less. */
const EXAMPLE_CHECKPOINT_SECONDS = 40;

/** Returns the fixes in the props of a training, by the id of the rules whose own words are for other constructs. */
function ruleHints(site: SitePlan, props: TrainingJobProps): Record<string, string> {
  const checkpoints = suggestCheckpoints(site, props);
  return {
    // Kueue suspends the jobs of the training-operator only if it is configured to.
    [Rule.GANG_ALL_OR_NOTHING.id]:
      props.operator?.operatorName === 'training-operator'
        ? fix`install Volcano, and write volcano: true in the TrainingOperator`
        : fix`write queue: Kueue.existing({ version: '0.19.2' }).queue('research')`,
    [Rule.CHECKPOINT_DURABLE.id]: formatAlternatives(
      checkpoints,
      fix`declare output and no framework, if the step only prepares or evaluates data`,
    ),
    ...(!props.checkpoints && {
      [Rule.CHECKPOINT_INTERRUPTIBLE.id]: formatAlternatives(checkpoints, fix`write spot: false`),
    }),
  };
}

function suggestCheckpoints({ interruptible }: SitePlan, { spot }: TrainingJobProps): Fix {
  const noticeSeconds = spot ? interruptible?.noticeSeconds : undefined;
  const takes = Math.min(EXAMPLE_CHECKPOINT_SECONDS, noticeSeconds ?? Infinity);
  return fix`write checkpoints: Checkpoints.claim('<claim>', { every: Duration.minutes(10), takes: Duration.seconds(${takes}) }); Checkpoints.create() and Checkpoints.store() take the same options`;
}

/**
 * The core construct for one run of a training job. Its pods train a model together, and each of them has an index and
 * a stable name. If a pod is lost, the job restarts from its last checkpoint. A run can't be changed: each new run is a
 * separate job.
 */
export class TrainingJob extends DataWorkload implements ITrainingJob {
  /**
   * The job's name with its run, `mnist-r7`, which is the first part of all object names. Only the objects that all
   * runs share have names without the run.
   */
  public readonly jobName: string;
  /** @internal */
  public readonly _run: ITrainingJob['_run'];

  private readonly output?: RunFolder;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: TrainingJobProps) {
    super(scope, id, props.acceptedRisks);
    const { path } = this.node;
    const name = resolveConstructName(scope, id, 'jobName', props.jobName);
    this.jobName = `${name}-${checkNamePart(path, 'run', props.run, 'r7')}`;
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    const mechanism = chooseRenderer(path, props.operator, this.namespaceName, site);
    const queue = props.queue?._queue(path, this.namespaceName, site);
    const framework = props.framework ?? new SingleProcess(props);
    const earlier = props.after?._run;
    const grantee = registerJobGrantee(this, this.namespaceName, name);
    const folders = resolveRunFolders(path, name, props, earlier?.checkpoints);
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
    const awaited = earlier ? [earlier.construct, ...earlier.awaited] : [];
    this._run = { construct: this, plan, checkpoints: folders.checkpoints, awaited };
    this.output = folders.output;
    checkDataFromOtherJobs(this, props.data ?? [], awaited);
    const workload = new PlannedWorkload(this, plan, mechanism, trainingNaming(name, props.run), props.pods);
    checkFolderWriters({ job: this, namespaceName: this.namespaceName, props, awaited }, folders);
    grantee.attachWorkload(workload);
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

  /**
   * One line about the cost of a lost node in accelerator hours, for the output of a program. With accelerators, it is
   * also the annotation `cdk8s-data/summary`.
   */
  public get summary(): string {
    return `${this.node.path}: ${describeLostNodeCost(this._run.plan)}`;
  }

  /**
   * Returns the `output` of this run for the `data` of another job, which finds it in the variable `DATA_<NAME>`.
   * @param name lower-case letters, digits and hyphens
   * @throws if this job has no `output`
   */
  public outputAs(name: string): DataSet {
    const scheduled = this._run.plan.components.some(({ job }) => job?.schedule !== undefined);
    return outputAsData(this, scheduled, name, this.output);
  }

  /** The selector of all its pods. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return jobPodSelector(this._run.plan.system, this.jobName, this.namespaceName);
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
