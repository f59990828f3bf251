import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { ValkeyChannelOptions, ValkeyConnectOptions, ValkeyGrantOptions } from './grant-options';
import { ValkeyUser, ValkeyUserOptions } from './valkey-user';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';

/**
 * Valkey or Redis as its clients see it: a `ValkeyCluster`, or the result of `ValkeyCluster.existing()`. **On an
 * existing server a grant limits nothing.** It connects the workload, which then has all permissions of its login.
 */
export interface IValkeyCluster extends IConstruct {
  /** Its name in this program. */
  readonly clusterName: string;
  /** The namespace of its objects. */
  readonly namespaceName: string;
  /** The host name that leads to the primary. */
  readonly host: string;
  /** The port of that address. */
  readonly port: number;
  /** The file with the CA certificate in the containers of a grant, for the values of a chart. */
  readonly caFile: string;

  /** Declares a user. On an existing server, it stands for the server's `login`, or for the one in `options`. */
  addUser(name: string, options?: ValkeyUserOptions): ValkeyUser;

  /** Connects a workload that reads keys, and returns its user. */
  grantRead(workload: IConstruct, options: ValkeyGrantOptions): ValkeyUser;

  /** Connects a workload that reads, writes and deletes keys, and returns its user. */
  grantReadWrite(workload: IConstruct, options: ValkeyGrantOptions): ValkeyUser;

  /** Connects a workload that publishes and subscribes to channels, and returns its user. */
  grantChannels(workload: IConstruct, options: ValkeyChannelOptions): ValkeyUser;

  /** Connects a workload that uses all keys and channels, and returns its user. */
  grantFullAccess(workload: IConstruct, options?: ValkeyConnectOptions): ValkeyUser;

  /**
   * Admits pods that are no workloads of this program in the network policy. An existing server has no such policy, so
   * nothing is written for it.
   */
  admit(peer: IConstruct): void;

  /** Provides the login of a user and the CA certificate in the namespace of a chart. */
  share(user: ValkeyUser, chart: Chart, options?: ShareOptions): void;
}
