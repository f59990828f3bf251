import { ENUM_VALUES, knownSettings, SettingKind, SettingRange, SettingType } from './known-settings';
import { Problem, refuse, warn, refuseOrWarn } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { nearestWord } from '../../../core/guarantees/nearest';
import { Rule } from '../../../core/guarantees/rule';
import { ConflictPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { isSecretSetting } from '../../../core/props/embedded-password';
import { parseSizeBytes, parseDurationMillis } from '../../../core/props/hint-code';
import { formatValue } from '../../../core/props/values';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { PostgresOptions } from '../postgres-options';
import { extensionImageHint } from '../server/images';
import { findImageContents, runsOfficialImage } from '../server/official-image';

/*
 * A setting that the server rejects keeps it from starting, and a single instance is already stopped by then.
 * https://www.postgresql.org/docs/17/config-setting.html
 */

/** Settings that the library or the operator must choose, with the reason or the prop that changes them. */
const MANAGED_SETTINGS: [RegExp, string][] = [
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
const SIZE_UNITS: Record<string, number> = { B: 1, kB: 1024, MB: MIB, GB: 1024 * MIB, TB: 1024 * 1024 * MIB };
const TIME_UNITS: Record<string, number> = { us: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };

export function isOn(value = ''): boolean {
  return ON.test(value);
}

export function isOff(value = ''): boolean {
  return OFF.test(value);
}

function isNumber(text: string): boolean {
  return text.trim() !== '' && Number.isFinite(Number(text));
}

/** The valid values of each kind. */
const SYNTAX_BY_KIND: Record<SettingKind, { isValid: (value: string) => boolean; expected: string; example: string }> =
  {
    flag: { isValid: (value) => ON.test(value) || OFF.test(value), expected: 'on or off', example: 'on' },
    number: { isValid: isNumber, expected: 'a number', example: '100' },
    size: {
      isValid: (value) => isNumber(value.replace(/[kMGT]?B$/, '')),
      expected: 'a number with one of the units B, kB, MB, GB and TB',
      example: '16MB',
    },
    time: {
      isValid: (value) => isNumber(value.replace(/(us|ms|s|min|h|d)$/, '')),
      expected: 'a number with one of the units us, ms, s, min, h and d',
      example: '30s',
    },
    text: {
      isValid: (value) => !/^'.*'$/.test(value),
      expected: 'a text without the quotes of postgresql.conf',
      example: '...',
    },
  };

/** @throws for settings with which the server does not start */
export function checkSettings(request: PlanRequest, options: PostgresOptions, memoryBytes: number): void {
  const { path, operatorName } = request;
  const { config = {}, version } = options;
  const official = runsOfficialImage(options, operatorName !== undefined);
  const known = knownSettings(version.major);
  for (const [name, value] of Object.entries(config)) {
    checkSetting({ path, what: `config['${name}']` }, name, value, known.get(name));
    // Settings of extensions have a dot in their names.
    if (!version.proven || name.includes('.') || known.has(name)) continue;
    const { word } = nearestWord(name, [...known.keys()]);
    refuseOrWarn(official, 'config/unknown', {
      path,
      what: `config['${name}']`,
      problem: 'PostgreSQL has no such setting, and does not start with it',
      change: knownSettings(18).has(name) ? 'remove it, because it needs PostgreSQL 18' : `did you mean '${word}'?`,
    });
  }
  checkLibraries(path, options, operatorName !== undefined);
  if (config.wal_level?.toLowerCase() === 'minimal' && (config.max_wal_senders !== '0' || request.replicas > 1)) {
    refuse({
      path,
      what: "config['wal_level']",
      problem: "'minimal' only works with one instance and max_wal_senders: '0'",
      change: 'remove it',
    });
  }
  if (known.has('io_method') && config.io_method?.toLowerCase() === 'io_uring') {
    warn('postgresql/io-uring', {
      path,
      what: "config['io_method']",
      problem: "containerd's default seccomp profile forbids io_uring, and the server then does not start",
      change: 'remove it',
    });
  }
  checkConnections(path, config);
  checkSizes(request, options, memoryBytes);
}

function checkConnections(path: string, config: Record<string, string>): void {
  const reserved = Number(config.superuser_reserved_connections ?? 3) + Number(config.reserved_connections ?? 0);
  if (!(Number(config.max_connections) <= reserved)) return;
  refuse({
    path,
    what: "config['max_connections']",
    got: formatValue(config.max_connections),
    expected: `more than the ${reserved} reserved connections`,
    change: `write max_connections: '${reserved + 20}'`,
  });
}

/**
 * Libraries whose settings begin with their name, and have no effect unless the library is loaded. CloudNativePG loads
 * some of them itself.
 */
const NEEDS_PRELOADING = ['auth_delay', 'auto_explain', 'passwordcheck', 'pg_prewarm', 'pg_stat_statements', 'pgaudit'];
const PRELOADED_BY_OPERATOR = ['auto_explain', 'pg_stat_statements', 'pgaudit'];

function checkLibraries(path: string, options: PostgresOptions, hasOperator: boolean): void {
  const { config = {}, version } = options;
  const parseNames = (list = '') => list.split(',').flatMap((name) => name.trim() || []);
  const preloaded = parseNames(config.shared_preload_libraries);
  const contents = findImageContents(options, hasOperator);
  for (const setting of ['shared_preload_libraries', 'session_preload_libraries']) {
    for (const library of parseNames(config[setting]).filter((name) => contents?.libraries.includes(name) === false)) {
      refuseOrWarn(runsOfficialImage(options, hasOperator), 'postgresql/missing-in-image', {
        path,
        what: `config['${setting}']`,
        problem: `${contents!.name} does not contain '${library}'`,
        change: extensionImageHint(library, version, hasOperator),
      });
    }
  }
  // Without that setting, the start script loads pg_stat_statements.
  const implied = !hasOperator && config.shared_preload_libraries === undefined ? ['pg_stat_statements'] : [];
  const loaded = [
    ...preloaded,
    ...parseNames(config.session_preload_libraries),
    ...implied,
    ...(hasOperator ? PRELOADED_BY_OPERATOR : []),
  ];
  for (const library of NEEDS_PRELOADING.filter((name) => !loaded.includes(name))) {
    const setting = Object.keys(config).find((name) => name.startsWith(`${library}.`));
    if (setting === undefined) continue;
    warn('config/ignored', {
      path,
      what: `config['${setting}']`,
      problem: `it has no effect, because the server does not load ${library}`,
      change: `add shared_preload_libraries: '${[...preloaded, ...implied, library].join(',')}' to config`,
    });
  }
}

/** @throws if the library manages a setting, or if its name or value is malformed */
export function checkSetting(
  { path, what }: { readonly path: string; readonly what: string },
  name: string,
  value: string,
  { kind, range }: SettingType = { kind: 'text' },
): void {
  if (!/^[a-z_][a-z0-9_]*(\.[a-z0-9_]+)*$/.test(name)) {
    refuse({
      path,
      what,
      got: formatValue(name),
      expected: 'the name of a setting in lower case',
      change: `write '${name.toLowerCase().replace(/[^a-z0-9_.]/g, '_')}'`,
    });
  }
  if (/\n/.test(value)) {
    refuse({
      path,
      what,
      got: formatValue(value),
      expected: 'one line of text',
      change: `write ${name}: '...'`,
    });
  }
  const managed = MANAGED_SETTINGS.find(([pattern]) => pattern.test(name));
  if (managed) refuse({ path, what, problem: `it can't be set, because ${managed[1]}`, change: 'remove it' });
  if (isSecretSetting(name, value)) {
    refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, what, {
      path,
      what,
      problem: 'a secret would be readable in the manifests',
      change: 'remove it, and set it with SQL from a Job that reads a Secret',
    });
  }
  const { isValid, expected, example } = SYNTAX_BY_KIND[kind];
  if (!isValid(value)) {
    const corrected = toServerSyntax(kind, value);
    const change =
      corrected === undefined ? `write a value such as ${name}: '${example}'` : `write ${name}: '${corrected}'`;
    refuse({ path, what, got: formatValue(value), expected, change });
  }
  if (range) checkRange({ path, what }, name, value, range);
  const choices = Object.hasOwn(ENUM_VALUES, name) ? ENUM_VALUES[name] : undefined;
  if (choices && !choices.includes(value.toLowerCase())) {
    refuse({
      path,
      what,
      got: formatValue(value),
      expected: `one of ${choices.join(', ')}`,
      change: `write ${name}: '${nearestWord(value.toLowerCase(), choices).word}'`,
    });
  }
}

/** @throws if a number is outside of its setting's range */
function checkRange(call: Pick<Problem, 'path' | 'what'>, name: string, value: string, range: SettingRange): void {
  const { min, max, unit } = range;
  const amount = parseAmount(value, range);
  if (amount >= min && amount <= max) return;
  const { units, unitSize } = unitsOf(range);
  const format = (limit: number) => (unit && limit > 0 ? formatInLargestUnit(limit * unitSize, units) : String(limit));
  const lacksUnit = unit !== undefined && isNumber(value);
  const inLargerUnit = Object.keys(units)
    .map((other) => `${value}${other}`)
    .find((other) => lacksUnit && amount < min && parseAmount(other, range) >= min && parseAmount(other, range) <= max);
  const fixes = [inLargerUnit, format(amount < min ? min : max)].flatMap((fix) =>
    fix ? `write ${name}: '${fix}'` : [],
  );
  refuse({
    ...call,
    got: `${formatValue(value)}${lacksUnit ? ` in the unit ${unit}` : ''}`,
    expected: max === Infinity ? `${format(min)} or more` : `a value from ${format(min)} to ${format(max)}`,
    change: fixes.join(', or '),
  });
}

function unitsOf({ unit = '' }: SettingRange) {
  const units = unit.endsWith('B') ? SIZE_UNITS : TIME_UNITS;
  return { units, unitSize: unit === '8kB' ? 8192 : (units[unit] ?? 1) };
}

/** Returns a value in the unit of its range. The server reads `0600` as octal, and rounds a half to the even number. */
function parseAmount(value: string, range: SettingRange): number {
  const { units, unitSize } = unitsOf(range);
  const ownUnit = isNumber(value) ? undefined : /[a-z]+$/i.exec(value)![0];
  const digits = value.slice(0, value.length - (ownUnit?.length ?? 0)).trim();
  const number = range.isInteger && /^0[0-7]+$/.test(digits) ? parseInt(digits, 8) : Number(digits);
  const amount = ownUnit === undefined ? number : (number * units[ownUnit]) / unitSize;
  if (!range.isInteger) return amount;
  return Math.abs(amount % 1) === 0.5 ? 2 * Math.round(amount / 2) : Math.round(amount);
}

/** Returns a value as the server reads it: `512MB` for `512Mi`, `5min` for `5m`. */
function toServerSyntax(kind: SettingKind, value: string): string | undefined {
  if (kind === 'size') return formatInLargestUnit(parseSizeBytes(value), SIZE_UNITS);
  if (kind === 'time') return formatInLargestUnit(parseDurationMillis(value), TIME_UNITS);
  return kind === 'text' ? value.slice(1, -1) : undefined;
}

function formatInLargestUnit(amount: number | undefined, units: Record<string, number>): string | undefined {
  if (amount === undefined) return undefined;
  const [name, size] = Object.entries(units)
    .reverse()
    .find(([, each]) => amount % each === 0)!;
  return `${amount / size}${name}`;
}

/** Returns the bytes of a size. `defaultUnitBytes` applies to a number without a unit. */
export function parseSettingBytes(value: string, defaultUnitBytes: number): number {
  return parseFloat(value) * (SIZE_UNITS[/[kMGT]?B$/.exec(value)?.[0] ?? ''] ?? defaultUnitBytes);
}

/** Returns a size in the largest unit that fits, and at least in kilobytes. */
export function formatSettingBytes(bytes: number): string {
  return formatInLargestUnit(1024 * Math.round(bytes / 1024), SIZE_UNITS)!;
}

function checkSizes(
  { path, storage }: PlanRequest,
  { config = {}, walStorage }: PostgresOptions,
  memoryBytes: number,
): void {
  const settingBytes = (name: string, defaultUnitBytes: number) => parseSettingBytes(config[name], defaultUnitBytes);
  const memory = `the memory limit of ${Math.floor(memoryBytes / MIB)} MiB`;
  if (settingBytes('shared_buffers', 8192) > (memoryBytes * 3) / 4) {
    refuse({
      path,
      what: "config['shared_buffers']",
      got: formatValue(config.shared_buffers),
      expected: `at most three quarters of ${memory}, because the server is killed when it exceeds the limit`,
      change: 'remove it to get a quarter, or raise resources.memory.limit',
    });
  }
  for (const name of ['work_mem', 'maintenance_work_mem'].filter((one) => settingBytes(one, 1024) > memoryBytes / 2)) {
    warn('postgresql/statement-memory', {
      path,
      what: `config['${name}']`,
      problem: `one statement may use more than half of ${memory}, and get the server killed`,
      change: 'lower it',
    });
  }
  for (const name of ['min_wal_size', 'max_wal_size'].filter((one) => settingBytes(one, MIB) < 32 * MIB)) {
    refuse({
      path,
      what: `config['${name}']`,
      got: formatValue(config[name]),
      expected: 'at least two WAL segments of 16MB',
      change: `write ${name}: '32MB'`,
    });
  }
  const walVolume = walStorage?._toRequest() ?? storage;
  const tooLarge = ['min_wal_size', 'max_wal_size'].find((name) => settingBytes(name, MIB) >= walVolume.bytes);
  if (walStorage && tooLarge) {
    const problem = 'CloudNativePG refuses a value that is not below the size of walStorage';
    refuse({ path, what: `config['${tooLarge}']`, problem, change: 'remove it' });
  }
  // Values that were chosen for the data volume are often too large for a WAL volume.
  const walLimits = walStorage ? ['max_wal_size', 'max_slot_wal_keep_size', 'wal_keep_size'] : ['max_wal_size'];
  for (const name of walLimits.filter((one) => settingBytes(one, MIB) > walVolume.bytes / 2)) {
    warn('postgresql/wal-fills-volume', {
      path,
      what: `config['${name}']`,
      problem: 'the write-ahead log (WAL) may use more than half of the volume, and the server stops when that is full',
      change: 'lower it',
    });
  }
}

const DURABILITY_SETTINGS = ['fsync', 'full_page_writes', 'synchronous_commit'];

/** Whether a failure loses acknowledged commits with this value of a setting. */
export function losesCommits(name: string, value: string | undefined, hasStandbys: boolean): boolean {
  if (value === undefined || !DURABILITY_SETTINGS.includes(name)) return false;
  return OFF.test(value) || (hasStandbys && name === 'synchronous_commit' && /^(local|remote_write)$/i.test(value));
}

/** Returns the user's settings with which a crash loses acknowledged commits. */
export function settingConflicts(
  { guarantees, replicas }: PlanRequest,
  config: Record<string, string> = {},
): ConflictPlan[] {
  if (!guarantees.keepsAcknowledgedWrites) return [];
  const isUnsafe = (name: string) => losesCommits(name, config[name], replicas > 1);
  return DURABILITY_SETTINGS.filter(isUnsafe).map((name) => ({
    setting: `config['${name}']`,
    got: config[name],
    expected: 'on',
    guarantee: 'keepsAcknowledgedWrites',
  }));
}
