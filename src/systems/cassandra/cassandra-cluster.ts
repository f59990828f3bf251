import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { CassandraEngine } from './cassandra-engine';
import { CassandraKeyspace, CassandraKeyspaceOptions } from './cassandra-keyspace';
import { CassandraOptions } from './cassandra-options';
import { CassandraUser, CassandraUserOptions } from './cassandra-user';
import { ADMIN, adminSecret, CQL_PORT, DATACENTER, MANAGEMENT, memberHosts, NODE, SETUP } from './identity';
import { resolveSchema, checkKeyspaceName } from './keyspace-check';
import { withOperatorLogin, operatorRoles } from './operator-plan';
import { script } from './scripts';
import { setupTask } from './setup-task';
import { refuse } from '../../core/guarantees/message';
import { dnsName } from '../../core/platform/network';
import { markAsDevelopment } from '../../render/neighbours';
import { ClusterUsers } from '../../workloads/cluster/clients/cluster-users';
import { passwordAuthentication } from '../../workloads/cluster/clients/credentials';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';
import { TLS_FLAG } from '../../workloads/cluster/clients/tls-requirement';
import { ClusterProps, DevelopmentClusterProps } from '../../workloads/cluster/cluster-props';
import { DataCluster } from '../../workloads/cluster/data-cluster';
import { declaredContents } from '../../workloads/cluster/declared-contents';
import { MemberSize, withDevelopmentDefaults } from '../../workloads/cluster/development';
import { asClusterEngine } from '../../workloads/cluster/library-engine';

/** memory.ts derives a heap of 384 MiB. The suites run with these values. */
const DEVELOPMENT_SIZE: MemberSize = { cpuMillis: 200, memoryMebibytes: 1152 };

/**
 * Properties of a `CassandraCluster`. `replicas` is the number of members: a multiple of the platform's zones.
 * Without `resources`, a member has two cores and 8 GiB.
 */
export interface CassandraClusterProps extends ClusterProps, CassandraOptions {}

/**
 * Properties of `CassandraCluster.development()`. Only `version` is required.
 */
export interface CassandraDevelopmentProps extends DevelopmentClusterProps, CassandraOptions {}

/**
 * Apache Cassandra: one ring in which each zone is a rack, on built-in objects or on k8ssandra-operator. Keyspaces,
 * users and grants are the same for both.
 */
