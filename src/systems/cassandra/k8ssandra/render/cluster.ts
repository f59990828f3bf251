import { parse } from 'yaml';
import { managementSecret, serverSecret } from './certificates';
import { medusaSpec, findMedusaStore } from './medusa';
import { PORTS } from './names';
import { racks, canShareNodes } from './racks';
import { needsReaper, REAPER, reaperSpec } from './reaper';
import { storeAnnotation } from './store-access';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { riskAnnotations } from '../../../../render/builtin/annotations/accepted-risks';
import { guaranteesAnnotation } from '../../../../render/builtin/annotations/declared-guarantees';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';
import { serviceAccountName } from '../../../../render/builtin/names';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import {
  addedInitContainers,
  mergePodAnnotations,
  podSpecAdditions,
} from '../../../../render/builtin/pods/pod-additions';
import { containerSecurity, podSecurity } from '../../../../render/builtin/pods/pod-security';
import { byteQuantity } from '../../../../render/builtin/quantity';
import { serviceAccount } from '../../../../render/builtin/rbac/service-account';
import { addedMounts, addedVolumes } from '../../../../render/builtin/volumes/pod-mounts';
import { TLS_PATH, DATACENTER } from '../../identity';
import { REPLICATION_ANNOTATION, DELETE_PVC_ANNOTATION, RESIZE_PVC_ANNOTATION } from '../identity';

/**
 * The containers that the operator creates. Sources: pkg/reconciliation/construct_podtemplatespec.go of cass-operator,
 * pkg/medusa/reconcile.go.
 */
export const OPERATOR_CONTAINERS = [
  'cassandra',
  'medusa',
  'medusa-restore',
  'server-config-init',
  'server-config-init-base',
  'server-system-logger',
];

/**
 * The volumes that the operator adds, from the same sources. It would take a user's volume with such a name instead.
 */
export const OPERATOR_VOLUMES = [
  'etc-cassandra',
  'server-config',
  'server-config-base',
  'server-data',
  'server-logs',
  'tmp',
  'vector-lib',
];

/** Renders the K8ssandraCluster. Source: apis/k8ssandra/v1alpha1/k8ssandracluster_types.go. */
export function clusterResource(path: string, plan: WorkloadPlan): Manifest {
  const [node] = plan.components;
  const [volume] = node.volumes!;
  const { priorityClassName, tolerations } = podSpecAdditions(node.pod);
  return {
    apiVersion: 'k8ssandra.io/v1alpha1',
    kind: 'K8ssandraCluster',
    metadata: objectMetadata(plan, plan.name, undefined, {
      ...riskAnnotations(plan),
      ...guaranteesAnnotation(plan),
      [REPLICATION_ANNOTATION]: String(plan.groups[0].copies),
    }),
    spec: {
      auth: true,
      cassandra: {
        config: { cassandraYaml: cassandraYaml(node), jvmOptions: jvmOptions(node) },
        ...containers(plan, node),
        datacenters: [{ datacenterName: DATACENTER, metadata: { name: plan.name }, size: node.replicas }],
        // The operator's own fields for TLS need Java keystores, and copy their passwords into the CassandraDatacenter.
        extraVolumes: {
          volumes: [
            { name: 'tls', secret: { defaultMode: 0o440, secretName: serverSecret(plan) } },
            ...addedVolumes(node.pod),
          ] satisfies k8s.Volume[],
        },
        // Without it, anyone who reaches the management API can create a superuser.
        managementApiAuth: {
          manual: { clientSecretName: managementSecret(plan), serverSecretName: managementSecret(plan) },
        },
        metadata: {
          annotations: { [DELETE_PVC_ANNOTATION]: String(!volume.retain), [RESIZE_PVC_ANNOTATION]: 'true' },
          pods: podMetadata(path, plan),
        },
        podPriorityClassName: priorityClassName,
        podSecurityContext: podSecurity(plan.site, node.runAsUser),
        racks: racks(plan),
        readOnlyRootFilesystem: true,
        resources: withContainerLimits(plan.site, resourceRequirements(node.resources)),
        serverImage: node.image,
        serverType: 'cassandra',
        serverVersion: plan.version,
        serviceAccount: serviceAccountName(plan, node.name),
        softPodAntiAffinity: canShareNodes(node) || undefined,
        storageConfig: {
          cassandraDataVolumeClaimSpec: {
            accessModes: ['ReadWriteOnce'],
            resources: { requests: { storage: byteQuantity(volume.bytes!) } },
            storageClassName: volume.storageClass ?? plan.site.storageClass,
          } satisfies k8s.PersistentVolumeClaimSpec,
        },
        tolerations,
      },
      medusa: medusaSpec(plan),
      reaper: reaperSpec(plan),
    },
  };
}

