/**
 * A cloud identity, which gives the pods of a component access to services of the platform without keys.
 */
export interface CloudIdentity {
  /**
   * Annotations of the ServiceAccount.
   * @default - none
   */
  readonly annotations?: Record<string, string>;
  /**
   * Labels of the pods.
   * @default - none
   */
  readonly podLabels?: Record<string, string>;
}
