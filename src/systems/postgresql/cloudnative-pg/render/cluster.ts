import { Lazy } from 'cdk8s';
import { archiving, identityOf, recovery } from './backups';
import { closingStatements } from './closed-start';
import { queryReferences } from './custom-queries';
import { METRICS_PORT } from './monitoring';
import { projectedVolume } from './mounts';
import { API_VERSION, clusterLabels, POOLER_LABEL } from './names';
import { hostRules, managedRoles } from './roles';
import { siteAnnotations, withSetupPassword, withSites } from './sites';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, Domain, PrincipalPlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { majorOf } from '../../../../core/props/version';
import { KEPT } from '../../../../operators/vendor/keep';
import { acceptedRisks } from '../../../../render/builtin/accepted-risks';
import { declaredGuarantees } from '../../../../render/builtin/declared-guarantees';
import { addedVariables } from '../../../../render/builtin/environment';
import { limited } from '../../../../render/builtin/limits';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { affinity, topologySpread } from '../../../../render/builtin/placement';
import { resources } from '../../../../render/builtin/pod';
import { podAnnotations, specAdditions } from '../../../../render/builtin/pod-additions';
import { scrapeAnnotationsOf } from '../../../../render/builtin/pod-monitor';
import { bytes } from '../../../../render/builtin/quantity';
import { SERVER, SETUP_ROLE } from '../../identity';
import { hasBuiltinLocale } from '../../locale';

/**
 * Renders the Cluster. `principals` and `extensions`: its roles, and the extensions of its databases, at synthesis.
 * https://cloudnative-pg.io/docs/1.30/cloudnative-pg.v1
 */
export function cluster(
  path: string,
  plan: WorkloadPlan,
  principals: () => PrincipalPlan[],
  extensions: () => string[],
): Manifest {
  const [server] = plan.components;
  const [volume] = server.volumes!;
  const { secretName } = plan.certificates.find(({ name }) => name === SERVER)!;
  const { shared_preload_libraries: libraries, ...parameters } = server.settings!;
  const { imagePullSecrets, priorityClassName } = specAdditions(server.pod);
  const identity = identityOf(path, plan);
  const several = server.replicas > 1;
  const copiesSlots = () => several && principals().some(({ replicates }) => replicates);
  return {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    // The Cluster owns the claims, so Kubernetes deletes them with it.
    metadata: metadata(plan, plan.name, undefined, {
      ...acceptedRisks(plan),
      ...declaredGuarantees(plan),
      ...siteAnnotations(plan),
      ...(volume.retain && KEPT),
    }),
    spec: {
      ...placement(plan, server),
      ...archiving(plan),
      ...withSites(plan, plan.restore ? recovery(plan, plan.restore) : { bootstrap: { initdb: initdb(plan) } }),
      certificates: { serverCASecret: secretName, serverTLSSecret: secretName },
      // With one instance, the budget of the primary would block the drain of its node.
      enablePDB: several,
      env: orNone(addedVariables(server.pod)),
      imageName: server.image,
      imagePullPolicy: server.pod?.pullImages,
      imagePullSecrets,
      inheritedMetadata: inherited(
        { ...server.pod?.labels, ...identity.podLabels },
        podAnnotations(path, server.name, scrapeAnnotationsOf(plan, METRICS_PORT), server.pod),
      ),
      instances: server.replicas,
      managed: Lazy.any({
        produce: () =>
          principals().length > 0 ? { roles: withSetupPassword(plan, managedRoles(principals())) } : undefined,
      }),
      monitoring: queryReferences(plan),
      postgresql: {
        parameters: Lazy.any({
          produce: () => ({
            ...(extensions().includes('pg_stat_statements') && STATISTICS),
            ...(copiesSlots() && SLOT_COPIES),
            ...(several && !plan.pair && QUICK_RECONNECTION),
            ...parameters,
          }),
        }),
        pg_hba: Lazy.any({ produce: () => hostRules(principals(), plan.endpoints[0]) }),
        shared_preload_libraries: orNone(
          libraries
            ?.split(',')
            .map((name) => name.trim())
            .filter(Boolean),
        ),
        synchronous: synchronous(plan),
      },
      primaryLease: several ? primaryLease(plan) : undefined,
      primaryUpdateMethod: several ? 'switchover' : 'restart',
      priorityClassName,
      probes: PROBES,
      projectedVolumeTemplate: projectedVolume(server.pod),
      replicationSlots: Lazy.any({ produce: () => (copiesSlots() ? FAILOVER_SLOTS : undefined) }),
      resources: limited(plan.site, resources(server.resources)),
      serviceAccountTemplate: identity.annotations && { metadata: { annotations: identity.annotations } },
      // By default a stopping primary waits three minutes for its sessions to end, and accepts no new ones meanwhile.
      smartShutdownTimeout: 0,
      stopDelay: server.farewell!.graceSeconds,
      storage: { size: bytes(volume.bytes!), storageClass: volume.storageClass ?? plan.site.storageClass },
    },
  };
}

