import { Lazy } from 'cdk8s';
import { strimziListeners } from './listeners';
import { metricsConfig } from './metrics';
import { API_VERSION, nodeRoles } from './node-pool';
import { containerTemplate, podTemplateAdditions } from './pods';
import { autoRebalance } from './rebalance';
import { certificateAuthority, topicOperatorVariables } from './retention';
import { resolveStrimziConfig } from './settings';
import { ComponentPlan, Credentials, Domain, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { helperPodOptions } from '../../../../core/platform/defaults';
import { withoutAddedContainers } from '../../../../core/props/pod';
import { guaranteesAnnotation } from '../../../../render/builtin/annotations/declared-guarantees';
import { contentHash } from '../../../../render/builtin/content-hash';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { withKeptTopics } from '../../server/kept-topics';
import { POOLS_ANNOTATION } from '../identity';

const formatGoals = (...names: string[]) =>
  names.map((name) => `com.linkedin.kafka.cruisecontrol.analyzer.goals.${name}Goal`).join(',');

const RACK_GOAL = 'RackAwareDistribution';
const CAPACITY_GOALS = ['ReplicaCapacity', 'DiskCapacity'];

/**
 * The goals of Cruise Control if a partition may have more copies than there are zones with brokers. Strimzi's default
 * hard goal `RackAwareGoal` requires a zone for each copy. With it every rebalance would fail, new brokers would stay
 * empty, and removed brokers would keep their data. Otherwise that goal stays, because it refuses to remove the last
 * broker of a zone that the copies need. `RackAwareDistributionGoal` distributes copies evenly. The other goals are
 * Strimzi's defaults.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/cluster-operator/src/main/java/io/strimzi/operator/cluster/model/cruisecontrol/CruiseControlConfiguration.java
 */
function goalsForFewZones(
  plan: WorkloadPlan,
  brokers: ComponentPlan,
  topicCopies: number,
): Record<string, string> | undefined {
  const copies = Math.max(
    ...plan.groups
      .filter(({ votes, components }) => !votes && components.includes(brokers.name))
      .map((group) => group.copies),
  );
  const zones = plan.site.zones.length;
  const spreadIsRequired = brokers.placement?.some(({ domain, required }) => domain === Domain.ZONE && required);
  if (zones < 2 || (spreadIsRequired && zones >= Math.max(copies, topicCopies))) return undefined;
  return {
    'anomaly.detection.goals': formatGoals(RACK_GOAL, 'MinTopicLeadersPerBroker', ...CAPACITY_GOALS),
    'default.goals': formatGoals(
      RACK_GOAL,
      'MinTopicLeadersPerBroker',
      ...CAPACITY_GOALS,
      'CpuCapacity',
      'ReplicaDistribution',
      'DiskUsageDistribution',
      'CpuUsageDistribution',
      'TopicReplicaDistribution',
      'LeaderReplicaDistribution',
    ),
    'hard.goals': formatGoals(RACK_GOAL, ...CAPACITY_GOALS, 'CpuCapacity'),
  };
}

/**
 * Resources of the entity operator. Its JVMs use half of the memory. Strimzi sets no resources by default, and pods
 * without requests are evicted first.
 */
const ENTITY_OPERATOR_RESOURCES = { cpuMillis: 100, memoryBytes: 512 * 1024 * 1024 };
/** Resources of Cruise Control, which keeps the load of all partitions for one hour in memory. */
const CRUISE_CONTROL_RESOURCES = { cpuMillis: 100, memoryBytes: 1024 * 1024 * 1024 };

/**
 * Renders the Kafka resource, with all settings that don't belong to a pool. Strimzi reports a changed pool as observed
 * before it restarts the pool's nodes. The hash of the pools in the Kafka resource makes it change too, so that its
 * status shows when all restarts are complete. GitOps tools wait for that.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/assembly/KafkaReconciler.java
 */
export function kafkaResource(
  path: string,
  version: string,
  plan: WorkloadPlan,
  pools: Manifest[],
  topicCopies: () => number,
): Manifest {
  const brokers = brokerComponent(plan);
  return {
    apiVersion: API_VERSION,
    kind: 'Kafka',
    metadata: objectMetadata(plan, plan.name, undefined, guaranteesAnnotation(plan)),
    spec: {
      clientsCa: certificateAuthority(plan),
      clusterCa: certificateAuthority(plan),
      cruiseControl: hasCruiseControl(plan)
        ? Lazy.any({ produce: () => cruiseControl(plan, brokers, topicCopies()) })
        : undefined,
      entityOperator: entityOperator(plan, brokers),
      kafka: {
        authorization: authorization(plan),
        config: orNone(resolveStrimziConfig(path, withKeptTopics(plan, brokers.settings))),
        listeners: strimziListeners(version, plan),
        metadataVersion: plan.stateVersion,
        metricsConfig: metricsConfig(plan),
        rack: plan.site.zones.length > 1 ? { topologyKey: plan.site.zoneLabel } : undefined,
        template: {
          podDisruptionBudget: plan.pdbs.length > 0 ? { maxUnavailable: strictestMaxUnavailable(plan) } : undefined,
          podSet: {
            metadata: {
              annotations: {
                [POOLS_ANNOTATION]: contentHash(
                  pools.map(({ spec }) => spec),
                  10,
                ),
              },
            },
          },
        },
        version: plan.version,
      },
    },
  };
}

/** Returns the authorizer. A KafkaUser can't give ACLs to the clients of an anonymous listener. */
function authorization({ endpoints }: WorkloadPlan): object | undefined {
  const anonymous = endpoints.filter(({ credentials }) => credentials === Credentials.NONE);
  if (anonymous.length === endpoints.length) return undefined;
  return { superUsers: anonymous.length > 0 ? ['ANONYMOUS'] : undefined, type: 'simple' };
}

/** Whether to deploy Cruise Control, which needs at least two brokers. */
export function hasCruiseControl(plan: WorkloadPlan): boolean {
  return brokerComponent(plan).replicas > 1;
}

function brokerComponent(plan: WorkloadPlan): ComponentPlan {
  return plan.components.find((component) => nodeRoles(plan, component).includes('broker'))!;
}

/**
 * Returns the lowest `maxUnavailable` of the plan's PDBs, because Strimzi has a single PDB for the pods of all
 * pools.
 */
function strictestMaxUnavailable({ pdbs }: WorkloadPlan): number {
  return Math.min(...pdbs.map(({ maxUnavailable }) => maxUnavailable));
}

/** Settings for automatic rebalances when brokers are added, and before they are removed. */
function cruiseControl(plan: WorkloadPlan, component: ComponentPlan, topicCopies: number): any {
  return {
    autoRebalance: autoRebalance(plan),
    config: goalsForFewZones(plan, component, topicCopies),
    resources: withContainerLimits(plan.site, resourceRequirements(CRUISE_CONTROL_RESOURCES)),
    template: { cruiseControlContainer: helperContainer(plan, component), pod: helperPod(plan, component) },
  };
}

/** The operators for topics and users. */
function entityOperator(plan: WorkloadPlan, component: ComponentPlan): any {
  return {
    template: {
      pod: helperPod(plan, component),
      topicOperatorContainer: helperContainer(plan, component, topicOperatorVariables(plan)),
      userOperatorContainer: helperContainer(plan, component),
    },
    topicOperator: { resources: withContainerLimits(plan.site, resourceRequirements(ENTITY_OPERATOR_RESOURCES)) },
    userOperator: { resources: withContainerLimits(plan.site, resourceRequirements(ENTITY_OPERATOR_RESOURCES)) },
  };
}

/** Returns the container template for the entity operator and Cruise Control. */
function helperContainer(
  { site }: WorkloadPlan,
  { pod }: ComponentPlan,
  variables: Record<string, string> = {},
): object {
  const options = helperPodOptions(site, pod);
  return containerTemplate({ ...options, environment: { ...options.environment, ...variables } });
}

/**
 * Returns the pod template for the entity operator and Cruise Control, with the user's node selection and pull secrets.
 * Undefined if there are none.
 */
function helperPod({ site }: WorkloadPlan, { pod }: ComponentPlan): any {
  const additions = podTemplateAdditions({ ...withoutAddedContainers(pod), ...helperPodOptions(site, pod) });
  return Object.values(additions).some((value) => value !== undefined) ? additions : undefined;
}
