/*
 * The types of Kubernetes' API. Users don't install their package, so import this file with `import type`, and keep it
 * out of the declarations that lib/index.d.ts reaches.
 *
 * Give each object its type with a return type or `satisfies`. The compiler overlooks a misspelled field in a spread,
 * or in a callback or constant without a declared type; test/core/manifests/k8s.test.ts finds those.
 */
import type * as apps from 'kubernetes-models/apps/v1';
import type * as batch from 'kubernetes-models/batch/v1';
import type * as core from 'kubernetes-models/v1';

export type {
  IMutatingWebhook as MutatingWebhook,
  IMutatingWebhookConfiguration as MutatingWebhookConfiguration,
  IParamRef as ParamRef,
  IValidatingAdmissionPolicy as ValidatingAdmissionPolicy,
  IValidatingAdmissionPolicyBinding as ValidatingAdmissionPolicyBinding,
  IValidatingAdmissionPolicySpec as ValidatingAdmissionPolicySpec,
  IValidatingWebhook as ValidatingWebhook,
  IValidatingWebhookConfiguration as ValidatingWebhookConfiguration,
  IValidation as Validation,
  IVariable as Variable,
} from 'kubernetes-models/admissionregistration.k8s.io/v1';
export type {
  ICustomResourceConversion as CustomResourceConversion,
  ICustomResourceDefinition as CustomResourceDefinition,
  ICustomResourceDefinitionVersion as CustomResourceDefinitionVersion,
  IJSONSchemaProps as JSONSchemaProps,
  IValidationRule as ValidationRule,
} from 'kubernetes-models/apiextensions.k8s.io/v1';
export type {
  IDeploymentStrategy as DeploymentStrategy,
  IStatefulSetPersistentVolumeClaimRetentionPolicy as StatefulSetPersistentVolumeClaimRetentionPolicy,
  IStatefulSetUpdateStrategy as StatefulSetUpdateStrategy,
} from 'kubernetes-models/apps/v1';
export type {
  IPodFailurePolicyRule as PodFailurePolicyRule,
  ISuccessPolicy as SuccessPolicy,
} from 'kubernetes-models/batch/v1';
export type {
  INetworkPolicy as NetworkPolicy,
  INetworkPolicyEgressRule as NetworkPolicyEgressRule,
  INetworkPolicyIngressRule as NetworkPolicyIngressRule,
  INetworkPolicyPeer as NetworkPolicyPeer,
  INetworkPolicyPort as NetworkPolicyPort,
} from 'kubernetes-models/networking.k8s.io/v1';
export type {
  IPodDisruptionBudget as PodDisruptionBudget,
  IPodDisruptionBudgetSpec as PodDisruptionBudgetSpec,
} from 'kubernetes-models/policy/v1';
export type {
  IClusterRole as ClusterRole,
  IClusterRoleBinding as ClusterRoleBinding,
  IPolicyRule as PolicyRule,
  IRole as Role,
  IRoleBinding as RoleBinding,
} from 'kubernetes-models/rbac.authorization.k8s.io/v1';
export type { IStorageClass as StorageClass } from 'kubernetes-models/storage.k8s.io/v1';
export type {
  IAffinity as Affinity,
  IConfigMap as ConfigMap,
  IContainerPort as ContainerPort,
  IEnvVar as EnvVar,
  IHTTPGetAction as HTTPGetAction,
  IKeyToPath as KeyToPath,
  INodeAffinity as NodeAffinity,
  INodeSelectorRequirement as NodeSelectorRequirement,
  IPersistentVolumeClaimSpec as PersistentVolumeClaimSpec,
  IPodAffinity as PodAffinity,
  IPodAffinityTerm as PodAffinityTerm,
  IPodAntiAffinity as PodAntiAffinity,
  IPodSecurityContext as PodSecurityContext,
  IProbe as Probe,
  IProjectedVolumeSource as ProjectedVolumeSource,
  ISecret as Secret,
  ISecurityContext as SecurityContext,
  IServiceAccount as ServiceAccount,
  IServicePort as ServicePort,
  ITopologySpreadConstraint as TopologySpreadConstraint,
  IVolume as Volume,
  IVolumeMount as VolumeMount,
  IVolumeProjection as VolumeProjection,
} from 'kubernetes-models/v1';

export type ObjectMeta = NonNullable<core.IPod['metadata']>;
export type LabelSelector = apps.IDeploymentSpec['selector'];

/** Replaces the types of some fields. */
type With<Type, Fields> = Omit<Type, keyof Fields> & Fields;

/** Undefined quantities are not written. */
type Quantities = Partial<core.IResourceRequirements['limits']>;
export type ResourceRequirements = With<core.IResourceRequirements, { limits?: Quantities; requests?: Quantities }>;
export type Container = With<core.IContainer, { resources?: ResourceRequirements }>;

/** `Toleration.effect` is a public string, and is written as the user gave it. */
export type Toleration = With<core.IToleration, { effect?: string }>;
export type PodSpec = With<
  core.IPodSpec,
  { containers: Container[]; initContainers?: Container[]; tolerations?: Toleration[] }
>;

// The schema makes each `spec` optional, but these objects are invalid without it.
export type Pod = With<core.IPod, { spec: PodSpec }>;
export type PodTemplateSpec = With<core.IPodTemplateSpec, { spec: PodSpec }>;
export type PersistentVolumeClaim = With<core.IPersistentVolumeClaim, { spec: core.IPersistentVolumeClaimSpec }>;
export type Service = With<core.IService, { spec: core.IServiceSpec }>;

type WithPods<Spec> = With<Spec, { template: PodTemplateSpec }>;
export type Deployment = With<apps.IDeployment, { spec: WithPods<apps.IDeploymentSpec> }>;
export type StatefulSet = With<apps.IStatefulSet, { spec: WithPods<apps.IStatefulSetSpec> }>;
export type JobSpec = WithPods<batch.IJobSpec>;
export type Job = With<batch.IJob, { spec: JobSpec }>;
export type JobTemplateSpec = With<batch.IJobTemplateSpec, { spec: JobSpec }>;
export type CronJob = With<batch.ICronJob, { spec: With<batch.ICronJobSpec, { jobTemplate: JobTemplateSpec }> }>;
