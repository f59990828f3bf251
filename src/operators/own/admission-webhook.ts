/**
 * The operation on an object.
 */
export enum AdmissionOperation {
  /** The object is created. */
  CREATE = 'CREATE',
  /**
   * The spec or the metadata is changed. Changes through the subresources `status` and `scale` do not call the webhook.
   */
  UPDATE = 'UPDATE',
  /** The object is deleted. */
  DELETE = 'DELETE',
}

/**
 * The result of a request if the webhook does not answer in time.
 */
export enum AdmissionFailurePolicy {
  /** The API server refuses the request. */
  FAIL = 'Fail',
  /** The API server continues as if there were no webhook. */
  IGNORE = 'Ignore',
}

/**
 * A webhook of the controller that validates a custom resource before the API server stores it.
 *
 * It must have no side effects, because it is also called for dry runs, and because other webhooks can refuse an object
 * that it has accepted.
 *
 * @see https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
 */
export interface AdmissionWebhook {
  /** The kind, which must be a custom resource of the operator. */
  readonly kind: string;
  /**
   * The version in which the webhook receives objects. The API server converts objects of other versions first.
   * @default - the storage version if it is served, otherwise the last version that is served
   */
  readonly version?: string;
  /**
   * The operations for which the API server calls the webhook.
   * @default - AdmissionOperation.CREATE and UPDATE
   */
  readonly operations?: AdmissionOperation[];
  /**
   * The URL path of the webhook.
   * @default - the path in controller-runtime: '/validate-' or '/mutate-', then the group with hyphens for dots,
   * version and kind
   */
  readonly path?: string;
  /**
   * How long the API server waits for the answer, in seconds from 1 to 30.
   * @default 10
   */
  readonly timeoutSeconds?: number;
  /**
   * The result of a request if the webhook does not answer in time.
   * @default AdmissionFailurePolicy.FAIL - this affects only custom resources of the operator
   */
  readonly failurePolicy?: AdmissionFailurePolicy;
}

/**
 * A webhook that may change the object.
 */
export interface MutatingWebhook extends AdmissionWebhook {
  /**
   * Whether the webhook is called again if another webhook has changed the object after it. It must then accept objects
   * that it has already changed.
   * @default false
   */
  readonly reinvoked?: boolean;
}
