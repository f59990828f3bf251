import { Difference } from './diff/difference';
import { Change } from './diff/manifest-diff';
import { isUnder, Path, parseFieldPath } from './diff/path';
import { at } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { parseQuantity } from '../../render/builtin/quantity';

/*
 * Changes that are known to lose no data and to restart no pod. If no rule recognizes a change and no list here
 * contains it, it is reported as not judged. The rules are applied first, so these lists do not cover, for example, a
 * retention policy that changes to Delete.
 */

/** The fields of each kind that can be changed, with the source. */
const HARMLESS_FIELDS: Record<string, readonly string[]> = {
  // "A Deployment's rollout is triggered if and only if the Deployment's Pod template is changed":
  // https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#updating-a-deployment
  'apps/Deployment': [
    'spec.minReadySeconds',
    'spec.paused',
    'spec.progressDeadlineSeconds',
    'spec.replicas',
    'spec.revisionHistoryLimit',
    'spec.strategy',
  ],
  'apps/ReplicaSet': ['spec.minReadySeconds'],
  // https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies
  'apps/StatefulSet': [
    'spec.minReadySeconds',
    'spec.persistentVolumeClaimRetentionPolicy',
    'spec.revisionHistoryLimit',
    'spec.updateStrategy',
  ],
  // https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/
  'apps/DaemonSet': ['spec.minReadySeconds', 'spec.revisionHistoryLimit', 'spec.updateStrategy'],
  // "the changes you make will apply to new Jobs":
  // https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#modifying-a-cronjob
  'batch/CronJob': ['spec'],
  // deletes the finished Job only: https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/
  'batch/Job': ['spec.ttlSecondsAfterFinished'],
  // https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable
  'ConfigMap': ['immutable'],
  'Secret': ['immutable'],
  // a claim that shrinks is refused by a rule:
  // https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims
  'PersistentVolumeClaim': ['spec.resources.requests.storage'],
  // https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
  'PersistentVolume': ['spec.persistentVolumeReclaimPolicy'],
  // read when a claim is created or grows: https://kubernetes.io/docs/concepts/storage/storage-classes/
  'storage.k8s.io/StorageClass': ['allowVolumeExpansion'],
  'scheduling.k8s.io/PriorityClass': ['description'],
  // Prometheus reloads its configuration: https://prometheus-operator.dev/docs/getting-started/design/
  'monitoring.coreos.com/PodMonitor': [''],
  'monitoring.coreos.com/Probe': [''],
  'monitoring.coreos.com/PrometheusRule': [''],
  'monitoring.coreos.com/ServiceMonitor': [''],
};

/** The fields that this library derives from the members and clients of a workload. They change together with those. */
const DERIVED_FIELDS: Record<string, readonly string[]> = {
  // a rule refuses the template that changes with them
  'batch/Job': ['spec.backoffLimit', 'spec.completions', 'spec.parallelism'],
  // cert-manager issues the certificate again, with the same issuer:
  // https://cert-manager.io/docs/usage/certificate/#issuance-triggers
  'cert-manager.io/Certificate': ['spec.dnsNames', 'spec.duration', 'spec.renewBefore'],
  'networking.k8s.io/NetworkPolicy': ['spec'],
  // a rule refuses budgets that block drains or endanger a majority
  'policy/PodDisruptionBudget': ['spec.maxUnavailable', 'spec.minAvailable'],
  'rbac.authorization.k8s.io/Role': ['rules'],
  'rbac.authorization.k8s.io/RoleBinding': ['subjects'],
};

/** Elements that may be added to a list, although changing or removing one is not harmless. */
const HARMLESS_ADDITIONS: Record<string, readonly string[]> = {
  // https://kubernetes.io/docs/concepts/services-networking/service/#multi-port-services
  'Service': ['spec.ports.*'],
  // "permissions are purely additive": https://kubernetes.io/docs/reference/access-authn-authz/rbac/#api-overview
  'rbac.authorization.k8s.io/ClusterRoleBinding': ['subjects.*'],
  'rbac.authorization.k8s.io/RoleBinding': ['subjects.*'],
};

/**
 * Kinds whose labels and annotations no controller of Kubernetes acts on:
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/.
 * Annotations of Services and Ingresses configure load balancers, those of ServiceAccounts cloud identities; labels of
 * namespaces set pod security.
 */
const HARMLESS_LABEL_KINDS = ['Ingress', 'NetworkPolicy']
  .map((kind) => `networking.k8s.io/${kind}`)
  .concat('PersistentVolumeClaim', 'Service', 'ServiceAccount');
