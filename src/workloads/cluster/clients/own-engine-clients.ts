import { IConstruct } from 'constructs';
import { ClientTarget } from './client-access';
import { recordGrantedVariables, resolveGrantVariables, setGrantVariables } from './client-variables';
import { ClusterUsers } from './cluster-users';
import { PUBLIC_CERTIFICATE } from './credentials';
import { AdmitClientOptions, AdmitPodsOptions } from './grant-options';
import { ClientProtocol, ClientUser } from './protocol';
import { encryptedHosts, TLS_FLAG } from './tls-requirement';
import { refuse } from '../../../core/guarantees/message';
import { Credentials, EndpointPlan, EndpointRole, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { endpointServiceName } from '../../../render/builtin/names';
import { resolveGrantees } from '../../grantees/grantees';

type ManageUsers = (protocol: ClientProtocol<ClientUser>) => ClusterUsers<ClientUser>;

/**
 * The clients of an engine that a user has written. They get network access, the address and a certificate. The engine
 * must create the users inside the system itself.
 */
export class OwnEngineClients {
  private readonly users: ClusterUsers<ClientUser>;
  private readonly address: { readonly host: string; readonly port: string };

  constructor(
    private readonly cluster: ClientTarget,
    private readonly plan: WorkloadPlan,
    manageUsers: ManageUsers,
  ) {
    const [first] = plan.endpoints;
    if (first === undefined || first.role === EndpointRole.EACH) {
      refuse({
        path: cluster.node.path,
        what: 'endpoints',
        problem: "clients connect to the first endpoint of the engine's plan, which must have one address",
        change: 'begin endpoints with one that has role: EndpointRole.ANY or PRIMARY',
      });
    }
    const reachable = plan.endpoints.filter(({ component, exposure }) => component === first.component && !exposure);
    const port = this.portOf(first);
    this.address = {
      host: dnsName(plan.site, `${endpointServiceName(plan, first)}.${plan.namespaceName}.svc`),
      port: String(first.servicePort ?? port),
    };
    this.users = manageUsers({
      tls: { hosts: encryptedHosts(plan), switches: [TLS_FLAG] },
      serverCertificate: plan.certificates[0]?.name,
      reservedUsers: [...plan.certificates.map(({ name }) => name), 'ca', PUBLIC_CERTIFICATE],
      morePorts: [...new Set(reachable.map((endpoint) => this.portOf(endpoint)))].filter((other) => other !== port),
      logsInByCertificate: first.credentials === Credentials.CERTIFICATE,
      addUser: (name) => this.findOrAddUser(name),
      port: () => port,
      clientFiles: () => this.address,
      rights: () => [],
      privileges: () => [{ actions: ['connect'] }],
      unlimited: () => 'own-engine',
    });
  }

  public admitClient(workload: IConstruct, { userName, ...options }: AdmitClientOptions): void {
    if (!this.hasTls) {
      this.admitWithoutTls(workload, { userName, ...options });
      return;
    }
    const folder = `${this.users.clients.mountPath}/user`;
    const files = { CA_FILE: `${folder}/ca.crt`, CERT_FILE: `${folder}/tls.crt`, KEY_FILE: `${folder}/tls.key` };
    this.users.grant(workload, {
      ...options,
      user: userName === undefined ? undefined : this.findOrAddUser(userName),
      connection: () => ({ variables: this.variables(files), values: {} }),
    });
  }

  public admitPods(pods: IConstruct, { userName }: AdmitPodsOptions): void {
    if (!this.hasTls) this.refuseTlsOptions({ userName });
    this.users.clients.admit(pods, userName === undefined ? undefined : this.findOrAddUser(userName));
  }

  private get hasTls(): boolean {
    return this.plan.certificates.length > 0;
  }

  /**
   * Gives a workload network access and the variables with the address. Without a certificate there is nothing to
   * mount, so the workload needs no user.
   */
  private admitWithoutTls(workload: IConstruct, options: AdmitClientOptions): void {
    this.refuseTlsOptions(options);
    const { cluster } = this;
    const { clients } = this.users;
    const call = { path: cluster.node.path, what: 'admitClient(workload)' };
    const variables = resolveGrantVariables(call, this.variables({}), { secretName: '' }, options.variablePrefix);
    const suggestPrefix = (prefix: string) => `write { variablePrefix: '${prefix}' }`;
    const grantees = resolveGrantees(call, workload, options.workloads);
    for (const [grantee, containers] of clients.mounts.containersForGrant(grantees, options)) {
      const { namespaceName } = clients.locateWorkload(grantee);
      clients.admitClient({
        peer: grantee.peer(),
        namespaceName,
        name: grantee.userName.toLowerCase(),
        inForeignNamespace: grantee.inForeignNamespace,
      });
      clients.recordWorkload(grantee, undefined);
      for (const container of containers) {
        setGrantVariables({ ...call, cluster, suggestPrefix }, container, variables);
        recordGrantedVariables(workload, container, variables, options.variablePrefix);
      }
    }
  }

  private refuseTlsOptions(options: AdmitClientOptions): void {
    const what = (['userName', 'caBundle'] as const).find((name) => options[name] !== undefined);
    if (what === undefined) return;
    refuse({
      path: this.cluster.node.path,
      what,
      problem: "the engine's plan has no certificates, so clients get none",
      change: 'remove it',
    });
  }

  /** Returns the variables of a client, whose names begin with that of the system: `ETCD_HOST`. */
  private variables(files: Record<string, string>): Record<string, string> {
    const prefix = this.plan.system.toUpperCase().replace(/\W/g, '_');
    const values = { HOST: this.address.host, PORT: this.address.port, ...files };
    return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix}_${name}`, value]));
  }

  private findOrAddUser(userName: string): ClientUser {
    return (
      this.users.all.find((user) => user.userName === userName) ??
      this.users.add(userName, {
        authentication: { password: false },
        create: (_credentials) => ({ userName, _credentials }),
      })
    );
  }

  private portOf({ component, port }: EndpointPlan): number {
    const { ports } = this.plan.components.find(({ name }) => name === component)!;
    return ports.find(({ name }) => name === port)!.containerPort;
  }
}
