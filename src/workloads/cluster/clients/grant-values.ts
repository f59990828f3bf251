import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { addCaBundle } from './ca-bundle';
import { ClientAccess, ClientTarget } from './client-access';
import { isDeclaredCluster } from './client-egress';
import {
  checkVariableName,
  ClientVariables,
  recordGrantedVariables,
  resolveGrantVariables,
  setEnvironment,
  setNamedVariable,
  setGrantVariables,
  setMissingVariables,
} from './client-variables';
import {
  ConnectionSecrets,
  ConnectionValues,
  hasCredentials,
  hasPassword,
  resolveSecretKeys,
  PASSWORD_PLACEHOLDER,
} from './connection-secrets';
import { secretKeyOfFile } from './credentials';
import { GrantSecretOptions, UrlGrantOptions } from './grant-options';
import { ClientUser } from './protocol';
import { ClusterName } from './secret-copies';
import { Problem, refuse, warn, formatMessage } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { Credentials, DestinationPlan } from '../../../core/plan';
import { requireChartNamespace } from '../../../core/props/construct';
import { stringLiteralCode, suggestValidSpelling } from '../../../core/props/hint-code';
import { formatValue } from '../../../core/props/values';
import { contentHash } from '../../../render/builtin/content-hash';
import { secretRegister } from '../../../render/secret-register';
import { GrantedValue, Grantee, GranteeContainer } from '../../grantees/grantee';
import { CallSite, runsToCompletion } from '../../grantees/grantees';

/*
 * The External Secrets Operator removes all other keys from a Secret that it writes. So a Secret that is a copy can't
 * have another writer.
 */

/** The Secret that the option `secret` of a grant names. */
interface NamedSecret {
  readonly name: string;
  readonly namespaceName: string;
}

const COPY_REPLACES_KEYS = 'a copy from another namespace replaces all keys of a Secret';

/** Checks a Secret before a cluster adds keys to it. @throws if a cluster in another namespace writes to it too */
function checkSecretWriter(call: CallSite, cluster: IConstruct & ClusterName, secret: NamedSecret): void {
  const id = `${secret.namespaceName}/${secret.name}`;
  const firstWriter = secretRegister(cluster).firstGrantor(secret);
  if (firstWriter === undefined) {
    if (cluster.namespaceName !== secret.namespaceName) {
      addValidation(cluster, () => validateSecretIsUndeclared(call, cluster.node.root, secret));
    }
  } else if (requireChartNamespace(firstWriter) !== cluster.namespaceName) {
    refuse({
      ...call,
      problem: `${firstWriter.node.path} writes the Secret ${id} too, and ${COPY_REPLACES_KEYS}`,
      change: 'use another secret.name in this grant',
    });
  }
}

function validateSecretIsUndeclared(call: CallSite, app: IConstruct, { name, namespaceName }: NamedSecret): string[] {
  return app.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => object.kind === 'Secret' && object.name === name && object.metadata.namespace === namespaceName)
    .map(({ node }) =>
      formatMessage({
        ...call,
        problem: `${node.path} declares the Secret ${name} too, and ${COPY_REPLACES_KEYS}`,
        change: 'use another secret.name in this grant',
      }),
    );
}

/** How the client of one grant connects. */
export interface Connection {
  /** The usual environment variables of the system. */
  readonly variables: ClientVariables;
  /** Variables that apply to all connections of a client library. They get no prefix, and clusters share them. */
  readonly libraryVariables?: Record<string, string>;
  /** The reason why a client may fail with `url`. It is only reported if the grant uses the URL. */
  readonly urlWarning?: Pick<Problem, 'problem' | 'change'>;
  /** The values for the option `secret`. The password in `url` is a placeholder. */
  readonly values: ConnectionValues;
  /** A key for `url` that differs from those of the user's other URLs. Undefined if the system has no URLs. */
  readonly urlKey?: string;
  /** The address of an existing server, if it is not that of its other clients. */
  readonly destinations?: DestinationPlan[];
}

/** A grant of any system: the user's options, and the system's part. */
export interface ClusterGrant<User> extends Omit<UrlGrantOptions, 'urlDialect' | 'plaintext'> {
  readonly user?: User;
  readonly variablePrefix?: string;
  /** The kind of variables, in systems that set them only on request. */
  readonly variables?: string;
  /** Whether the home folder is unreadable, in systems whose clients read it. */
  readonly unreadableHome?: boolean;
  /** The granted privileges, in the same words for equal grants. It completes "may": `read the database orders`. */
  readonly permits?: string;
  /** Whether `reads` or `writes` made the grant. */
  readonly isFromFlow?: boolean;
  /**
   * Returns the variables and values with which a user connects. `caFile`: the mounted certificate authority.
   * `runsToCompletion`: whether the container is of a Job, or an init container. The method is missing if the clients
   * of the system read only files.
   */
  connection?(user: User, caFile: string, runsToCompletion: boolean): Connection;
}

