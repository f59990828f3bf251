import { StatusCheck } from './status-check';

/**
 * The health check of a custom resource. If its status is missing or outdated (`status.observedGeneration`), the
 * resource is neither ready nor failed.
 */
export interface ResourceHealth {
  /** API group without a version, such as `kafka.strimzi.io`. */
  readonly group: string;
  /** Kind, such as `Kafka`. */
  readonly kind: string;
  /** The resource is ready if all of these checks succeed. */
  readonly ready: StatusCheck[];
  /**
   * The resource has failed if one of these checks succeeds. They have priority over `ready`.
   * @default - none: the tool waits until the resource is ready
   */
  readonly failed?: StatusCheck[];
}
