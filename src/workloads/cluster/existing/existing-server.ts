import { isIP } from 'net';
import { Construct } from 'constructs';
import { ServerAccessOptions, LoginSecret } from './existing-props';
import { checkSecretKey, resolveSecretName } from './secret-reference';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { Credentials, DestinationPlan, TaskPlan } from '../../../core/plan';
import { isAddressRange, addressRangesCode } from '../../../core/props/address-range';
import { requireChartNamespace } from '../../../core/props/construct';
import { nearestWholeNumber, suggestValidSpelling } from '../../../core/props/hint-code';
import { isObjectName } from '../../../core/props/object-name';
import { withResolvedTokens } from '../../../core/props/resolve-tokens';
import { registerIfToken } from '../../../core/props/tokens';
import { formatValue, formatPropCode } from '../../../core/props/values';
import { CA_KEY } from '../../../render/builtin/init-containers/ca-bundle';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE } from '../../../render/builtin/names';
import { secretRegister } from '../../../render/secret-register';
import { CallSite } from '../../grantees/grantees';
import { credentialFolders, foldersToMountPlans } from '../clients/client-mounts';
import { SECRET_USERNAME, STANDARD_KEYS, Trust, UserCredentials } from '../clients/credentials';

const MAX_PORT = 65535;

/** The values of a server that its system or its caller provides. */
export interface ServerDescription {
  /**
   * The path of the prop with the server, such as `addDatabase('orders').importFrom`. Undefined if its fields are the
   * construct's own props.
   */
  readonly what?: string;
  /** The name of the Secret for `ServerCa.fromPem()`. It must be unique in the namespace. */
  readonly caSecretName: string;
  /** The host names, and all ports that clients connect to. */
  readonly hosts: string[];
  readonly ports: number[];
  /** The image with the public roots. */
  readonly scriptImage: string;
  /** Whether a login may be a password without a user name. */
  readonly hasNamelessLogins?: boolean;
}

/** A client certificate in a Secret of the program. */
export interface CertificateLogin extends Pick<LoginSecret, 'secret'> {
  readonly certificateKey?: string;
  readonly privateKeyKey?: string;
}

/** The parts of a task that connects to a server. */
export type ServerAccess = Required<Pick<TaskPlan, 'secrets' | 'borrowed' | 'destinations'>>;

/** A server that the program does not declare: its CA, its logins, and the destinations of egress rules. */
export class ExistingServer {
  /** The source of `trust/ca.crt`. Empty without TLS. */
  public readonly trust: Trust;
  public readonly plaintext: boolean;
  public readonly destinations: DestinationPlan[];
  /** The credentials of the prop `login`. Their kind is NONE without it. */
  public readonly login: UserCredentials;
  /** All logins in Secrets of the program, by their prop. */
  public readonly logins = new Map<string, UserCredentials>();
  private readonly path: string;

  /** @throws if a prop is not valid */
  constructor(
    private readonly scope: Construct,
    private readonly description: ServerDescription,
    props: ServerAccessOptions,
  ) {
    const { hosts, ports } = description;
    this.path = scope.node.path;
    this.plaintext = props.plaintext === true;
    this.trust = this.resolveTrust(props);
    const addresses = this.resolveAddresses(this.propPath('addresses'), props.addresses);
    this.destinations = hosts.map((host) => ({ host, ports, addresses }));
    this.login =
      props.login === undefined
        ? { ...STANDARD_KEYS, ...this.trust, kind: Credentials.NONE, systemName: '', secretName: '' }
        : this.passwordLogin(this.propPath('login'), props.login);
  }

