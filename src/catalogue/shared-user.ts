import { ISecret } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { refuse } from '../core/guarantees/message';
import { nearestWord } from '../core/guarantees/nearest';
import { Risk } from '../core/guarantees/risk';
import { replaceImage } from '../core/manifests/image-fields';
import { dnsName } from '../core/platform/network';
import { Platform } from '../core/platform/platform';
import { suggestValidSpelling } from '../core/props/hint-code';
import { imageName, IMAGES } from '../core/props/known-images';
import { isNamespaceName } from '../core/props/namespace';
import { formatValue } from '../core/props/values';
import { ExistingKafka } from '../systems/kafka/existing/existing-kafka';
import { KafkaLoginMethod } from '../systems/kafka/existing/kafka-login-method';
import { IKafkaCluster } from '../systems/kafka/kafka-interface';
import { CLIENTS_LISTENER, SCRAM_LISTENER } from '../systems/kafka/server/listeners';
import { ExistingPostgres } from '../systems/postgresql/existing/existing-postgres';
import { serviceHostName, PRIMARY, userRole } from '../systems/postgresql/identity';
import { IPostgresCluster } from '../systems/postgresql/postgres-cluster-interface';
import { ExistingValkey } from '../systems/valkey/existing-valkey';
import { IValkeyCluster } from '../systems/valkey/valkey-interface';
import { recordGrantCa, addCaBundle } from '../workloads/cluster/clients/ca-bundle';
import { ClientMounts } from '../workloads/cluster/clients/client-mounts';
import { GrantOptions } from '../workloads/cluster/clients/grant-options';
import { crossNamespaceName } from '../workloads/cluster/clients/secret-copies';
import { ExistingClusterProps, ExistingClusterGuarantees } from '../workloads/cluster/existing/existing-props';
import { ServerCa } from '../workloads/cluster/existing/server-ca';
import { resolveGrantees } from '../workloads/grantees/grantees';
import { rightsOfWorkload, workloadName } from '../workloads/grantees/workload-rights';

/**
 * Properties of a `SharedUser`. The team that runs the cluster provides the values.
 */
export interface SharedUserProps {
  /** The system: `cassandra`, `kafka`, `postgresql` or `valkey`. */
  readonly system: string;
  /** The name of the cluster. */
  readonly clusterName: string;
  /** The namespace of the cluster. */
  readonly clusterNamespace: string;
  /** The name of the user. */
  readonly userName: string;
}

/**
 * Options of `SharedUser.asPostgres()` and `asValkey()`.
 */
export interface SharedClusterOptions {
  /**
   * The host name, such as that of PostgreSQL's pooler.
   * @default - the Service of a declared cluster that leads to its primary, or to its brokers
   */
  readonly host?: string;
  /**
   * The name of the user on the server. On Strimzi it is `<cluster>-<user>`.
   * @default - `userName`; in PostgreSQL with underscores instead of hyphens
   */
  readonly username?: string;
  /**
   * The cluster's name in this program, if the namespace has another cluster of that name, or two users of this one.
   * @default - its name in the other program
   */
  readonly clusterName?: string;
  /**
   * The guarantees that the other program declares, for jobs that have the cluster's databases or topics in `reads` or
   * `writes`.
   * @default - none is assumed
   */
  readonly guarantees?: ExistingClusterGuarantees;
  /**
   * The rules that may be violated, such as by different grants, which all get the privileges of this user.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
}

/**
 * Options of `SharedUser.asKafka()`.
 */
export interface SharedKafkaOptions extends SharedClusterOptions {
  /**
   * How the user authenticates: `KafkaLoginMethod.scramSha512()` for a password. Strimzi keeps a certificate under the
   * keys `user.crt` and `user.key`.
   * @default KafkaLoginMethod.certificate()
   */
  readonly loginMethod?: KafkaLoginMethod;
}

/** The systems whose clusters have `share()`. */
const SYSTEMS = ['cassandra', 'kafka', 'postgresql', 'valkey'];
const SYSTEM_ALIASES: Record<string, string> = {
  cnpg: 'postgresql',
  pg: 'postgresql',
  redis: 'valkey',
  strimzi: 'kafka',
};

/** The ID of the existing system. */
const CLUSTER_CONSTRUCT_ID = 'cluster';

const EXAMPLE_PROPS: SharedUserProps = {
  system: 'kafka',
  clusterName: 'events',
  clusterNamespace: 'orders',
  userName: 'report',
};

/**
 * A user of a cluster that another program declares. That program calls `share()` for this namespace, which creates the
 * credentials, the configuration and the network policy. `connect()` only mounts the files. `asPostgres()`,
 * `asValkey()` and `asKafka()` return the cluster with its usual grants, which also give variables, URLs and Secrets.
 */
export class SharedUser extends Construct {
  /**
   * The name of both the Secret with the credentials and the ConfigMap with the configuration:
   * `<user>.<cluster>.<namespace>`.
   */
  public readonly objectName: string;
  /** The folder with `config/`, `user/` and `trust/`: `/etc/<system>/<cluster>`. */
  public readonly mountPath: string;
  /** The file with the CA certificate in connected containers, for the values of a chart. */
  public readonly caFile: string;
  private readonly mounts: ClientMounts;
  private readonly props: SharedUserProps;

