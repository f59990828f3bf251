import { ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { differencesUnder } from '../diff/change';
import { isUnder, parseFieldPath, formatFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { describeOrphaningSteps } from '../workloads/recreation';

/** The immutable fields of a kind: the listed fields, or all fields under a path except the listed ones. */
interface ImmutableFields {
  readonly fields?: string[];
  readonly under?: string;
  readonly except?: string[];
  /** Fields that can be set if they had no value before. */
  readonly settableOnce?: string[];
  readonly remedy?: string | ((object: KubeObject) => string);
}

const NEW_RUN_REMEDY = "a run can't be changed: declare another run with another name";
const ROLE_BINDING_FIELDS: ImmutableFields = {
  fields: ['roleRef'],
  remedy: 'create a binding to the other role with another name, or run kubectl auth reconcile',
};

/**
 * Immutable fields without a separate rule. Sources: the validation of Kubernetes 1.28, 1.34 and 1.36, and of the
 * operators of training jobs in docs/gitops.md#catalogue.
 */
const IMMUTABLE_BY_KIND: Record<string, ImmutableFields> = {
  'apps/StatefulSet': {
    under: 'spec',
    // selector and volumeClaimTemplates have separate rules
    except: [
      'minReadySeconds',
      'ordinals',
      'persistentVolumeClaimRetentionPolicy',
      'replicas',
      'revisionHistoryLimit',
      'selector',
      'template',
      'updateStrategy',
      'volumeClaimTemplates',
    ],
    remedy: (statefulSet) =>
      `keep it; if it must change, ${describeOrphaningSteps(statefulSet)}. With another serviceName its pods get other host names`,
  },
  'apps/ControllerRevision': { fields: ['data'] },
  'Pod': {
    under: 'spec',
    except: ['activeDeadlineSeconds', 'containers.*.image', 'initContainers.*.image', 'schedulingGates', 'tolerations'],
    remedy: 'keep it; or save the data outside of its PVCs, delete the pod, and apply with this rule let through',
  },
  'PersistentVolume': {
    under: 'spec',
    except: [
      'accessModes',
      'capacity',
      'claimRef',
      'mountOptions',
      'persistentVolumeReclaimPolicy',
      'storageClassName',
      'volumeAttributesClassName',
    ],
    settableOnce: ['spec.csi.controllerExpandSecretRef', 'spec.nodeAffinity'],
    remedy: 'keep it, and create another volume for another place or source',
  },
  'Secret': { fields: ['type'] },
  'apiextensions.k8s.io/CustomResourceDefinition': {
    fields: ['spec.group', 'spec.names.kind', 'spec.names.plural', 'spec.scope'],
    remedy: 'keep it, because deleting and creating it again deletes all objects of its kind',
  },
  'batch.volcano.sh/Job': {
    under: 'spec',
    except: ['minAvailable', 'priorityClassName', 'tasks.*.minAvailable', 'tasks.*.replicas'],
    remedy: NEW_RUN_REMEDY,
  },
  'certificates.k8s.io/CertificateSigningRequest': { fields: ['spec'] },
  'certificates.k8s.io/ClusterTrustBundle': { fields: ['spec.signerName'] },
  'discovery.k8s.io/EndpointSlice': { fields: ['addressType'] },
  'jobset.x-k8s.io/JobSet': {
    fields: [
      'spec.failurePolicy',
      'spec.managedBy',
      'spec.network',
      'spec.replicatedJobs',
      'spec.startupPolicy',
      'spec.successPolicy',
    ],
    remedy: NEW_RUN_REMEDY,
  },
  'networking.k8s.io/IngressClass': { fields: ['spec.controller'] },
  'networking.k8s.io/IPAddress': { fields: ['spec.parentRef'] },
  'node.k8s.io/RuntimeClass': { fields: ['handler'] },
  'rbac.authorization.k8s.io/ClusterRoleBinding': ROLE_BINDING_FIELDS,
  'rbac.authorization.k8s.io/RoleBinding': ROLE_BINDING_FIELDS,
  'resource.k8s.io/ResourceClaim': { fields: ['spec'] },
  'resource.k8s.io/ResourceClaimTemplate': { fields: ['spec'] },
  'scheduling.k8s.io/PriorityClass': { fields: ['preemptionPolicy', 'value'] },
  'snapshot.storage.k8s.io/VolumeSnapshot': {
    fields: ['spec.source'],
    remedy: 'keep it, because deleting it can delete its snapshot, and add a VolumeSnapshot with another name',
  },
  'storage.k8s.io/CSIDriver': { fields: ['spec.attachRequired', 'spec.volumeLifecycleModes'] },
  'storage.k8s.io/StorageClass': {
    fields: ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'],
    remedy: 'create a class with another name, and use it in new PVCs: existing PVCs keep their class',
  },
  'storage.k8s.io/VolumeAttachment': {
    fields: ['spec'],
    remedy: 'keep it, because deleting it detaches the volume from its node',
  },
  'storage.k8s.io/VolumeAttributesClass': {
    fields: ['driverName', 'parameters'],
    remedy: 'keep it, add a class with another name, and write that name in the PVCs',
  },
  'trainer.kubeflow.org/TrainJob': {
    fields: ['spec.activeDeadlineSeconds', 'spec.managedBy', 'spec.runtimeRef', 'spec.trainer'],
    remedy: NEW_RUN_REMEDY,
  },
};

export const IMMUTABLE_FIELD: ChangeRule = {
  id: 'change/immutable-field',
  class: ChangeClass.FORBIDDEN,
  proves:
    'Immutable fields keep their values: `serviceName` and `podManagementPolicy` of a StatefulSet, the role of a binding, the source of a volume, ' +
    'the parameters of a class, the training job of an operator, and others.',
  source:
    'Kubernetes, the functions Validate...Update in pkg/apis/*/validation/validation.go: https://github.com/kubernetes/kubernetes/tree/master/pkg/apis',
  judge: ({ kind, before, after }, remaining) => {
    if (!before || !after || !Object.hasOwn(IMMUTABLE_BY_KIND, kind)) return [];
    const {
      fields = [],
      under: parentPath,
      except = [],
      settableOnce = [],
      remedy = 'keep it, or delete the object, and apply with this rule let through',
    } = IMMUTABLE_BY_KIND[kind];
    const mutable = except.map((field) => parseFieldPath(`${parentPath}.${field}`));
    return [...fields, ...(parentPath === undefined ? [] : [parentPath])]
      .flatMap((path) => differencesUnder(remaining, parseFieldPath(path)))
      .filter(
        ({ path, was }) =>
          !mutable.some((one) => isUnder(path, one)) &&
          !(was === undefined && settableOnce.includes(formatFieldPath(path))),
      )
      .map((field) => ({ ...field, remedy: typeof remedy === 'string' ? remedy : remedy(before) }));
  },
};
