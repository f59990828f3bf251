import {
  COMMON_HARMS,
  FieldDecisions,
  FieldRisk,
  FreeFields,
} from '../../../operators/custom-resources/field-decisions';

/* Source: https://strimzi.io/docs/operators/1.2.0/configuring */

/** The programs beside the brokers. They keep no data, and clients don't connect to them. */
const HELPERS = '{cruiseControl,entityOperator.topicOperator,entityOperator.userOperator}';
const HELPER_TEMPLATES = '{cruiseControl,entityOperator}.template';
const CRUISE_CONTROL_CONTAINER = 'cruiseControl.template.cruiseControlContainer';
const OPERATOR_CONTAINERS = 'entityOperator.template.{topic,user}OperatorContainer';

const FREE_IN_POD = '{enableServiceLinks,hostUsers}';
const IP_FAMILIES = '{ipFamilies,ipFamilyPolicy}';
const PREFERRED_AFFINITY =
  'affinity.{nodeAffinity,podAffinity,podAntiAffinity}.preferredDuringSchedulingIgnoredDuringExecution';

const OPEN_JMX = 'open a JMX port, through which the process can be controlled without a grant';
const BLOCKED_DRAIN = 'let a drain evict too many pods or none, which breaks `servesDuringMaintenance`';
const STALLED_REBALANCE = 'stall the rebalance of added or removed brokers, or put all copies in one zone';

/** Returns the risks that the pods of a KafkaNodePool and of a KafkaConnect share. */
function podRisks(container: string): FieldRisk[] {
  return [
    { harm: COMMON_HARMS.placement, fields: ['template.pod.{affinity,schedulerName,topologySpreadConstraints}'] },
    { harm: COMMON_HARMS.podSecurity, fields: [`template.{initContainer,${container},pod}.securityContext`] },
    { harm: COMMON_HARMS.names, fields: ['template.pod.dnsPolicy'] },
    {
      harm: 'kill a process before it has handed its work over, which breaks `servesDuringMaintenance`',
      fields: ['template.pod.terminationGracePeriodSeconds'],
    },
    { harm: 'let the JVM exceed the memory limit, or pause until it counts as failed', fields: ['jvmOptions.-XX'] },
  ];
}

