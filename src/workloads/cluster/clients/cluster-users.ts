import { IConstruct } from 'constructs';
import { ClientAccess, ClientTarget } from './client-access';
import { ClientEgress } from './client-egress';
import { ConnectionSecrets } from './connection-secrets';
import { userCredentials, CertificateOwner, userCertificate, UserCredentials } from './credentials';
import { ClusterGrant, GrantValues } from './grant-values';
import { ClientProtocol, ClientUser, NewUser } from './protocol';
import { SecretCopies } from './secret-copies';
import { SecretSync } from './secret-sync';
import {
  checkCertificatesAreSeparate,
  checkLoginsAreSeparate,
  GrantedUser,
  recordExistingLogins,
  UserContainers,
} from './shared-logins';
import { FlowClient } from '../../../core/flow/flow-client';
import { InvalidValue, refuse } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { oncePerSynthesis } from '../../../core/manifests/write/single-validation';
import { CertificatePlan, PrincipalPlan, SitePlan, TaskPlan } from '../../../core/plan';
import { Access } from '../../../render/access';
import { secretRegister } from '../../../render/secret-register';
import { Grantee } from '../../grantees/grantee';
import { resolveGrantees } from '../../grantees/grantees';
import { UserRight, userRights } from '../cluster-rights';
import { declaredContents } from '../declared-contents';

interface CredentialIssuer {
  addCertificate(plan: CertificatePlan): void;
  addPassword(secretName: string): void;
}

/** The parts of a declared or existing cluster that its users need. */
export interface UsersContext extends CertificateOwner {
  readonly system: string;
  readonly site: SitePlan;
  /** The DNS names of the Services, or those of an existing server. */
  readonly hosts: readonly string[];
  /** Returns the credentials of an existing server's administrator. */
  readonly findAdminLogin?: () => UserCredentials | undefined;
  readonly access?: Access;
  readonly secretSync?: SecretSync;
  /** The default image of the library's scripts, from the cluster's registry. */
  readonly scriptImage: string;
  /** Creates the credentials of users. Undefined for an existing system. */
  readonly issuer?: CredentialIssuer;
  addTask(name: string, produce: () => TaskPlan): void;
  addPrincipal(produce: () => PrincipalPlan): void;
  /** Adds to the cluster's record of rights. */
  addRights(produce: () => UserRight[]): void;
}

/**
 * The users of a cluster of any system: checks their names, creates their credentials, and chooses the user of a grant.
 */
export class ClusterUsers<User extends ClientUser> {
  /** The files and network policies of clients. */
  public readonly clients: ClientAccess<User>;
  /** The Secrets with URLs and with the keys of charts. The system adds them to one of its tasks. */
  public readonly connectionSecrets: ConnectionSecrets;
  private readonly grantValues: GrantValues<User>;
  private readonly users = new Map<string, User>();
  /** The users that several workloads share without naming them, by `sharedUserKey`. */
  private readonly sharedUsers = new Map<string, User>();
  private readonly usersWithCaSecret = new Set<User>();
  private readonly userContainers = new UserContainers();
  private hasTask = false;

  constructor(
    private readonly cluster: ClientTarget,
    private readonly context: UsersContext,
    private readonly protocol: ClientProtocol<User>,
  ) {
    const copies = new SecretCopies<User>(cluster, context.secretSync, (user) => this.shareableCaSecret(user));
    this.clients = new ClientAccess(cluster, context, protocol, copies, new ClientEgress(cluster, context.site));
    this.connectionSecrets = new ConnectionSecrets(context, protocol.addSecretsTask);
    this.grantValues = new GrantValues(cluster, this.clients, this.connectionSecrets, context.scriptImage);
    context.addRights(() => userRights(protocol, this.all, this.clients.workloadsByUser));
    addValidation(
      cluster,
      oncePerSynthesis(() => this.checkNobodyGetsMore()),
    );
    const { system, namespaceName, findAdminLogin: admin } = context;
    if (admin) {
      const logins = { path: cluster.node.path, system, namespaceName, admin, users: () => this.grantedUsers() };
      addValidation(cluster, oncePerSynthesis(recordExistingLogins(cluster, logins)));
    }
  }

  private grantedUsers(): GrantedUser[] {
    return this.all.map((user) => ({
      userName: user.userName,
      _credentials: user._credentials,
      privileges: this.protocol.privileges?.(user) ?? [],
      loginName: this.protocol.loginName?.(user),
      workloads: [...(this.clients.workloadsByUser.get(user) ?? [])],
    }));
  }