/** Gives connected containers the variables and Secrets of a grant. */
export class GrantValues<User extends ClientUser> {
  constructor(
    private readonly cluster: ClientTarget,
    private readonly clients: ClientAccess<User>,
    private readonly secrets: ConnectionSecrets,
    private readonly scriptImage: string,
  ) {}

  /** @param recipient the argument of the grant */
  public add(
    recipient: IConstruct,
    grantee: Grantee,
    containers: GranteeContainer[],
    user: User,
    grant: ClusterGrant<User>,
  ): void {
    const call = { path: this.cluster.node.path, what: `grant(${grantee.construct.node.path})` };
    if (grantee.isSelection) checkOptionsOfSelection(call, grant);
    if (grant.caBundle !== undefined && !grant.accessOnly) {
      addCaBundle(call, grantee, containers, grant.caBundle, this.scriptImage);
    }
    const isJob = runsToCompletion(grantee);
    const [ending, lasting] = [true, false].map((ends) =>
      containers.filter(({ longRunning }) => (isJob || !longRunning) === ends),
    );
    if (ending.length > 0) this.addValues(call, recipient, grantee, ending, user, grant, true);
    if (lasting.length > 0 || ending.length === 0) {
      this.addValues(call, recipient, grantee, lasting, user, grant, isJob);
    }
  }

  /** @param ends whether the containers run to completion */
  private addValues(
    call: CallSite,
    recipient: IConstruct,
    grantee: Grantee,
    containers: GranteeContainer[],
    user: User,
    grant: ClusterGrant<User>,
    ends: boolean,
  ): void {
    const connection = grant.connection?.(user, this.clients.caFile, ends);
    if (!connection) return;
    if (connection.destinations) this.clients.admitGrantee(grantee, user, connection.destinations);
    const location = this.clients.locateWorkload(grantee);
    const secrets = this.clients.secretCopies.provideSecrets(location, user);
    const variables = resolveGrantVariables(call, connection.variables, secrets, grant.variablePrefix);
    this.clients.grantRecorder.addVariables(variables, grantee, containers);
    const suggestPrefix = (prefix: string) =>
      grant.isFromFlow
        ? `write .withOptions({ variablePrefix: '${prefix}' }) after this entry of reads or writes`
        : `write { variablePrefix: '${prefix}' } in this grant`;
    for (const container of containers) {
      setGrantVariables({ ...call, cluster: this.cluster, suggestPrefix }, container, variables);
      recordGrantedVariables(recipient, container, variables, grant.variablePrefix);
      setMissingVariables(container, connection.libraryVariables ?? {});
    }
    if (grant.url !== undefined && connection.urlKey !== undefined) {
      checkVariableName(call, 'url', grant.url, "url: 'DATABASE_URL'");
      const url = this.urlValue(call, grantee, user, connection.urlKey, connection.values.url);
      for (const container of containers) setNamedVariable(call, container, grant.url, url);
    }
    setEnvironment(call, containers, grant.environment, connection.values, (text, name) => {
      if (hasPassword(text) && user._credentials.kind === Credentials.NONE) {
        refuse({
          ...call,
          problem: `the variable ${name} needs a password, but the user '${user.userName}' has no login`,
          change: `give the cluster or the user a login, or remove ${name} from environment`,
        });
      }
      return text === PASSWORD_PLACEHOLDER
        ? { secretName: secrets.secretName, key: secretKeyOfFile(secrets, user._credentials.password) }
        : this.textValue(call, grantee, user, text);
    });
    if (grant.secret !== undefined) {
      const caFile = resolveCaFile(call, grant.secret);
      const { values } = caFile === undefined ? connection : grant.connection!(user, caFile, ends);
      const keys = resolveSecretKeys(call, grant.secret, values);
      checkSecretWriter(call, this.cluster, { name: grant.secret.name, namespaceName: location.namespaceName });
      for (const [key, text] of keys) this.addKey(call, grantee, user, grant.secret.name, key, text);
    }
    if (connection.urlWarning && usesMountedUrl(grant)) {
      warn('grant/url-reads-one-ca', { ...call, ...connection.urlWarning });
    }
  }

