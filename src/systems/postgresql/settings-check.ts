import { otherImage } from './images';
import { CHOICES, KNOWN_SETTINGS, SettingKind } from './known-settings';
import { LIBRARIES, runsOfficialImage } from './official-image';
import { PostgresOptions } from './postgres-options';
import { refuse, warn } from '../../core/guarantees/message';
import { nearest } from '../../core/guarantees/nearest';
import { ConflictPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { shown, writtenText } from '../../core/props/values';
import { PlanRequest } from '../../workloads/cluster/engine';

/*
 * A setting that the server rejects keeps it from starting, and a single instance is already stopped by then.
 * https://www.postgresql.org/docs/17/config-setting.html
 */

/** Settings that the library or the operator must choose, with the reason or the prop that changes them. */
const OWNED: [RegExp, string][] = [
  [
    /^(port|listen_addresses|unix_socket_\w+|(config|hba|ident|external_pid)_file|data_directory)$/,
    'the manifests and scripts depend on it',
  ],
  [
    /^(ssl|ssl_(ca|cert|key)_file|password_encryption)$/,
    'all clients use TLS and SCRAM, and the prop certificates chooses the issuer',
  ],
  [
    /^(archive_\w+|restore_command|recovery_target\w*)$/,
    'it follows from backup, restore and guarantees.recoveryPoint',
  ],
  [
    /^(synchronous_standby_names|primary_conninfo|primary_slot_name|hot_standby)$/,
    'it follows from replicas and guarantees',
  ],
];

const OFF = /^(off?|f(a|al|als|alse)?|no?|0)$/i;
const ON = /^(on|t(r|ru|rue)?|y(e|es)?|1)$/i;
const UNITS: Record<string, number> = { B: 1, kB: 1024, MB: MIB, GB: 1024 * MIB, TB: 1024 * 1024 * MIB };

function isNumber(text: string): boolean {
  return text.trim() !== '' && Number.isFinite(Number(text));
}

/** The valid values of each kind. */
const KINDS: Record<SettingKind, { valid: (value: string) => boolean; expected: string; example: string }> = {
  flag: { valid: (value) => ON.test(value) || OFF.test(value), expected: 'on or off', example: 'on' },
  number: { valid: isNumber, expected: 'a number', example: '100' },
  size: {
    valid: (value) => isNumber(value.replace(/[kMGT]?B$/, '')),
    expected: 'a number with one of the units B, kB, MB, GB and TB',
    example: '16MB',
  },
  time: {
    valid: (value) => isNumber(value.replace(/(us|ms|s|min|h|d)$/, '')),
    expected: 'a number with one of the units us, ms, s, min, h and d',
    example: '30s',
  },
  text: {
    valid: (value) => !/^'.*'$/.test(value),
    expected: 'a text without the quotes of postgresql.conf',
    example: '...',
  },
};

/** @throws for settings with which the server does not start */
export function checkSettings(request: PlanRequest, options: PostgresOptions, memoryBytes: number): void {
  const { path, operatorName } = request;
  const { config = {}, version } = options;
  const official = runsOfficialImage(options, operatorName !== undefined);
  for (const [name, value] of Object.entries(config)) {
    checkSetting(path, name, value);
    // Settings of extensions have a dot in their names.
    if (!version.proven || name.includes('.') || KNOWN_SETTINGS.has(name)) continue;
    const { word } = nearest(name, [...KNOWN_SETTINGS.keys()]);
    (official ? refuse : warn)({
      path,
      what: `config['${name}']`,
      problem: 'PostgreSQL has no such setting, and does not start with it',
      change: `did you mean '${word}'?`,
    });
  }
  const library = config.shared_preload_libraries
    ?.split(',')
    .map((name) => name.trim())
    .find((name) => name !== '' && !LIBRARIES.includes(name));
  if (official && library !== undefined) {
    refuse({
      path,
      what: "config['shared_preload_libraries']",
      problem: `the official image does not contain '${library}'`,
      change: otherImage(library, version),
    });
  }
  if (config.wal_level === 'minimal' && (config.max_wal_senders !== '0' || request.replicas > 1)) {
    refuse({
      path,
      what: "config['wal_level']",
      problem: "'minimal' only works with one instance and max_wal_senders: '0'",
      change: 'remove it',
    });
  }
  checkSizes(request, config, memoryBytes);
}

function checkSetting(path: string, name: string, value: string): void {
  const what = `config['${name}']`;
  if (!/^[a-z_][a-z0-9_]*(\.[a-z0-9_]+)*$/.test(name)) {
    refuse({
      path,
      what,
      got: shown(name),
      expected: 'the name of a setting in lower case',
      change: `write '${name.toLowerCase().replace(/[^a-z0-9_.]/g, '_')}'`,
    });
  }
  if (typeof value !== 'string' || /\n/.test(value)) {
    refuse({
      path,
      what,
      got: shown(value),
      expected: 'one line of text',
      change: `write ${name}: ${writtenText(value)}`,
    });
  }
  const owned = OWNED.find(([pattern]) => pattern.test(name));
  if (owned) refuse({ path, what, problem: `it can't be set, because ${owned[1]}`, change: 'remove it' });
  const { valid, expected, example } = KINDS[KNOWN_SETTINGS.get(name) ?? 'text'];
  if (!valid(value)) {
    refuse({ path, what, got: shown(value), expected, change: `write a value such as ${name}: '${example}'` });
  }
  const choices = Object.hasOwn(CHOICES, name) ? CHOICES[name] : undefined;
  if (choices && !choices.includes(value.toLowerCase())) {
    refuse({
      path,
      what,
      got: shown(value),
      expected: `one of ${choices.join(', ')}`,
      change: `write ${name}: '${nearest(value, choices).word}'`,
    });
  }
}

/** Returns the bytes of a size. `plain`: the bytes that a number without a unit counts. */
export function settingBytes(value: string, plain: number): number {
  return parseFloat(value) * (UNITS[/[kMGT]?B$/.exec(value)?.[0] ?? ''] ?? plain);
}

function checkSizes({ path, storage }: PlanRequest, config: Record<string, string>, memoryBytes: number): void {
  const bytesOf = (name: string, plain: number) => settingBytes(config[name], plain);
  const memory = `the memory limit of ${Math.floor(memoryBytes / MIB)} MiB`;
  if (bytesOf('shared_buffers', 8192) > (memoryBytes * 3) / 4) {
    refuse({
      path,
      what: "config['shared_buffers']",
      got: shown(config.shared_buffers),
      expected: `at most three quarters of ${memory}, because the server is killed when it exceeds the limit`,
      change: 'remove it to get a quarter, or raise resources.memory.limit',
    });
  }
  for (const name of ['work_mem', 'maintenance_work_mem'].filter((one) => bytesOf(one, 1024) > memoryBytes / 2)) {
    warn({
      path,
      what: `config['${name}']`,
      problem: `one statement may use more than half of ${memory}, and get the server killed`,
      change: 'lower it',
    });
  }
  if (bytesOf('max_wal_size', MIB) > storage.bytes / 2) {
    warn({
      path,
      what: "config['max_wal_size']",
      problem: 'the log may use more than half of the volume, and the server stops when that is full',
      change: 'lower it',
    });
  }
}

/** Returns the user's settings with which a crash loses acknowledged commits. */
export function settingConflicts(
  { promise, replicas }: PlanRequest,
  config: Record<string, string> = {},
): ConflictPlan[] {
  if (!promise.keepsAcknowledgedWrites) return [];
  const unsafe = (name: string) =>
    OFF.test(config[name] ?? '') ||
    (replicas > 1 && name === 'synchronous_commit' && /^(local|remote_write)$/i.test(config[name] ?? ''));
  return ['fsync', 'full_page_writes', 'synchronous_commit'].filter(unsafe).map((name) => ({
    setting: `config['${name}']`,
    got: config[name],
    expected: 'on',
    guarantee: 'keepsAcknowledgedWrites',
  }));
}
