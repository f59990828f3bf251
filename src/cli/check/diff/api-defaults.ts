import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap } from '../../../core/manifests/value';
import { findPodTemplate } from '../workloads/workload';

/*
 * The default values of the API server, for each kind and field. They are copied from the functions SetDefaults_... of
 * Kubernetes in pkg/apis/{admissionregistration,apps,batch,core,networking,rbac,storage}/v1/defaults.go,
 * pkg/apis/autoscaling/v2/defaults.go, pkg/apis/scheduling/v1/defaults.go and
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/defaults.go in
 * https://github.com/kubernetes/kubernetes. Defaults of volume sources that CSI drivers replaced are omitted.
 */

/** Calculates the default of a field from the map that contains the field, the whole object and the field's name. */
export type DerivedDefault = (parent: Fields, object: KubeObject, key: string) => unknown;

/** The cluster assigns the value, so it is only in objects that were read from a cluster. */
export class AssignedByCluster {
  constructor(readonly exceptValue?: string) {}
}

/** The value has no effect. */
export class Ignored {}

const ASSIGNED = new AssignedByCluster();
const IGNORED = new Ignored();

/**
 * Default values by field path. `*` matches any step, and names with dots are in brackets. If a default is `{}`, the
 * defaults of the fields below it apply as well.
 */
type Defaults = Record<string, unknown>;

function withPathPrefix(prefix: string, defaults: Defaults): Defaults {
  return Object.fromEntries(Object.entries(defaults).map(([path, value]) => [`${prefix}.${path}`, value]));
}

/** Returns the default pull policy of an image. An image without tag and digest has the tag `latest`. */
const pullPolicyForTag: DerivedDefault = ({ image, reference }) => {
  const [name, digest] = String(image ?? reference).split('@');
  const tag = /:([^/:]+)$/.exec(name)?.[1] ?? (digest === undefined ? 'latest' : '');
  return tag === 'latest' ? 'Always' : 'IfNotPresent';
};

const defaultHostPort: DerivedDefault = ({ containerPort }, object) =>
  at(findPodTemplate(object), 'spec', 'hostNetwork') === true ? containerPort : 0;

const HTTP_GET: Defaults = { path: '/', scheme: 'HTTP' };
const FIELD_REF: Defaults = { 'fieldRef.apiVersion': 'v1', 'resourceFieldRef.divisor': '0' };
const PROBE: Defaults = {
  failureThreshold: 3,
  initialDelaySeconds: 0,
  periodSeconds: 10,
  successThreshold: 1,
  timeoutSeconds: 1,
  ...withPathPrefix('httpGet', HTTP_GET),
};

const CONTAINER: Defaults = {
  'imagePullPolicy': pullPolicyForTag,
  'resources': {},
  'stdin': false,
  'stdinOnce': false,
  'terminationMessagePath': '/dev/termination-log',
  'terminationMessagePolicy': 'File',
  'tty': false,
  'env.*.value': '',
  'ports.*.hostPort': defaultHostPort,
  'ports.*.protocol': 'TCP',
  'volumeMounts.*.readOnly': false,
  'volumeMounts.*.subPath': '',
  ...withPathPrefix('env.*.valueFrom', FIELD_REF),
  ...withPathPrefix('lifecycle.postStart.httpGet', HTTP_GET),
  ...withPathPrefix('lifecycle.preStop.httpGet', HTTP_GET),
  ...withPathPrefix('livenessProbe', PROBE),
  ...withPathPrefix('readinessProbe', PROBE),
  ...withPathPrefix('startupProbe', PROBE),
};

const CLAIM_SPEC: Defaults = { volumeMode: 'Filesystem' };

const POD_SPEC: Defaults = {
  'dnsPolicy': 'ClusterFirst',
  'hostIPC': false,
  'hostNetwork': false,
  'hostPID': false,
  'restartPolicy': 'Always',
  'schedulerName': 'default-scheduler',
  'securityContext': {},
  // two names of one field
  'serviceAccount': (({ serviceAccountName }) => serviceAccountName) as DerivedDefault,
  'serviceAccountName': (({ serviceAccount }) => serviceAccount) as DerivedDefault,
  'terminationGracePeriodSeconds': 30,
  'volumes.*.configMap.defaultMode': 0o644,
  'volumes.*.downwardAPI.defaultMode': 0o644,
  'volumes.*.hostPath.type': '',
  'volumes.*.image.pullPolicy': pullPolicyForTag,
  'volumes.*.projected.defaultMode': 0o644,
  'volumes.*.projected.sources.*.serviceAccountToken.expirationSeconds': 3600,
  'volumes.*.secret.defaultMode': 0o644,
  ...withPathPrefix('volumes.*.downwardAPI.items.*', FIELD_REF),
  ...withPathPrefix('volumes.*.ephemeral.volumeClaimTemplate.spec', CLAIM_SPEC),
  ...withPathPrefix('volumes.*.projected.sources.*.downwardAPI.items.*', FIELD_REF),
  ...withPathPrefix('containers.*', CONTAINER),
  ...withPathPrefix('initContainers.*', CONTAINER),
};

