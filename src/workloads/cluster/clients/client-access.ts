import { ApiObjectMetadata, Chart } from 'cdk8s';
import { ConfigMap, INetworkPolicyPeer, Namespaces, NetworkPolicy, NetworkPolicyPort, Pods } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { recordGrantCa } from './ca-bundle';
import { ClientEgress, ClientPods, isDeclaredCluster, ReachableCluster } from './client-egress';
import { ClientFiles, ClientMounts } from './client-mounts';
import { ClientSecrets } from './credentials';
import { GrantRecorder } from './grant-recorder';
import { GrantRecord } from './missing-grants';
import { ClientProtocol, ClientUser } from './protocol';
import { ClientLocation, crossNamespaceName, SecretCopies } from './secret-copies';
import { ShareOptions } from './share-options';
import { InvalidValue, refuse } from '../../../core/guarantees/message';
import { noteCreatedObject } from '../../../core/manifests/write/authors';
import { checkNetworkPolicyPeer } from '../../../core/props/cdk8s-plus';
import { chartNamespace } from '../../../core/props/construct';
import { Grantee, GranteeContainer } from '../../grantees/grantee';
import { workloadName } from '../../grantees/workload-rights';

/** The cluster that clients connect to. */
export type ClientTarget = Construct & ReachableCluster;

/** The end of the name of the policy for `admit()`. */
const ADMITTED_GROUP = 'admitted-1';

/**
 * Connects workloads to a cluster: mounts credentials and configuration into their containers, and admits their pods in
 * the cluster's network policies. Every engine uses it, so that grants work alike for all systems.
 */
export class ClientAccess<User extends ClientUser> {
  public readonly mounts: ClientMounts;
  public readonly grantRecorder: GrantRecorder;
  /** The names of the workloads that get each user's credentials, and of those that connect without a user. */
  public readonly workloadsByUser = new Map<User | undefined, Set<string>>();
  private readonly otherNamespaceConfigMaps = new Set<string>();
  private readonly policiesByGroup = new Map<string, NetworkPolicy>();
  private readonly openPorts = new Set<number>();
  /**
   * For each workload, its users in the order of the grants. The files are undefined if the flows of a job have mounted
   * them.
   */
  private readonly usersByWorkload = new Map<Grantee, Map<User, ClientFiles | undefined>>();
  private readonly userByContainer = new Map<GranteeContainer, User>();
  private shareCount = 0;

  constructor(
    private readonly cluster: ClientTarget,
    { system, hosts }: { readonly system: string; readonly hosts: readonly string[] },
    private readonly protocol: ClientProtocol<User>,
    public readonly secretCopies: SecretCopies<User>,
    private readonly egress: ClientEgress,
  ) {
    this.mounts = new ClientMounts(cluster, system, cluster.clusterName);
    this.grantRecorder = new GrantRecord(cluster, this.mounts.path, hosts, protocol.tls);
  }

  /** The folder in which clients find their files. */
  public get mountPath(): string {
    return this.mounts.path;
  }

  /** The file in which clients find the certificate authority. */
  public get caFile(): string {
    return this.mounts.caFile;
  }

  /** The user of earlier grants to these containers, or to others of their workload. */
  public findUserOfEarlierGrant(grantee: Grantee, containers: GranteeContainer[]): User | undefined {
    const connected = containers.find((container) => this.userByContainer.has(container));
    if (connected) return this.userByContainer.get(connected);
    const [user] = this.usersByWorkload.get(grantee)?.keys() ?? [];
    return user;
  }

  /** The path of the workload that is connected as the user of this name. */
  public findWorkloadOfUser(userName: string): string | undefined {
    return [...this.usersByWorkload].find(([, users]) =>
      [...users.keys()].some((user) => user.userName === userName),
    )?.[0].construct.node.path;
  }

  /** Whether any client may use the port that accepts the credentials of the user. */
  public isPortOpenFor(user: User): boolean {
    return this.isPortOpen(this.protocol.port(user));
  }

  public isPortOpen(port: number): boolean {
    return this.openPorts.has(port);
  }

  /** Returns the chart and the namespace of a workload. @throws if it has no namespace */
  public locateWorkload({ construct, chart, namespaceName }: Grantee): ClientLocation {
    return this.resolveLocation(`connect(${construct.node.path})`, chart, namespaceName);
  }