const KAFKA: FieldDecisions = {
  free: [
    '{clients,cluster}Ca.{generateSecretOwnerReference,renewalDays,validityDays}',
    `${HELPERS}.{image,jvmOptions,livenessProbe,logging,readinessProbe}`,
    `${HELPER_TEMPLATES}.deployment.deploymentStrategy`,
    `${HELPER_TEMPLATES}.pod.${FREE_IN_POD}`,
    `${HELPER_TEMPLATES}.pod.{affinity,schedulerName,terminationGracePeriodSeconds,tmpDirSizeLimit,topologySpreadConstraints}`,
    'cruiseControl.{brokerCapacity,metricsConfig}',
    `cruiseControl.template.apiService.${IP_FAMILIES}`,
    'entityOperator.{topicOperator,userOperator}.reconciliationIntervalMs',
    'entityOperator.topicOperator.startupProbe',
    'kafka.{brokerRackInitImage,logging,metricsConfig,quotas}',
    'kafka.listeners.configuration.{allocateLoadBalancerNodePorts,class,finalizers,maxConnectionCreationRate,maxConnections}',
    `kafka.listeners.configuration.${IP_FAMILIES}`,
    'kafka.listeners.configuration.bootstrap.alternativeNames',
    'kafka.listeners.configuration.{bootstrap,brokers}.loadBalancerIP',
    `kafka.template.{bootstrap,brokers}Service.${IP_FAMILIES}`,
    'kafkaExporter',
    'maintenanceTimeWindows',
  ],
  adjustable: [`${HELPERS}.resources`],
  metadata: [
    `${HELPER_TEMPLATES}.{deployment,pod,podDisruptionBudget,serviceAccount}.metadata`,
    'cruiseControl.template.apiService.metadata',
    'entityOperator.template.{entityOperatorRole,topicOperatorRoleBinding,userOperatorRoleBinding}.metadata',
    'kafka.template.{bootstrapService,brokersService,clusterCaCert,clusterRoleBinding,jmxSecret}.metadata',
    'kafka.template.{persistentVolumeClaim,podDisruptionBudget,podSet,serviceAccount}.metadata',
    'kafka.template.{externalBootstrap,perPod}{Ingress,Route,Service}.metadata',
  ],
  props: {
    config: ['kafka.config'],
    metadataVersion: ['kafka.metadataVersion'],
    metrics: ['kafka.metricsConfig'],
    pods: [
      `${HELPER_TEMPLATES}.pod.{affinity,volumes}`,
      `${CRUISE_CONTROL_CONTAINER}.{env,volumeMounts}`,
      `${OPERATOR_CONTAINERS}.{env,volumeMounts}`,
    ],
    version: ['kafka.version'],
  },
  risks: [
    {
      harm: 'admit clients without TLS, a login or a NetworkPolicy, or change the address that granted clients get',
      fields: ['kafka.listeners'],
    },
    {
      harm: 'give a login more permissions than its grants',
      fields: ['cruiseControl.apiUsers', 'kafka.authorization'],
    },
    {
      harm: 'lock out the granted clients, when their CA expires or differs from the one that they trust',
      fields: [
        '{clients,cluster}Ca.{certificateExpirationPolicy,generateCertificateAuthority}',
        'kafka.listeners.configuration.brokerCertChainAndKey',
      ],
    },
    {
      harm: 'leave the declared topics and users uncreated, or rename the Secrets that clients mount',
      fields: ['entityOperator'],
    },
    { harm: STALLED_REBALANCE, fields: ['cruiseControl'] },
    { harm: 'put all copies of a partition in one zone, which breaks `survives`', fields: ['kafka.rack'] },
    { harm: 'run another version of Kafka than the rules and `check` assume', fields: ['kafka.image'] },
    { harm: 'move records to a store that the guarantees and egress rules omit', fields: ['kafka.tieredStorage'] },
    {
      harm: BLOCKED_DRAIN,
      fields: ['{cruiseControl,entityOperator,kafka}.template.podDisruptionBudget.maxUnavailable'],
    },
    { harm: COMMON_HARMS.probes, fields: ['kafka.{liveness,readiness}Probe'] },
    { harm: OPEN_JMX, fields: ['kafka.jmxOptions'] },
    {
      harm: COMMON_HARMS.podSecurity,
      fields: [
        `${HELPER_TEMPLATES}.pod.securityContext`,
        `${CRUISE_CONTROL_CONTAINER}.securityContext`,
        `${OPERATOR_CONTAINERS}.securityContext`,
      ],
    },
    {
      harm: 'have no effect, because the same field of each KafkaNodePool overrides it',
      fields: ['kafka.jvmOptions', 'kafka.template.{initContainer,kafkaContainer,pod}'],
    },
  ],
};

const NODE_POOL: FieldDecisions = {
  free: [
    'jvmOptions.{gcLoggingEnabled,javaSystemProperties}',
    'storage.volumes.{class,volumeAttributesClass}',
    `template.pod.${FREE_IN_POD}`,
    'template.pod.{templatedVolumes,tmpDirSizeLimit}',
    `template.pod.${PREFERRED_AFFINITY}`,
  ],
  metadata: ['template.{perPodIngress,perPodRoute,perPodService,persistentVolumeClaim,pod,podSet}.metadata'],
  props: {
    'combined': ['roles'],
    'heap': ['jvmOptions.{-Xms,-Xmx}'],
    'pods': ['template.{init,kafka}Container.{env,volumeMounts}', 'template.pod.{affinity.nodeAffinity,volumes}'],
    'replicas and controllers': ['replicas'],
    'resources and controllerResources': ['resources'],
    'storage and controllerStorage': ['storage.volumes.{class,deleteClaim,size,sizeLimit}'],
  },
  risks: [
    { harm: 'put records or the metadata log on a volume that is lost with its pod or node', fields: ['storage'] },
    ...podRisks('kafkaContainer'),
  ],
};