const POD_TEMPLATE: Defaults = {
  'metadata': {},
  // written by `kubectl rollout restart`; an apply keeps it
  'metadata.annotations[kubectl.kubernetes.io/restartedAt]': ASSIGNED,
  ...withPathPrefix('spec', POD_SPEC),
};

const RBAC_GROUP = 'rbac.authorization.k8s.io';
const BINDING: Defaults = {
  'roleRef.apiGroup': RBAC_GROUP,
  'subjects.*.apiGroup': (({ kind }) => (kind === 'ServiceAccount' ? '' : RBAC_GROUP)) as DerivedDefault,
};

const WEBHOOK: Defaults = {
  'clientConfig.service.port': 443,
  'failurePolicy': 'Fail',
  'matchPolicy': 'Equivalent',
  'namespaceSelector': {},
  'objectSelector': {},
  'reinvocationPolicy': 'Never',
  'rules.*.scope': '*',
  'timeoutSeconds': 10,
};

const MATCH_RESOURCES: Defaults = {
  'excludeResourceRules.*.scope': '*',
  'matchPolicy': 'Equivalent',
  'namespaceSelector': {},
  'objectSelector': {},
  'resourceRules.*.scope': '*',
};

const isExposedExternally = ({ type, externalIPs = [] }: Fields) =>
  type === 'NodePort' || type === 'LoadBalancer' || externalIPs.length > 0;

/** Returns the default of a label: an object without labels gets those of its pod template. */
const labelFromPodTemplate: DerivedDefault = (_, object, key) => {
  const hasNoLabels = Object.keys(asMap(at(object, 'metadata', 'labels'))).length === 0;
  return hasNoLabels ? at(object, 'spec', 'template', 'metadata', 'labels', key) : undefined;
};

const base64 = (text: unknown) => (typeof text === 'string' ? Buffer.from(text).toString('base64') : undefined);

/** Fields of every kind. Tools that apply manifests write the fields in the last rows. */
export const COMMON_DEFAULTS: Defaults = {
  'metadata.finalizers': ASSIGNED,
  'metadata.ownerReferences': ASSIGNED,
  'metadata.annotations[argocd.argoproj.io/tracking-id]': ASSIGNED,
  'metadata.annotations[meta.helm.sh/release-name]': ASSIGNED,
  'metadata.annotations[meta.helm.sh/release-namespace]': ASSIGNED,
  'metadata.labels[app.kubernetes.io/managed-by]': ASSIGNED,
  'metadata.labels[helm.toolkit.fluxcd.io/name]': ASSIGNED,
  'metadata.labels[helm.toolkit.fluxcd.io/namespace]': ASSIGNED,
  'metadata.labels[kustomize.toolkit.fluxcd.io/name]': ASSIGNED,
  'metadata.labels[kustomize.toolkit.fluxcd.io/namespace]': ASSIGNED,
};