  /**
   * @throws if a name is missing or not valid
   */
  constructor(scope: Construct, id: string, props: SharedUserProps) {
    super(scope, id);
    for (const [prop, example] of Object.entries(EXAMPLE_PROPS)) {
      const name = props?.[prop as keyof SharedUserProps];
      if (isNamespaceName(name)) continue;
      refuse({
        path: this.node.path,
        what: prop,
        got: formatValue(name),
        expected: 'lower-case letters, digits and hyphens, at most 63',
        change: `write ${prop}: ${suggestValidSpelling(name, isNamespaceName, example)}`,
      });
    }
    this.objectName = crossNamespaceName(
      { clusterName: props.clusterName, namespaceName: props.clusterNamespace },
      props.userName,
    );
    this.mounts = new ClientMounts(this, props.system, props.clusterName);
    this.mountPath = this.mounts.path;
    this.caFile = this.mounts.caFile;
    this.props = props;
    if (!SYSTEMS.includes(props.system)) this.refuseUnknownSystem();
  }

  /**
   * Returns the PostgreSQL cluster as an existing system whose login is this user:
   * `addDatabase('orders').grantRead(web, { url: 'DATABASE_URL' })`. Its grants create no privileges. The user has
   * those that the other program allows it.
   * @throws if `system` is another one
   */
  public asPostgres(options: SharedClusterOptions = {}): IPostgresCluster {
    const { clusterName: name, clusterNamespace: namespaceName, userName } = this.props;
    const { host = this.withDomain(serviceHostName({ name, namespaceName }, PRIMARY)), username = userRole(userName) } =
      options;
    const props = this.existingProps('asPostgres', 'postgresql', { ...options, username });
    return new ExistingPostgres(this, CLUSTER_CONSTRUCT_ID, { ...props, host });
  }

  /**
   * Returns the Valkey cluster as an existing system whose login is this user. Its grants create no permissions. The
   * user has those that the other program allows it.
   * @throws if `system` is another one
   */
  public asValkey(options: SharedClusterOptions = {}): IValkeyCluster {
    const props = this.existingProps('asValkey', 'valkey', options);
    return new ExistingValkey(this, CLUSTER_CONSTRUCT_ID, { ...props, host: options.host ?? this.serviceHost });
  }

  /**
   * Returns the Kafka cluster as an existing system whose login is this user, so that jobs can have its topics in
   * `reads` and `writes`. It creates no topics and no ACLs. The user has those that the other program allows it.
   * @throws if `system` is another one
   */
  public asKafka(options: SharedKafkaOptions = {}): IKafkaCluster {
    const { host = this.serviceHost, loginMethod = KafkaLoginMethod.certificate() } = options;
    const port = loginMethod._certificateKeys ? CLIENTS_LISTENER.portNumber : SCRAM_LISTENER.portNumber;
    const props = this.existingProps('asKafka', 'kafka', options);
    return new ExistingKafka(this, CLUSTER_CONSTRUCT_ID, {
      ...props,
      bootstrapServers: `${host}:${port}`,
      loginMethod,
    });
  }

  /**
   * Mounts the user's files into the containers and sidecars of a workload.
   * @param workload anything with pods, as `GrantOptions` lists
   * @throws if it is not such a workload, or has no containers yet
   */
  public connect(workload: IConstruct, options: GrantOptions = {}): void {
    const { system, clusterName, clusterNamespace, userName } = this.props;
    const call = { path: this.node.path, what: 'connect(workload)' };
    const files = { configMapName: this.objectName, secretName: this.objectName, trustSecretName: this.objectName };
    const { images = {}, imageRegistry } = Platform.of(this)._toSite();
    const scriptImage = replaceImage(images, imageName(IMAGES.bash, imageRegistry));
    const grantees = resolveGrantees(call, workload, options.workloads);
    if (grantees[0].isSelection) {
      refuse({
        ...call,
        problem: 'it only mounts files, which needs the containers of a workload',
        change: `let the selected pods mount the Secret and the ConfigMap ${this.objectName}`,
      });
    }
    for (const [grantee, containers] of this.mounts.containersForGrant(grantees, options)) {
      for (const container of containers) this.mounts.mount(grantee, container, files);
      recordGrantCa(grantee, files);
      rightsOfWorkload(grantee).push({
        system,
        server: `${clusterNamespace}/${clusterName}`,
        user: userName,
        workloads: [workloadName(grantee)],
        actions: ['connect'],
        unlimited: 'shared-user',
      });
      if (options.caBundle !== undefined) addCaBundle(call, grantee, containers, options.caBundle, scriptImage);
    }
  }

  private get serviceHost(): string {
    return this.withDomain(`${this.props.clusterName}.${this.props.clusterNamespace}.svc`);
  }

  private withDomain(host: string): string {
    return dnsName(Platform.of(this)._toSite(), host);
  }

  /** Returns the props of an existing system that reads the copy of the user's Secret. */
  private existingProps(method: string, system: string, options: SharedClusterOptions): ExistingClusterProps {
    const call = { path: this.node.path, what: `${method}()` };
    if (this.props.system !== system) {
      const problem = `the system of this user is '${this.props.system}'`;
      refuse({ ...call, problem, change: `write system: '${system}', or call the method of that system` });
    }
    if (this.node.tryFindChild(CLUSTER_CONSTRUCT_ID)) {
      refuse({ ...call, problem: 'it is called twice', change: 'use the result of the first call' });
    }
    const { clusterName = this.props.clusterName, username = this.props.userName, guarantees, acceptedRisks } = options;
    const secret = { name: this.objectName } as ISecret;
    return { clusterName, guarantees, acceptedRisks, ca: ServerCa.fromSecret(secret), login: { secret, username } };
  }

  private refuseUnknownSystem(): never {
    const { system } = this.props;
    const suggestion = Object.hasOwn(SYSTEM_ALIASES, system)
      ? SYSTEM_ALIASES[system]
      : nearestWord(system, SYSTEMS).word;
    return refuse({
      path: this.node.path,
      what: 'system',
      got: `'${system}'`,
      expected: `one of ${SYSTEMS.join(', ')}`,
      change: `write system: '${suggestion}'`,
    });
  }
}
