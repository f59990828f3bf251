import { Lazy } from 'cdk8s';
import { archiveOwnerSources } from './archive-owner';
import { archivingFields, resolveCloudIdentity, recoveryFields } from './backups';
import { closingStatements } from './closed-start';
import { queryReferences } from './custom-queries';
import { METRICS_PORT_NUMBER } from './monitoring';
import { projectedVolume } from './mounts';
import { API_VERSION, clusterLabels, POOLER_LABEL } from './names';
import { retentionAnnotations } from './retention';
import { certificateUsers, hostRules, managedRoles } from './roles';
import { withOperatorSpelling } from './server-settings';
import { siteAnnotations, withSetupPassword, withSiteRole } from './sites';
import { snapshotFields } from './snapshots';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, Domain, PrincipalPlan, VolumePlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { majorOf } from '../../../../core/props/version';
import { riskAnnotations } from '../../../../render/builtin/annotations/accepted-risks';
import { holdAnnotation } from '../../../../render/builtin/annotations/change-hints';
import { guaranteesAnnotation } from '../../../../render/builtin/annotations/declared-guarantees';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { affinity, topologySpread } from '../../../../render/builtin/pods/placement';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { mergePodAnnotations, podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { byteQuantity } from '../../../../render/builtin/quantity';
import { SERVER, SETUP_ROLE } from '../../identity';
import { isSuperuser } from '../../roles/superuser';
import { DEFAULT_CONNECTIONS } from '../../settings/connection-memory';
import { hasBuiltinLocale } from '../../setup/locale';

/**
 * Renders the Cluster. `allPrincipals` and `extensions`: its roles, and the extensions of its databases, at synthesis.
 * https://cloudnative-pg.io/docs/1.30/cloudnative-pg.v1
 */
export function clusterResource(
  path: string,
  plan: WorkloadPlan,
  allPrincipals: () => PrincipalPlan[],
  extensions: () => string[],
): Manifest {
  const [server] = plan.components;
  const [volume, walVolume] = server.volumes!;
  const principals = () => allPrincipals().filter((principal) => !isSuperuser(principal));
  const superuser = () => allPrincipals().find(isSuperuser);
  const { secretName } = plan.certificates.find(({ name }) => name === SERVER)!;
  const { shared_preload_libraries: libraries, ...parameters } = withOperatorSpelling(server.settings!);
  const { imagePullSecrets, priorityClassName } = podSpecAdditions(server.pod);
  const identity = resolveCloudIdentity(path, plan);
  const hasStandbys = server.replicas > 1;
  const copiesSlots = () => hasStandbys && principals().some(({ replicates }) => replicates);
  return {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: objectMetadata(plan, plan.name, undefined, {
      ...riskAnnotations(plan),
      ...guaranteesAnnotation(plan),
      ...siteAnnotations(plan),
      ...holdAnnotation(server),
      ...retentionAnnotations(plan),
    }),
    spec: {
      ...placementFields(plan, server),
      ...archivingFields(plan),
      ...withSiteRole(
        plan,
        plan.restore ? recoveryFields(plan, plan.restore) : { bootstrap: { initdb: initdb(plan) } },
      ),
      backup: snapshotFields(plan),
      certificates: { serverCASecret: secretName, serverTLSSecret: secretName },
      // With one instance, the PDB of the primary would block the drain of its node.
      enablePDB: hasStandbys,
      enableSuperuserAccess: Lazy.any({ produce: () => superuser() && true }),
      env: orNone(addedVariables(server.pod)),
      imageName: server.image,
      imagePullPolicy: server.pod?.pullImages,
      imagePullSecrets,
      inheritedMetadata: inheritedMetadata(
        { ...server.pod?.labels, ...identity.podLabels },
        mergePodAnnotations(path, server.name, scrapeAnnotationsForPort(plan, METRICS_PORT_NUMBER), server.pod),
      ),
      instances: server.replicas,
      managed: Lazy.any({
        produce: () =>
          principals().length > 0 ? { roles: withSetupPassword(plan, managedRoles(principals())) } : undefined,
      }),
      monitoring: queryReferences(plan),
      // On OpenShift the operator ignores this field.
      podSecurityContext: plan.site.admission?.assignsUsers ? undefined : POD_SECURITY_CONTEXT,
      postgresql: {
        parameters: Lazy.any({
          produce: () => ({
            ...(extensions().includes('pg_stat_statements') && STAT_STATEMENTS_SETTINGS),
            ...(copiesSlots() && SLOT_SYNC_SETTINGS),
            ...(hasStandbys && !plan.pair && QUICK_RECONNECTION),
            // Otherwise the operator recovers with the value of the base backup, and hangs where the WAL raises it:
            // writeRecoveryConfiguration in its pkg/management/postgres/restore.go.
            ...(plan.restore && { max_connections: String(DEFAULT_CONNECTIONS) }),
            ...parameters,
          }),
        }),
        pg_hba: Lazy.any({ produce: () => hostRules(principals(), plan.endpoints[0]) }),
        pg_ident: Lazy.any({ produce: () => certificateUsers(principals()) }),
        shared_preload_libraries: orNone(
          libraries
            ?.split(',')
            .map((name) => name.trim())
            .filter(Boolean),
        ),
        synchronous: synchronousReplication(plan),
      },
      primaryLease: hasStandbys ? primaryLease(plan) : undefined,
      primaryUpdateMethod: hasStandbys ? 'switchover' : 'restart',
      primaryUpdateStrategy: server.update.held ? 'supervised' : undefined,
      priorityClassName,
      probes: PROBES,
      projectedVolumeTemplate: projectedVolume(server.pod, archiveOwnerSources(plan)),
      replicationSlots: Lazy.any({ produce: () => (copiesSlots() ? FAILOVER_SLOTS : undefined) }),
      resources: withContainerLimits(plan.site, resourceRequirements(server.resources)),
      serviceAccountTemplate: identity.annotations && { metadata: { annotations: identity.annotations } },
      // By default a stopping primary waits three minutes for its sessions to end, and accepts no new ones meanwhile.
      smartShutdownTimeout: 0,
      stopDelay: server.termination!.gracePeriodSeconds,
      storage: storageField(plan, volume),
      superuserSecret: Lazy.any({ produce: () => secretReference(superuser()?.passwordSecret) }),
      walStorage: walVolume && storageField(plan, walVolume),
    },
  };
}

function storageField({ site }: WorkloadPlan, { bytes, storageClass = site.storageClass }: VolumePlan): object {
  return { size: byteQuantity(bytes!), storageClass };
}

function secretReference(name?: string): object | undefined {
  return name === undefined ? undefined : { name };
}

/**
 * Without the policy the kubelet visits all files at each start. The other fields are the operator's defaults, which it
 * omits from a declared context: GetPodSecurityContext in its pkg/specs.
 */
const POD_SECURITY_CONTEXT: k8s.PodSecurityContext = {
  fsGroup: 26,
  fsGroupChangePolicy: 'OnRootMismatch',
  runAsNonRoot: true,
};

/**
 * A frozen server ignores SIGTERM, and its sessions hang until it is killed, also after a failover. By default the
 * kubelet waits for the whole `stopDelay` after a failed liveness probe.
 */
const PROBES = { liveness: { terminationGracePeriodSeconds: 30 } };

/**
 * The operator loads the library only if one of its settings is declared, and otherwise drops the extension. This is
 * the default value.
 */
const STAT_STATEMENTS_SETTINGS = { 'pg_stat_statements.track': 'top' };

/**
 * A new primary commits nothing until a standby follows it, and by default a standby tries to connect every 5 s. A site
 * that follows another one keeps that default, because it asks the store for the next file at this interval all the
 * time.
 */
const QUICK_RECONNECTION = { wal_retrieve_retry_interval: '500ms' };

/**
 * With these, standbys keep a copy of each failover slot. The operator's `wal_level` is `logical`.
 * https://cloudnative-pg.io/docs/1.30/replication
 */
const FAILOVER_SLOTS = { highAvailability: { enabled: true, synchronizeLogicalDecoding: true } };
const SLOT_SYNC_SETTINGS = { hot_standby_feedback: 'on', sync_replication_slots: 'on' };

/**
 * Returns the timing of the primary's lease, for a faster failover. A standby is promoted when it finds the lease of
 * the primary released, or unchanged for its duration. By default it looks every 2 s, and waits 15 s. That time lets a
 * primary finish its archive. It is shortened only if a standby has each commit, and no other site depends on the
 * archive.
 */
function primaryLease(plan: WorkloadPlan): object {
  if (synchronousReplication(plan) === undefined || plan.pair) {
    return { retryPeriodSeconds: 1 };
  }
  return { leaseDurationSeconds: 6, renewDeadlineSeconds: 5, retryPeriodSeconds: 1 };
}

function initdb(plan: WorkloadPlan): object {
  return {
    dataChecksums: true,
    database: SETUP_ROLE,
    localeCType: 'C.UTF-8',
    localeCollate: 'C.UTF-8',
    owner: SETUP_ROLE,
    postInitSQL: closingStatements(plan),
    ...(hasBuiltinLocale(majorOf(plan.version)) && { builtinLocale: 'C.UTF-8', localeProvider: 'builtin' }),
  };
}

function inheritedMetadata(labels: Record<string, string>, annotations?: Record<string, string>): object | undefined {
  return orNone(labels) || annotations ? { annotations, labels: orNone(labels) } : undefined;
}

/**
 * Returns the field `postgresql.synchronous`, or undefined if commits wait for no standby. With `failoverQuorum` the
 * operator promotes a standby only if it is sure to have all acknowledged commits.
 * https://cloudnative-pg.io/docs/1.30/failover
 */
function synchronousReplication({ groups: [{ acknowledgedBy = 1 }] }: WorkloadPlan): object | undefined {
  return acknowledgedBy === 1
    ? undefined
    : { dataDurability: 'required', failoverQuorum: true, method: 'any', number: acknowledgedBy - 1 };
}

/**
 * Returns the affinity and the topology spread constraints of the instances. By default the operator only prefers
 * different nodes, so the primary and its only synchronous standby could share one.
 */
function placementFields(plan: WorkloadPlan, server: ComponentPlan): object {
  const { nodeSelector, tolerations } = podSpecAdditions(server.pod);
  const requiresSeparateNodes = server.placement?.some((one) => one.domain === Domain.HOST && one.required);
  // A Job fills each new volume, and so decides its zone. The spread constraint must count the pods of these Jobs too.
  const labelSelector: k8s.LabelSelector = {
    matchExpressions: [{ key: POOLER_LABEL, operator: 'DoesNotExist' }],
    matchLabels: clusterLabels(plan),
  };
  return {
    affinity: {
      nodeAffinity: affinity(plan, server)?.nodeAffinity,
      nodeSelector,
      podAntiAffinityType: requiresSeparateNodes ? 'required' : 'preferred',
      tolerations,
      topologyKey: plan.site.hostLabel,
    },
    topologySpreadConstraints: topologySpread(plan, server)?.map((constraint): k8s.TopologySpreadConstraint => ({
      ...constraint,
      labelSelector,
    })),
  };
}
