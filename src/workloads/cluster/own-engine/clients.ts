import { IConstruct } from 'constructs';
import { EngineClient } from './engine-request';
import { Description } from './own-engine';
import { passwordFile } from './setup-job';
import { refuse } from '../../../core/guarantees/message';
import { Credentials } from '../../../core/plan';
import { resolveGrantees } from '../../grantees/grantees';
import { ClientTarget } from '../clients/client-access';
import {
  recordGrantedVariables,
  resolveGrantVariables,
  setEnvironment,
  setGrantVariables,
} from '../clients/client-variables';
import { checkUserName, ClusterUsers, UsersContext } from '../clients/cluster-users';
import { ConnectionValues, SECRETS_TASK } from '../clients/connection-secrets';
import { PUBLIC_CERTIFICATE } from '../clients/credentials';
import { formatUserNameOption, genericConnection, USER_NAME_ORIGIN } from '../clients/generic-connection';
import { AdmitClientOptions, AdmitPodsOptions } from '../clients/grant-options';
import { Connection } from '../clients/grant-values';
import { ClientProtocol, ClientUser } from '../clients/protocol';
import { encryptedHosts, TLS_FLAG } from '../clients/tls-requirement';

type ManageUsers = (protocol: ClientProtocol<ClientUser>) => ClusterUsers<ClientUser>;

const COMMON_SYSTEM_USERS = ['admin', 'default', 'root'];

/**
 * The clients of an engine that a user has written. They get network access, the address, and a password or a
 * certificate. The engine's setup Job creates their users inside the system.
 */
export class OwnEngineClients {
  private readonly users: ClusterUsers<ClientUser>;
  private readonly address: { readonly host: string; readonly port: string };
  private readonly reservedUsers: string[];
  private readonly hasTls: boolean;
  private readonly hasPasswords: boolean;
  private readonly usersByName = new Map<string, ClientUser>();
  private readonly readOnlyByUser = new Map<ClientUser, boolean>();

  constructor(
    private readonly cluster: ClientTarget,
    private readonly engine: Description,
    manageUsers: ManageUsers,
    addTask: UsersContext['addTask'],
  ) {
    const { plan, spec, host, passwords } = engine;
    const { ports } = plan.components.find(({ name }) => name === plan.endpoints[0].component)!;
    const [port, ...morePorts] = plan.endpoints.map(
      (one) => ports.find(({ name }) => name === one.port)!.containerPort,
    );
    this.address = { host, port: String(port) };
    this.hasTls = spec.tlsPath !== undefined;
    this.hasPasswords = spec.credentials === Credentials.PASSWORD;
    const { reservedUsers = spec.setupJob ? COMMON_SYSTEM_USERS : [] } = spec;
    this.reservedUsers = [
      ...new Set([
        ...reservedUsers,
        ...passwords,
        ...plan.certificates.map(({ name }) => name),
        'ca',
        PUBLIC_CERTIFICATE,
      ]),
    ];
    this.users = manageUsers({
      tls: { hosts: encryptedHosts(plan), switches: [TLS_FLAG] },
      serverCertificate: plan.certificates[0]?.name,
      reservedUsers: this.reservedUsers,
      formatUserOption: formatUserNameOption,
      addSecretsTask: () => addTask(SECRETS_TASK, () => this.users.connectionSecrets.asScriptTask(plan)),
      morePorts,
      logsInByCertificate: spec.credentials === Credentials.CERTIFICATE,
      addUser: (name) => this.findOrAddUser(name),
      port: () => port,
      clientFiles: () => this.address,
      rights: () => [],
      privileges: (user) => [{ actions: [this.readOnlyByUser.get(user) ? 'read' : 'connect'] }],
      unlimited: () => 'own-engine',
    });
  }

  /** The users, sorted by name, because another order of declarations must not change the setup Job. */
  public get all(): EngineClient[] {
    return [...this.readOnlyByUser]
      .map(([{ userName }, readOnly]) => ({
        userName,
        readOnly,
        passwordFile: this.hasPasswords ? passwordFile(userName) : undefined,
      }))
      .sort((a, b) => (a.userName < b.userName ? -1 : 1));
  }

