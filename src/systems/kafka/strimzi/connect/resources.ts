import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, ContentPlan, PodOptions, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { MIB } from '../../../../core/props/bytes';
import { riskAnnotations } from '../../../../render/builtin/annotations/accepted-risks';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { affinity, topologySpread } from '../../../../render/builtin/pods/placement';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { byteQuantity } from '../../../../render/builtin/quantity';
import { secretItems } from '../../../../render/builtin/volumes/volumes';
import { script } from '../../connect/scripts';
import { WorkersRequest } from '../../connect/workers-request';
import { KafkaUser } from '../../kafka-user';
import { metricsConfig, strimziScrapeAnnotations } from '../render/metrics';
import { metadataWithClusterLabel } from '../render/names';
import { API_VERSION } from '../render/node-pool';
import { checkPodAdditions, containerTemplate, podTemplateAdditions } from '../render/pods';

/** Strimzi mounts files only below this folder. */
const MOUNT_ROOT = '/mnt';
/** Variables of start.sh. Strimzi has fields for them. */
const START_SCRIPT_VARIABLES = ['KAFKA_HEAP_OPTS', 'WORKER_OPTS'];

/** The time before a worker's first liveness probe. */
const LIVENESS_DELAY_SECONDS = 180;

/** The scripts that restart a worker after a mounted Secret has changed. */
const RENEWAL_PATH = `${MOUNT_ROOT}/etc/kafka-connect/renewal`;
const HOOK_SCRIPT = 'strimzi-hook.sh';

/** Renders the KafkaConnect: https://strimzi.io/docs/operators/1.2.0/configuring#type-KafkaConnectSpec-reference */
export function kafkaConnect(
  request: WorkersRequest,
  plan: WorkloadPlan,
  podLabels: Record<string, string>,
  user?: KafkaUser,
): Manifest {
  const [worker] = plan.components;
  const {
    'group.id': groupId,
    'config.storage.topic': configStorageTopic,
    'offset.storage.topic': offsetStorageTopic,
    'status.storage.topic': statusStorageTopic,
    ...config
  } = worker.settings!;
  const heap = `${worker.resources.heapBytes! / MIB}m`;
  const pod = withRenewalScripts(plan, podOptionsWithGrants(worker));
  const additions = podTemplateAdditions(pod, affinity(plan, worker, podLabels), strimziScrapeAnnotations(plan));
  const container = containerTemplate(pod);
  checkPodAdditions(request.path, worker);
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaConnect',
    // With this annotation Strimzi deletes all connectors that have no KafkaConnector.
    metadata: objectMetadata(plan, plan.name, undefined, {
      ...riskAnnotations(plan),
      'strimzi.io/use-connector-resources': 'true',
    }),
    spec: {
      ...(user && authenticationFields(request, user)),
      bootstrapServers: request.kafka.server!.clientSettings['bootstrap.servers'],
      config,
      configStorageTopic,
      groupId,
      image: request.image,
      jvmOptions: { '-Xms': heap, '-Xmx': heap },
      livenessProbe: livenessProbe(worker),
      metricsConfig: metricsConfig(plan),
      offsetStorageTopic,
      readinessProbe: {
        periodSeconds: worker.readinessProbe!.periodSeconds,
        timeoutSeconds: worker.readinessProbe!.timeoutSeconds,
      },
      replicas: worker.replicas,
      resources: withContainerLimits(plan.site, resourceRequirements(worker.resources)),
      statusStorageTopic,
      template: {
        connectContainer: container,
        pod: {
          ...additions,
          volumes: additions.volumes?.map((volume) =>
            withRenamedFiles(worker, container?.volumeMounts, withOptionalSecret(worker, volume)),
          ),
          terminationGracePeriodSeconds: worker.termination!.gracePeriodSeconds,
          // Strimzi's 5 MiB are too small for the native libraries of codecs and drivers.
          tmpDirSizeLimit: byteQuantity(worker.temporaryBytes!),
          topologySpreadConstraints: topologySpread(plan, worker, podLabels),
        },
        serviceAccount: worker.identity && { metadata: { annotations: worker.identity.annotations } },
      },
      version: plan.version,
    },
  };
}

/**
 * Returns the timing of the liveness probe, with a long initial delay. Strimzi's probes request `/health`, which fails
 * while a worker starts its tasks, and may take 10 s. With Strimzi's defaults the kubelet ends a worker that needs more
 * than 80 s to start, and there is no startup probe.
 */
function livenessProbe({ livenessProbe: alive }: ComponentPlan): object {
  const { periodSeconds, timeoutSeconds, failureThreshold } = alive!;
  return {
    failureThreshold: failureThreshold,
    initialDelaySeconds: LIVENESS_DELAY_SECONDS,
    periodSeconds: periodSeconds,
    timeoutSeconds,
  };
}

