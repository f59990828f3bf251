import { isDeepStrictEqual } from 'util';
import { Construct, IConstruct } from 'constructs';
import { DataServerGrantOptions, ExistingDataServerProps, IDataServer } from './data-server-options';
import { ExistingCluster, futureConstructPath } from './existing-cluster';
import { LoginSecret } from './existing-props';
import { resolveHost, resolvePort } from './existing-server';
import { refuse } from '../../../core/guarantees/message';
import { Credentials } from '../../../core/plan';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { formatValue } from '../../../core/props/values';
import { resolveGrantees } from '../../grantees/grantees';
import { checkUserName, ClusterUsers } from '../clients/cluster-users';
import { SECRETS_TASK } from '../clients/connection-secrets';
import { formatUserNameOption, genericConnection, USER_NAME_ORIGIN } from '../clients/generic-connection';
import { ClientUser } from '../clients/protocol';
import { TLS_FLAG } from '../clients/tls-requirement';
import { existingLoginName } from '../cluster-rights';

/** It becomes a part of the names of variables, volumes and objects. */
const SYSTEM_NAME = /^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$/;

const HTTPS_PORT = 443;

/** An existing server of a system whose protocol the library doesn't know. */
export class AnyServer extends ExistingCluster implements IDataServer {
  public readonly host: string;
  public readonly port: number;
  private readonly users: ClusterUsers<ClientUser>;
  private readonly usersByName = new Map<string, ClientUser>();

  constructor(scope: Construct, id: string, props: ExistingDataServerProps) {
    const path = futureConstructPath(scope, id);
    checkProps(path, props);
    const host = resolveHost(scope, { path, what: 'host' }, props.host);
    const port = resolvePort({ path, what: 'port' }, props.port, HTTPS_PORT);
    const morePorts = (props.otherPorts ?? []).map((other, at) =>
      resolvePort({ path, what: `otherPorts[${at}]` }, other, port),
    );
    const ports = [...new Set([port, ...morePorts])];
    super(scope, id, props, {
      system: props.system,
      address: `${host}:${port}`,
      level: 'connect',
      hosts: [host],
      ports,
    });
    this.host = host;
    this.port = port;
    this.users = this.manageUsers<ClientUser>({
      reservedUsers: [],
      addUser: (name) => this.findOrAddUser(name),
      formatUserOption: formatUserNameOption,
      port: () => port,
      morePorts: ports.slice(1),
      tls: { hosts: this.server.plaintext ? [] : [host], switches: [TLS_FLAG] },
      clientFiles: () => ({ host, port: String(port) }),
      rights: () => [],
      privileges: () => [{ actions: ['connect'] }],
      unlimited: () => 'login',
      loginName: existingLoginName,
      addSecretsTask: () => this.addTask(SECRETS_TASK, () => this.users.connectionSecrets.asScriptTask(this.basePlan)),
    });
  }

  public get caFile(): string {
    this.checkHasTls('caFile');
    return this.users.clients.caFile;
  }

  public grantConnect(workload: IConstruct, { login, userName, ...options }: DataServerGrantOptions = {}): void {
    const call = { path: this.node.path, what: 'grantConnect(workload)' };
    const name = userName ?? (login && resolveGrantees(call, workload, options.workloads)[0].userName);
    this.users.grant(workload, {
      ...options,
      user: name === undefined ? undefined : this.findOrAddUser(name, login),
      connection: ({ _credentials: { kind, systemName } }, caFile) =>
        genericConnection(this.basePlan.system, {
          host: this.host,
          port: String(this.port),
          ...(kind === Credentials.PASSWORD && { username: systemName }),
          ...(!this.server.plaintext && { caFile }),
        }),
    });
  }

  private findOrAddUser(userName: string, login?: LoginSecret): ClientUser {
    const { path } = this.node;
    checkUserName(path, userName, [], USER_NAME_ORIGIN);
    const own = login && this.server.passwordLogin(`grantConnect('${userName}').login`, login);
    const user =
      this.usersByName.get(userName) ??
      this.users.add(userName, {
        authentication: { password: true },
        credentials: own ?? this.server.login,
        create: (_credentials) => ({ userName, _credentials }),
      });
    if (own && !isDeepStrictEqual(own, user._credentials)) {
      refuse({
        path,
        what: 'login',
        problem: `an earlier grant has given '${userName}' another login`,
        change: `write ${formatUserNameOption(`${userName}-2`)} in this grant, or use the same login`,
      });
    }
    this.usersByName.set(userName, user);
    return user;
  }
}

function checkProps(path: string, { system, guarantees }: ExistingDataServerProps): void {
  if (!SYSTEM_NAME.test(system)) {
    refuse({
      path,
      what: 'system',
      got: formatValue(system),
      expected: 'at most 20 lower-case letters, digits and hyphens',
      change: `write system: ${suggestValidSpelling(system, SYSTEM_NAME, 'opensearch')}`,
    });
  }
  if (guarantees !== undefined) {
    const problem = 'no rule reads them, because the server is in no reads or writes';
    refuse({ path, what: 'guarantees', problem, change: 'remove it' });
  }
}
