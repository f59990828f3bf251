import { IConstruct } from 'constructs';
import { ExistingClusterProps, LoginSecret } from './existing-props';
import { PasswordGrantOptions } from '../clients/grant-options';

/**
 * Properties of `DataServer.existing()`.
 */
export interface ExistingDataServerProps extends ExistingClusterProps {
  /** The system's name in lower case: `opensearch` gives its clients `OPENSEARCH_HOST` and `/etc/opensearch`. */
  readonly system: string;
  /** The host name or IPv4 address. With TLS, the server's certificate must contain it. */
  readonly host: string;
  /** The port of that address. */
  readonly port: number;
  /**
   * Further ports that the egress rules of clients allow, such as ClickHouse's for HTTP.
   * @default - none
   */
  readonly otherPorts?: number[];
}

/**
 * Options of `grantConnect()` of a `DataServer`.
 */
export interface DataServerGrantOptions extends PasswordGrantOptions {
  /**
   * The workload's own login.
   * @default - that of an earlier grant to the workload, or else the server's `login`
   */
  readonly login?: LoginSecret;
  /**
   * The name of the client in the names of its objects. Workloads with the same name share a login.
   * @default - the ID of the workload
   */
  readonly userName?: string;
  /**
   * A text in front of the names of the variables, for a client of several servers of one system: `LOGS_`.
   * @default - none
   */
  readonly variablePrefix?: string;
}

/**
 * The result of `DataServer.existing()`.
 */
export interface IDataServer extends IConstruct {
  /** The host name or address. */
  readonly host: string;
  /** The port of that address. */
  readonly port: number;
  /** The file with the CA certificate in the containers of a grant, for the values of a chart. */
  readonly caFile: string;

  /**
   * Gives a workload the address, the CA, a login and an egress rule. **It has all permissions of that login.** Its
   * variables begin with the system's name, and end with `_HOST`, `_PORT`, `_USERNAME`, `_PASSWORD` and `_CA_FILE`.
   */
  grantConnect(workload: IConstruct, options?: DataServerGrantOptions): void;
}
