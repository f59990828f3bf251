import { Duration, Size } from 'cdk8s';
import { ContainerResources, EnvValue, Handler, Probe } from 'cdk8s-plus-27';
import { EngineRequest } from './engine-request';
import { Replication } from './replication';
import { Credentials } from '../../../core/plan';

/**
 * A data system that the library lacks, for `DataCluster`. See docs/own-engine.md.
 */
export interface IClusterEngine {
  /**
   * Describes the servers, and the Job that creates their users. It is called several times, with and without clients,
   * and must return the same for the same request. Only `setupJob` may depend on the clients.
   */
  describe(request: EngineRequest): EngineSpec;
}

/**
 * What an engine runs. The library adds placement, PodDisruptionBudgets, Services, NetworkPolicies and certificates.
 */
export interface EngineSpec {
  /**
   * The system's name in lower case, such as `mysql`. It is part of the selectors, so it can't change after the
   * installation. The variables of clients begin with it: `MYSQL_HOST`.
   */
  readonly system: string;
  /** The system's version, which `cdk8s-data check` compares. */
  readonly version: string;
  /** The numeric user and group of all containers, never 0. The volumes belong to this group. */
  readonly runAsUser: number;
  /**
   * How clients log in. `PASSWORD` needs a `setupJob`, and `CERTIFICATE` needs `tlsPath`. With `NONE`, each cluster
   * must accept the risk `Rule.SECURITY_AUTHENTICATED`.
   */
  readonly credentials: Credentials;
  /**
   * The folder in which the servers find `tls.crt`, `tls.key` and `ca.crt`. The certificate is valid for the hosts of
   * the request, and has the common name `<cluster>.<StatefulSet>`, which no client can have.
   * @default - no TLS: each cluster must accept the risk `Rule.SECURITY_ENCRYPTED`
   */
  readonly tlsPath?: string;
  /**
   * Whether the running servers load the files in `tlsPath` again when they change, by themselves or because a sidecar
   * tells them to. A renewal restarts nothing, so other servers would end up with an expired certificate.
   * @default false - with `tlsPath`, each cluster must accept that risk
   */
  readonly reloadsCertificate?: boolean;
  /** The servers. The first StatefulSet gets the cluster's `resources`. Exactly one has ports for clients. */
  readonly statefulSets: EngineStatefulSet[];
  /**
   * The container of a Job that creates the users of `request.clients`, and drops all others. A new Job runs whenever
   * the clients change, and replaces the earlier ones. It starts with the servers, and is repeated for more than an
   * hour while it fails. It needs a `command`.
   *
   * It has `ca.crt` in `tlsPath`, and with `Credentials.CERTIFICATE` also the servers' certificate and key.
   * @default - none: the system has no users
   */
  readonly setupJob?: EngineContainer;
  /**
   * The system's own users, whose names no client can have.
   * @default - `admin`, `default` and `root`, if there is a `setupJob`
   */
  readonly reservedUsers?: string[];
  /**
   * Further variables of clients, with their whole names: `{ NATS_URL: 'tls://...' }`.
   * @default - only the host, the port and the credentials
   */
  readonly clientEnv?: Record<string, string>;
  /**
   * The path that Prometheus requests. It scrapes the first port with `PortAccess.MONITORING`, and those with its name.
   * @default '/metrics'
   */
  readonly metricsPath?: string;
}

/**
 * A set of equal servers. Its StatefulSet and its headless Service are named `<cluster>-<name>`.
 */
