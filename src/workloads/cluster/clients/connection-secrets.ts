import { SECRET_USERNAME, UserCredentials } from './credentials';
import { GrantSecretOptions } from './grant-options';
import { ClientUser } from './protocol';
import { refuse, warn } from '../../../core/guarantees/message';
import { Credentials, FilePlan, TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { isObjectName, isSecretKey } from '../../../core/props/object-name';
import { formatValue } from '../../../core/props/values';
import { NOBODY_UID } from '../../../render/builtin/pods/pod-security';
import { OPENSSL_API_SCRIPT, jobReplacement, withSslClient } from '../../../render/builtin/tasks/replace-jobs';
import { SecretOwner, withSecretOwner } from '../../../render/builtin/tasks/secret-owner';
import { CallSite } from '../../grantees/grantees';
import { sharedScriptText } from '../scripts';

/** The values of a connection that are known at synthesis, by their placeholders. */
export type ConnectionValues = Record<string, string>;

/** The placeholders that the Job replaces. */
export const PASSWORD_PLACEHOLDER = '{password}';
export const ENCODED_PASSWORD_PLACEHOLDER = '{encodedPassword}';
const ENCODED_SECRET_USERNAME = '{encodedSecretUsername}';

/** Returns a user name for a URL. The Job encodes a name that is only in a Secret. */
export function encodedUsername(systemName: string): string {
  return systemName === SECRET_USERNAME ? ENCODED_SECRET_USERNAME : encodeURIComponent(systemName);
}

/** The name of the task of `asTask()`. */
export const SECRETS_TASK = 'secrets';

const SCRIPT = 'connection-secrets.sh';
const KEYS_FILE = 'connection-secrets';

interface SecretKeyEntry {
  readonly secretName: string;
  readonly key: string;
  /** Empty for a user without credentials. */
  readonly passwordSecret: string;
  /** That Secret with its keys, as the script reads it. */
  readonly login: string;
  /** The value, with placeholders for the credentials. */
  readonly text: string;
}

/** The Secrets of a cluster that contain a password in another form, such as in a URL. A Job writes them. */
export class ConnectionSecrets {
  private readonly keys = new Map<string, SecretKeyEntry>();

  /** @param onFirstKey is called before the first key is added */
  constructor(
    private readonly owner: SecretOwner,
    private readonly onFirstKey?: () => void,
  ) {}

  /**
   * Adds a key that the Job writes into a Secret. `text` is its value, with placeholders for the user's credentials.
   * @throws if another grant gives the key another value
   */
  public add(call: CallSite, secretName: string, key: string, user: ClientUser, text: string): void {
    if (this.keys.size === 0) this.onFirstKey?.();
    const { _credentials: credentials } = user;
    if (credentials.kind === Credentials.NONE && hasPassword(text)) {
      refuse({
        ...call,
        problem: `the key ${key} of the Secret ${secretName} needs a password, but the user '${user.userName}' has no login`,
        change: 'give the cluster or the user a login, or remove the key',
      });
    }
    const added = {
      secretName,
      key,
      passwordSecret: credentials.secretName,
      login: formatLoginField(credentials),
      text,
    };
    const earlier = this.keys.get(`${secretName} ${key}`) ?? added;
    if (earlier.text !== text || earlier.login !== added.login) {
      refuse({
        ...call,
        problem: `another grant writes another value to the key ${key} of the Secret ${secretName}`,
        change: 'use another key, or another secret.name',
      });
    }
    this.keys.set(`${secretName} ${key}`, added);
  }

  /**
   * Returns a task that only writes the Secrets, for a system without another task that can. The image needs bash,
   * base64 and openssl.
   * @param passwordCheck the awk program with which another Job skips malformed passwords; see connection-secrets.sh
   */
  public asTask(plan: WorkloadPlan, image: string, runAsUser: number, passwordCheck?: FilePlan): TaskPlan {
    const { environment, files, permissions } = jobReplacement(plan, SECRETS_TASK);
    return this.extendTask({
      environment: { ...environment, ...(passwordCheck && { PASSWORD_CHECK: passwordCheck.name }) },
      files: passwordCheck ? [...files, passwordCheck] : files,
      permissions,
      name: SECRETS_TASK,
      kind: TaskKind.JOB,
      image,
      runAsUser,
      command: ['bash', '/etc/task/files/replace-jobs.sh'],
      memoryBytes: 64 * MIB,
      cpuMillis: 50,
      temporaryBytes: 16 * MIB,
      exclusive: true,
      deniesIngress: true,
    });
  }

  /** Returns the same task in the library's image of bash, for a system without an image of its own. */
  public asScriptTask(plan: WorkloadPlan): TaskPlan {
    const task = this.asTask(plan, plan.scriptImage!, NOBODY_UID);
    return { ...task, files: task.files.map(withSslClient) };
  }

  /**
   * Returns a task that also writes the Secrets, after its own command. The task must have the additions of
   * `jobReplacement()`, and its image needs bash, base64 and openssl. Without Secrets the task is unchanged.
   * @param insteadOfOpenssl the script api-connect.sh, for an image without openssl
   */
  public extendTask(task: TaskPlan, insteadOfOpenssl?: FilePlan): TaskPlan {
    if (this.keys.size === 0) return task;
    const keys = [...this.keys.keys()].sort().map((name) => this.keys.get(name)!);
    const writtenSecrets = [...new Set(keys.map(({ secretName }) => secretName))].sort();
    const passwordSecrets = keys.flatMap(({ passwordSecret }) => passwordSecret || []);
    const permissions = task.permissions ?? [];
    const canCreateSecrets = permissions.some(
      ({ resource, verbs }) => resource === 'secrets' && verbs.includes('create'),
    );
    const extended = {
      ...task,
      command: ['bash', `/etc/task/files/${SCRIPT}`, ...task.command],
      files: [
        ...task.files.filter(({ name }) => name !== OPENSSL_API_SCRIPT.name),
        OPENSSL_API_SCRIPT,
        ...(insteadOfOpenssl ? [insteadOfOpenssl] : []),
        { name: SCRIPT, content: sharedScriptText(SCRIPT) },
        { name: KEYS_FILE, content: keys.map(formatKeyLine).join('') },
      ],
      permissions: [
        ...permissions,
        ...(canCreateSecrets ? [] : [{ apiGroup: '', resource: 'secrets', verbs: ['create'] }]),
        { apiGroup: '', resource: 'secrets', verbs: ['patch'], resourceNames: writtenSecrets },
      ],
    };
    return withSecretOwner(extended, this.owner, [...passwordSecrets, ...writtenSecrets]);
  }
}

function formatLoginField({ kind, secretName, keys }: UserCredentials): string {
  if (kind === Credentials.NONE) return '-';
  return [secretName, keys?.password, keys?.username].filter((part) => part !== undefined).join(':');
}

/**
 * Formats one key as a line of the file that connection-secrets.sh reads. The script reads the text with `printf %b`.
 * The `=` before the text keeps its leading spaces, and the `;` its trailing ones.
 */
function formatKeyLine({ secretName, key, login, text }: SecretKeyEntry): string {
  return `${secretName} ${key} ${login} =${text.replace(/\\/g, '\\\\').replace(/\n/g, '\\n')};\n`;
}

/** Checks the option `secret`, and returns its keys with all values but the password filled in. */
export function resolveSecretKeys(
  call: CallSite,
  secret: GrantSecretOptions,
  values: ConnectionValues,
): [key: string, text: string][] {
  const change = "write secret: { name: 'wiki-db', keys: { password: '{password}' } }";
  if (!isObjectName(secret.name) || Object.keys(secret.keys).length === 0) {
    refuse({
      ...call,
      got: `the secret ${formatValue(secret)}`,
      expected: 'the name of a Secret in lower case, and at least one key',
      change,
    });
  }
  return Object.entries(secret.keys).map(([key, text]) => {
    if (!isSecretKey(key)) {
      refuse({
        ...call,
        got: `the key '${key}'`,
        expected: 'letters, digits, dots, hyphens and underscores',
        change,
      });
    }
    return [key, fillPlaceholders(call, 'secret.keys', key, text, values)];
  });
}

/** Returns the text of a key in an option, with all values but the credentials filled in. */
export function fillPlaceholders(
  call: CallSite,
  option: string,
  key: string,
  text: string,
  values: ConnectionValues,
): string {
  warnOfDollarPassword(call, `${key} of ${option}`, text);
  return text.replace(/(?<!\$)\{([a-zA-Z]+)\}/g, (_, name) => resolvePlaceholder(call, option, name, values));
}

export function hasPassword(text: string): boolean {
  return text.includes(PASSWORD_PLACEHOLDER) || text.includes(ENCODED_PASSWORD_PLACEHOLDER);
}

/** Whether a text has a placeholder that only the Job can replace. */
export function hasCredentials(text: string): boolean {
  return hasPassword(text) || text.includes(SECRET_USERNAME) || text.includes(ENCODED_SECRET_USERNAME);
}

/**
 * Warns of `${password}`, which looks like a variable. The Job replaces the password's placeholders also after a dollar
 * sign, on which texts like `$plain${password}` rely.
 */
function warnOfDollarPassword(call: CallSite, key: string, text: string): void {
  const placeholder = [PASSWORD_PLACEHOLDER, ENCODED_PASSWORD_PLACEHOLDER].find((each) => text.includes(`$${each}`));
  if (placeholder === undefined) return;
  warn('grant/dollar-before-password', {
    ...call,
    problem: `$${placeholder} in the key ${key} becomes a dollar sign and the password`,
    change: `write ${placeholder} for the password alone, or another name such as \${PASSWORD} for a variable`,
  });
}

function resolvePlaceholder(call: CallSite, option: string, name: string, values: ConnectionValues): string {
  const all: ConnectionValues = {
    ...values,
    ...('username' in values && {
      password: PASSWORD_PLACEHOLDER,
      encodedPassword: ENCODED_PASSWORD_PLACEHOLDER,
      encodedUsername: encodedUsername(values.username),
    }),
  };
  if (Object.hasOwn(all, name)) return all[name];
  const placeholders = Object.keys(all).map((other) => `{${other}}`);
  return refuse({
    ...call,
    got: `the placeholder {${name}} in ${option}`,
    expected: `one of ${placeholders.join(', ')}`,
    change: 'use one of them',
  });
}
