import { ApiResource, ContainerResources } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { AdmissionWebhook, MutatingWebhook } from './admission-webhook';
import { CustomResource } from './custom-resource';
import { Certificates } from '../../core/certificates';
import { Scrape } from '../../core/metrics';
import { ApiPermission, PodOptions } from '../../core/plan';

/**
 * The metrics endpoint of the controller, and how Prometheus collects from it.
 */
export interface OperatorMetrics {
  /**
   * The port that serves the metrics over plain HTTP, at `/metrics`.
   * @default 8080
   */
  readonly port?: number;
  /**
   * How Prometheus finds the endpoint.
   * @default - Scrape.annotations(), which works without the Prometheus operator
   */
  readonly scrape?: Scrape;
  /**
   * The namespace of the metrics collector. The network policy allows no other namespace to connect to the metrics
   * port.
   * @default 'monitoring'
   */
  readonly collectorNamespace?: string;
}

/**
 * The webhook server of the controller, which the API server calls.
 */
export interface OperatorWebhook {
  /**
   * The port that serves the webhook over TLS. The network policy allows connections from every address, because the
   * address of the API server is not known.
   * @default 9443
   */
  readonly port?: number;
  /**
   * The source of the server certificate, which has the name `webhook`.
   * @default - Certificates.selfSigned(), which needs cert-manager
   */
  readonly certificates?: Certificates;
  /**
   * The folder from which the controller reads `tls.crt` and `tls.key`.
   * @default '/tmp/k8s-webhook-server/serving-certs' - the default of controller-runtime
   */
  readonly certificatePath?: string;
  /**
   * The certificate authority (CA) with which the API server verifies the server certificate: PEM, encoded in Base64.
   * @default - cert-manager writes it into the CRDs and webhook configurations. With Certificates.secrets, it reads
   * `ca.crt` of the Secret, which must have the annotation `cert-manager.io/allow-direct-injection: "true"`
   */
  readonly caBundle?: string;
  /**
   * Webhooks that validate custom resources before the API server stores them. They apply to `watchedNamespaces`, or by
   * default to all namespaces except `kube-system` and the controller's own.
   * @default - none
   */
  readonly validating?: AdmissionWebhook[];
  /**
   * Webhooks that may change custom resources before the API server stores them. They apply to the same namespaces as
   * `validating`.
   * @default - none
   */
  readonly mutating?: MutatingWebhook[];
  /**
   * Kinds for which the controller converts objects between versions, at `/convert`. This is for kinds of
   * `definitions`; those of `resources` have the option `conversionWebhook`.
   * @default - the kinds that already have a conversion webhook in their CRD
   */
  readonly converting?: string[];
}

/**
 * The program that reconciles the custom resources.
 *
 * It is configured with environment variables: `WATCH_NAMESPACE` (names separated by commas; not set if it watches all
 * namespaces), `OPERATOR_NAMESPACE`, `LEADER_ELECTION` (`true` or `false`), `LEADER_ELECTION_LEASE` (the name of the
 * Lease in the controller's namespace), `HEALTH_PORT`, `METRICS_PORT`, and with a webhook `WEBHOOK_PORT` and
 * `WEBHOOK_CERTIFICATES` (the folder).
 */
