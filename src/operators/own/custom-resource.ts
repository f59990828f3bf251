import { Schema } from './schema';
import { SchemaRule } from './schema-options';

/**
 * Whether the objects of a kind belong to namespaces.
 */
export enum ResourceScope {
  /** Each object is in a namespace. */
  NAMESPACED = 'Namespaced',
  /** The objects are in no namespace. */
  CLUSTER = 'Cluster',
}

/**
 * The type of the values in a column of `kubectl get`.
 */
export enum PrinterColumnType {
  /** A whole number. */
  INTEGER = 'integer',
  /** A number. */
  NUMBER = 'number',
  /** Text; lists and objects as JSON. */
  STRING = 'string',
  /** `true` or `false`. */
  BOOLEAN = 'boolean',
  /** A time, shown as the age. */
  DATE = 'date',
}

/**
 * A column of `kubectl get`.
 *
 * @see https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#additional-printer-columns
 */
export interface PrinterColumn {
  /** The heading of the column. */
  readonly name: string;
  /** The type of the values. */
  readonly type: PrinterColumnType;
  /** The JSON path of the values, such as `.spec.replicas` or `.status.conditions[?(@.type=="Ready")].status`. */
  readonly jsonPath: string;
  /**
   * The description of the column.
   * @default - none
   */
  readonly description?: string;
  /**
   * Whether the column is only shown with `-o wide`.
   * @default false
   */
  readonly wide?: boolean;
}

/**
 * The subresource `scale`: the number of pods, for `kubectl scale`, HorizontalPodAutoscalers and PodDisruptionBudgets.
 *
 * @see https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#scale-subresource
 */
export interface ScaleSubresource {
  /** The path of the desired number of pods, such as `.spec.replicas`: a whole number in the spec. */
  readonly specReplicasPath: string;
  /**
   * The path at which the controller writes the current number of pods, such as `.status.replicas`: a whole number in
   * the status.
   */
  readonly statusReplicasPath: string;
  /**
   * The path at which the controller writes the label selector of the pods as text, such as `.status.selector`.
   * HorizontalPodAutoscalers need it.
   * @default - none
   */
  readonly labelSelectorPath?: string;
}

/**
 * One version of a custom resource.
 */
export interface CustomResourceVersion {
  /** The name of the version, such as `v1alpha1` or `v1`. */
  readonly name: string;
  /** The schema of the spec, which users write. It must be an object. */
  readonly spec: Schema;
  /**
   * The schema of the status, which the controller writes. It must be an object. `observedGeneration` and `conditions`
   * (by type) are added to it, so that GitOps tools can detect whether the controller has processed a change, and
   * whether the object is `Ready`.
   * @default - only these two fields
   */
  readonly status?: Schema;
  /**
   * Validation rules for the whole object. They can read `self.spec` and `self.status`, but of the metadata only `name`
   * and `generateName`.
   * @default - none
   */
  readonly rules?: SchemaRule[];
  /**
   * Whether the API server serves this version.
   * @default true
   */
  readonly served?: boolean;
  /**
   * Whether this is the storage version, in which objects are stored. There must be exactly one. A former storage
   * version must not be removed until its objects are migrated.
   * @default - true if there is only one version
   */
  readonly storage?: boolean;
  /**
   * The warning for clients that use this version, on one line of at most 256 bytes. It also marks the version as
   * deprecated.
   * @default - the version is not deprecated
   */
  readonly deprecationWarning?: string;
  /**
   * Columns of `kubectl get`.
   * @default - the status of the condition Ready, and the age
   */
  readonly printerColumns?: PrinterColumn[];
  /**
   * Fields by which objects can be selected with `--field-selector`, such as `.spec.color`: at most 8 strings, whole
   * numbers or booleans. Needs Kubernetes 1.31.
   * @default - only name and namespace
   */
  readonly selectableFields?: string[];
  /**
   * The subresource `scale`, for objects that consist of pods.
   * @default - none
   */
  readonly scale?: ScaleSubresource;
}

/**
 * A custom resource: a kind of object that the controller of an operator reconciles.
 */
export interface CustomResource {
  /** The kind, such as `Cache`. */
  readonly kind: string;
  /**
   * The plural in lower case, which is part of the URL in the API.
   * @default - the kind in lower case with an s
   */
  readonly plural?: string;
  /**
   * The singular in lower case.
   * @default - the kind in lower case
   */
  readonly singular?: string;
  /**
   * Short names for `kubectl`, such as `ca`.
   * @default - none
   */
  readonly shortNames?: string[];
  /**
   * Categories, with which `kubectl get` lists several kinds at once, such as `all`.
   * @default - none
   */
  readonly categories?: string[];
  /**
   * Whether the objects belong to namespaces. It can't be changed later.
   * @default ResourceScope.NAMESPACED
   */
  readonly scope?: ResourceScope;
  /** The versions. */
  readonly versions: CustomResourceVersion[];
  /**
   * Whether the controller's webhook converts objects between the versions, at `/convert`. Without it, a conversion
   * only changes `apiVersion`, and fields that the storage version does not have are lost.
   * @default false
   */
  readonly conversionWebhook?: boolean;
}