export interface EngineStatefulSet {
  /** A short name, such as `server`. If you change it, new, empty servers are created. */
  readonly name: string;
  /** The server. */
  readonly container: EngineContainer;
  /** The ports of all containers. The NetworkPolicy refuses connections to others. */
  readonly ports: EnginePort[];
  /** How the system copies its data between these pods. The guarantees and `cdk8s-data survives` rely on it. */
  readonly replication: Replication;
  /**
   * The folder in which each pod has its volume `data`, from the cluster's `storage`.
   * @default - no volume; only for `Replication.stateless()`
   */
  readonly dataPath?: string;
  /**
   * The size of that volume.
   * @default - that of the cluster's `storage`
   */
  readonly storageSize?: Size;
  /**
   * The number of pods.
   * @default - the cluster's `replicas`
   */
  readonly replicas?: number;
  /**
   * Further writable folders, which are empty in each new pod. The root file system is read-only.
   * @default - only /tmp
   */
  readonly emptyDirs?: string[];
  /**
   * Containers that run before the server, in this order. They have the server's mounts, and no probes.
   * @default - none
   */
  readonly initContainers?: EngineContainer[];
  /**
   * Containers that run beside the server, such as an exporter. They have the server's mounts.
   * @default - none
   */
  readonly sidecars?: EngineContainer[];
  /**
   * How long a pod must be ready before a rolling restart stops the next one (`minReadySeconds`).
   * @default - no time
   */
  readonly minReady?: Duration;
  /**
   * The time for the preStop hook and the shutdown, after which the pod is killed.
   * @default Duration.seconds(30)
   */
  readonly terminationGracePeriod?: Duration;
  /**
   * Values that the system reads only with an empty volume, by name. `cdk8s-data check` stops a change of them.
   * @default - none
   */
  readonly immutableSettings?: Record<string, string>;
}

/**
 * A container of an engine. In `command`, `args` and the values of `env`, `$(NAME)` stands for a variable.
 */
export interface EngineContainer {
  /**
   * Its name. Sidecars and init containers need one; the others can't have one.
   * @default - the server has the name of its StatefulSet
   */
  readonly name?: string;
  /** The image. It moves to the cluster's `imageRegistry`. */
  readonly image: string;
  /**
   * The command.
   * @default - the entry point of the image
   */
  readonly command?: string[];
  /**
   * The arguments.
   * @default - those of the image, unless `command` is set
   */
  readonly args?: string[];
  /**
   * Environment variables.
   * @default - only `POD_NAME`, which all containers have
   */
  readonly env?: Record<string, EnvValue>;
  /**
   * The texts of read-only files, by absolute path. All containers of the pod see them. They are in a ConfigMap, so
   * they must not contain secrets. A change restarts the pods.
   * @default - none
   */
  readonly files?: Record<string, string>;
  /**
   * CPU and memory. For the first server, the cluster's `resources` replace them.
   * @default - 250 millicores and 1 GiB for a server; 50 millicores and 256 MiB for other containers
   */
  readonly resources?: ContainerResources;
  /**
   * The readiness probe. It must pass only when the server has rejoined, because a rolling restart then stops the next
   * one. `servesDuringMaintenance` needs it.
   * @default - ready as soon as it runs
   */
  readonly readiness?: Probe;
  /**
   * The liveness probe. It must not depend on other pods.
   * @default - the container is restarted only if it exits
   */
  readonly liveness?: Probe;
  /**
   * The startup probe, which delays the other probes during a long recovery.
   * @default - none
   */
  readonly startup?: Probe;
  /**
   * The preStop hook, from `Handler.fromCommand()`.
   * @default - none
   */
  readonly preStop?: Handler;
}

/**
 * A TCP port of an engine's pods.
 */
export interface EnginePort {
  /** Its name: at most 15 lower-case characters. */
  readonly name: string;
  /** Its number. */
  readonly containerPort: number;
  /** Who may connect to it. */
  readonly access: PortAccess;
}

/**
 * Who may connect to a port. Probes reach all ports.
 */
export enum PortAccess {
  /**
   * Admitted clients, through the Service with the cluster's name, and all that `PEERS` admits. The first such port is
   * in the clients' variables.
   */
  CLIENTS = 'clients',
  /** The pods of all StatefulSets of the cluster, and its setup Job. */
  PEERS = 'peers',
  /** Prometheus, if the cluster has `metrics`. */
  MONITORING = 'monitoring',
}
