import { Pods } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { CONSUMER_STOPPED, consumerStoppedAlert, consumersUnmonitoredAlert } from './consumer-alerts';
import { ExportedCluster, OFFSETS_PORT, offsetsExporter } from './offsets-exporter';
import { at } from '../../../core/manifests/value';
import { lazy } from '../../../core/manifests/write/lazy';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { Alert, manualPageUrl, withRunbooks } from '../../../core/metrics/alerts';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { MonitoringPlan, ScrapeDiscovery } from '../../../core/plan';
import { withResolvedTokens } from '../../../core/props/resolve-tokens';
import { deployment } from '../../../render/builtin/controllers/deployment';
import { Manifest } from '../../../render/builtin/manifest';
import { alertRules } from '../../../render/builtin/monitoring/alert-rules';
import { podMonitor } from '../../../render/builtin/monitoring/pod-monitor';
import { partName, selectorLabels } from '../../../render/builtin/names';
import { networkPolicy } from '../../../render/builtin/networking/network-policy';
import { componentServiceAccounts } from '../../../render/builtin/rbac/service-account';
import { ClusterUsers } from '../../../workloads/cluster/clients/cluster-users';
import { Grantee } from '../../../workloads/grantees/grantee';
import { resolveGrantees, runsToCompletion } from '../../../workloads/grantees/grantees';
import { GROUP_OFFSETS } from '../identity';
import { KafkaOperation, KafkaResource, WILDCARD } from '../kafka-resource';
import { KafkaConsumeOptions } from '../kafka-topic';
import { KafkaUser } from '../kafka-user';

const RUNBOOKS = manualPageUrl('runbooks/kafka.md');
/** Keeps the alerts of an object within the 256 KiB that `kubectl apply` can record. */
const GROUPS_PER_OBJECT = 100;

/** The parts of a declared cluster with metrics that the monitoring of its groups needs. */
interface GroupsContext extends ExportedCluster {
  readonly metrics: MetricsRequest;
  readonly users: ClusterUsers<KafkaUser>;
  addUser(name: string): KafkaUser;
  bootstrapServers(user: KafkaUser): string;
}

/** A grant to consume. */
interface Consumption {
  readonly topic: string;
  /** The workloads. Undefined if the program asks for the alert, whatever they are. */
  readonly grantees?: Grantee[];
}

/** The consumer groups of a cluster that alert when they stop. The first one adds the exporter. */
export class MonitoredGroups {
  private readonly grantsByGroup = new Map<string, Consumption[]>();
  private exporterUser?: KafkaUser;

  constructor(
    private readonly cluster: Construct,
    private readonly context: GroupsContext,
  ) {}

  /** Adds the group of a grant, unless it is not meant to consume all the time. */
  public add(workload: IConstruct, topic: string, { group, monitored, workloads }: KafkaConsumeOptions): void {
    const isOff = this.context.metrics.scrape.alertChanges?.[CONSUMER_STOPPED]?.enabled === false;
    if (isOff || monitored === false || group === WILDCARD) return;
    const call = { path: this.cluster.node.path, what: 'grant(workload)' };
    const grantees = monitored ? undefined : resolveGrantees(call, workload, workloads).filter(keepsConsuming);
    if (grantees?.length === 0) return;

    this.exporterUser ??= this.addExporter();
    this.exporterUser.allow(KafkaResource.topic(topic), [KafkaOperation.DESCRIBE]);
    this.exporterUser.allow(KafkaResource.group(group), [KafkaOperation.DESCRIBE]);
    if (!this.grantsByGroup.has(group)) {
      if (this.grantsByGroup.size % GROUPS_PER_OBJECT === 0) this.addRules(this.grantsByGroup.size);
      this.grantsByGroup.set(group, []);
    }
    this.grantsByGroup.get(group)!.push({ topic, grantees });
  }

