import { LabelSelector, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { KafkaCaptureOptions } from './capture/capture-options';
import { DEBEZIUM_PLUGIN, hasDebezium } from './capture/debezium';
import { KafkaCapture } from './capture/kafka-capture';
import { checkJdbcVerifiesServer, checkUsesOwnGrant } from './granted-variables';
import { INTERNAL_TOPICS, internalTopicName, SYSTEM, WORKER } from './identity';
import { KafkaConnectProps } from './kafka-connect-props';
import { ConnectorContext, KafkaConnector, KafkaConnectorOptions } from './kafka-connector';
import { KafkaMirror, KafkaMirrorOptions } from './mirror/kafka-mirror';
import { PLUGINS_PROP } from './plugins';
import { connectorsTask, GuardedWriter, restartTask, withWriterCheck } from './tasks';
import { workersPlan } from './workers-plan';
import { WorkersRequest } from './workers-request';
import { addStateTopic } from './written-topics';
import { replicasEdits } from '../../../core/guarantees/edits';
import { refuse } from '../../../core/guarantees/message';
import { acceptsRisk } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { addValidation } from '../../../core/guarantees/validation';
import type * as k8s from '../../../core/manifests/k8s';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { oncePerSynthesis } from '../../../core/manifests/write/single-validation';
import { ContentPlan, Delivery, SecretMountPlan, WorkloadPlan } from '../../../core/plan';
import { resolveSite } from '../../../core/platform/construct-site';
import { withPlatformDefaults } from '../../../core/platform/defaults';
import { resolveAcceptedRisks, resolveConstructName } from '../../../core/props/construct';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { checkImageRegistry } from '../../../core/props/image';
import { checkPodsProp } from '../../../core/props/pod';
import { withResolvedTokens } from '../../../core/props/resolve-tokens';
import { resolveResources } from '../../../core/props/resources';
import { formatValue, checkWholeNumber, checkNamePart } from '../../../core/props/values';
import { BUILTIN_RENDERER } from '../../../render/builtin/builtin-renderer';
import { objectMetadata } from '../../../render/builtin/manifest';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { tcpPorts } from '../../../render/builtin/networking/egress/rules';
import { PlannedWorkload } from '../../../render/planned-workload';
import { grantedVariablesOf } from '../../../workloads/cluster/clients/client-variables';
import { downloadVariables, resolveDownloads, parseDestination } from '../../../workloads/cluster/downloads';
import { DataWorkload } from '../../../workloads/data-workload';
import { GranteeContainer } from '../../../workloads/grantees/grantee';
import { registerJobGrantee, forwardGrantsToJob } from '../../../workloads/grantees/grantees';
import { resolveStreamGuarantees } from '../../../workloads/stream/stream-guarantees';
import { IKafkaCluster } from '../kafka-interface';
import { KafkaUser } from '../kafka-user';
import { connectPodLabels, strimziConnectRenderer } from '../strimzi/connect/renderer';
import { STRIMZI } from '../strimzi/release';

const CONNECTOR_NAME = /^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$/;

/**
 * Workers of Kafka Connect, with the connectors that they run. An apply adds, changes, pauses and removes connectors,
 * and failed tasks are restarted. All connectors share the workers' user in Kafka and can read each other's Secrets.
 */
export class KafkaConnect extends DataWorkload {
  /**
   * Declares workers, like the constructor.
   * @throws as the constructor does
   */
  public static forCluster(scope: Construct, id: string, props: KafkaConnectProps): KafkaConnect {
    return new KafkaConnect(scope, id, props);
  }

  /** The first part of all object names, and the name of the workers' user and group in Kafka. */
  public readonly connectName: string;
  private readonly onStrimzi: boolean;
  private readonly podLabels: Record<string, string>;
  private readonly workersRequest: WorkersRequest;
  private readonly workload: PlannedWorkload;
  private readonly connectorsContext: ConnectorContext;
  private readonly connectors = new Map<string, ContentPlan>();

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: KafkaConnectProps) {
    super(scope, id, props.acceptedRisks);
    const { path } = this.node;
    const { kafka } = props;
    const name = resolveConstructName(scope, id, 'connectName', props.connectName);
    this.connectName = checkNamePart(path, 'connectName', name, 'connect');
    const { operator, existing, guarantees: kafkaGuarantees } = kafka._clients.facts;
    // Workers with the same group would run and delete each other's connectors, and others use an existing cluster too.
    const workerGroup = existing ? `${this.namespaceName}.${name}` : name;
    this.onStrimzi = operator?.operatorName === STRIMZI.name;
    this.podLabels = this.onStrimzi
      ? connectPodLabels(name)
      : { [NAME_LABEL]: SYSTEM, [INSTANCE_LABEL]: name, [COMPONENT_LABEL]: WORKER };
    const grantee = registerJobGrantee(this, this.namespaceName, name);
    const declared = this.resolveRequest(props, workerGroup);
    const delivery = declared.guarantees.delivery!;
    const flowClient = {
      path,
      name,
      nameProp: 'connectName',
      namespaceName: this.namespaceName,
      peer: this,
      delivery,
      whenPlanned: grantee.whenPlanned,
    };
    const clientOf = (cluster: IKafkaCluster) => cluster._clients.clientOf(flowClient);
    const client = clientOf(kafka);
    this.addInternalTopics(kafka, workerGroup, client.user);
    const request = (this.workersRequest = withResolvedTokens(this, { ...declared, kafka: client.sharedConnection }));
    const plan = workersPlan(request);
    const renderer = this.onStrimzi ? strimziConnectRenderer(request, operator!, client.user) : BUILTIN_RENDERER;
    const naming = {
      prop: `connectName '${name}'`,
      change: 'give one of them another connectName, and its connectors other names',
    };
    this.workload = new PlannedWorkload(this, plan, renderer, naming, request.pods, {
      request,
      plan: workersPlan,
      guarantees: ['survives'],
      props: [replicasEdits(request)],
    });
    const guardedWriters: GuardedWriter[] = [];
    this.workload.addTask('connectors', () => {
      const task = connectorsTask(plan, [...this.connectors.values()], this.workload.components[0].secrets!);
      return existing ? withWriterCheck(task, request, existing.destinations, guardedWriters) : task;
    });
    this.workload.addTask('restart', () => restartTask(plan));
    grantee.attachWorkload(this.workload, !this.onStrimzi);
    this.connectorsContext = {
      scope: this,
      connectName: name,
      workerGroup,
      namespaceName: this.namespaceName,
      workerCount: request.replicas,
      exactlyOnce: delivery === Delivery.EXACTLY_ONCE,
      keepsAcknowledgedWrites: kafkaGuarantees.keepsAcknowledgedWrites,
      kafka,
      brokerSettings: client.sharedConnection.server!.serverSettings,
      workerSettings: plan.components[0].settings!,
      heapBytes: plan.components[0].resources.heapBytes!,
      user: client.user,
      clientOf,
      addConnector: (connector) => this.registerConnector(connector),
      guardTopics: (writer) => {
        if (!acceptsRisk(Rule.DATA_INTEGRITY, this, `${writer.riskName}: other writer`)) guardedWriters.push(writer);
      },
      mountSecret: (secret) => this.mountSecretOnce(secret),
      allowEgress: (addresses) => allowEgress(this, plan, this.podLabels, addresses),
    };
    this.connectorsContext.allowEgress(request.plugins.map(({ url }) => url));
    addValidation(
      this,
      oncePerSynthesis(() => this.checkGrants(grantee.containers()[0])),
    );
  }

  /**
   * Declares a connector of any plugin. Its positions belong to its name, so a renamed connector starts again.
   * @param name lower-case letters, digits and hyphens
   * @throws if the name is declared twice, or a setting contains a secret
   */
  public addConnector(name: string, options: KafkaConnectorOptions): KafkaConnector {
    this.checkName('addConnector', name);
    const connector = KafkaConnector._of(this.connectorsContext, name, options);
    forwardGrantsToJob(connector, this);
    return connector;
  }

  /**
   * Adds change data capture (CDC) from tables into topics. The database gets a login, a publication, a slot and the
   * settings for them, and the workers restart with Debezium and the password. A renamed capture starts again in new
   * topics, and the slot of the old name is dropped.
   * @param name lower-case letters, digits and hyphens; the first part of the topics' names
   * @throws if the database can't keep a slot, a table is named twice, or a setting could lose changes
   */
  public addCapture(name: string, options: KafkaCaptureOptions): KafkaCapture {
    const what = `addCapture('${name}')`;
    this.checkName('addCapture', name);
    this.addDebezium(what);
    return KafkaCapture._of(this.connectorsContext, name, options);
  }

  /**
   * Copies topics and the positions of consumer groups from another cluster into that of the workers. Only committed
   * records are copied.
   * @param name lower-case letters, digits and hyphens. A renamed mirror copies all records again.
   * @throws if the records would come back to their source, or a topic has other partitions at the target
   */
  public addMirror(name: string, options: KafkaMirrorOptions): KafkaMirror {
    this.checkName('addMirror', name);
    return KafkaMirror._of(this.connectorsContext, name, options);
  }

  /** The selector of the workers' pods. */
  public toPodSelectorConfig(): PodSelectorConfig {
    return { labelSelector: LabelSelector.of({ labels: this.podLabels }), namespaces: { names: [this.namespaceName] } };
  }

  private resolveRequest(userProps: KafkaConnectProps, group: string): Omit<WorkersRequest, 'kafka'> {
    const { path } = this.node;
    const site = resolveSite(this, userProps.platform);
    const props = withPlatformDefaults(path, site, userProps);
    const {
      imageVersion,
      guarantees: kafkaGuarantees,
      existing,
      defaultReplicationFactor,
    } = props.kafka._clients.facts;
    const { survives = kafkaGuarantees.survives, delivery = Delivery.EXACTLY_ONCE } = props.guarantees ?? {};
    return {
      path,
      name: this.connectName,
      group,
      topicReplicationFactor: existing && defaultReplicationFactor,
      namespaceName: this.namespaceName,
      replicas: checkWholeNumber(path, 'replicas', props.replicas, 1, 2),
      onStrimzi: this.onStrimzi,
      version: imageVersion,
      guarantees: resolveStreamGuarantees({ survives, delivery }),
      site,
      image: props.image,
      imageRegistry: checkImageRegistry(path, props.imageRegistry),
      plugins: resolveDownloads(path, PLUGINS_PROP, props.plugins),
      config: props.config,
      resources: resolveResources(path, props.resources, 'resources', 'remove it'),
      metrics: props.metrics?._toRequest(),
      pods: checkPodsProp(path, props.pods),
      acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
    };
  }

  /** Declares the workers' topics and permissions in Kafka. */
  private addInternalTopics(kafka: IKafkaCluster, group: string, user?: KafkaUser): void {
    const {
      connectName: name,
      node: { path },
    } = this;
    const topics = Object.keys(INTERNAL_TOPICS).map((kind) => internalTopicName(group, kind));
    const taken = topics.find((topic) => kafka._clients.findTopic(topic));
    if (taken !== undefined) {
      refuse({
        path,
        what: 'connectName',
        problem: `the workers need the topic '${taken}', which is already declared`,
        change: `write connectName: '${name}-2'`,
      });
    }
    Object.values(INTERNAL_TOPICS).forEach((partitions, index) => addStateTopic(kafka, topics[index], partitions));
    user?._allowConnectWorkers(group, topics);
  }

  /**
   * Adds the Debezium plugin, unless `plugins` has it or `image` is set. The user's image is expected to contain
   * Debezium.
   */
  private addDebezium(what: string): void {
    const { path, image, plugins } = this.workersRequest;
    if (hasDebezium(path, what, plugins) || image !== undefined) return;
    if (this.onStrimzi) {
      const change = `build an image from Strimzi's Kafka image with ${DEBEZIUM_PLUGIN.url} unpacked in /opt/kafka/plugins, and write image`;
      refuse({ path, what, problem: "Strimzi's image lacks Debezium, and its workers can't download plugins", change });
    }
    this.workload.changePods(WORKER, (worker) => ({
      ...worker,
      environment: { ...worker.environment, ...downloadVariables([...plugins, DEBEZIUM_PLUGIN]) },
    }));
    this.connectorsContext.allowEgress([DEBEZIUM_PLUGIN.url]);
  }

  private checkGrants(worker: GranteeContainer): void {
    for (const connector of this.node.children.filter((child) => child instanceof KafkaConnector)) {
      const { settings = {} } = this.connectors.get(connector.connectorName)!;
      const granted = { path: this.node.path, connector, settings, variables: grantedVariablesOf(worker) };
      checkUsesOwnGrant(granted);
      checkJdbcVerifiesServer(granted);
    }
  }

  private checkName(method: string, name: string): void {
    if (CONNECTOR_NAME.test(name)) return;
    refuse({
      path: this.node.path,
      what: method,
      got: `the name ${formatValue(name)}`,
      expected: 'at most 40 lower-case letters, digits and hyphens',
      change: `write ${method}(${suggestValidSpelling(name, CONNECTOR_NAME, 'orders')}, ...)`,
    });
  }

  private registerConnector(declared: ContentPlan): void {
    const connector = withResolvedTokens(this, declared);
    if (this.connectors.has(connector.name)) {
      refuse({
        path: this.node.path,
        what: `connector '${connector.name}'`,
        problem: 'the name is declared twice',
        change: 'give one of them another name',
      });
    }
    this.connectors.set(connector.name, connector);
    this.workload.addContent(() => connector);
  }

  private mountSecretOnce(secret: SecretMountPlan): void {
    const mounted = this.workload.components[0].secrets!.find(({ path }) => path === secret.path);
    if (mounted === undefined) {
      this.workload.mountSecret(WORKER, secret);
    } else if (mounted.secretName !== secret.secretName) {
      const problem = `the Secrets ${mounted.secretName} and ${secret.secretName} would both be mounted at ${secret.path}`;
      refuse({ path: this.node.path, what: 'addMirror', problem, change: 'give the new cluster another clusterName' });
    }
  }
}

/**
 * Allows the workers to connect to the ports of addresses outside of the program, if the platform enables egress rules.
 * A NetworkPolicy can't name a host, so it allows all hosts.
 */
function allowEgress(
  scope: Construct,
  plan: WorkloadPlan,
  podLabels: Record<string, string>,
  addresses: string[],
): void {
  if (!plan.site.egress) return;
  for (const port of addresses.flatMap((address) => parseDestination(address).ports)) {
    const name = `${plan.name}-egress-to-${port}`;
    if (scope.node.tryFindChild(name)) continue;
    new PlainObject(scope, name, {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: objectMetadata(plan, name, WORKER),
      spec: { egress: [{ ports: tcpPorts([port]) }], podSelector: { matchLabels: podLabels }, policyTypes: ['Egress'] },
    } satisfies k8s.NetworkPolicy);
  }
}