/** Renders a KafkaConnector. Strimzi restarts it after a failure, at once and then with pauses of up to an hour. */
export function kafkaConnector(plan: WorkloadPlan, { name, settings, suspended }: ContentPlan): Manifest {
  const { 'connector.class': className, 'tasks.max': tasks, ...config } = settings!;
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaConnector',
    metadata: metadataWithClusterLabel(plan, name),
    spec: {
      autoRestart: { enabled: true },
      class: className,
      config: orNone(withStrimziMountPaths(plan.components[0], config)),
      state: suspended ? 'stopped' : 'running',
      tasksMax: Number(tasks),
    },
  };
}

/** Renders the ConfigMap with the scripts that restart a worker after a mounted Secret has changed. */
export function renewalScripts(plan: WorkloadPlan): k8s.ConfigMap {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: objectMetadata(plan, renewalConfigMapName(plan)),
    data: Object.fromEntries(['renew.sh', HOOK_SCRIPT].map((name) => [name, script(name).content])),
  };
}

function renewalConfigMapName(plan: WorkloadPlan): string {
  return `${plan.name}-renewal`;
}

function withRenewalScripts(plan: WorkloadPlan, pod: PodOptions): PodOptions {
  return {
    ...pod,
    environment: { BASH_ENV: `${RENEWAL_PATH}/${HOOK_SCRIPT}`, ...pod.environment },
    mounts: [...(pod.mounts ?? []), { path: RENEWAL_PATH, configMapName: renewalConfigMapName(plan) }],
  };
}

/** Lets the workers start without a Secret that only connectors need. */
function withOptionalSecret({ secrets = [], pod }: ComponentPlan, volume: k8s.Volume): k8s.Volume {
  const isSameSecret = ({ secretName }: { secretName?: string }) => secretName === volume.secret?.secretName;
  const isAdded = pod?.addedVolumes?.some(({ name }) => name === volume.name);
  if (!volume.secret || isAdded || pod?.mounts?.some(isSameSecret)) return volume;
  const isOptional = secrets.filter(isSameSecret).every(({ optional }) => optional);
  return isOptional ? { ...volume, secret: { ...volume.secret, optional: true } } : volume;
}

/** Gives the files of an existing server's login their usual names, which the mounts of `pods` can't express. */
function withRenamedFiles(
  { secrets = [] }: ComponentPlan,
  mounts: k8s.VolumeMount[] = [],
  volume: k8s.Volume,
): k8s.Volume {
  const { mountPath } = mounts.find(({ name }) => name === volume.name) ?? {};
  const planned = secrets.find(({ path, keys }) => keys && MOUNT_ROOT + path === mountPath);
  return planned ? { ...volume, secret: { ...volume.secret, items: secretItems(planned) } } : volume;
}

/**
 * Returns the fields with the workers' client certificate and trusted CA. The names of the Secrets come from the
 * mounts, because in another namespace they are copies.
 */
function authenticationFields(
  {
    kafka: {
      secrets: [userSecret, trustSecret],
    },
  }: WorkersRequest,
  { _credentials: { certificate, key } }: KafkaUser,
): object {
  return {
    authentication: { certificateAndKey: { certificate, key, secretName: userSecret.secretName }, type: 'tls' },
    tls: { trustedCertificates: [{ certificate: 'ca.crt', secretName: trustSecret.secretName }] },
  };
}

/** Returns the user's additions together with the files and variables of connectors and grants. */
function podOptionsWithGrants(worker: ComponentPlan): PodOptions {
  const { pod, secrets = [], configMaps = [], environment = {}, secretVariables = [] } = worker;
  const granted = Object.fromEntries(
    Object.entries(environment).filter(([name]) => !START_SCRIPT_VARIABLES.includes(name)),
  );
  return {
    ...pod,
    labels: { ...pod?.labels, ...worker.identity?.podLabels },
    environment: { ...pod?.environment, ...withStrimziMountPaths(worker, granted) },
    secretVariables: [...(pod?.secretVariables ?? []), ...secretVariables],
    mounts: [
      ...(pod?.mounts ?? []),
      ...secrets.map(({ path, secretName, key }) => ({
        path: MOUNT_ROOT + path,
        secretName,
        keys: key === undefined ? undefined : [key],
      })),
      ...configMaps.map(({ path, configMapName }) => ({ path: MOUNT_ROOT + path, configMapName })),
    ],
  };
}

/** Returns values in which the mounted folders have the paths that they get with Strimzi. */
function withStrimziMountPaths(
  { secrets = [], configMaps = [] }: ComponentPlan,
  values: Record<string, string>,
): Record<string, string> {
  const isMounted = (path: string) =>
    [...secrets, ...configMaps].some((mount) => `${path}/`.startsWith(`${mount.path}/`));
  const prefixMountPaths = (value: string) =>
    value.replace(/(?<![\w/])\/etc\/[\w./-]+/g, (path) => (isMounted(path) ? MOUNT_ROOT + path : path));
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, prefixMountPaths(value)]));
}
