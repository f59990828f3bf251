import { CloudIdentity } from './identity';
import { SecretVariable } from './volume';

/**
 * A taint that the pods of a component tolerate.
 */
export interface Toleration {
  /**
   * The taint's key.
   * @default - every taint
   */
  readonly key?: string;
  /**
   * The taint's value.
   * @default - any value
   */
  readonly value?: string;
  /**
   * `NoSchedule`, `PreferNoSchedule` or `NoExecute`.
   * @default - every effect
   */
  readonly effect?: string;
}

/**
 * A condition on a label of nodes, as in `matchExpressions` of a Kubernetes node affinity.
 */
export interface NodeSelectorRequirement {
  /** The label's key. */
  readonly key: string;
  /** `In`, `NotIn`, `Exists`, `DoesNotExist`, `Gt` or `Lt`. A node without the label matches `NotIn`. */
  readonly operator: string;
  /**
   * One or more values for `In` and `NotIn`, and one whole number for `Gt` and `Lt`.
   * @default - none, for `Exists` and `DoesNotExist`
   */
  readonly values?: string[];
}

/**
 * A folder with the keys of a Secret or a ConfigMap as read-only files. Specify either `secretName` or `configMapName`.
 */
export interface PodMount {
  /**
   * The absolute path of the folder. Strimzi needs one below `/mnt`. CloudNativePG needs `/projected`, or one below it
   * together with `keys`.
   */
  readonly path: string;
  /**
   * The name of a Secret in the namespace of the pods. The pods wait until it exists.
   * @default - the files come from `configMapName`
   */
  readonly secretName?: string;
  /**
   * The name of a ConfigMap in the namespace of the pods. The pods wait until it exists.
   * @default - the files come from `secretName`
   */
  readonly configMapName?: string;
  /**
   * The keys that become files.
   * @default - all keys
   */
  readonly keys?: string[];
}

/**
 * The user's additions to the pods of a component, which apply with built-in objects and with operators.
 */
export interface PodOptions {
  /**
   * Extra labels. The four app.kubernetes.io labels can't be overridden.
   * @default - none
   */
  readonly labels?: Record<string, string>;
  /**
   * Extra annotations.
   * @default - none
   */
  readonly annotations?: Record<string, string>;
  /**
   * Labels that a node must have.
   * @default - any node
   */
  readonly nodeSelector?: Record<string, string>;
  /**
   * Conditions that a node must all meet: `[{ key: 'pool', operator: 'In', values: ['data', 'spare'] }]`. They must
   * permit each zone that the guarantees count on.
   * @default - any node
   */
  readonly nodeAffinity?: NodeSelectorRequirement[];
  /**
   * Taints that the pods tolerate.
   * @default - none
   */
  readonly tolerations?: Toleration[];
  /**
   * Name of a PriorityClass.
   * @default - the cluster's default
   */
  readonly priorityClass?: string;
  /**
   * Names of Secrets of type kubernetes.io/dockerconfigjson.
   * @default - none
   */
  readonly imagePullSecrets?: string[];
  /**
   * Extra environment variables of the main container. Variables that the engine sets can't be overridden.
   * `$(NAME)` in a value stands for another variable of the container, and `$$(NAME)` for that text.
   * @default - none
   */
  readonly environment?: Record<string, string>;
  /**
   * Extra environment variables of the main container, with values from Secrets in the namespace of the pods.
   * @default - none
   */
  readonly secretVariables?: SecretVariable[];
  /**
   * Files from Secrets and ConfigMaps in the main container.
   * @default - none
   */
  readonly mounts?: PodMount[];
  /**
   * Extra containers, each as in `containers` of a Kubernetes pod spec. For a sidecar that ends with its Job, use
   * `addedInitContainers`.
   * @default - none
   */
  readonly sidecars?: any[];
  /**
   * Extra init containers, each as in `initContainers` of a Kubernetes pod spec. They start after those of the library.
   * With `restartPolicy: 'Always'` one is a native sidecar, such as a database proxy, which needs Kubernetes 1.29 or
   * later. One without a `securityContext` gets that of the Pod Security Standard `restricted`.
   * @default - none
   */
  readonly addedInitContainers?: any[];
  /**
   * Extra volumes of any type, such as `csi` or `emptyDir`, each as in `volumes` of a Kubernetes pod spec.
   * @default - none
   */
  readonly addedVolumes?: any[];
  /**
   * The mounts of `addedVolumes` in the main container, each as in `volumeMounts` of a Kubernetes container.
   * @default - none
   */
  readonly addedVolumeMounts?: any[];
  /**
   * The `imagePullPolicy` of all containers that declare none: `Always`, `IfNotPresent` or `Never`.
   * @default - that of Kubernetes or of the operator
   */
  readonly pullImages?: string;
  /**
   * The name of a ServiceAccount in the namespace of the pods. The library creates none, and binds the RBAC permissions
   * that the pods need to this one. Only for batch jobs, training jobs, stream processors, Kafka Connect and
   * `Operator`.
   * @default - the library creates a ServiceAccount for each component
   */
  readonly existingServiceAccount?: string;
  /**
   * The cloud identity of the ServiceAccounts that the library creates:
   * `{ annotations: { 'eks.amazonaws.com/role-arn': '...' } }`. Only for batch jobs, training jobs, stream processors,
   * Kafka Connect and `Operator`.
   * @default - the identity of the object stores, if they have one
   */
  readonly cloudIdentity?: CloudIdentity;
}