  /** Adds the exporter with its policies, and returns its user. */
  private addExporter(): KafkaUser {
    const { cluster, context } = this;
    const { namespaceName } = context.plan;
    const user = context.addUser(GROUP_OFFSETS);
    const exporter = withResolvedTokens(cluster, offsetsExporter(context, user, context.bootstrapServers(user)));
    const monitoring = this.monitoring([]);
    const plan = { ...context.plan, components: [exporter], monitoring };
    for (const account of componentServiceAccounts(plan, exporter)) this.addObject(account);
    this.addObject(networkPolicy(plan, exporter, () => []));
    this.addObject(deployment(cluster.node.path, plan, exporter));
    if (monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR) {
      const monitor = podMonitor(plan, monitoring);
      this.addObject({ ...monitor, metadata: { ...monitor.metadata, name: partName(plan, GROUP_OFFSETS) } });
    }
    const peer = Pods.select(cluster, GROUP_OFFSETS, { labels: selectorLabels(plan, GROUP_OFFSETS) });
    context.users.clients.admitClient({ peer, namespaceName, name: GROUP_OFFSETS }, user);
    context.users.clients.addWorkloadName(`${namespaceName}/${partName(plan, GROUP_OFFSETS)}`, user);
    return user;
  }

  /** Adds the object with the alerts of the groups from an index on. They are written at synthesis. */
  private addRules(first: number): void {
    const part = first === 0 ? GROUP_OFFSETS : `${GROUP_OFFSETS}-${first / GROUPS_PER_OBJECT + 1}`;
    const render = (alerts: Alert[]) => alertRules(this.context.plan, this.monitoring(alerts), part);
    const empty = render([]);
    const field = 'spec' in empty ? 'spec' : 'data';
    this.addObject({ ...empty, [field]: lazy(() => render(this.alertsFrom(first))[field]) });
  }

  private alertsFrom(first: number): Alert[] {
    const { plan, users } = this.context;
    const transactional = findTransactionalTopics(users.all);
    const groups = [...this.grantsByGroup].slice(first, first + GROUPS_PER_OBJECT);
    const grantees = new Set(groups.flatMap(([, grants]) => grants.flatMap((grant) => grant.grantees ?? [])));
    const running = new Set([...grantees].filter((grantee) => !isScaledToZero(grantee)));
    const stopped = groups.flatMap(([group, grants]) => {
      const active = grants.filter((grant) => grant.grantees?.some((one) => running.has(one)) ?? true);
      const topics = [...new Set(active.map(({ topic }) => topic))].sort();
      return topics.length === 0 ? [] : [consumerStoppedAlert(plan, group, topics, transactional)];
    });
    return first === 0 ? [consumersUnmonitoredAlert(plan), ...stopped] : stopped;
  }

  private monitoring(alerts: Alert[]): MonitoringPlan {
    const { collectorNamespace, scrape, runbooks = RUNBOOKS } = this.context.metrics;
    return { port: OFFSETS_PORT.name, collectorNamespace, scrape, alerts: withRunbooks(alerts, runbooks) };
  }

  private addObject(manifest: Manifest): void {
    new PlainObject(this.cluster, `${manifest.kind}-${manifest.metadata?.name}`, manifest);
  }
}

/** Jobs pause by design. Those of this library, which have no object, also have their own alerts. */
function keepsConsuming(grantee: Grantee): boolean {
  return grantee.object ? !runsToCompletion(grantee) : grantee.isSelection === true;
}

function isScaledToZero({ object }: Grantee): boolean {
  return object !== undefined && at(object.toJson(), 'spec', 'replicas') === 0;
}

/** Returns whether a user that may use transactions can write to a topic. */
function findTransactionalTopics(users: KafkaUser[]): (topic: string) => boolean {
  const acls = users
    .map(({ rights }) => rights.filter(({ operation }) => ['ALL', 'WRITE'].includes(operation)))
    .filter((writes) => writes.some(({ resourceType }) => resourceType === 'TRANSACTIONAL_ID'))
    .flatMap((writes) => writes.filter(({ resourceType }) => resourceType === 'TOPIC'));
  const names = new Set(acls.map(({ resourceName }) => resourceName));
  const prefixes = acls.filter(({ prefixed }) => prefixed).map(({ resourceName }) => resourceName);
  return (topic) => names.has(topic) || names.has(WILDCARD) || prefixes.some((prefix) => topic.startsWith(prefix));
}
