import { DATA_PATH, RUN_PATH, TLS_PATH } from './identity';
import { KNOWN_SETTINGS } from './known-settings';
import { Ring } from './ring';
import { refuse } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { nearestWord } from '../../core/guarantees/nearest';
import { Rule } from '../../core/guarantees/rule';
import { isMap } from '../../core/manifests/value';
import { ConflictPlan, FilePlan } from '../../core/plan';
import { isSecretSetting } from '../../core/props/embedded-password';
import { formatValue } from '../../core/props/values';
import { PlanRequest } from '../../workloads/cluster/engine';

/** Settings of cassandra.yaml by name. */
type Settings = Record<string, unknown>;

export const TOKENS_PER_MEMBER = 16;

/** Settings that the library derives, with the way to declare them. */
const DERIVED_SETTINGS: [RegExp, string][] = [
  [/^cluster_name$/, 'write clusterName'],
  [/^default_keyspace_rf$/, 'write replicationFactor'],
  [
    /^simplestrategy_enabled$/,
    'remove it, because SimpleStrategy ignores zones and may store all copies of a row in one of them',
  ],
  [
    /^(num_tokens|initial_token|allocate_tokens_.*|partitioner|endpoint_snitch|auto_bootstrap|seed_provider)$/,
    'remove it, because the ring depends on it',
  ],
  [
    /^(authenticator|authorizer|role_manager|(server|client)_encryption_options)$/,
    'remove it, because the grants depend on it',
  ],
  [
    /^((listen|rpc|broadcast|broadcast_rpc)_(address|interface)|(ssl_)?storage_port|native_transport_port(_ssl)?|start_native_transport)$/,
    'remove it, because probes and clients depend on it',
  ],
  [/_director(y|ies)$/, `remove it, because all data is on the volume at ${DATA_PATH}`],
];

/** The settings that the guarantee `keepsAcknowledgedWrites` needs. */
function durableWriteSettings({ copies }: Ring): Settings {
  return {
    // With `periodic`, a member acknowledges writes that are not in its log yet.
    commitlog_sync: 'batch',
    // Most drivers write with LOCAL_ONE by default.
    write_consistency_levels_disallowed:
      copies > 1 ? ['ANY', 'ONE', 'LOCAL_ONE', ...(copies > 3 ? ['TWO'] : [])] : ['ANY'],
  };
}

/**
 * Returns the settings that apply with and without an operator, each as a YAML value, and those of the user that
 * contradict a guarantee.
 */
export function resolveSettings(request: PlanRequest, ring: Ring, config: Settings, isKnownVersion: boolean) {
  const {
    path,
    guarantees: { keepsAcknowledgedWrites },
  } = request;
  checkConfig(path, config, isKnownVersion);
  const merged: Settings = {
    num_tokens: TOKENS_PER_MEMBER,
    allocate_tokens_for_local_replication_factor: ring.copies,
    // By default the process stays alive without its ports, so that Kubernetes would not restart it.
    disk_failure_policy: 'die',
    commit_failure_policy: 'die',
    // By default a new ring writes the formats of Cassandra 4, and needs two more rolling restarts before the next
    // major version.
    storage_compatibility_mode: 'NONE',
    ...(keepsAcknowledgedWrites ? durableWriteSettings(ring) : { commitlog_sync: 'periodic' }),
    ...config,
    ...(request.operatorName === undefined && { auto_repair: autoRepairSettings(path, config.auto_repair) }),
  };
  // The server starts only with the interval of its mode, and without that of another.
  for (const [mode, name, defaultInterval] of [
    ['periodic', 'commitlog_sync_period', '10s'],
    ['group', 'commitlog_sync_group_window', '15ms'],
  ]) {
    if (merged.commitlog_sync === mode) {
      merged[name] ??= defaultInterval;
    } else if (name in config) {
      refuse({ path, what: `config['${name}']`, problem: `it needs commitlog_sync: '${mode}'`, change: 'remove it' });
    }
  }
  const settings = Object.fromEntries(Object.entries(merged).map(([name, value]) => [name, formatYamlValue(value)]));
  return { settings, conflicts: keepsAcknowledgedWrites ? settingConflicts(config, ring) : [] };
}

/**
 * Returns the setting `auto_repair`. The members take turns, and each repairs its ranges once a day. The user's values
 * are added, because Cassandra's own default is no repair.
 */
function autoRepairSettings(path: string, declared: unknown): Settings {
  const checkMap = (field: string, value: unknown = {}): Settings => {
    if (isMap(value)) return value;
    const what = `config['auto_repair']${field}`;
    return refuse({ path, what, got: formatValue(value), expected: 'a map of settings', change: 'remove it' });
  };
  const userSettings = checkMap('', declared);
  const types = checkMap('.repair_type_overrides', userSettings.repair_type_overrides);
  const full = { enabled: true, parallel_repair_count: 1, ...checkMap('.repair_type_overrides.full', types.full) };
  // Cassandra reads the text 'false' as a boolean too.
  if ([userSettings.enabled ?? true, full.enabled].some((enabled) => String(enabled) !== 'true')) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, "config['auto_repair']", {
      path,
      what: "config['auto_repair']",
      problem: 'deleted rows come back after ten days, unless another tool runs full repairs',
      change: 'remove enabled from it',
    });
  }
  return { enabled: true, ...userSettings, repair_type_overrides: { ...types, full } };
}