  private checkNobodyGetsMore(): void {
    const { path } = this.cluster.node;
    checkLoginsAreSeparate(path, this.grantedUsers(), this.context.findAdminLogin?.());
    checkCertificatesAreSeparate(path, this.context.secretNames ?? {}, [...this.users.keys()]);
    this.userContainers.check(path);
    this.clients.secretCopies.checkOriginalsHaveNoOtherKeys();
  }

  /** All users, in the order of their declaration. */
  public get all(): User[] {
    return [...this.users.values()];
  }

  /** Declares a user, with its certificate or password. */
  public add(name: string, { authentication, successorOf, create, ...existing }: NewUser<User>): User {
    const { context, protocol } = this;
    if (successorOf !== undefined) this.checkBelongsToCluster(`addUser('${name}').successorOf`, successorOf);
    checkUserName(this.cluster.node.path, name, protocol.reservedUsers);
    if (this.users.has(name)) {
      this.refuse({
        what: `addUser('${name}')`,
        got: 'the same name twice',
        expected: 'a unique name',
        change: 'use the result of the first call',
      });
    }
    const credentials =
      existing.credentials ??
      userCredentials(context, name, authentication, protocol.serverCertificate, context.access);
    const user = create(credentials);
    this.ensureUsersTask();
    this.users.set(name, user);
    if (credentials.certificateToIssue) context.issuer?.addCertificate(credentials.certificateToIssue);
    const { password, secretName: passwordSecret } = authentication;
    if (password && passwordSecret === undefined && !protocol.createsPasswords) {
      context.issuer?.addPassword(credentials.secretName);
    }
    if (passwordSecret !== undefined) {
      secretRegister(this.cluster).add({
        origin: 'supplied',
        owner: this.cluster,
        source: `addUser('${name}') of ${this.cluster.node.path}`,
        namespaceName: context.namespaceName,
        name: passwordSecret,
        key: credentials.password,
      });
    }
    declaredContents(this.cluster).users.push({ name, credentials: credentials.kind });
    const suppliedSecret = passwordSecret === undefined ? {} : { passwordSecret };
    context.addPrincipal(() => ({
      name,
      credentials: credentials.kind,
      ...suppliedSecret,
      rights: protocol.rights(user),
      ...protocol.extraPrincipalFields?.(user),
    }));
    return user;
  }

  /** Adds the task that creates users, unless it exists. */
  public ensureUsersTask(): void {
    if (!this.hasTask && this.protocol.usersTask) {
      this.context.addTask('users', () => this.protocol.usersTask!(this.all));
    }
    this.hasTask = true;
  }

  /**
   * Connects a workload for a grant, and returns its user: the given one, that of an earlier grant, or a new one with
   * the workload's ID.
   */
  public grant(workload: IConstruct, grant: ClusterGrant<User> = {}): User {
    const call = { path: this.cluster.node.path, what: 'grant(workload)' };
    const targets = [
      ...this.clients.mounts.containersForGrant(resolveGrantees(call, workload, grant.workloads), grant),
    ];
    const user = grant.user ?? this.clients.findUserOfEarlierGrant(...targets[0]) ?? this.defaultUser(targets[0][0]);
    this.checkBelongsToCluster(`connect(${workload.node.path})`, user);
    for (const [grantee, containers] of targets) {
      this.clients.connect(grantee, containers, user);
      this.grantValues.add(workload, grantee, containers, user, grant);
      if (grant.permits === undefined) continue;
      for (const one of containers) {
        this.userContainers.add(user, grantee, one, grant.permits, grant.user !== undefined);
      }
    }
    return user;
  }

  /** Declares the user of a stream processor. */
  public addForProcessor({ name, nameProp = 'processorName', path, peer }: FlowClient): User {
    const what = `connect(${path})`;
    if (this.users.has(name)) {
      this.refuse({
        what,
        got: `the user '${name}' for it, which already exists`,
        expected: 'a separate user for each processor',
        change: `write ${nameProp}: '${name}-2', or rename the other user`,
      });
    }
    checkUserName(this.cluster.node.path, name, this.protocol.reservedUsers, {
      what,
      got: 'a processor whose name is used as the user name ',
      formatDeclaration: (other) => `${nameProp}: '${other}'`,
    });
    const user = this.protocol.addUser(name);
    this.clients.recordFlowUser(resolveGrantees({ path, what }, peer)[0], user);
    return user;
  }

  /** Adds the right of a login that is no declared user to the record of rights. */
  public addRight(right: UserRight): void {
    this.context.addRights(() => [right]);
  }

  /** Adds a job, whose flows or captures connect it without a grant, to the record of rights. */
  public recordJob({ path, peer }: Pick<FlowClient, 'path' | 'peer'>, user: User | undefined): void {
    const [grantee] = resolveGrantees({ path, what: `connect(${path})` }, peer);
    this.clients.recordWorkload(grantee, user);
  }