  /**
   * Connects containers of a workload as a user.
   * @throws if the workload can't get the user's Secret in its namespace, or a container is connected as another user
   */
  public connect(grantee: Grantee, containers: GranteeContainer[], user: User): void {
    const other = containers
      .map((container) => this.connectedUser(grantee, container))
      .find((known) => known !== undefined && known !== user);
    if (other) {
      this.refuse({
        what: `connect(${grantee.construct.node.path})`,
        got: `the user '${user.userName}'`,
        expected: `'${other.userName}', as which the workload is already connected`,
        change: 'use the same user for all grants of a workload, or name different containers in them',
      });
    }
    const users = this.usersByWorkload.get(grantee) ?? new Map<User, ClientFiles | undefined>();
    if (!users.has(user)) users.set(user, { ...this.admitWorkload(grantee, user), userIndex: users.size });
    this.usersByWorkload.set(grantee, users);
    this.recordWorkload(grantee, user);
    const files = users.get(user);
    if (files && containers.length > 0) this.recordCa(grantee, files);
    for (const container of containers) {
      this.userByContainer.set(container, user);
      if (files) this.mounts.mount(grantee, container, files);
    }
  }

  /**
   * Records the user of a job whose `reads` or `writes` have mounted the files and admitted its pods. Its grants then
   * only add permissions.
   */
  public recordFlowUser(grantee: Grantee, user: User): void {
    this.usersByWorkload.set(grantee, new Map([[user, undefined]]));
    this.recordCa(grantee, this.secretCopies.provideSecrets(this.locateWorkload(grantee), user));
  }

  /** Adds a workload to the record of rights. */
  public recordWorkload(grantee: Grantee, user: User | undefined): void {
    this.addWorkloadName(workloadName(grantee), user);
  }

  /** The same for a workload that takes no grant. */
  public addWorkloadName(name: string, user: User | undefined): void {
    this.workloadsByUser.set(user, (this.workloadsByUser.get(user) ?? new Set<string>()).add(name));
  }

  /** Provides the credentials and files of a user in the namespace of a chart, and admits pods of that namespace. */
  public share(user: User, chart: Chart, { podLabels }: ShareOptions): void {
    const what = `share('${user.userName}')`;
    const location = this.resolveLocation(what, chart);
    if (location.namespaceName === this.cluster.namespaceName) {
      this.refuse({
        what,
        got: `a chart for ${location.namespaceName}, the namespace of the cluster`,
        expected: 'another namespace',
        change: `call admit() for the pods, which can mount the Secret ${user._credentials.secretName}`,
      });
    }
    this.secretCopies.provideSecrets(location, user);
    this.configMapInOtherNamespace(location, user);
    this.addWorkloadName(`${location.namespaceName}/*`, user);
    const group = `client-${user.userName}`;
    const scope = new Construct(this.cluster, `shared-${user.userName}.${this.shareCount++}`);
    const namespaces = Namespaces.select(scope, 'namespace', { names: [location.namespaceName] });
    const pods = Pods.select(scope, 'pods', { labels: podLabels, namespaces });
    this.grantRecorder.addPeer(pods);
    this.admitInGroup(group, pods, this.portsOf(user));
  }

  /** Admits a peer that is no workload of this program. */
  public admit(peer: IConstruct, user?: User): void {
    const checked = checkNetworkPolicyPeer(this.cluster.node.path, 'admit(peer)', peer);
    this.grantRecorder.addPeer(checked);
    this.admitInGroup(ADMITTED_GROUP, checked, this.portsOf(user));
  }

  /** Admits a peer to a port that grants don't use. `group` is a part of the policy's name. */
  public admitToPort(peer: IConstruct, group: string, port: number): void {
    const checked = checkNetworkPolicyPeer(this.cluster.node.path, 'peer', peer);
    this.grantRecorder.addPeer(checked);
    this.admitInGroup(group, checked, [port]);
  }

  /**
   * Admits the pods of a workload of this program, and allows them to connect if their namespace denies that by
   * default.
   */
  public admitClient(pods: ClientPods, user?: User): void {
    this.admitInGroup(`client-${pods.name}`, pods.peer, this.portsOf(user));
    this.egress.allow(pods, this.portsOf(user));
  }

  /** Admits the pods of a grant. `destinations`: another address of an existing server. */
  public admitGrantee(grantee: Grantee, user?: User, destinations?: ClientPods['destinations']): void {
    const { namespaceName } = this.locateWorkload(grantee);
    const { inForeignNamespace } = grantee;
    const name = user?.userName ?? grantee.userName.toLowerCase();
    this.admitClient({ peer: grantee.peer(), namespaceName, name, inForeignNamespace, destinations }, user);
  }