export class CassandraCluster extends DataCluster {
  /**
   * Declares Cassandra for development: one member with 200m CPU, 1152 MiB of memory and a volume of 2 GiB, which
   * survives no failure. It has the same names and grants as a cluster from the constructor, and `props` can override
   * each value.
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  public static development(scope: Construct, id: string, props: CassandraDevelopmentProps): CassandraCluster {
    return markAsDevelopment(new CassandraCluster(scope, id, withDevelopmentDefaults(props, DEVELOPMENT_SIZE)));
  }

  /** The host names with which drivers find the ring. */
  public readonly contactPoints: string[];
  /** The port to which clients connect. It accepts only TLS. */
  public readonly port: number = CQL_PORT.containerPort;
  /** The name that drivers need as their local datacenter. */
  public readonly datacenter: string = DATACENTER;
  private readonly users: ClusterUsers<CassandraUser>;
  private readonly keyspaces: CassandraKeyspace[] = [];
  private readonly keepsAcknowledgedWrites: boolean;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: CassandraClusterProps) {
    super(scope, id, { ...props, engine: asClusterEngine(new CassandraEngine(props, true)) });
    const plan = this._plan;
    const hasOperator = props.operator !== undefined;
    this.keepsAcknowledgedWrites = plan.guarantees.keepsAcknowledgedWrites;
    const service = dnsName(plan.site, `${plan.name}.${plan.namespaceName}.svc`);
    // The names stay the same when members are added, so that no client restarts.
    this.contactPoints = hasOperator
      ? [service]
      : memberHosts(plan, Math.min(3, props.replicas)).map((host) => dnsName(plan.site, host));
    this.users = this._manageUsers<CassandraUser>({
      serverCertificate: NODE,
      reservedUsers: [
        ADMIN,
        NODE,
        'ca',
        'cassandra',
        ...(hasOperator ? [MANAGEMENT, ...Object.values(operatorRoles(plan.name))] : []),
      ],
      addUser: (name) => this.addUser(name),
      port: () => this.port,
      tls: { hosts: [service, ...this.contactPoints], switches: [TLS_FLAG] },
      clientFiles: ({ userName }) => ({
        cqlshrc:
          `[authentication]\nusername = ${userName}\n[connection]\nhostname = ${service}\nssl = true\n` +
          `[ssl]\ncertfile = ${this.caFile}\n`,
      }),
      rights: () => [],
      privileges: (user) => this.keyspaces.flatMap((keyspace) => keyspace._privilegeOf(user) ?? []),
      extraPrincipalFields: (user) => ({ memberOf: this.grantedRoles(user) }),
    });
    if (!hasOperator) this._addPassword(adminSecret(plan.name));
    this._addTask(SETUP, () => {
      const users = Object.fromEntries(this.users.all.map((user) => [user.userName, this.grantedRoles(user)]));
      const keyspaces = Object.fromEntries(this.keyspaces.map(({ keyspaceName, _schema }) => [keyspaceName, _schema]));
      const task = setupTask(plan, { keyspaces, users }, this.users.all);
      return this.users.connectionSecrets.extendTask(
        hasOperator ? withOperatorLogin(plan, task, this._imageRegistry) : task,
        script('api-connect.sh'),
      );
    });
  }

  /**
   * The file with the CA certificate in the containers of a grant, for the values of a chart:
   * `/etc/cassandra/users/trust/ca.crt`.
   */
  public get caFile(): string {
    return this.users.clients.caFile;
  }

  /**
   * Declares a keyspace with the cluster's replication factor. Only users with a grant can use it.
   * @param name lower-case letters, digits and underscores, at most 48
   * @throws if the name is declared twice or is not valid, or a statement of the schema can't be repeated
   */
  public addKeyspace(name: string, options: CassandraKeyspaceOptions = {}): CassandraKeyspace {
    const { path } = this.node;
    checkKeyspaceName(path, name);
    if (this.keyspaces.some(({ keyspaceName }) => keyspaceName === name)) {
      refuse({
        path,
        what: `addKeyspace('${name}')`,
        got: 'the same name twice',
        expected: 'a unique name',
        change: 'use the result of the first call',
      });
    }
    const { clusterName, contactPoints, keepsAcknowledgedWrites, users } = this;
    const context = { path, clusterName, contactPoints, keepsAcknowledgedWrites, users };
    const keyspace = CassandraKeyspace._of(context, name, resolveSchema(path, name, options));
    this.keyspaces.push(keyspace);
    declaredContents(this).databases.push({ name, extensions: [] });
    this._addContent(() => ({ name }));
    return keyspace;
  }

  /**
   * Declares a user. Grants create users themselves, so this is needed for clients outside of this program, and for
   * workloads that share a user. A user that is removed from the program loses its role.
   * @param name lower-case letters, digits and hyphens
   * @throws if the name is declared twice or is not valid
   */
  public addUser(name: string, options: CassandraUserOptions = {}): CassandraUser {
    const authentication = passwordAuthentication(options);
    return this.users.add(name, {
      authentication,
      successorOf: options.successorOf,
      create: (credentials) => CassandraUser._of(name, credentials, options),
    });
  }

  /**
   * Provides a user to workloads that another team declares in another namespace. The chart gets a copy of the password
   * and the CA certificate, and a network policy admits the pods.
   * @param chart a chart with the namespace of the workloads
   * @throws if the cluster has no `secretSync`
   */
  public share(user: CassandraUser, chart: Chart, options: ShareOptions = {}): void {
    this.users.checkBelongsToCluster('share(user)', user);
    this.users.clients.share(user, chart, options);
  }

  /**
   * Allows connections from a peer that is not declared in this program. The peer must still authenticate.
   * @param peer pods, namespaces or addresses of any cdk8s-plus version
   * @throws if it is not such a peer
   */
  public admit(peer: IConstruct): void {
    this.users.clients.admit(peer);
  }

  private grantedRoles(user: CassandraUser): string[] {
    return this.keyspaces.flatMap(({ _roleByUser }) => _roleByUser.get(user) ?? []).sort();
  }
}