  public admitClient(workload: IConstruct, allOptions: AdmitClientOptions): void {
    const { userName, readOnly, ...options } = allOptions;
    this.checkOptions(allOptions);
    if (!this.hasTls && !this.hasPasswords) {
      this.admitWithoutUser(workload, options);
      return;
    }
    const user = this.users.grant(workload, {
      ...options,
      user: userName === undefined ? undefined : this.findOrAddUser(userName),
      connection: (one, caFile) => this.connection(this.loginValues(one, caFile)),
    });
    this.setReadOnly(user, readOnly);
  }

  public admitPods(pods: IConstruct, options: AdmitPodsOptions): void {
    const { userName, readOnly } = options;
    this.checkOptions(options);
    if (userName === undefined && readOnly) {
      const problem = 'the pods get no user that it could limit';
      refuse({ path: this.cluster.node.path, what: 'readOnly', problem, change: "write userName: 'reports'" });
    }
    const user = userName === undefined ? undefined : this.findOrAddUser(userName);
    this.users.clients.admit(pods, user);
    if (user) this.setReadOnly(user, readOnly);
  }

  /** Gives a workload network access and the variables with the address. There is nothing to mount. */
  private admitWithoutUser(workload: IConstruct, options: AdmitClientOptions): void {
    const { cluster } = this;
    const { clients } = this.users;
    const call = { path: cluster.node.path, what: 'admitClient(workload)' };
    const connection = this.connection({});
    const variables = resolveGrantVariables(call, connection.variables, { secretName: '' }, options.variablePrefix);
    const suggestPrefix = (prefix: string) => `write { variablePrefix: '${prefix}' }`;
    const grantees = resolveGrantees(call, workload, options.workloads);
    for (const [grantee, containers] of clients.mounts.containersForGrant(grantees, options)) {
      clients.admitGrantee(grantee);
      clients.recordWorkload(grantee, undefined);
      for (const container of containers) {
        setGrantVariables({ ...call, cluster, suggestPrefix }, container, variables);
        recordGrantedVariables(workload, container, variables, options.variablePrefix);
      }
      setEnvironment(call, containers, options.environment, connection.values);
    }
  }

  /** Refuses the options that have no effect with this engine. */
  private checkOptions({ caBundle, userName, readOnly }: AdmitClientOptions): void {
    const reject = (what: string, problem: string) =>
      refuse({ path: this.cluster.node.path, what, problem, change: 'remove it' });
    if (caBundle !== undefined && !this.hasTls) reject('caBundle', 'the engine has no TLS');
    if (userName !== undefined && !this.hasTls && !this.hasPasswords) {
      reject('userName', 'the engine has no certificates and no passwords, so clients get no user');
    }
    if (readOnly && this.engine.spec.credentials === Credentials.NONE) {
      reject('readOnly', "the engine's clients don't log in, so all of them can write");
    }
  }

  private setReadOnly(user: ClientUser, readOnly = false): void {
    if ((this.readOnlyByUser.get(user) ?? readOnly) !== readOnly) {
      refuse({
        path: this.cluster.node.path,
        what: 'readOnly',
        problem: `only some clients of the user '${user.userName}' have it, but they share its permissions`,
        change: 'write it in all of them, or give this one another userName',
      });
    }
    this.readOnlyByUser.set(user, readOnly);
  }

  private loginValues({ userName }: ClientUser, caFile: string): ConnectionValues {
    if (this.hasPasswords) return { username: userName, ...(this.hasTls && { caFile }) };
    const folder = `${this.users.clients.mountPath}/user`;
    return { caFile: `${folder}/ca.crt`, certFile: `${folder}/tls.crt`, keyFile: `${folder}/tls.key` };
  }

  private connection(login: ConnectionValues): Connection {
    const { system, clientEnv } = this.engine.spec;
    return genericConnection(system, { ...this.address, ...login }, clientEnv);
  }

  private findOrAddUser(userName: string): ClientUser {
    checkUserName(this.cluster.node.path, userName, this.reservedUsers, USER_NAME_ORIGIN);
    const user =
      this.usersByName.get(userName) ??
      this.users.add(userName, {
        authentication: { password: this.hasPasswords },
        create: (_credentials) => ({ userName, _credentials }),
      });
    this.usersByName.set(userName, user);
    return user;
  }
}
