/** Work in the same namespace that must succeed before other work starts. */
export interface AfterPlan {
  /** The API group and version of its object, `batch/v1`. */
  readonly apiVersion: string;
  /**
   * The plural name of the object's kind, `jobs`. Its status must have the condition Complete, Completed, Succeeded or
   * Failed when it has ended.
   */
  readonly resource: string;
  /** The name of the object. */
  readonly name: string;
  /**
   * The name of the Job that creates the object, if that work also waits for other work.
   * @default - the object is part of the manifests
   */
  readonly starter?: string;
  /** The image of the pod that waits. It needs bash, and a wget that verifies certificates. */
  readonly image: string;
}