export interface OperatorController {
  /** The image, with tag or digest. */
  readonly image: string;
  /**
   * The command and its arguments. Kubernetes does not expand `$(NAME)` in it. A controller that kubebuilder generated
   * needs `--leader-elect`, `--metrics-bind-address=:8080` and `--metrics-secure=false`.
   * @default - the command of the image
   */
  readonly command?: string[];
  /**
   * The number of pods. Only the leader works; with a second pod, the loss of a node interrupts the controller for
   * seconds only. Two or more pods run on different nodes, and a drain evicts one at a time.
   * @default 1
   */
  readonly replicas?: number;
  /**
   * Whether the pods elect a leader with a Lease. Without leader election there can be only one pod, which is stopped
   * before its replacement starts.
   * @default true
   */
  readonly leaderElection?: boolean;
  /**
   * The name of the Lease. In a controller that kubebuilder generated, it is the `LeaderElectionID` in the source.
   * @default - the operator's name
   */
  readonly leaseName?: string;
  /**
   * The namespaces in which the controller reconciles custom resources. Apart from leader election, `permissions` and
   * `grants`, its RBAC permissions on namespaced objects are limited to them.
   * @default - all namespaces
   */
  readonly watchedNamespaces?: string[];
  /**
   * Kinds of objects that the controller creates, changes and deletes for its custom resources, such as
   * `ApiResource.STATEFUL_SETS`.
   * @default - none
   */
  readonly owns?: ApiResource[];
  /**
   * Other kinds of objects that the controller reads, such as `ApiResource.SECRETS`. A controller that watches Secrets
   * in all namespaces can read all Secrets.
   * @default - none
   */
  readonly watches?: ApiResource[];
  /**
   * Kinds of custom resources to which the controller adds a finalizer, so that it can clean up before an object is
   * deleted.
   * @default - none
   */
  readonly finalizes?: string[];
  /**
   * Additional RBAC permissions. Without `namespaces` or `clusterWide` they apply to the controller's own namespace.
   * @default - none
   */
  readonly permissions?: ApiPermission[];
  /**
   * RBAC permissions that the controller grants to others with the Roles that it owns. The controller gets them too,
   * because the API server lets it grant only permissions that it has. Without `namespaces` or `clusterWide` they apply
   * to the namespaces in which it reconciles custom resources.
   * @default - none
   */
  readonly grants?: ApiPermission[];
  /**
   * Whether the controller writes Events.
   * @default true
   */
  readonly emitsEvents?: boolean;
  /**
   * The CPU and memory of one pod. The memory limit equals the memory request.
   * @default - a request of 10 millicores, and 128 MiB of memory
   */
  readonly resources?: ContainerResources;
  /**
   * The numeric ID of the process's user and group. It can't be 0, which is root.
   * @default 65532 - the user of kubebuilder's image
   */
  readonly user?: number;
  /**
   * Additional settings of the pods.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * The port for liveness and readiness probes, over plain HTTP.
   * @default 8081
   */
  readonly healthPort?: number;
  /**
   * The path of the liveness probe, which succeeds while the process works.
   * @default '/healthz'
   */
  readonly alivePath?: string;
  /**
   * The path of the readiness probe, which succeeds once the pod is the leader or ready to become it.
   * @default '/readyz'
   */
  readonly readyPath?: string;
  /**
   * How the controller's metrics are collected.
   * @default - on port 8080, with annotations, from the namespace 'monitoring'
   */
  readonly metrics?: OperatorMetrics;
  /**
   * The webhook server of the controller.
   * @default - none
   */
  readonly webhook?: OperatorWebhook;
}

/**
 * A custom operator: its custom resources, and the controller that reconciles them.
 */
export interface OperatorProps {
  /**
   * The API group of `resources`: a domain that you own, with at least one dot, such as `cache.example.com`. It can't
   * be changed later.
   * @default - none, which is valid if there are only `definitions`
   */
  readonly group?: string;
  /**
   * The custom resources that are declared with `Schema`.
   * @default - only those of `definitions`
   */
  readonly resources?: CustomResource[];
  /**
   * Files or folders with CustomResourceDefinitions that another program generates, such as `config/crd/bases` of
   * controller-gen. Their schemas are not changed. Relative paths start at the working directory.
   * @default - none
   */
  readonly definitions?: string[];
  /** The controller. */
  readonly controller: OperatorController;
  /**
   * The name of the operator, from which the names of all objects except the CRDs are derived.
   * @default - the construct's id
   */
  readonly operatorName?: string;
  /**
   * The construct that contains the CRDs, such as a separate chart that is applied before all others.
   * @default - this construct
   */
  readonly definitionsIn?: Construct;
  /**
   * Whether users who may view, edit or administer a namespace may do the same with its custom resources.
   * Cluster-scoped kinds are not included.
   * @default true
   */
  readonly userRoles?: boolean;
  /**
   * Only for a group under `k8s.io` or `kubernetes.io`: the URL of the approval by the Kubernetes project, or a reason
   * that begins with `unapproved`.
   * @see https://github.com/kubernetes/enhancements/pull/1111
   * @default - none
   */
  readonly apiApproval?: string;
}
