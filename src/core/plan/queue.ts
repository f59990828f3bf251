/**
 * A queue in which work waits until the Kubernetes cluster has capacity for all of it.
 */
export interface QueuePlan {
  /** Its name. */
  readonly name: string;
  /** The queue controller, such as `kueue`. */
  readonly keptBy: string;
  /** Whether it starts all pods of a workload together or none of them. */
  readonly startsTogether: boolean;
  /** The kinds of work that it can suspend, as API group and kind in lower case: `batch/job`, `kubeflow.org/tfjob`. */
  readonly kinds: string[];
  /**
   * Kinds of work that the queue controller can suspend after a change of its configuration. The values are the text to write where the
   * controller is declared.
   * @default - none
   */
  readonly addedBy?: Record<string, string>;
  /**
   * A hint how to hold work back in the queue. It is set if only the queue controller decides when work starts, so that it overwrites the
   * work's own `suspend` field.
   * @default - the `suspend` field of the work is used
   */
  readonly heldBackBy?: string;
  /**
   * Labels of the object that represents the work, such as a Job or an operator's custom resource.
   * @default - none
   */
  readonly labels?: Record<string, string>;
  /**
   * Annotations of the pods.
   * @default - none
   */
  readonly podAnnotations?: Record<string, string>;
  /**
   * The name of the scheduler that places the pods.
   * @default - the default scheduler of Kubernetes
   */
  readonly scheduler?: string;
}