  /**
   * Returns the value of the variable in the option `url`: the URL itself if it has no credentials, or else a key of a
   * Secret, which this adds. On an existing server, another address or login gets another key. New pods then wait for
   * the Job, instead of starting with the former URL.
   */
  private urlValue(call: CallSite, grantee: Grantee, user: User, urlKey: string, url: string): GrantedValue {
    const { kind, secretName: login, keys } = user._credentials;
    if (kind === Credentials.NONE) return url;
    const secretName = this.urlSecretName(grantee, user);
    const key = isDeclaredCluster(this.cluster) ? urlKey : `${urlKey}.${contentHash([url, login, keys], 8)}`;
    this.addKey(call, grantee, user, secretName, key, url);
    return { secretName, key };
  }

  /**
   * Returns the value of a variable in the option `environment`. A text with credentials is added to the Secret of the
   * user's URLs. Another text gets another key, so that new pods wait for the Job.
   */
  private textValue(call: CallSite, grantee: Grantee, user: User, text: string): GrantedValue {
    if (!hasCredentials(text)) return text;
    const secretName = this.urlSecretName(grantee, user);
    const key = `text.${contentHash([text, user._credentials.secretName, user._credentials.keys], 8)}`;
    this.addKey(call, grantee, user, secretName, key, text);
    return { secretName, key };
  }

  /**
   * Returns the name of the Secret with a user's URLs. In another namespace it ends with that of the cluster, because
   * clusters of several namespaces may have the same name.
   */
  private urlSecretName({ namespaceName }: Grantee, { userName }: User): string {
    const name = `${this.cluster.clusterName}-${userName}-url`;
    return namespaceName === this.cluster.namespaceName ? name : `${name}.${this.cluster.namespaceName}`;
  }

  private addKey(call: CallSite, grantee: Grantee, user: User, secretName: string, key: string, text: string): void {
    const location = this.clients.locateWorkload(grantee);
    const sourceSecretName = this.clients.secretCopies.sourceSecretFor(location, secretName);
    this.secrets.add(call, sourceSecretName, key, user, text);
    this.clients.grantRecorder.addSecretKey(location.namespaceName, secretName, key);

    const isOwnSecret = sourceSecretName === user._credentials.secretName;
    const isPasswordKey = key === secretKeyOfFile(user._credentials, user._credentials.password);
    const changesNothing = isOwnSecret && isPasswordKey && text === PASSWORD_PLACEHOLDER;
    if (changesNothing) return;
    secretRegister(this.cluster).add({
      origin: 'granted',
      owner: this.cluster,
      source: `${call.what} of ${call.path}`,
      namespaceName: location.namespaceName,
      name: secretName,
      key,
      besideOwnPassword: isOwnSecret && !isPasswordKey,
    });
  }
}

/** Whether a grant provides the URL with the CA file that it mounts. */
function usesMountedUrl<User>({ url, environment, secret }: ClusterGrant<User>): boolean {
  const hasUrl = (texts: Record<string, string> = {}) => Object.values(texts).some((text) => text.includes('{url}'));
  return url !== undefined || hasUrl(environment) || (secret?.caFile === undefined && hasUrl(secret?.keys));
}

/** @throws if a grant to `Pods.select()` has an option that changes containers */
function checkOptionsOfSelection<User>(call: CallSite, grant: ClusterGrant<User>): void {
  const option = (
    ['url', 'environment', 'containers', 'caBundle', 'variablePrefix', 'variables', 'unreadableHome'] as const
  ).find((name) => grant[name] !== undefined);
  if (option === undefined) return;
  const texts = { ...grant.environment, ...(grant.url !== undefined && { [grant.url]: '{url}' }) };
  const keys = Object.entries(texts).map(([name, text]) => `${name}: ${stringLiteralCode(text)}`);
  refuse({
    ...call,
    problem: `${option} needs the containers of a workload, but the program only selects these pods`,
    change:
      option === 'url' || option === 'environment'
        ? `write secret: { name: 'wiki-env', keys: { ${keys.join(', ')} } } instead, and let the pods read that Secret`
        : `remove ${option}`,
  });
}

/**
 * Returns the checked `secret.caFile`. Few characters are allowed, because the path becomes a part of URLs without
 * being encoded.
 */
const ABSOLUTE_PATH = /^(\/[\w.-]+)+$/;

function resolveCaFile(call: CallSite, secret: GrantSecretOptions): string | undefined {
  const caFile = secret.caFile;
  if (caFile === undefined || ABSOLUTE_PATH.test(caFile)) return caFile;
  return refuse({
    ...call,
    got: `the secret.caFile ${formatValue(caFile)}`,
    expected: 'an absolute path of letters, digits, dots, hyphens and underscores',
    change: `write caFile: ${suggestValidSpelling(caFile, ABSOLUTE_PATH, '/etc/db/ca.crt')}`,
  });
}