export const DEFAULTS_BY_KIND: Record<string, Defaults> = {
  'ConfigMap': { data: {} },
  'Endpoints': { 'subsets.*.ports.*.protocol': 'TCP' },
  'Namespace': {
    'metadata.labels[kubernetes.io/metadata.name]': ((_, { metadata }) => metadata.name) as DerivedDefault,
    'spec': ASSIGNED,
  },
  'PersistentVolume': {
    'metadata.annotations[pv.kubernetes.io/bound-by-controller]': ASSIGNED,
    'spec.claimRef': ASSIGNED,
    'spec.persistentVolumeReclaimPolicy': 'Retain',
    'spec.volumeMode': 'Filesystem',
  },
  'PersistentVolumeClaim': {
    ...Object.fromEntries(
      [
        'pv.kubernetes.io/bind-completed',
        'pv.kubernetes.io/bound-by-controller',
        'volume.beta.kubernetes.io/storage-provisioner',
        'volume.kubernetes.io/selected-node',
        'volume.kubernetes.io/storage-provisioner',
        'volume.kubernetes.io/storage-resizer',
      ].map((name) => [`metadata.annotations[${name}]`, ASSIGNED]),
    ),
    ...withPathPrefix('spec', CLAIM_SPEC),
    'spec.storageClassName': ASSIGNED,
    'spec.volumeName': ASSIGNED,
  },
  'Pod': {
    'spec.enableServiceLinks': true,
    'spec.nodeName': ASSIGNED,
    'spec.preemptionPolicy': ASSIGNED,
    'spec.priority': ASSIGNED,
    'spec.tolerations': ASSIGNED,
    ...withPathPrefix('spec', POD_SPEC),
  },
  'ReplicationController': {
    'metadata.labels.*': labelFromPodTemplate,
    'spec.replicas': 1,
    'spec.selector': ((_, object) => at(object, 'spec', 'template', 'metadata', 'labels')) as DerivedDefault,
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'Secret': {
    // the API server stores stringData as data
    'data': {},
    'data.*': ((_, { stringData }, key) => base64(at(stringData, key))) as DerivedDefault,
    'stringData': {},
    'stringData.*': ((_, { data }, key) =>
      at(data, key) === undefined
        ? undefined
        : Buffer.from(String(at(data, key)), 'base64').toString()) as DerivedDefault,
    'type': 'Opaque',
  },
  'Service': {
    'spec.allocateLoadBalancerNodePorts': (({ type }) =>
      type === 'LoadBalancer' ? true : undefined) as DerivedDefault,
    // a Service never becomes headless by default
    'spec.clusterIP': new AssignedByCluster('None'),
    'spec.clusterIPs': ASSIGNED,
    'spec.externalTrafficPolicy': ((spec) => (isExposedExternally(spec) ? 'Cluster' : undefined)) as DerivedDefault,
    'spec.healthCheckNodePort': ASSIGNED,
    'spec.internalTrafficPolicy': (({ type }) => (type === 'ExternalName' ? undefined : 'Cluster')) as DerivedDefault,
    'spec.ipFamilies': ASSIGNED,
    'spec.ipFamilyPolicy': ASSIGNED,
    'spec.ports.*.nodePort': ASSIGNED,
    'spec.ports.*.protocol': 'TCP',
    'spec.ports.*.targetPort': (({ port }) => port) as DerivedDefault,
    'spec.publishNotReadyAddresses': false,
    'spec.sessionAffinity': 'None',
    'spec.sessionAffinityConfig': (({ sessionAffinity }) =>
      sessionAffinity === 'ClientIP' ? { clientIP: { timeoutSeconds: 10_800 } } : undefined) as DerivedDefault,
    'spec.type': 'ClusterIP',
  },
  'ServiceAccount': { secrets: ASSIGNED },
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': withPathPrefix('webhooks.*', WEBHOOK),
  'admissionregistration.k8s.io/ValidatingAdmissionPolicy': {
    'spec.failurePolicy': 'Fail',
    ...withPathPrefix('spec.matchConstraints', MATCH_RESOURCES),
  },
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': withPathPrefix(
    'spec.matchResources',
    MATCH_RESOURCES,
  ),
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': withPathPrefix('webhooks.*', WEBHOOK),
  'apiextensions.k8s.io/CustomResourceDefinition': {
    'spec.conversion': {},
    'spec.conversion.strategy': 'None',
    'spec.conversion.webhook.clientConfig.service.port': 443,
    'spec.names.listKind': (({ kind }) => `${kind}List`) as DerivedDefault,
    'spec.names.singular': (({ kind }) => String(kind).toLowerCase()) as DerivedDefault,
    'spec.preserveUnknownFields': false, // the only value that apiextensions.k8s.io/v1 accepts
  },
  'apps/DaemonSet': {
    'metadata.annotations[deprecated.daemonset.template.generation]': ASSIGNED,
    'spec.minReadySeconds': 0,
    'spec.revisionHistoryLimit': 10,
    'spec.updateStrategy': {},
    'spec.updateStrategy.rollingUpdate': {},
    'spec.updateStrategy.rollingUpdate.maxSurge': 0,
    'spec.updateStrategy.rollingUpdate.maxUnavailable': 1,
    'spec.updateStrategy.type': 'RollingUpdate',
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'apps/Deployment': {
    'spec.minReadySeconds': 0,
    'spec.paused': false,
    'spec.progressDeadlineSeconds': 600,
    'spec.replicas': 1,
    'spec.revisionHistoryLimit': 10,
    'spec.strategy': {},
    'spec.strategy.rollingUpdate': (({ type }) => (type === 'Recreate' ? undefined : {})) as DerivedDefault,
    'spec.strategy.rollingUpdate.maxSurge': '25%',
    'spec.strategy.rollingUpdate.maxUnavailable': '25%',
    'spec.strategy.type': 'RollingUpdate',
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'apps/ReplicaSet': {
    'spec.minReadySeconds': 0,
    'spec.replicas': 1,
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'apps/StatefulSet': {
    'spec.minReadySeconds': 0,
    'spec.persistentVolumeClaimRetentionPolicy': {},
    'spec.persistentVolumeClaimRetentionPolicy.whenDeleted': 'Retain',
    'spec.persistentVolumeClaimRetentionPolicy.whenScaled': 'Retain',
    'spec.podManagementPolicy': 'OrderedReady',
    'spec.replicas': 1,
    'spec.revisionHistoryLimit': 10,
    'spec.updateStrategy': {},
    'spec.updateStrategy.rollingUpdate': {},
    'spec.updateStrategy.rollingUpdate.maxUnavailable': 1,
    'spec.updateStrategy.rollingUpdate.partition': 0,
    'spec.updateStrategy.type': 'RollingUpdate',
    'spec.volumeClaimTemplates.*.apiVersion': IGNORED,
    'spec.volumeClaimTemplates.*.kind': IGNORED,
    'spec.volumeClaimTemplates.*.status': IGNORED,
    ...withPathPrefix('spec.volumeClaimTemplates.*.spec', CLAIM_SPEC),
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'autoscaling/HorizontalPodAutoscaler': {
    'spec.behavior.scaleDown': {},
    'spec.behavior.scaleDown.policies': [{ type: 'Percent', value: 100, periodSeconds: 15 }],
    'spec.behavior.scaleDown.selectPolicy': 'Max',
    'spec.behavior.scaleUp': {},
    'spec.behavior.scaleUp.policies': [
      { type: 'Pods', value: 4, periodSeconds: 15 },
      { type: 'Percent', value: 100, periodSeconds: 15 },
    ],
    'spec.behavior.scaleUp.selectPolicy': 'Max',
    'spec.behavior.scaleUp.stabilizationWindowSeconds': 0,
    'spec.metrics': [
      { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
    ],
    'spec.minReplicas': 1,
  },
  // added by Volcano's webhook: mutateSpec in pkg/webhooks/admission/jobs/mutate/mutate_job.go of
  // https://github.com/volcano-sh/volcano
  'batch.volcano.sh/Job': {
    'spec.tasks.*.maxRetry': 3,
    'spec.tasks.*.minAvailable': (({ replicas }) => replicas) as DerivedDefault,
  },
  'batch/CronJob': {
    'spec.concurrencyPolicy': 'Allow',
    'spec.failedJobsHistoryLimit': 1,
    'spec.successfulJobsHistoryLimit': 3,
    'spec.suspend': false,
    'spec.jobTemplate.metadata': {},
    ...withPathPrefix('spec.jobTemplate.spec.template', POD_TEMPLATE),
  },
  'batch/Job': {
    'spec.backoffLimit': (({ backoffLimitPerIndex }) =>
      backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1) as DerivedDefault,
    'spec.completionMode': 'NonIndexed',
    'spec.completions': (({ parallelism }) => (parallelism === undefined ? 1 : undefined)) as DerivedDefault,
    'spec.manualSelector': false,
    'spec.parallelism': 1,
    'spec.podFailurePolicy.rules.*.name': ASSIGNED,
    'spec.podFailurePolicy.rules.*.onPodConditions.*.status': 'True',
    'spec.podReplacementPolicy': (({ podFailurePolicy }) =>
      podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed') as DerivedDefault,
    'spec.selector': ASSIGNED,
    'spec.suspend': false,
    ...Object.fromEntries(
      ['metadata', 'spec.template.metadata'].flatMap((metadata) =>
        ['batch.kubernetes.io/controller-uid', 'batch.kubernetes.io/job-name', 'controller-uid', 'job-name'].map(
          (label) => [`${metadata}.labels[${label}]`, ASSIGNED],
        ),
      ),
    ),
    'metadata.labels.*': labelFromPodTemplate,
    ...withPathPrefix('spec.template', POD_TEMPLATE),
  },
  'networking.k8s.io/IngressClass': { 'spec.parameters.scope': 'Cluster' },
  'networking.k8s.io/NetworkPolicy': {
    'spec.egress.*.ports.*.protocol': 'TCP',
    'spec.ingress.*.ports.*.protocol': 'TCP',
    'spec.policyTypes': (({ egress = [] }) =>
      egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress']) as DerivedDefault,
  },
  'rbac.authorization.k8s.io/ClusterRoleBinding': BINDING,
  'rbac.authorization.k8s.io/RoleBinding': BINDING,
  'scheduling.k8s.io/PriorityClass': { globalDefault: false, preemptionPolicy: 'PreemptLowerPriority' },
  'storage.k8s.io/CSIDriver': {
    'spec.attachRequired': true,
    'spec.fsGroupPolicy': 'ReadWriteOnceWithFSType',
    'spec.podInfoOnMount': false,
    'spec.requiresRepublish': false,
    'spec.storageCapacity': false,
    'spec.volumeLifecycleModes': ['Persistent'],
  },
  'storage.k8s.io/StorageClass': {
    allowVolumeExpansion: false,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
  },
};
