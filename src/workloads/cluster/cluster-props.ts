import { ContainerResources } from 'cdk8s-plus-27';
import { SecretSync } from './clients/secret-sync';
import { ClusterGuards } from './cluster-guards';
import { DataStorage } from './data-storage';
import { IClusterEngine } from './own-engine/engine-spec';
import { Certificates } from '../../core/certificates/certificates';
import { Guarantees } from '../../core/guarantees/guarantees';
import { Risk } from '../../core/guarantees/risk';
import { Metrics } from '../../core/metrics/metrics';
import { PodOptions } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { DecisionOptions } from '../../core/props/decision';
import { IClusterOperator } from '../../render/operator/installed-operator';

/**
 * Properties of all clusters that have the same default in a constructor and in `development()`.
 */
export interface BaseClusterProps {
  /**
   * Facts about the team, from which `cdk8s-data decide` answers whether the cluster should run on Kubernetes, and with
   * which operator.
   * @default - none: the command ignores the cluster
   */
  readonly decision?: DecisionOptions;
  /**
   * The operator that runs the cluster: `StrimziOperator` or `ConfluentOperator` for Kafka, `CloudNativePg` for
   * PostgreSQL, `K8ssandraOperator` for Cassandra, none for Valkey. The same declaration is then rendered as the
   * operator's custom resources. If a cluster with data changes from built-in objects to an operator, or back, a new,
   * empty cluster is created beside it.
   * @default - no operator; built-in Kubernetes objects are created
   */
  readonly operator?: IClusterOperator;
  /**
   * Requests that the API server rejects. Each guard needs Kubernetes 1.30 or later, and permission to create
   * cluster-scoped admission policies for the user or tool that applies the manifests.
   * @default - none
   */
  readonly guards?: ClusterGuards;
  /**
   * Defers the restarts that changes of the program or of the library cause, until you write `false`. Topics, grants,
   * revocations and backups still take effect. A pod that is evicted or deleted returns with all changes.
   *
   * CloudNativePG holds only the primary, from two instances on. Other operators can't hold restarts.
   * @default - the `holdRestarts` of the platform
   */
  readonly holdRestarts?: boolean;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * The source of the cluster's certificates.
   * @default - Certificates.selfSigned()
   */
  readonly certificates?: Certificates;
  /**
   * The operator that copies credentials to clients in other namespaces: `SecretSync.externalSecrets()`.
   * @default - none: grants need workloads in the cluster's namespace
   */
  readonly secretSync?: SecretSync;
  /**
   * The exporter of the cluster's metrics: `Metrics.ofSystem()`. It also adds scraping, alerts and network access for
   * Prometheus. Adding it restarts the members one by one, except those of PostgreSQL.
   * @default - none: no metrics and no alerts
   */
  readonly metrics?: Metrics;
  /**
   * The platform: its zones, storage classes and Kubernetes version.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27 without known zones
   */
  readonly platform?: Platform;
  /**
   * Labels, node selectors, tolerations, sidecars and other additions to all pods of the cluster.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the one of the engine's images: `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise the registry of the engine's images
   */
  readonly imageRegistry?: string;
  /**
   * The cluster's name, which is the first part of all object names. If you change it, a new, empty cluster is created.
   * @default - the construct's ID
   */
  readonly clusterName?: string;
}

/**
 * Properties of all clusters, apart from their storage, which a cache does not need.
 */
export interface CommonClusterProps extends BaseClusterProps {
  /** Number of members that hold data: a whole number of 1 or more. */
  readonly replicas: number;
  /**
   * The guarantees of the cluster. The library derives settings from them and checks them at synthesis.
   * @default - survives the loss of a node, keeps acknowledged writes (except Valkey), serves during maintenance
   */
  readonly guarantees?: Guarantees;
  /**
   * CPU and memory of each member that holds data. A single value of the memory is both request and limit. A lower
   * request must cover the heap, `shared_buffers` or `maxmemory`. CPU is only limited if `cpu.limit` is set.
   * @default - the engine's defaults
   */
  readonly resources?: ContainerResources;
}

/**
 * Properties of `development()` of all clusters: those of a constructor, with defaults for one small member.
 */
export interface DevelopmentClusterProps extends BaseClusterProps {
  /**
   * Number of members that hold data: a whole number of 1 or more.
   * @default 1
   */
  readonly replicas?: number;
  /**
   * The storage of each member that holds data.
   * @default DataStorage.persistent(Size.gibibytes(2))
   */
  readonly storage?: DataStorage;
  /**
   * CPU and memory of each member that holds data. If you set only one of them, the other keeps its default.
   * @default - the small values that `development()` of each cluster lists
   */
  readonly resources?: ContainerResources;
  /**
   * The guarantees of the cluster. Those that you omit keep their default.
   * @default - survives no failure, and does not serve during maintenance. With storage that is not retained,
   * `keepsAcknowledgedWrites` is false too
   */
  readonly guarantees?: Guarantees;
}

/**
 * Properties of all clusters, for every engine.
 */
export interface ClusterProps extends CommonClusterProps {
  /** The storage of each member that holds data. */
  readonly storage: DataStorage;
}

/**
 * Properties of a `DataCluster`.
 */
export interface DataClusterProps extends ClusterProps {
  /** Your engine for the data system. See docs/own-engine.md. */
  readonly engine: IClusterEngine;
}
