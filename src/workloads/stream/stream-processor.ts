import { App, Duration } from 'cdk8s';
import { PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { suspendedAlert } from './alerts';
import { checkGroupIsNotShared } from './consumer-groups';
import { resolveStreamRelease } from './release';
import { resolveStreamGuarantees, withDefaultDelivery } from './stream-guarantees';
import { StreamProcessorProps, IStreamApplication } from './stream-processor-props';
import { StreamRequest } from './stream-request';
import { ISink, Sink } from '../../core/flow';
import { connectFlows, mergeConnections } from '../../core/flow/connect';
import { FlowClient, FlowOptions, FlowConnection } from '../../core/flow/flow-client';
import { Declaration, PropEdits } from '../../core/guarantees/declaration';
import { fix } from '../../core/guarantees/fix';
import { refuse, warn } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { storeExample } from '../../core/guarantees/store-example';
import {
  WorkloadPlan,
  ClaimAccess,
  ComponentPlan,
  Failure,
  Automation,
  Delivery,
  GuaranteeFacts,
  SitePlan,
  FlowDirection,
  FlowEnd,
  FlowPlan,
} from '../../core/plan';
import { resolveSite } from '../../core/platform/construct-site';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { resolveAcceptedRisks, resolveConstructName } from '../../core/props/construct';
import { declareDecision } from '../../core/props/decision-object';
import { nearestDurationCode } from '../../core/props/hint-code';
import { checkImageRegistry } from '../../core/props/image';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { checkWholeNumber, checkWholeSeconds } from '../../core/props/values';
import { IStore, StoreRequest } from '../../core/store';
import { chooseRenderer } from '../../render/operator/choose-renderer';
import { PlannedWorkload } from '../../render/planned-workload';
import { DataWorkload } from '../data-workload';
import { registerJobGrantee } from '../grantees/grantees';
import { jobPodSelector } from '../grantees/pod-selector';
import { recordBuckets } from '../grantees/workload-rights';

/**
 * The core construct for a program that continuously reads records, keeps state and writes results. The application
 * derives the settings from the declared guarantees, and the library's rules check the plan and the objects at
 * synthesis.
 */
export class StreamProcessor extends DataWorkload {
  /** The processor's name, which is the first part of all object names. */
  public readonly processorName: string;
  private readonly application: IStreamApplication;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: StreamProcessorProps) {
    super(scope, id, props.acceptedRisks);
    const path = this.node.path;
    this.processorName = resolveConstructName(scope, id, 'processorName', props.processorName);
    this.application = props.application;
    const flowOptions = this.application._resolveFlowOptions?.(path, props) ?? {};
    const site = resolveSite(this, props.platform);
    props.platform?.applyTo(this);
    props = withPlatformDefaults(path, site, props);
    const guarantees = withDefaultDelivery(resolveStreamGuarantees(props.guarantees), props.state !== undefined);
    const renderer = chooseRenderer(path, props.operator, this.namespaceName, site);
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
    const workload = new PlannedWorkload(this, plan, renderer, naming, props.pods, declaration);
    grantee.attachWorkload(workload);
    recordBuckets(grantee, request.stores);
    if (request.state) recordBuckets(grantee, [{ store: request.state, written: true }]);
    if (props.decision !== undefined) {
      const autoscales = workload.mechanism.operations.some(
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

  /** The selector of all its pods: JobManagers, TaskManagers or other workers, and tasks. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return jobPodSelector(this.application.system, this.processorName, this.namespaceName);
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

/**
 * Returns the store of a processor's state. Its mount path can't be chosen, because checkpoints refer to their files by
 * absolute paths.
 */
function resolveStateStore(path: string, state: IStore): StoreRequest {
  const store = state._toRequest();
  if (store.volume?.mountAt === undefined) return store;
  const { mountAt, ...volume } = store.volume;
  warn('stream/state-mount-ignored', {
    path,
    what: 'state',
    problem: `mountAt: '${mountAt}' has no effect here, because the state has a fixed path`,
    change: 'declare the volume of state without mountAt',
  });
  return { volume };
}

/** Returns `maxLag` for the request. @throws without `metrics` */
function resolveMaxLag(path: string, { maxLag, metrics }: StreamProcessorProps): Pick<StreamRequest, 'maxLagSeconds'> {
  if (maxLag === undefined) return {};
  if (!metrics) {
    refuse({
      path,
      what: 'maxLag',
      problem: 'it is the threshold of an alert, and the processor has no metrics',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  return { maxLagSeconds: checkWholeSeconds(path, 'maxLag', maxLag, 'Duration.minutes(10)') };
}

/** Connects a processor to its sources and sinks, and returns the flows and the files to mount. */
function connectStreamFlows(path: string, { reads, writes, parallelism }: StreamProcessorProps, client: FlowClient) {
  const connections = connectFlows(client, reads, writes);
  const storeFlow = connections.find(({ store }) => store)?.flow;
  if (storeFlow && !client.supportsStores) {
    const [what, type] = storeFlow.direction === FlowDirection.IN ? ['reads', 'Source'] : ['writes', 'Sink'];
    refuse({
      path,
      what,
      problem: `this application can't be given access to the store ${storeFlow.name}`,
      change: `write ${type}.external('${storeFlow.name}'), and configure the access in the program`,
    });
  }
  warnOfIdleReaders(
    path,
    parallelism,
    connections.filter(({ flow }) => flow.direction === FlowDirection.IN),
  );
  const servers = [...new Set(connections.flatMap(({ server }) => server ?? []))];
  const databases = connections.flatMap(({ database }) => database ?? []);
  return {
    ...mergeConnections(connections),
    ...(servers.length > 0 && { servers }),
    ...(databases.length > 0 && { databases: [...new Map(databases.map((each) => [each.name, each])).values()] }),
  };
}

/**
 * Warns if the parallelism is higher than the number of partitions. Each partition has one reader, so the other readers
 * get no records.
 */
function warnOfIdleReaders(path: string, parallelism: number, sources: FlowConnection[]): void {
  const partitions = sources.reduce((sum, { partitionCount = Infinity }) => sum + partitionCount, 0);
  if (sources.length === 0 || !(parallelism > partitions)) return;
  warn('stream/idle-readers', {
    path,
    what: 'parallelism',
    got: `${parallelism}, and ${partitions} ${partitions === 1 ? 'partition' : 'partitions'} in all topics that it reads`,
    expected: `at most ${partitions}, because the other readers get no records`,
    change: `write parallelism: ${partitions}, or give the topics more partitions`,
  });
}

/** Returns the parts of a stream processor that its user can change, for the errors of rules. */
function streamDeclaration(
  application: IStreamApplication,
  request: StreamRequest,
  writes: ISink[] = [],
): Declaration<StreamRequest> {
  const unwrapped = writes.filter((sink) => !(sink instanceof Sink)).map(({ flowName }) => flowName);
  return {
    request,
    plan: (edited) => {
      const guarantees = withDefaultDelivery(edited.guarantees, edited.state !== undefined);
      return withPodsOnOneNode(application._plan(withDefaultSinkUse({ ...edited, guarantees }, unwrapped)));
    },
    guarantees: ['survives', 'servesDuringMaintenance', 'delivery', 'recoveryPoint'],
    props: request.flows.filter(mayHaveTransactions).map(transactionEdits),
  };
}

/** Without `Delivery.EXACTLY_ONCE`, only the sinks that the user has wrapped are written in transactions. */
function withDefaultSinkUse(request: StreamRequest, unwrapped: string[]): StreamRequest {
  if (request.guarantees.delivery === Delivery.EXACTLY_ONCE) return request;
  const flows = request.flows.map((flow) =>
    flow.end === FlowEnd.TRANSACTIONAL && unwrapped.includes(flow.name) ? { ...flow, end: FlowEnd.PLAIN } : flow,
  );
  return { ...request, flows };
}

function mayHaveTransactions({ direction, end, lacksTransactions }: FlowPlan): boolean {
  return direction === FlowDirection.OUT && end === FlowEnd.PLAIN && !lacksTransactions;
}

function transactionEdits(sink: FlowPlan): PropEdits<StreamRequest> {
  const apply = (request: StreamRequest) => ({
    ...request,
    flows: request.flows.map((flow) => (flow === sink ? { ...flow, end: FlowEnd.TRANSACTIONAL } : flow)),
  });
  return {
    rules: [Rule.DELIVERY_END_TO_END],
    edits: [{ fix: fix`wrap it in Sink.transactional() if the program writes in transactions`, apply }],
  };
}

/**
 * Returns the plan in which the pods that share a ReadWriteOnce PVC run on the same node. That is only possible if no
 * failure must be survived. A program that accepts the risk `storage/shared` places the pods itself.
 */
function withPodsOnOneNode(plan: WorkloadPlan): WorkloadPlan {
  if (plan.guarantees.survives !== Failure.NONE) return plan;
  if (plan.acceptedRisks.some(({ rule }) => rule === Rule.STORAGE_SHARED.id)) return plan;

  const claims = (plan.claims ?? []).filter(({ access }) => access === ClaimAccess.ONE_NODE).map(({ name }) => name);
  const sharing = new Set(
    claims
      .map((claim) => componentsThatMount(plan, claim))
      .filter(hasSeveralPods)
      .flat(),
  );
  const mustSpread = [...sharing].some(({ placement = [] }) => placement.some(({ required }) => required));
  if (sharing.size === 0 || mustSpread) return plan;
  return { ...plan, onOneNode: [...sharing].map(({ name }) => name) };
}

function componentsThatMount({ components }: WorkloadPlan, claim: string): ComponentPlan[] {
  return components.filter(({ shared = [] }) => shared.some((volume) => volume.claimName === claim));
}

function hasSeveralPods(components: ComponentPlan[]): boolean {
  return components.reduce((sum, { replicas }) => sum + replicas, 0) > 1;
}

/** Returns the plan with the alerts of a suspended processor, if it is suspended. */
function withSuspension({ suspended }: StreamRequest, plan: WorkloadPlan): WorkloadPlan {
  if (!suspended) return plan;
  const { monitoring } = plan;
  if (!monitoring || monitoring.alerts.length === 0) return plan;
  // Without any alert the rules would not be rendered, and a tool that does not prune would leave the former ones.
  const [runbooks] = monitoring.alerts[0].runbook.split('#');
  return { ...plan, monitoring: { ...monitoring, alerts: [suspendedAlert(runbooks)] } };
}