  private portsOf(user?: User): number[] {
    return [this.protocol.port(user), ...(this.protocol.morePorts ?? [])];
  }

  /** Opens ports to a peer of a group, which has one policy: the peers of one user or port, or all admitted peers. */
  private admitInGroup(name: string, peer: INetworkPolicyPeer, portNumbers: number[]): void {
    const { cluster } = this;
    for (const number of portNumbers) this.openPorts.add(number);
    // A policy for the pods of an existing server would refuse its other clients.
    if (!isDeclaredCluster(cluster)) return;
    const ports = portNumbers.map((number) => NetworkPolicyPort.tcp(number));
    const policy =
      this.policiesByGroup.get(name) ??
      noteCreatedObject(
        new NetworkPolicy(cluster, `policy-${name}`, {
          metadata: { name: `${cluster.clusterName}-${name}`, namespace: cluster.namespaceName },
          selector: cluster,
        }),
      );
    policy.addIngressRule(peer, ports);
    this.policiesByGroup.set(name, policy);
  }

  /**
   * Returns the user as which a container is already connected, if any. The flows of a job connect all its containers.
   */
  private connectedUser(grantee: Grantee, container: GranteeContainer): User | undefined {
    const [[user, files] = []] = this.usersByWorkload.get(grantee) ?? [];
    return this.userByContainer.get(container) ?? (files ? undefined : user);
  }

  /** Provides the files of a user in the namespace of a workload, and admits its pods. */
  private admitWorkload(grantee: Grantee, user: User): ClientFiles {
    const location = this.locateWorkload(grantee);
    const secrets = this.secretCopies.provideSecrets(location, user);
    const inClusterNamespace = location.namespaceName === this.cluster.namespaceName;
    const configMapName = inClusterNamespace
      ? this.configMapInClusterNamespace(user)
      : this.configMapInOtherNamespace(location, user);
    const { namespaceName } = location;
    this.admitGrantee(grantee, user);
    this.grantRecorder.namespaces.add(namespaceName);
    if (grantee.isSelection) this.grantRecorder.addPeer(grantee.peer());
    if (isDeclaredCluster(this.cluster)) {
      this.grantRecorder.addSecretKey(namespaceName, secrets.secretName, user._credentials.password);
    }
    return { ...secrets, configMapName };
  }

  /**
   * Records the CA for the workload's bundle. A client certificate of a declared cluster has the CA in its own Secret.
   */
  private recordCa(grantee: Grantee, secrets: ClientSecrets): void {
    const { secretName, trustSecretName = secretName } = secrets;
    if (!isDeclaredCluster(this.cluster)) recordGrantCa(grantee, secrets);
    else if (this.protocol.serverCertificate) recordGrantCa(grantee, { secretName, trustSecretName });
  }

  private resolveLocation(what: string, chart: Chart, namespaceName = chartNamespace(chart)): ClientLocation {
    if (namespaceName !== undefined) return { what, chart, namespaceName };
    return this.refuse({
      what,
      got: 'no namespace',
      expected: 'the namespace of the clients, because their credentials must be there',
      change: `write new Chart(app, '${chart.node.id}', { namespace: '...' })`,
    });
  }

  /**
   * Returns the name of the ConfigMap with a user's files in another namespace. All clients of the user there share it.
   */
  private configMapInOtherNamespace({ chart, namespaceName }: ClientLocation, user: User): string {
    const name = crossNamespaceName(this.cluster, user.userName);
    const id = `ConfigMap-${name}-in-${namespaceName}`;
    if (!this.otherNamespaceConfigMaps.has(id)) {
      this.addClientFiles(chart, id, { name, namespace: namespaceName }, user);
    }
    this.otherNamespaceConfigMaps.add(id);
    return name;
  }

  private addClientFiles(scope: IConstruct, id: string, metadata: ApiObjectMetadata, user: User): void {
    noteCreatedObject(new ConfigMap(scope, id, { metadata, data: this.protocol.clientFiles(user) }));
  }

  /** Returns the name of the ConfigMap with the files of a user's clients, which all its workloads mount. */
  private configMapInClusterNamespace(user: User): string {
    const { clusterName, namespaceName, node } = this.cluster;
    const name = `${clusterName}-${user.userName}-client`;
    const id = `config-${user.userName}`;
    if (!node.tryFindChild(id)) this.addClientFiles(this.cluster, id, { name, namespace: namespaceName }, user);
    return name;
  }

  private refuse(problem: Omit<InvalidValue, 'path'>): never {
    return refuse({ path: this.cluster.node.path, ...problem });
  }
}
