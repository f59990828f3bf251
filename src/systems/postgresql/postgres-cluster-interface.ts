import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { PostgresDatabase, PostgresDatabaseOptions } from './postgres-database';
import { PostgresEndpoint } from './postgres-grant-options';
import { PostgresUser, PostgresUserOptions } from './postgres-user';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';

/**
 * A declared or an existing PostgreSQL server. A function that takes it declares the same databases and grants on both.
 */
export interface IPostgresCluster extends IConstruct {
  /** The cluster's name, which is the first part of all object names. */
  readonly clusterName: string;
  /** The Kubernetes namespace of its Secrets and Jobs. */
  readonly namespaceName: string;
  /** The host name to which clients connect. */
  readonly host: string;
  /** The port to which clients connect. */
  readonly port: number;
  /** The file with the CA certificate in the containers of a grant, for the values of a chart. */
  readonly caFile: string;

  /**
   * Returns the host name of an endpoint, for the values of a chart.
   * @throws if the server lacks that endpoint
   */
  hostOf(endpoint: PostgresEndpoint): string;

  /**
   * Declares a database. On an existing server without `admin` it only names one that exists.
   * @throws if the name is declared twice, or is not valid
   */
  addDatabase(name: string, options?: PostgresDatabaseOptions): PostgresDatabase;

  /**
   * Declares a user. On an existing server without `admin` it only chooses a login.
   * @throws if the name is declared twice, or is not valid
   */
  addUser(name: string, options?: PostgresUserOptions): PostgresUser;

  /**
   * Provides a user to workloads that another team declares in another namespace.
   * @param chart a chart with the namespace of the workloads
   * @throws if the cluster has no `secretSync`
   */
  share(user: PostgresUser, chart: Chart, options?: ShareOptions): void;

  /**
   * Allows connections from a peer that is not declared in this program. An existing server has no network policy, so
   * there it has no effect.
   * @param peer pods, namespaces or addresses of any cdk8s-plus version
   */
  admit(peer: IConstruct): void;
}