/**
 * A frozen server ignores SIGTERM, and its sessions hang until it is killed, also after a failover. By default the kubelet waits for the whole `stopDelay`
 * after a failed liveness probe.
 */
const PROBES = { liveness: { terminationGracePeriodSeconds: 30 } };

/** The operator loads the library only if one of its settings is declared, and otherwise drops the extension. This is the default value. */
const STATISTICS = { 'pg_stat_statements.track': 'top' };

/**
 * A new primary commits nothing until a standby follows it, and by default a standby tries to connect every 5 s. A site that follows another one keeps that
 * default, because it asks the store for the next file at this interval all the time.
 */
const QUICK_RECONNECTION = { wal_retrieve_retry_interval: '500ms' };

/** With these, standbys keep a copy of each failover slot. The operator's `wal_level` is `logical`. https://cloudnative-pg.io/docs/1.30/replication */
const FAILOVER_SLOTS = { highAvailability: { enabled: true, synchronizeLogicalDecoding: true } };
const SLOT_COPIES = { hot_standby_feedback: 'on', sync_replication_slots: 'on' };

/**
 * A standby is promoted when it finds the lease of the primary released, or unchanged for its duration. By default it looks every 2 s, and waits 15 s.
 * That time lets a primary finish its archive. It is shortened only if a standby has each commit, and no other site depends on the archive.
 */
function primaryLease(plan: WorkloadPlan): object {
  if (synchronous(plan) === undefined || plan.pair) {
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

function inherited(labels: Record<string, string>, annotations?: Record<string, string>): object | undefined {
  return orNone(labels) || annotations ? { annotations, labels: orNone(labels) } : undefined;
}

/** With `failoverQuorum` the operator promotes a standby only if it is sure to have all acknowledged commits. https://cloudnative-pg.io/docs/1.30/failover */
function synchronous({ groups: [{ acknowledgedBy = 1 }] }: WorkloadPlan): object | undefined {
  return acknowledgedBy === 1
    ? undefined
    : { dataDurability: 'required', failoverQuorum: true, method: 'any', number: acknowledgedBy - 1 };
}

/** By default the operator only prefers different nodes, so the primary and its only synchronous standby could share one. */
function placement(plan: WorkloadPlan, server: ComponentPlan): object {
  const { nodeSelector, tolerations } = specAdditions(server.pod);
  const hard = server.placement?.some((one) => one.over === Domain.HOST && one.hard);
  // A Job fills each new volume, and so decides its zone. The limit must count the pods of these Jobs too.
  const labelSelector: k8s.LabelSelector = {
    matchExpressions: [{ key: POOLER_LABEL, operator: 'DoesNotExist' }],
    matchLabels: clusterLabels(plan),
  };
  return {
    affinity: {
      nodeAffinity: affinity(plan, server)?.nodeAffinity,
      nodeSelector,
      podAntiAffinityType: hard ? 'required' : 'preferred',
      tolerations,
      topologyKey: plan.site.hostLabel,
    },
    topologySpreadConstraints: topologySpread(plan, server)?.map((constraint): k8s.TopologySpreadConstraint => ({
      ...constraint,
      labelSelector,
    })),
  };
}
