export * from './certificates';
export * from './flow';
export * from './guarantees';
export * from './metrics';
export { AlertSeverity, ClaimAccess, Credentials, Delivery, Failure, ObjectStoreKind, ServiceMesh } from './plan';
export type {
  AcceptedRisk,
  ApiPermission,
  CloudIdentity,
  EgressOptions,
  GuaranteeFacts,
  NodeSelectorRequirement,
  PodMount,
  PodOptions,
  QueueFlavor,
  SecretVariable,
  Toleration,
} from './plan';
export * from './platform';
export * from './prop-check/untyped-call';
export * from './props/decision';
export * from './store/shared-volume';
export type { IStore } from './store/store';