  /**
   * Returns the credentials of a login with a password. Their `systemName` is SECRET_USERNAME if the name is in the
   * Secret, and empty if there is none.
   * @param what the prop, for messages
   */
  public passwordLogin(what: string, login: LoginSecret): UserCredentials {
    const call = (field: string): CallSite => ({ path: this.path, what: `${what}.${field}` });
    const secretName = resolveSecretName(call('secret'), login.secret, 'login');
    const keys: Record<string, string> = {
      password: checkSecretKey(call('passwordKey'), login.passwordKey ?? 'password', 'password'),
    };
    const credentials = { ...STANDARD_KEYS, ...this.trust, kind: Credentials.PASSWORD, secretName };
    if (login.username !== undefined) {
      checkUsername(call('username'), login);
      return this.addLogin(what, { ...credentials, systemName: login.username, keys });
    }
    if (login.usernameKey === undefined && this.description.hasNamelessLogins) {
      return this.addLogin(what, { ...credentials, systemName: '', keys });
    }
    const username = checkSecretKey(call('usernameKey'), login.usernameKey ?? 'username', 'username');
    return this.addLogin(what, { ...credentials, systemName: SECRET_USERNAME, keys: { ...keys, username } });
  }

  /**
   * Returns the credentials of a login with a client certificate. Clients find it as `user/tls.crt` and `user/tls.key`.
   */
  public certificateLogin(what: string, login: CertificateLogin): UserCredentials {
    const call = (field: string): CallSite => ({ path: this.path, what: `${what}.${field}` });
    const { certificate, key } = STANDARD_KEYS;
    const secretName = resolveSecretName(call('secret'), login.secret, 'client-tls');
    const keys = {
      [certificate]: checkSecretKey(call('certificateKey'), login.certificateKey ?? certificate, certificate),
      [key]: checkSecretKey(call('privateKeyKey'), login.privateKeyKey ?? key, key),
    };
    const kind = Credentials.CERTIFICATE;
    return this.addLogin(what, { ...STANDARD_KEYS, ...this.trust, kind, systemName: '', secretName, keys });
  }

  /** Records the keys of a login, so that no grant overwrites them, and no copy of their Secret exposes them. */
  private addLogin(what: string, credentials: UserCredentials): UserCredentials {
    if (this.logins.has(what)) return credentials;
    this.logins.set(what, credentials);
    for (const key of Object.values(credentials.keys!)) {
      secretRegister(this.scope).add({
        origin: 'supplied',
        owner: this.scope,
        source: `${what} of ${this.path}`,
        namespaceName: requireChartNamespace(this.scope),
        name: credentials.secretName,
        key,
      });
    }
    return credentials;
  }

  /** Returns the credentials of a user whose password is under the key `password`, such as one that a Job creates. */
  public userLogin(systemName: string, secretName: string): UserCredentials {
    return { ...STANDARD_KEYS, ...this.trust, kind: Credentials.PASSWORD, systemName, secretName };
  }

  /**
   * Returns the mounts and egress rules of a task. It finds the credentials in `<folder>/user`, under the names of a
   * declared cluster, and the CA in `<folder>/trust/ca.crt`. The file `user/username` exists if `systemName` is
   * SECRET_USERNAME.
   * @param name the prefix of the volumes' names
   */
  public accessOfTask(name: string, folder: string, credentials: UserCredentials): ServerAccess {
    return { ...foldersToMountPlans(credentialFolders(name, folder, credentials)), destinations: this.destinations };
  }

  /**
   * Returns the destination for a second address of the server. By default it has the ranges of the first.
   * @param what the prop with that address, for messages
   */
  public otherDestination(what: string, other: { host: string; port: number; addresses?: string[] }): DestinationPlan {
    const addresses = this.resolveAddresses(`${what}.addresses`, other.addresses) ?? this.destinations[0].addresses;
    return { host: other.host, ports: [other.port], addresses };
  }

  private resolveTrust({ ca, plaintext }: ServerAccessOptions): Trust {
    const { path } = this;
    const what = this.propPath('ca');
    if (plaintext === true) {
      if (ca === undefined) return {};
      refuse({ path, what, problem: 'with plaintext: true no client reads it', change: 'remove ca or plaintext' });
    }
    if (ca === undefined) {
      refuse({
        path,
        what,
        problem: 'clients need the certificate authority (CA) of the server to verify it',
        change:
          `write ${formatPropCode(what, 'ServerCa.publicRoots()')}, or use ServerCa.fromSecret() or ServerCa.fromPem() for a private CA. ` +
          'For a server without TLS, write plaintext: true',
      });
    }
    const { secret, pem } = ca._source;
    if (secret) return { trustSecretName: secret.name, trustKey: secret.key };
    if (pem === undefined) return { rootsImage: this.description.scriptImage };
    return { trustSecretName: this.addCaSecret(pem), trustKey: CA_KEY };
  }

