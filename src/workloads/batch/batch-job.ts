import { App } from 'cdk8s';
import { PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { BatchRequest } from './batch-application';
import { BatchJobProps, IBatchJob } from './batch-job-props';
import { batchDeclaration } from './conflicts';
import { resolveBatchJobName, resolveBatchRequest } from './request';
import { connectFlows, mergeConnections } from '../../core/flow/connect';
import { refuse } from '../../core/guarantees/message';
import { Delivery } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { afterPlan, AwaitedJob, checkAfterIsAllowed } from '../../render/after';
import { chooseRenderer } from '../../render/operator/choose-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { Naming } from '../../render/unique-names';
import { DataWorkload } from '../data-workload';
import { registerJobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';
import { recordBuckets } from '../grantees/workload-rights';

/**
 * The core construct for a program that reads its input, writes its result and ends. It runs once or on a schedule. A
 * failed run starts again from its beginning.
 *
 * @example
 * import { Duration } from 'cdk8s';
 * import { BatchJob, ObjectStore, SparkApplication, SparkVersion } from 'cdk8s-data';
 *
 * new BatchJob(chart, 'report', {
 *   schedule: '0 4 * * *',
 *   application: SparkApplication.python({
 *     version: SparkVersion.V4_3_0,
 *     image: 'registry.example.com/report:1.0',
 *     file: 'local:///app/report.py',
 *   }),
 *   executors: 8,
 *   reads: [ObjectStore.s3({ bucket: 'shop-clicks' })],
 *   deadline: Duration.hours(2),
 * });
 */
export class BatchJob extends DataWorkload implements IBatchJob {
  /**
   * The job's name, with its run if it has one: `report-r3`. It is the first part of all object names, except those
   * that all runs share.
   */
  public readonly jobName: string;
  /** @internal */
  public readonly _awaitedBatch: AwaitedJob;

  private readonly system: string;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: BatchJobProps) {
    super(scope, id, props.acceptedRisks);
    const { path } = this.node;
    const workName = resolveConstructName(scope, id, 'jobName', props.jobName);
    const name = (this.jobName = resolveBatchJobName(path, workName, props));
    const { namespaceName } = this;
    const application = props.application;
    this.system = application.system;
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    const renderer = chooseRenderer(path, props.operator, namespaceName, site);
    const queue = props.queue?._queue(path, namespaceName, site);
    const grantee = registerJobGrantee(this, namespaceName, workName);
    // a transaction can't span an attempt, so topics get no transactional IDs
    const client = {
      path,
      name,
      namespaceName,
      peer: this,
      delivery: Delivery.AT_LEAST_ONCE,
      supportsStores: true,
      nameProp: 'jobName',
      whenPlanned: grantee.whenPlanned,
    };
    const flows = mergeConnections(connectFlows(client, props.reads, props.writes));
    const after = resolveBatchAfter(path, namespaceName, props);
    const operatorName = props.operator?.operatorName;
    const request = resolveBatchRequest(
      {
        path,
        name,
        workName,
        namespaceName,
        outdir: App.of(this).outdir,
        site,
        queue,
        operatorName,
        ...after,
        ...flows,
      },
      props,
    );
    const plan = application._planBatch(request);
    const declaration = batchDeclaration(request, plan);
    const workload = new PlannedWorkload(
      this,
      declaration.plan(declaration.request),
      renderer,
      batchNaming(workName, props.run),
      props.pods,
      declaration,
    );
    this._awaitedBatch = { construct: this, plan: workload.declared };
    grantee.attachWorkload(workload);
    recordBuckets(grantee, flows.stores);
    props.queue?._attach(this, plan);
    if (props.decision !== undefined) {
      const { schedule, maxExecutors, deadline, metrics } = props;
      const features = { schedule, autoscaling: maxExecutors, queue, deadline, metrics, ...after };
      const needs = Object.keys(withoutUndefined(features));
      declareDecision(this, props.decision, { kind: 'batch', plan, operator: props.operator, needs });
    }
  }

  /** The selector of all its pods: drivers and executors. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return jobPodSelector(this.system, this.jobName, this.namespaceName);
  }
}

/**
 * Returns the texts for errors about colliding object names, and marks the objects that runs share. A schedule and
 * several single runs of a job can exist at the same time.
 */
function batchNaming(job: string, run?: string): Naming {
  return {
    prop: run === undefined ? `jobName '${job}'` : `jobName '${job}' and run '${run}'`,
    change: 'give one of them another run, or another jobName',
    shared: {
      workName: job,
      existingClaimCode: (name) => `SharedVolume.existing('${name}')`,
      identityRemedy: 'use the same cloud identity for the stores of both, or give one of them another jobName',
    },
  };
}

/** Returns the work that a job waits for. */
function resolveBatchAfter(path: string, namespaceName: string, props: BatchJobProps): Pick<BatchRequest, 'after'> {
  const { after, scriptImage } = props;
  if (after === undefined) {
    if (scriptImage !== undefined) {
      refuse({ path, what: 'scriptImage', problem: 'it has no effect without after', change: 'remove scriptImage' });
    }
    return {};
  }
  checkAfterIsAllowed(path, props.schedule !== undefined, props.suspended);
  return { after: afterPlan(path, namespaceName, after._awaitedBatch, props) };
}