/**
 * Returns the containers of the members, with the user's additions. The operator completes those that have the names of
 * its own. Their security contexts make the pods meet the restricted Pod Security Standard.
 */
function containers(
  { site }: WorkloadPlan,
  { pod }: ComponentPlan,
): Pick<k8s.PodSpec, 'containers' | 'initContainers'> {
  const securedContainer = (name: string, fields: Partial<k8s.Container> = {}): k8s.Container => ({
    name,
    ...fields,
    securityContext: containerSecurity(),
  });
  const resourceFields = (cpu: string, memory: string): Partial<k8s.Container> => ({
    resources: withContainerLimits(site, { limits: { memory }, requests: { cpu, memory } }),
  });
  // Resources replace the operator's defaults for these two containers as a whole.
  const resourcesIfLimited = (cpu: string, memory: string) => site.admission?.limits && resourceFields(cpu, memory);
  return {
    containers: [
      securedContainer('cassandra', {
        env: orNone(addedVariables(pod)),
        volumeMounts: [{ mountPath: TLS_PATH, name: 'tls', readOnly: true }, ...addedMounts(pod)],
      }),
      securedContainer('server-system-logger', resourcesIfLimited('100m', '128Mi')),
      ...(pod?.sidecars ?? []),
    ],
    initContainers: [
      securedContainer('server-config-init-base', resourceFields('50m', '64Mi')),
      securedContainer('server-config-init', resourcesIfLimited('100m', '384Mi')),
      ...addedInitContainers(pod),
    ],
  };
}

function podMetadata(path: string, plan: WorkloadPlan): k8s.ObjectMeta | undefined {
  const [{ name, pod }] = plan.components;
  // The operator leaves the backup's name in the pods until the datacenter changes. With this annotation, removing
  // `restore` is such a change.
  const restoreAnnotation = plan.restore && { 'cdk8s-data/restored-from': plan.restore.source };
  const secretsAnnotation = storeAnnotation(plan, findMedusaStore(plan));
  const annotations = mergePodAnnotations(
    path,
    name,
    { ...scrapeAnnotationsForPort(plan, PORTS.metrics), ...secretsAnnotation, ...restoreAnnotation },
    pod,
  );
  const labels = orNone({ ...pod?.labels, ...findMedusaStore(plan)?.identity?.podLabels });
  return annotations || labels ? { annotations, labels } : undefined;
}

/**
 * Renders the ServiceAccounts of the members and of Reaper. The operator has no field for pull Secrets, so the pods get
 * them from there.
 */
export function serviceAccounts(plan: WorkloadPlan): k8s.ServiceAccount[] {
  const [{ name, pod }] = plan.components;
  return [
    serviceAccount(plan, name, findMedusaStore(plan)?.identity),
    ...(needsReaper(plan) ? [serviceAccount(plan, REAPER)] : []),
  ].map((account) => ({ ...account, imagePullSecrets: podSpecAdditions(pod).imagePullSecrets }));
}

/**
 * Returns the settings that k8ssandra-client merges into cassandra_latest.yaml of the image. The operators add
 * addresses, seeds, the snitch and authentication. Source: pkg/config/builder.go of
 * https://github.com/k8ssandra/k8ssandra-client/tree/v0.8.14
 */
function cassandraYaml({ settings = {} }: ComponentPlan): object {
  const tls = () => ({
    keystore: `${TLS_PATH}/tls-combined.pem`,
    optional: false,
    ssl_context_factory: { class_name: 'org.apache.cassandra.security.PEMBasedSslContextFactory' },
    truststore: `${TLS_PATH}/ca.crt`,
  });
  return {
    // The image's file has a period, with which Cassandra does not start in the other modes of commitlog_sync.
    commitlog_sync_period: '0ms',
    ...Object.fromEntries(Object.entries(settings).map(([name, text]) => [name, parse(text)])),
    client_encryption_options: { ...tls(), enabled: true },
    server_encryption_options: { ...tls(), internode_encryption: 'all', require_client_auth: true },
    simplestrategy_enabled: false,
  };
}

/** Returns the heap and the other options of Java. These end up between double quotes in cassandra-env.sh. */
function jvmOptions({ resources: { heapBytes }, environment = {} }: ComponentPlan): object {
  return {
    additionalOptions: environment.SERVER_OPTIONS.split(' ').map((option) => option.replace(/["$`\\]/g, '\\$&')),
    heap_initial_size: byteQuantity(heapBytes!),
    heap_max_size: byteQuantity(heapBytes!),
  };
}
