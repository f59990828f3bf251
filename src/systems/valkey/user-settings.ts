import { findInvalidValue, TUNABLE_SETTINGS } from './known-settings';
import { ValkeyEviction } from './valkey-options';
import { refuse } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import { enumMemberCode, codeForType } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

/** Settings that the library derives, with the way to declare them. */
const DERIVED_SETTINGS: [RegExp, string | ((value: string) => string)][] = [
  [/^maxmemory$/, 'set resources.memory, or maxMemory'],
  [
    /^maxmemory-policy$/,
    (value) => `write eviction: ${enumMemberCode('ValkeyEviction', ValkeyEviction, value, 'ALL_KEYS_LFU')}`,
  ],
  [
    /^(appendonly|appenddirname|appendfilename|save|dir|dbfilename)$/,
    'remove it; storage: DataStorage.persistent() makes the servers write to volumes',
  ],
  [/down-after/, (value) => `write failoverAfter: ${codeForType('Duration', `${value}ms`) ?? 'Duration.seconds(15)'}`],
  [
    /^(min-(replicas|slaves)-|replica|slave|repl-|cluster-|sentinel|shutdown-)/,
    'remove it, because the guarantees depend on it',
  ],
  [
    /^(port|bind|unixsocket|tls-|acl|include|daemonize|supervised|rename-command|protected-mode)/,
    'remove it, because probes and clients depend on it',
  ],
];

const PASSWORD_SETTINGS = /^(requirepass|(master|primary)(auth|user)|user|tls-.*-pass)$/;

const NOT_IN_REDIS =
  /^(active-defrag-cycle-us|commandlog-|extended-redis-|hide-user-data-|log-|max-new-|prefetch-|rdb-version-)/;

/** The server that reads the settings. */
interface ServerTraits {
  /** Whether the library knows the settings of its version. */
  readonly isKnownVersion: boolean;
  readonly isRedis: boolean;
}

/** Checks the user's settings, because a server with an invalid one does not start. */
export function checkUserSettings(
  path: string,
  config: Record<string, string>,
  { isKnownVersion, isRedis }: ServerTraits,
): Record<string, string> {
  for (const [name, value] of Object.entries(config)) {
    const complaint = { path, what: `config['${name}']` };
    if (PASSWORD_SETTINGS.test(name.toLowerCase())) {
      refuse({
        ...complaint,
        problem: 'the manifests would contain a password in plain text',
        change: 'remove it, and call addUser() or a grant, whose passwords are created in the cluster',
      });
    }
    if (!/^[ -~]+$/.test(value)) {
      refuse({
        ...complaint,
        got: formatValue(value),
        expected: 'a text of one line',
        change: `write '${name}': ${value === '' ? '\'""\'' : "'...'"}`,
      });
    }
    const invalid = findInvalidValue(name, value, isRedis);
    if (invalid) {
      const change = `write '${name}': '${invalid.nearest}'`;
      refuse({ ...complaint, got: formatValue(value), expected: invalid.expected, change });
    }
    if (isRedis && NOT_IN_REDIS.test(name)) {
      refuse({ ...complaint, problem: 'Redis 7.2 does not have this setting', change: 'remove it' });
    }
    if (TUNABLE_SETTINGS.has(name)) continue;
    const [, hint] = DERIVED_SETTINGS.find(([pattern]) => pattern.test(name)) ?? [];
    if (hint !== undefined) {
      const change = typeof hint === 'string' ? hint : hint(value);
      refuse({ ...complaint, problem: 'the library derives this setting', change });
    }
    const isMalformed = !/^[a-z][a-z0-9.-]*$/.test(name);
    // the settings of modules contain a dot
    if (!isMalformed && (!isKnownVersion || name.includes('.'))) continue;
    const { word, distance } = nearestWord(name.toLowerCase(), [...TUNABLE_SETTINGS.keys()]);
    refuse({
      ...complaint,
      problem: 'it is not among the settings that can be changed',
      change: distance <= 3 ? `write '${word}'` : 'remove it',
    });
  }
  return config;
}