const TOPIC: FieldDecisions = { props: { 'addTopic()': ['config', 'partitions', 'replicas', 'topicName'] } };

const USER: FieldDecisions = {
  free: ['authentication.{renewalDays,validityDays}', 'quotas'],
  metadata: ['template.secret.metadata'],
  props: { 'addUser()': ['authentication'] },
  risks: [{ harm: 'give the user other ACLs than its grants', fields: ['authorization'] }],
};

const REBALANCE: FieldDecisions = {
  free: ['concurrent{IntraBrokerPartition,Leader}Movements', 'replicaMovementStrategies', 'replicationThrottle'],
  props: { rebalance: ['concurrentPartitionMovementsPerBroker', 'replicationThrottle'] },
  risks: [
    {
      harm: STALLED_REBALANCE,
      fields: [
        'brokers',
        'excludedTopics',
        'goals',
        'mode',
        'moveReplicasOffVolumes',
        'rebalanceDisk',
        'skipHardGoalCheck',
      ],
    },
  ],
};

const CONNECT: FieldDecisions = {
  free: [
    'build',
    'clientRackInitImage',
    'image',
    'jvmOptions.{gcLoggingEnabled,javaSystemProperties}',
    'logging',
    'metricsConfig',
    'plugins',
    `template.{api,headless}Service.${IP_FAMILIES}`,
    'template.build{Config,Container,Pod,ServiceAccount}',
    `template.pod.${FREE_IN_POD}`,
    'template.pod.templatedVolumes',
    `template.pod.${PREFERRED_AFFINITY}`,
    'tracing',
  ],
  adjustable: ['template.pod.tmpDirSizeLimit'],
  metadata: [
    'template.{apiService,clusterRoleBinding,headlessService,jmxSecret}.metadata',
    'template.{pod,podDisruptionBudget,podSet,serviceAccount}.metadata',
  ],
  props: {
    config: ['config'],
    image: ['image'],
    kafka: ['authentication', 'bootstrapServers', 'tls', 'version'],
    metrics: ['metricsConfig'],
    pods: ['template.{connect,init}Container.{env,volumeMounts}', 'template.pod.{affinity.nodeAffinity,volumes}'],
    replicas: ['replicas'],
    resources: ['jvmOptions.{-Xms,-Xmx}', 'resources'],
  },
  risks: [
    {
      harm: "lose the connectors' offsets, so that they repeat or skip records, which breaks `delivery`",
      fields: ['{config,offset,status}StorageTopic', 'groupId'],
    },
    { harm: 'add an init container that the pod security level or the egress rules stop', fields: ['rack'] },
    { harm: BLOCKED_DRAIN, fields: ['template.podDisruptionBudget.maxUnavailable'] },
    { harm: COMMON_HARMS.probes, fields: ['{liveness,readiness}Probe'] },
    { harm: OPEN_JMX, fields: ['jmxOptions'] },
    ...podRisks('connectContainer'),
  ],
};

const CONNECTOR: FieldDecisions = {
  free: ['listOffsets', 'version'],
  props: { className: ['class'], config: ['config'], parallelism: ['tasksMax'], suspended: ['state'] },
  risks: [
    { harm: 'make the connector repeat or skip records, which breaks `delivery`', fields: ['alterOffsets'] },
    { harm: 'leave a failed connector stopped until a person restarts it', fields: ['autoRestart'] },
  ],
};

/** The decision for each field of the Strimzi resources that the library writes. */
export const FREE_FIELDS: FreeFields = {
  Kafka: KAFKA,
  KafkaNodePool: NODE_POOL,
  KafkaTopic: TOPIC,
  KafkaUser: USER,
  KafkaRebalance: REBALANCE,
  KafkaConnect: CONNECT,
  KafkaConnector: CONNECTOR,
};