const HARMLESS_METADATA_KINDS = [
  'ConfigMap',
  'Secret',
  'apps/DaemonSet',
  'apps/Deployment',
  'apps/ReplicaSet',
  'apps/StatefulSet',
  'autoscaling/HorizontalPodAutoscaler',
  'batch/CronJob',
  'batch/Job',
  'policy/PodDisruptionBudget',
  'rbac.authorization.k8s.io/ClusterRoleBinding',
  'rbac.authorization.k8s.io/Role',
  'rbac.authorization.k8s.io/RoleBinding',
  'scheduling.k8s.io/PriorityClass',
];

/** Labels and annotations that are only informative, in all kinds. */
const INFORMATIONAL_KEYS = [
  /^app\.kubernetes\.io\//, // https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/
  /^helm\.sh\/chart$/, // https://helm.sh/docs/chart_best_practices/labels/
  // former names:
  // https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/templates/_helpers.tpl
  /^(chart|heritage)$/,
  /^meta\.helm\.sh\//,
  /^controller-gen\.kubebuilder\.io\/version$/,
  // https://argo-cd.readthedocs.io/en/stable/user-guide/annotations-and-labels/
  /^argocd\.argoproj\.io\/(sync-wave|tracking-id)$/,
  /^cdk8s-data\//, // read by the rules
];

/** An annotation that lets a tool delete the object and create it again. */
const REPLACE_OPTION = /Force=true|Replace=true/;

/** Whether a changed field is known to lose no data and to restart no pod. */
export function isHarmless({ kind, after }: Pick<Change, 'after' | 'kind'>, { path, was, is }: Difference): boolean {
  const [top, map, key] = path;
  // all versions of an API represent the same stored object:
  // https://kubernetes.io/docs/concepts/overview/kubernetes-api/#api-groups-and-versioning
  if (top === 'apiVersion') return true;
  if (top === 'metadata' && key !== undefined && kind !== 'Pod') {
    if (map === 'labels') {
      return (
        [...HARMLESS_LABEL_KINDS, ...HARMLESS_METADATA_KINDS].includes(kind) ||
        INFORMATIONAL_KEYS.some((name) => name.test(key))
      );
    }
    if (map === 'annotations') {
      return (
        (HARMLESS_METADATA_KINDS.includes(kind) && !isReplaceAnnotation(key, is)) ||
        INFORMATIONAL_KEYS.some((name) => name.test(key))
      );
    }
  }
  const listedPaths = (table: Record<string, readonly string[]>) =>
    (Object.hasOwn(table, kind) ? table[kind] : []).map((field) => (field === '' ? [] : parseFieldPath(field)));
  const isListedIn = (table: Record<string, readonly string[]>) =>
    listedPaths(table).some((field) => isUnder(path, field));
  // a field that is added to an element changes that element
  const isAddedElement =
    was === undefined &&
    listedPaths(HARMLESS_ADDITIONS).some((field) => field.length === path.length && isUnder(path, field));
  return (
    isListedIn(HARMLESS_FIELDS) ||
    isAddedElement ||
    (kind === 'ResourceQuota' && map === 'hard' && (parseQuantity(is) ?? NaN) >= (parseQuantity(was) ?? NaN)) ||
    (isLibraryObject(after) && isListedIn(DERIVED_FIELDS)) ||
    (kind === 'apiextensions.k8s.io/CustomResourceDefinition' &&
      (isSchemaDescription(path) || (was === undefined && isSchemaProperty(path)))) ||
    // https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/: it changes the number of pods, and
    // those of a Deployment hold no data
    (kind === 'autoscaling/HorizontalPodAutoscaler' &&
      top === 'spec' &&
      at(after, 'spec', 'scaleTargetRef', 'kind') === 'Deployment')
  );
}

function isReplaceAnnotation(key: string, value: unknown): boolean {
  return value !== undefined && (REPLACE_OPTION.test(String(value)) || /\/(hook|force)$/.test(key));
}

/**
 * Whether the path is that of a property of a schema. A new property that is not required leaves stored objects valid:
 * https://github.com/kubernetes/community/blob/master/contributors/devel/sig-architecture/api_changes.md
 */
function isSchemaProperty(path: Path): boolean {
  return path[path.length - 2] === 'properties' && path[path.length - 3] !== 'properties';
}

/** Whether the path is the description of a schema, and not a property with the name `description`. */
function isSchemaDescription(path: Path): boolean {
  return path[path.length - 1] === 'description' && path[path.length - 2] !== 'properties';
}