  /** @throws if the user belongs to another cluster */
  public checkBelongsToCluster(what: string, user: User): void {
    if (this.users.get(user.userName) === user) return;
    this.refuse({
      what,
      got: `the user '${user.userName}' of another cluster`,
      expected: "a user of this cluster, because clusters don't share certificates and passwords",
      change: `write addUser('${user.userName}') on this cluster`,
    });
  }

  private defaultUser(grantee: Grantee): User {
    const { sharedUserKey: key } = grantee;
    if (key === undefined) return this.addForWorkload(grantee);
    if (!this.sharedUsers.has(key)) this.sharedUsers.set(key, this.addForWorkload(grantee));
    return this.sharedUsers.get(key)!;
  }

  private addForWorkload({ construct: { node }, userName: name }: Grantee): User {
    const what = `grant(${node.path})`;
    const { formatUserOption = (other: string) => `{ user: cluster.addUser('${other}') }` } = this.protocol;
    if (this.users.has(name)) {
      this.refuse({
        what,
        got: `the user '${name}' for it, which ${this.clients.findWorkloadOfUser(name) ?? 'addUser()'} already uses`,
        expected: 'a separate user for each workload, unless one is shared explicitly',
        change: `write ${formatUserOption(`${name}-2`)}, or the one that grants returned before`,
      });
    }
    checkUserName(this.cluster.node.path, name, this.protocol.reservedUsers, {
      what,
      got: 'a workload whose ID is used as the user name ',
      formatDeclaration: formatUserOption,
    });
    return this.protocol.addUser(name);
  }

  /**
   * Returns a Secret with the certificate authority (CA) that another namespace may read. On built-in objects, users
   * with a password find the CA in the members' Secret. That Secret also contains the members' key, and a Role can't be
   * limited to one key of a Secret. So such a user gets a certificate too, of which only `ca.crt` is copied.
   */
  private shareableCaSecret(user: User): string | undefined {
    const {
      userName,
      _credentials: { trustSecretName },
    } = user;
    const { issuer, access } = this.context;
    if (!issuer || access?.credentials || trustSecretName === undefined) return trustSecretName;
    const certificate = userCertificate(this.context, userName);
    if (!this.usersWithCaSecret.has(user)) {
      this.checkSecretIsGiven(
        userName,
        `also a Secret for '${userName}' with only ca.crt, because other namespaces must not read the Secret of the members`,
      );
      issuer.addCertificate(certificate);
      this.usersWithCaSecret.add(user);
    }
    return certificate.secretName;
  }

  private checkSecretIsGiven(name: string, expected: string): void {
    const given = this.context.secretNames;
    if (!given || Object.hasOwn(given, name)) return;
    this.refuse({
      what: `addUser('${name}')`,
      got: `Secrets for ${Object.keys(given).join(', ') || 'nothing'}`,
      expected,
      change: `add '${name}' to Certificates.secrets()`,
    });
  }

  private refuse(problem: Omit<InvalidValue, 'path'>): never {
    return refuse({ path: this.cluster.node.path, ...problem });
  }
}

/** The origin of a user's name, for messages. */
interface UserNameOrigin {
  /** The call that created the user. */
  readonly what?: string;
  /** The text before the name. */
  readonly got: string;
  /** Returns the code that declares another name. */
  readonly formatDeclaration: (name: string) => string;
}

const ADD_USER_ORIGIN: UserNameOrigin = { got: 'the name ', formatDeclaration: (name) => `addUser('${name}')` };

/** Checks a user's name, which becomes part of a Secret's name and of the certificate's subject. */
export function checkUserName(
  path: string,
  name: string,
  reserved: string[],
  origin: UserNameOrigin = ADD_USER_ORIGIN,
): void {
  const what = origin.what ?? `addUser('${name}')`;
  const got = `${origin.got}'${name}'`;
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name) || name.length > 63) {
    const validName = name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .slice(0, 40)
      .replace(/^-|-$/g, '');
    const suggestion = reserved.includes(validName) ? `${validName}-app` : validName;
    refuse({
      path,
      what,
      got,
      expected: 'lower-case letters, digits and hyphens, at most 63',
      change: `write ${origin.formatDeclaration(suggestion || 'shop')}`,
    });
  }
  if (reserved.includes(name)) {
    refuse({
      path,
      what,
      got,
      expected: `a name other than ${reserved.join(', ')}, which the cluster uses itself`,
      change: `write ${origin.formatDeclaration(`${name}-app`)}`,
    });
  }
}