function settingConflicts(config: Settings, ring: Ring): ConflictPlan[] {
  const needed = durableWriteSettings(ring).write_consistency_levels_disallowed as string[];
  const {
    commitlog_sync: sync,
    commit_failure_policy: policy,
    write_consistency_levels_disallowed: levels = needed,
  } = config;
  const conflict = (name: string, derived: unknown): ConflictPlan => ({
    setting: `config['${name}']`,
    got: formatYamlValue(config[name]),
    expected: formatYamlValue(derived),
    guarantee: 'keepsAcknowledgedWrites',
  });
  return [
    ...(sync === 'periodic' ? [conflict('commitlog_sync', 'batch or group')] : []),
    ...(policy === 'ignore' ? [conflict('commit_failure_policy', 'die')] : []),
    ...(Array.isArray(levels) && needed.every((level) => levels.includes(level))
      ? []
      : [conflict('write_consistency_levels_disallowed', needed)]),
  ];
}

function hasSecret(name: string, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isSecretSetting(name, String(value ?? ''));
  return Object.entries(value).some(([key, nested]) => hasSecret(key, nested));
}

/** Refuses a setting or an option of Java with a secret. `what` must not contain its value. */
export function refuseSecret(path: string, what: string): void {
  const problem = 'a secret would be readable in the manifests';
  refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, what, { path, what, problem, change: 'remove it' });
}

/** Refuses derived and unknown settings, and empty values. A server with an unknown setting does not start. */
function checkConfig(path: string, config: Settings, isKnownVersion: boolean): void {
  for (const [name, value] of Object.entries(config)) {
    const complaint = { path, what: `config['${name}']` };
    const derived = DERIVED_SETTINGS.find(([pattern]) => pattern.test(name));
    if (derived) refuse({ ...complaint, problem: 'the library derives this setting', change: derived[1] });
    if (!/^[a-z][a-z0-9_]*$/.test(name) || (isKnownVersion && !KNOWN_SETTINGS.includes(name))) {
      // Cassandra 4.1 moved the units from the names to the values
      const nameWithoutUnit = name
        .toLowerCase()
        .replace(/(_in)?_(ms|kb|mb|bytes|seconds|minutes|mb_per_sec|megabits_per_sec)$/, '');
      const { word, distance } = nearestWord(nameWithoutUnit, KNOWN_SETTINGS);
      const unit =
        nameWithoutUnit === name.toLowerCase() ? '' : ", with a unit in its value, such as '500ms' or '64MiB'";
      refuse({
        ...complaint,
        problem: 'Cassandra 5.0 has no setting of this name',
        change: distance <= 3 ? `write '${word}'${unit}` : 'remove it',
      });
    }
    if (hasSecret(name, value)) refuseSecret(path, complaint.what);
    if (value === undefined || value === '' || typeof value === 'function') {
      refuse({
        ...complaint,
        got: formatValue(value),
        expected: 'a text, a number, a boolean, a list or a map',
        change: 'remove it',
      });
    }
  }
}

/** Formats a value as JSON, which is valid YAML. Simple texts get no quotes. */
function formatYamlValue(value: unknown): string {
  return typeof value === 'string' && /^\w[\w ./-]*$/.test(value) ? value : JSON.stringify(value);
}

/** Returns cassandra.yaml without the addresses and seeds, which each member adds when it starts. */
export function configurationFile({ name }: PlanRequest, settings: Record<string, string>): FilePlan {
  const tls = (...lines: string[]) =>
    [
      '',
      ...lines,
      'optional: false',
      'ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}',
      `keystore: ${RUN_PATH}/keystore.pem`,
      `truststore: ${TLS_PATH}/ca.crt`,
    ].join('\n  ');
  const merged = {
    cluster_name: JSON.stringify(name),
    partitioner: 'org.apache.cassandra.dht.Murmur3Partitioner',
    endpoint_snitch: 'GossipingPropertyFileSnitch',
    rpc_address: '0.0.0.0',
    authenticator: 'PasswordAuthenticator',
    authorizer: 'CassandraAuthorizer',
    server_encryption_options: tls('internode_encryption: all', 'require_client_auth: true'),
    client_encryption_options: tls('enabled: true'),
    simplestrategy_enabled: 'false',
    ...settings,
  };
  return {
    name: 'cassandra.yaml',
    content: Object.entries(merged)
      .map(([key, value]) => `${key}:${value.startsWith('\n') ? '' : ' '}${value}\n`)
      .join(''),
  };
}
