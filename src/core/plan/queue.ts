import { Toleration } from './pod';

/**
 * A group of nodes to which a queue assigns work, such as a ResourceFlavor of Kueue.
 */
export interface QueueFlavor {
  /**
   * The labels that the queue adds to the node selector of the pods.
   * @default - none
   */
  readonly nodeLabels?: Record<string, string>;
  /**
   * The tolerations that the queue adds to the pods. One with a `value` has the operator `Equal`, and one without it
   * `Exists`.
   * @default - none
   */
  readonly tolerations?: Toleration[];
}

/** A queue in which work waits until the Kubernetes cluster has capacity for all of it. */
export interface QueuePlan {
  /** Its name. */
  readonly name: string;
  /** The queue controller, such as `kueue`. */
  readonly controller: string;
  /** Whether it starts all pods of a workload together or none of them. */
  readonly startsTogether: boolean;
  /** The kinds of work that it can suspend, as API group and kind in lower case: `batch/job`, `kubeflow.org/tfjob`. */
  readonly kinds: string[];
  /**
   * Kinds of work that the queue controller can suspend after a change of its configuration. The values are the text to
   * write where the controller is declared.
   */
  readonly addedBy?: Record<string, string>;
  /**
   * A hint how to hold work back in the queue. It is set if only the queue controller decides when work starts, so that
   * it overwrites the work's own `suspend` field.
   * @default - the `suspend` field of the work is used
   */
  readonly heldBackBy?: string;
  /** Labels of the object that represents the work, such as a Job or an operator's custom resource. */
  readonly labels?: Record<string, string>;
  /**
   * The flavors that the queue controller merges into the pod templates when it admits work.
   * @default - unknown, or the controller changes no templates
   */
  readonly flavors?: QueueFlavor[];
  /**
   * Annotations of the object that represents the work, if an unknown flavor can overwrite its node selectors or
   * tolerations.
   */
  readonly annotationsIfOverwritten?: Record<string, string>;
  /** Annotations of the pods. */
  readonly podAnnotations?: Record<string, string>;
  /**
   * The name of the scheduler that places the pods.
   * @default - the default scheduler of Kubernetes
   */
  readonly schedulerName?: string;
}
