import { COMMON_HARMS, FieldDecisions, FreeFields } from '../../../operators/custom-resources/field-decisions';

/* Sources: the descriptions in the CRDs, and https://cloudnative-pg.io/docs/1.30/cloudnative-pg.v1 */

const OPERATOR_POD_MONITOR = 'monitoring.{enablePodMonitor,podMonitorMetricRelabelings,podMonitorRelabelings}';
const LOCALE = '{builtinLocale,icuLocale,icuRules,locale,localeCType,localeCollate,localeProvider}';

const CLUSTER: FieldDecisions = {
  free: [
    'affinity.{additionalPodAffinity,additionalPodAntiAffinity,nodeAffinity}.preferredDuringSchedulingIgnoredDuringExecution',
    'backup.{target,volumeSnapshot}',
    'bootstrap.initdb.{postInitTemplateSQL,postInitTemplateSQLRefs}',
    'description',
    'envFrom',
    'ephemeralVolumeSource',
    'ephemeralVolumesSizeLimit',
    'logLevel',
    'managed.roles.comment',
    'managed.services.additional',
    'monitoring.{customQueriesConfigMap,customQueriesSecret,metricsQueriesTTL}',
    'podSelectorRefs',
    'postgresql.extensions',
    'projectedVolumeTemplate',
    'storage.{pvcTemplate.volumeAttributesClassName,storageClass}',
    'walStorage',
  ],
  metadata: ['inheritedMetadata', 'serviceAccountTemplate.metadata'],
  props: {
    'addUser() and the grants': ['managed.roles'],
    'backup': ['backup.volumeSnapshot.className', 'plugins'],
    'certificates and externalAccess': ['certificates.{serverAltDNSNames,serverCASecret,serverTLSSecret}'],
    'config': ['postgresql.{parameters,shared_preload_libraries}'],
    'holdRestarts': ['primaryUpdateStrategy'],
    'metrics': ['monitoring.customQueriesConfigMap'],
    'pods': ['affinity.{nodeAffinity,nodeSelector}', 'env', 'projectedVolumeTemplate'],
    'replicas': ['instances'],
    'resources': ['resources'],
    'restore and site': ['bootstrap.recovery', 'externalClusters', 'replica'],
    'storage': ['storage.{size,storageClass}'],
    'superuserLogin': ['enableSuperuserAccess', 'superuserSecret'],
    'version and image': ['imageCatalogRef', 'imageName'],
    'walStorage': ['walStorage'],
  },
  risks: [
    {
      harm: 'let a failover lose commits, which breaks `keepsAcknowledgedWrites`',
      fields: ['{max,min}SyncReplicas', 'postgresql.{syncReplicaElectionConstraint,synchronous}'],
    },
    {
      harm: 'delay a failover, or promote a standby before the old primary has stopped and archived its WAL',
      fields: ['{failover,stop,switchover}Delay', 'postgresql.promotionTimeout', 'primaryLease'],
    },
    {
      harm: 'let a drain evict the primary without a switchover, or wait without end for a single instance',
      fields: ['enablePDB'],
    },
    {
      harm: 'stop the writes during a drain or an update, which breaks `servesDuringMaintenance`',
      fields: ['nodeMaintenanceWindow', 'primaryUpdateMethod', 'smartShutdownTimeout'],
    },
    {
      harm: 'leave the primary with its former image and settings until a person switches over',
      fields: ['primaryUpdateStrategy'],
    },
    { harm: COMMON_HARMS.placement, fields: ['affinity', 'schedulerName', 'topologySpreadConstraints'] },
    { harm: COMMON_HARMS.probes, fields: ['livenessProbeTimeout', 'probes', 'startDelay'] },
    {
      harm: COMMON_HARMS.podSecurity,
      fields: ['podSecurityContext', 'postgres{GID,UID}', 'seccompProfile', 'securityContext'],
    },
    {
      harm: 'admit a login without a grant, a password or TLS, or lock out the standbys and the setup Job',
      fields: ['certificates.{clientCASecret,replicationTLSSecret}', 'postgresql.{ldap,pg_hba,pg_ident}'],
    },
    {
      harm: 'give a login more privileges than its grants',
      fields: ['managed.roles.{bypassrls,createrole,superuser}'],
    },
    { harm: 'lock out a granted client', fields: ['managed.roles.{disablePassword,validUntil}'] },
    {
      harm: 'let `ALTER SYSTEM` override the settings that keep commits, such as `fsync`',
      fields: ['postgresql.enableAlterSystem'],
    },
    {
      harm: 'create a cluster without checksums, or with other roles and databases than the setup Job expects',
      fields: ['bootstrap'],
    },
    {
      harm: 'make the order of text depend on a library of the image, whose update can corrupt indexes',
      fields: [`bootstrap.initdb.${LOCALE}`],
    },
    {
      harm: 'keep the server from starting, if it contradicts the locale `C.UTF-8` or `min_wal_size`',
      fields: ['bootstrap.initdb.{encoding,walSegmentSize}'],
    },
    {
      harm: 'archive WAL without the plugin, so that `restore`, the drills and the alerts miss these backups',
      fields: ['backup.{barmanObjectStore,retentionPolicy}'],
    },
    { harm: 'drop the cloud identity with which the instances write backups', fields: ['serviceAccountName'] },
    { harm: 'fail a restore or a second site that lacks the same tablespaces', fields: ['tablespaces'] },
    {
      harm: 'remove WAL that a standby or change data capture (CDC) still needs after a failover',
      fields: ['replicationSlots'],
    },
    {
      harm: 'give the instances other volumes than `storage` declares, or keep them from growing',
      fields: ['storage'],
    },
    { harm: 'remove a Service whose address clients get', fields: ['managed.services.disabledDefaultServices'] },
    {
      harm: 'silence the alerts, which lose their metrics',
      fields: ['monitoring.{disableDefaultQueries,tls}', OPERATOR_POD_MONITOR],
    },
  ],
};