  /**
   * Adds a Secret with the CA, and returns its name. It is no ConfigMap, so that it is mounted and copied like the CA
   * of a declared cluster.
   */
  private addCaSecret(pem: string): string {
    const name = this.description.caSecretName;
    new PlainObject(this.scope, `Secret-${name}`, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name,
        namespace: requireChartNamespace(this.scope),
        labels: { [MANAGED_BY_LABEL]: MANAGED_BY_VALUE },
      },
      data: { [CA_KEY]: Buffer.from(pem).toString('base64') },
      type: 'Opaque',
    } satisfies k8s.Secret);
    return name;
  }

  private resolveAddresses(what: string, addresses?: string[]): string[] | undefined {
    if (addresses === undefined) return undefined;
    const isRange = (range: string) => registerIfToken(range) || isAddressRange(range);
    if (addresses.length > 0 && addresses.every(isRange)) {
      return withResolvedTokens(this.scope, addresses);
    }
    return refuse({
      path: this.path,
      what,
      got: formatValue(addresses),
      expected: 'at least one address range (CIDR)',
      change: `write ${formatPropCode(what, addressRangesCode(addresses, "['10.0.8.0/22']"))}`,
    });
  }

  private propPath(name: string): string {
    const { what } = this.description;
    return what === undefined ? name : `${what}.${name}`;
  }
}

/**
 * Checks the `username` of a login. Quotes, backslashes and braces are refused, because each kind of configuration file
 * escapes them differently.
 */
function checkUsername(call: CallSite, { username, usernameKey }: LoginSecret): void {
  if (usernameKey !== undefined) {
    refuse({ ...call, problem: 'usernameKey names the user too', change: 'remove one of them' });
  }
  if (/^[^\s"'\\{}]+$/.test(username!)) return;
  refuse({
    ...call,
    got: formatValue(username),
    expected: 'a name without spaces, quotes, backslashes and braces',
    change: "put the name into the Secret, and write usernameKey: 'username' instead",
  });
}

/**
 * Checks a host name or an IPv4 address. It may be a token of the AWS CDK or of CDKTF, and is returned with its value.
 */
export function resolveHost(scope: Construct, call: CallSite, host: string): string {
  if (registerIfToken(host)) return withResolvedTokens(scope, host);
  const isHost = (text: string) => isIP(text) === 4 || isObjectName(text.toLowerCase().replace(/\.$/, ''));
  if (isHost(host)) return host;
  // A URL may contain a password, so the message repeats only its host.
  const isUrl = /[/@]/.test(host);
  const bareHost = host.replace(/^.*@|^\w+:\/\//, '').replace(/[:/].*$/, '');
  return refuse({
    ...call,
    got: isUrl ? 'a URL' : formatValue(host),
    expected: 'a host name or an IPv4 address, without a scheme and a port',
    change: `write ${formatPropCode(call.what, suggestValidSpelling(bareHost, isHost, 'db.example.com', bareHost))}`,
  });
}

/** Returns the port, or the system's default. @throws if it is not valid */
export function resolvePort(call: CallSite, port: number | undefined, defaultPort: number): number {
  if (port === undefined) return defaultPort;
  if (Number.isInteger(port) && port >= 1 && port <= MAX_PORT) return port;
  return refuse({
    ...call,
    got: formatValue(port),
    expected: `a whole number from 1 to ${MAX_PORT}`,
    change: `write ${formatPropCode(call.what, String(nearestWholeNumber(port, defaultPort, 1, MAX_PORT)))}`,
  });
}
