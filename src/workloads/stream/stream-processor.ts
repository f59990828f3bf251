import { ApiObject, App, Duration } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector, NetworkPolicyPeerConfig, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { connectStreamFlows } from './connections';
import { checkGroupIsNotShared } from './consumer-groups';
import { resolveMaxLag } from './max-lag';
import { withPodsOnOneNode } from './one-node';
import { resolveStreamRelease } from './release';
import { resolveStateStore } from './state-store';
import { StreamRequest } from './stream-request';
import { streamDeclaration } from './stream-declaration';
import { resolveStreamGuarantees, withDefaultDelivery } from './stream-guarantees';
import { StreamProcessorProps, IStreamApplication } from './stream-processor-props';
import { withSuspension } from './suspension';
import { FlowClient, FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { declareRisks } from '../../core/guarantees/named-violations';
import { storeExample } from '../../core/guarantees/store-example';
import { Automation, Delivery, GuaranteeFacts, SitePlan, WorkloadPlan } from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { resolveAcceptedRisks, requireChartNamespace, resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { nearestDurationCode } from '../../core/props/hint-code';
import { checkImageRegistry } from '../../core/props/image';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { checkWholeNumber } from '../../core/props/values';
import { BUILTIN_RENDERER } from '../../render/builtin/builtin-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { Renderer } from '../../render/renderer';
import { registerJobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';
import { recordBuckets } from '../grantees/workload-rights';

/**
 * The core construct for a program that continuously reads records, keeps state and writes results. The application
 * derives the settings from the declared guarantees, and the library's rules check the plan and the objects at
 * synthesis.
 */
export class StreamProcessor extends Construct implements IPodSelector, INetworkPolicyPeer {
  /** The processor's name, which is the first part of all object names. */
  public readonly processorName: string;
  /** Its Kubernetes namespace. */
  public readonly namespaceName: string;
  private readonly workload: PlannedWorkload;
  private readonly application: IStreamApplication;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: StreamProcessorProps) {
    super(scope, id);
    declareRisks(this, props.acceptedRisks);
    const path = this.node.path;
    this.processorName = resolveConstructName(scope, id, 'processorName', props.processorName);
    this.namespaceName = requireChartNamespace(this);
    this.application = props.application;
    const flowOptions = this.application._resolveFlowOptions?.(path, props) ?? {};
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    const guarantees = withDefaultDelivery(resolveStreamGuarantees(props.guarantees), props.state !== undefined);
    const renderer = chooseRenderer(path, props, this.namespaceName, site);
    const grantee = registerJobGrantee(this, this.namespaceName, this.processorName);
    const declared = this.resolveRequest(path, props, guarantees, site, {
      ...flowOptions,
      whenPlanned: grantee.whenPlanned,
    });
    const request = withResolvedTokens(this, declared);
    const plan = withSuspension(request, withPodsOnOneNode(this.application._plan(request)));
    checkGroupIsNotShared(this, request, flowOptions);
    const naming = {
      prop: `processorName '${this.processorName}'`,
      change: 'give one of them another processorName, or its chart another namespace',
    };
    const declaration = streamDeclaration(this.application, request, props.writes);
    this.workload = new PlannedWorkload(this, plan, renderer, naming, props.pods, declaration);
    grantee.attachWorkload(this.workload);
    recordBuckets(grantee, request.stores);
    if (request.state) recordBuckets(grantee, [{ store: request.state, written: true }]);
    if (props.decision !== undefined) {
      const autoscales = this.workload.mechanism.operations.some(
        ({ name, automation }) => name === 'autoscaling' && automation === Automation.AUTOMATIC,
      );
      declareDecision(this, props.decision, {
        kind: 'stream',
        plan,
        operator: props.operator,
        needs: autoscales ? ['autoscaling'] : [],
      });
    }
  }

  /** The plan of the processor as plain data. @internal */
  public get _plan(): WorkloadPlan {
    return this.workload.plan;
  }

  /**
   * Returns an object of the processor, for patches. A patched object is marked, and the rules check it with the
   * patches.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return this.workload.object(kind, name);
  }

  /** The selector of all its pods: JobManagers, TaskManagers or other workers, and tasks. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return jobPodSelector(this.application.system, this.processorName, this.namespaceName);
  }

  /** The processor as a peer in other network policies. */
  public toNetworkPolicyPeerConfig(): NetworkPolicyPeerConfig {
    return { podSelector: this.toPodSelectorConfig() };
  }

  /** The processor as a pod selector. */
  public toPodSelector(): IPodSelector | undefined {
    return this;
  }

  private resolveRequest(
    path: string,
    props: StreamProcessorProps,
    guarantees: GuaranteeFacts,
    site: SitePlan,
    flowOptions: FlowOptions & Pick<FlowClient, 'whenPlanned'>,
  ): StreamRequest {
    const { upgrade, restoreFrom, metrics } = props;
    const state = props.state && resolveStateStore(path, props.state);
    const stopSavepoint = upgrade?._toRequest();
    const startSavepoint = restoreFrom?._toRequest();
    if (stopSavepoint?.path !== undefined) {
      refuse({
        path,
        what: 'upgrade',
        got: `the location ${stopSavepoint.path}`,
        expected: 'only a name, because the location is derived from it',
        change: `write upgrade: Savepoint.to('${stopSavepoint.name}')`,
      });
    }
    if (stopSavepoint?.release !== undefined) {
      refuse({
        path,
        what: 'upgrade',
        problem: 'Savepoint.startOfRelease starts a run, and stops none',
        change: 'move it to restoreFrom',
      });
    }
    if (stopSavepoint?.empty) {
      refuse({
        path,
        what: 'upgrade',
        problem: 'Savepoint.none starts a run, and stops none',
        change: `write upgrade: Savepoint.to('${stopSavepoint.name}'), or move it to restoreFrom`,
      });
    }
    if (stopSavepoint && !state) {
      refuse({
        path,
        what: 'upgrade',
        got: 'a savepoint without state',
        expected: 'no savepoint, because a processor without state can be changed directly',
        change: `remove upgrade, or write state: ${storeExample(site.platform)}`,
      });
    }
    return {
      path,
      name: this.processorName,
      namespaceName: this.namespaceName,
      outdir: App.of(this).outdir,
      parallelism: checkWholeNumber(path, 'parallelism', props.parallelism, 1),
      state,
      ...resolveCheckpointInterval(path, site.platform, props),
      ...connectStreamFlows(path, props, {
        path,
        name: this.processorName,
        namespaceName: this.namespaceName,
        peer: this,
        delivery: guarantees.delivery ?? Delivery.AT_LEAST_ONCE,
        ...flowOptions,
      }),
      release: resolveStreamRelease(path, props, startSavepoint),
      upgrade: stopSavepoint,
      restoreFrom: startSavepoint,
      ...(props.suspended && { suspended: true }),
      guarantees,
      site,
      ...(props.pods && { pods: props.pods }),
      imageRegistry: checkImageRegistry(path, props.imageRegistry),
      ...(metrics && {
        metrics: metrics._toRequest(),
      }),
      ...resolveMaxLag(path, props),
      acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
    };
  }
}

/** Returns the operator's renderer, or the renderer of built-in Kubernetes objects. */
function chooseRenderer(
  path: string,
  { operator }: StreamProcessorProps,
  namespaceName: string,
  site: SitePlan,
): Renderer {
  if (operator === undefined) return BUILTIN_RENDERER;
  return operator._mechanism(path, namespaceName, site);
}

const DEFAULT_CHECKPOINT_INTERVAL = Duration.minutes(1);
/** One day. A longer interval is probably a mistake in the unit. */
const MAX_CHECKPOINT_SECONDS = 24 * 3600;

function resolveCheckpointInterval(
  path: string,
  platform: string,
  { state, checkpointEvery }: StreamProcessorProps,
): { checkpointSeconds?: number } {
  if (state === undefined) {
    if (checkpointEvery === undefined) return {};
    refuse({
      path,
      what: 'checkpointEvery',
      got: 'an interval without state',
      expected: 'a store for the checkpoints',
      change: `remove checkpointEvery, or write state: ${storeExample(platform)}`,
    });
  }
  const interval = checkpointEvery ?? DEFAULT_CHECKPOINT_INTERVAL;
  const seconds = interval.toSeconds({ integral: false });
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > MAX_CHECKPOINT_SECONDS) {
    refuse({
      path,
      what: 'checkpointEvery',
      got: `${seconds} s`,
      expected: 'whole seconds, from 1 second to 1 day',
      change: `write checkpointEvery: ${nearestDurationCode(seconds, 'Duration.minutes(1)', 1, MAX_CHECKPOINT_SECONDS)}`,
    });
  }
  return { checkpointSeconds: seconds };
}