const POOLER: FieldDecisions = {
  free: [
    OPERATOR_POD_MONITOR,
    'serviceTemplate.spec.{ipFamilies,ipFamilyPolicy,sessionAffinity,sessionAffinityConfig,trafficDistribution}',
    'template.spec.{enableServiceLinks,os,preemptionPolicy,terminationGracePeriodSeconds}',
  ],
  adjustable: ['template.spec.{containers,initContainers}.resources', 'template.spec.resources'],
  metadata: ['{serviceTemplate,template}.metadata'],
  props: {
    pods: ['template.spec.{affinity.nodeAffinity,nodeSelector,volumes}'],
    pooler: ['instances', 'pgbouncer.{image,imageCatalogRef,parameters,poolMode}'],
  },
  risks: [
    { harm: 'send the clients to a standby or to another cluster', fields: ['cluster', 'type'] },
    { harm: 'stop all poolers at once, which breaks `servesDuringMaintenance`', fields: ['deploymentStrategy'] },
    { harm: 'block the queries of all clients', fields: ['pgbouncer.paused'] },
    {
      harm: 'admit a removed user or a connection without TLS, or lock out the granted clients',
      fields: ['pgbouncer.{authQuery,authQuerySecret,pg_hba}', 'pgbouncer.{client,server}{CA,TLS}Secret'],
    },
    { harm: 'fail the liveness probe, which reads the metrics over HTTP', fields: ['monitoring.tls'] },
    { harm: "expose the poolers, or change the clients' address", fields: ['serviceTemplate'] },
    {
      harm: COMMON_HARMS.placement,
      fields: ['template.spec.{affinity,nodeName,schedulerName,topologySpreadConstraints}'],
    },
    {
      harm: COMMON_HARMS.podSecurity,
      fields: ['template.spec.{containers.securityContext,hostIPC,hostNetwork,hostPID,securityContext}'],
    },
    { harm: COMMON_HARMS.probes, fields: ['template.spec.containers.{liveness,readiness,startup}Probe'] },
    { harm: COMMON_HARMS.names, fields: ['template.spec.dnsPolicy'] },
    {
      harm: 'keep the poolers from starting, or from reading their configuration from the API server',
      fields: ['serviceAccountName', 'template.spec'],
    },
  ],
};

const DATABASE: FieldDecisions = {
  free: ['encoding', 'extensions.version', LOCALE, 'tablespace', 'template'],
  props: { 'addDatabase()': ['connectionLimit', 'extensions', 'locale', 'localeProvider', 'schemas', 'template'] },
  risks: [
    { harm: 'drop the database with its data', fields: ['databaseReclaimPolicy', 'ensure'] },
    {
      harm: 'leave the granted clients without their database or its privileges',
      fields: ['allowConnections', 'cluster', 'name', 'owner'],
    },
    { harm: 'hide the warning that a changed collation has corrupted indexes', fields: ['collationVersion'] },
    { harm: 'let users read data for which they have no grant', fields: ['fdws', 'isTemplate', 'servers'] },
  ],
};

const SCHEDULED_BACKUP: FieldDecisions = {
  free: ['online', 'onlineConfiguration', 'target'],
  adjustable: ['backupOwnerReference'],
  props: { backup: ['schedule'] },
  risks: [
    {
      harm: 'leave the store without a recent base backup, which breaks `recoveryPoint` and `recoveryTime`',
      fields: ['cluster', 'immediate', 'method', 'pluginConfiguration', 'suspend'],
    },
  ],
};

const OBJECT_STORE: FieldDecisions = {
  free: [
    'configuration.{historyTags,tags}',
    'configuration.data.{encryption,immediateCheckpoint,jobs}',
    'configuration.wal.{encryption,maxParallel}',
    'instanceSidecarConfiguration.{logLevel,retentionPolicyIntervalSeconds}',
  ],
  adjustable: ['instanceSidecarConfiguration.resources'],
  props: {
    backup: ['configuration.wal.maxParallel', 'retentionPolicy'],
    store: [
      'configuration.{azure,google,s3}Credentials',
      'configuration.{destinationPath,endpointCA,endpointURL}',
      'configuration.{data,wal}.encryption',
      'instanceSidecarConfiguration.env',
    ],
  },
  risks: [
    { harm: 'fail the restore drills, which read only gzip', fields: ['configuration.{data,wal}.compression'] },
    {
      harm: 'fail the backups, or write them where a restore misses them, which breaks `recoveryPoint`',
      fields: [
        'configuration.data.{additional,restoreAdditional}CommandArgs',
        'configuration.serverName',
        'configuration.wal.{archive,restore}AdditionalCommandArgs',
        'instanceSidecarConfiguration.additionalContainerArgs',
      ],
    },
  ],
};

/** The decision for each field of the resources of CloudNativePG and of its backup plugin. */
export const FREE_FIELDS: FreeFields = {
  Cluster: CLUSTER,
  Pooler: POOLER,
  Database: DATABASE,
  ScheduledBackup: SCHEDULED_BACKUP,
  ObjectStore: OBJECT_STORE,
};
