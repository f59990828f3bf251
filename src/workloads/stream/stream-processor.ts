import { ApiObject, Duration } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector, NetworkPolicyPeerConfig, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { connections } from './connections';
import { checkLagAlert, maxLagOf } from './max-lag';
import { withPodsOnOneNode } from './one-node';
import { checkReleaseIsUsed, releaseOf } from './release';
import { stateStore } from './state-store';
import { IStreamApplication, StreamRequest } from './stream-application';
import { resolveStreamGuarantees } from './stream-guarantees';
import { StreamProcessorProps } from './stream-processor-props';
import { withSuspension } from './suspension';
import { FlowClient, FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { Automation, Delivery, MechanismPlan, PromisePlan, SitePlan, WorkloadPlan } from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withDefaults } from '../../core/platform/defaults';
import { acceptedRisks, namespaceOf } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { registryOf } from '../../core/props/image';
import { withResolvedTokens } from '../../core/props/tokens';
import { nearestDuration } from '../../core/props/typed-values';
import { required, wholeNumber } from '../../core/props/values';
import { storeExample } from '../../core/store/example';
import { BUILTIN } from '../../render/builtin/builtin-renderer';
import { checkedOperator } from '../../render/operator/checked-operator';
import { PlannedWorkload } from '../../render/planned-workload';
import { Renderer } from '../../render/renderer';
import { jobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';

const EXAMPLE =
  "FlinkApplication.jar({ version: FlinkVersion.of('2.3.0'), image: 'registry.example.com/fraud:1', jar: 'local:///opt/flink/usrlib/fraud.jar', entryClass: 'shop.Fraud' })";

/**
 * The core construct for a program that continuously reads records, keeps state and writes results. The application derives the settings from the declared guarantees, and
 * the library's rules check the plan and the objects at synthesis.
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
    const path = this.node.path;
    this.processorName = props.processorName ?? id;
    this.namespaceName = namespaceOf(this);
    this.application = required(path, 'application', props.application, 'plan', EXAMPLE);
    const flowOptions = this.application._accept?.(path, props) ?? {};
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withDefaults(path, site, props);
    const promise = resolveStreamGuarantees(props.guarantees, path);
    const mechanism = mechanismOf(path, props, this.namespaceName, site);
    const grantee = jobGrantee(this, this.namespaceName, this.processorName);
    const declared = this.request(path, props, promise, site, {
      ...flowOptions,
      whenPlanned: grantee.whenPlanned,
    });
    const request = withResolvedTokens(this, declared);
    const plan = withSuspension(request, withPodsOnOneNode(this.application.plan(request)));
    checkLagAlert(request, plan);
    checkReleaseIsUsed(request, plan);
    const naming = {
      prop: `processorName '${this.processorName}'`,
      change: 'give one of them another processorName, or its chart another namespace',
    };
    this.workload = new PlannedWorkload(this, plan, mechanism, naming, props.pods);
    grantee.planned(this.workload);
    if (props.decision !== undefined) {
      const scales = this.mechanism.operations.some(
        ({ name, automation }) => name === 'autoscaling' && automation === Automation.AUTOMATIC,
      );
      declareDecision(this, props.decision, {
        kind: 'stream',
        plan,
        operator: props.operator,
        needs: scales ? ['autoscaling'] : [],
      });
    }
  }

  /** The plan of the processor as plain data. */
  public get plan(): WorkloadPlan {
    return this.workload.plan;
  }

  /** The operator or the built-in objects that run the processor, with their operations and how far these are automated. */
  public get mechanism(): MechanismPlan {
    return this.workload.mechanism;
  }

  /**
   * Returns an object of the processor, for patches. A patched object is marked, and the rules check it with the patches.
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

  private request(
    path: string,
    props: StreamProcessorProps,
    promise: PromisePlan,
    site: SitePlan,
    flowOptions: FlowOptions & Pick<FlowClient, 'whenPlanned'>,
  ): StreamRequest {
    const { upgrade, restoreFrom, metrics } = props;
    const state = props.state && stateStore(path, site, props.state);
    const stop = upgrade && required(path, 'upgrade', upgrade, 'toRequest', "Savepoint.to('r8')").toRequest();
    const begin =
      restoreFrom && required(path, 'restoreFrom', restoreFrom, 'toRequest', "Savepoint.named('r8')").toRequest();
    if (stop?.path !== undefined) {
      refuse({
        path,
        what: 'upgrade',
        got: `the location ${stop.path}`,
        expected: 'only a name, because the location is derived from it',
        change: `write upgrade: Savepoint.to('${stop.name}')`,
      });
    }
    if (stop?.release !== undefined) {
      refuse({
        path,
        what: 'upgrade',
        problem: 'Savepoint.startOfRelease starts a run, and stops none',
        change: 'move it to restoreFrom',
      });
    }
    if (stop?.empty) {
      refuse({
        path,
        what: 'upgrade',
        problem: 'Savepoint.none starts a run, and stops none',
        change: `write upgrade: Savepoint.to('${stop.name}'), or move it to restoreFrom`,
      });
    }
    if (stop && stop.name === begin?.name) {
      refuse({
        path,
        what: 'upgrade',
        got: `'${stop.name}', from which this run started`,
        expected: 'a new name, because the savepoint has the name of the next run',
        change: `remove upgrade until the next change, or write Savepoint.to('${stop.name}-2')`,
      });
    }
    if (stop && !state) {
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
      parallelism: wholeNumber(path, 'parallelism', props.parallelism, 1),
      state,
      ...checkpoints(path, site.platform, props),
      ...connections(path, props, {
        path,
        name: this.processorName,
        namespaceName: this.namespaceName,
        peer: this,
        delivery: promise.delivery ?? Delivery.AT_LEAST_ONCE,
        ...flowOptions,
      }),
      release: releaseOf(path, props, begin),
      upgrade: stop,
      restoreFrom: begin,
      ...(props.suspended && { suspended: true }),
      promise,
      site,
      ...(props.pods && { pods: props.pods }),
      imageRegistry: registryOf(path, props.imageRegistry),
      ...(metrics && { metrics: required(path, 'metrics', metrics, 'toRequest', 'Metrics.ofSystem()').toRequest() }),
      ...maxLagOf(path, props),
      acceptedRisks: acceptedRisks(path, props.acceptedRisks),
    };
  }
}

/** Returns the operator's renderer, or the renderer of built-in Kubernetes objects. */
function mechanismOf(
  path: string,
  { operator }: StreamProcessorProps,
  namespaceName: string,
  site: SitePlan,
): Renderer {
  if (operator === undefined) return BUILTIN;
  return checkedOperator(path, operator)._mechanism(path, namespaceName, site);
}

const DEFAULT_CHECKPOINTS = Duration.minutes(1);
/** One day. A longer interval is probably a mistake in the unit. */
const LONGEST_SECONDS = 24 * 3600;

function checkpoints(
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
  const every = required(
    path,
    'checkpointEvery',
    checkpointEvery ?? DEFAULT_CHECKPOINTS,
    'toSeconds',
    'Duration.minutes(1)',
  );
  const seconds = every.toSeconds({ integral: false });
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > LONGEST_SECONDS) {
    refuse({
      path,
      what: 'checkpointEvery',
      got: `${seconds} s`,
      expected: 'whole seconds, from 1 second to 1 day',
      change: `write checkpointEvery: ${nearestDuration(seconds, 'Duration.minutes(1)', 1, LONGEST_SECONDS)}`,
    });
  }
  return { checkpointSeconds: seconds };
}
