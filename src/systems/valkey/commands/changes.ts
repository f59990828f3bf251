import { FindHoldConflicts, HeldServer, HoldConflict } from '../../../core/changes/held-server';
import { Effect } from '../../../core/changes/known-kind';
import { CompareSystems, DeclaredSystem, findSameSystem, SystemChange } from '../../../core/changes/system-change';
import { UpgradeValidator } from '../../../core/changes/transition';
import { majorOf } from '../../../core/props/version';
import { rcloneBackupChanges, rcloneRestoreChanges } from '../../../workloads/cluster/backup-changes';
import { DEFAULT_MAX_CLIENTS } from '../connection-limit';
import { BACKUP_USER, FILE_BACKUP_USER, SERVER, USERS_FILE } from '../identity';
import { LISTING_COMMANDS } from '../listing-commands';
import { PUBLISH_EXCEPT_TO_SENTINELS } from '../sentinel-channel';
import { passwordVolumeName } from '../server';

/** A cluster as its manifests describe it. */
interface DeclaredCluster {
  readonly replicas: number;
  readonly podTemplate: string;
  readonly isHeld: boolean;
  readonly version?: string;
  readonly settings: Map<string, string>;
  /** The ACL rules of each user, separated by spaces. */
  readonly rulesByUser: Map<string, string>;
}

type ClusterChange = Omit<SystemChange, 'name' | 'namespace' | 'kind'>;

/** The effects of a changed declaration on the keys and the clients. */
export const valkeyChanges: CompareSystems = (previous, next) => [
  ...clusterChanges(previous, next),
  ...renamedCacheChanges(previous, next),
];

const clusterChanges: CompareSystems = (previous, next) =>
  next.flatMap((system) => {
    const previousSystem = findSameSystem(system, previous);
    const [before, after] = [previousSystem, system].map(readCluster);
    if (!previousSystem || !before || !after) return [];
    const recovery = [
      ...rcloneBackupChanges(previousSystem, system),
      ...rcloneRestoreChanges(previousSystem, system, SERVER),
      ...initializeAgainChanges(previousSystem, system),
    ];
    const { name, namespace } = system;
    const place = namespace === undefined ? {} : { namespace };
    return [
      ...[
        ...restartChanges(before, after),
        ...majorUpgradeChanges(before, after),
        ...memoryChanges(before, after),
        ...connectionChanges(before, after),
        ...recovery,
      ].map((change) => ({
        ...place,
        kind: 'ValkeyCluster',
        name,
        ...change,
      })),
      ...[...before.rulesByUser]
        .filter(([user]) => user !== BACKUP_USER && user !== FILE_BACKUP_USER)
        .flatMap(([user, rules]) =>
          lostAclChanges(rules, after.rulesByUser.get(user)).map((change) => ({
            ...place,
            kind: 'ValkeyUser',
            name: `${name}/${user}`,
            ...change,
          })),
        ),
    ];
  });

/**
 * Reports a cache that is removed while another cluster is added, as in a rename. A renamed cluster with volumes is
 * reported with its StatefulSet.
 */
const renamedCacheChanges: CompareSystems = (previous, next) => {
  const added = next.find((system) => !findSameSystem(system, previous));
  if (!added) return [];
  const remedy = `${added.name} seems to be its new name, and starts without its keys: keep the old name and namespace, or let this rule through`;
  return previous
    .filter((system) => !findSameSystem(system, next) && readCluster(system)?.settings.get('appendonly') === 'no')
    .map(({ name, namespace }) => ({
      namespace,
      kind: 'ValkeyCluster',
      name,
      path: ['keys'],
      was: 'present',
      effect: Effect.STATE_LOST,
      remedy,
    }));
};

function readCluster(system?: DeclaredSystem): DeclaredCluster | undefined {
  const server = system?.workloads.find(({ component }) => component === SERVER);
  if (!system || !server) return undefined;
  const files = system.files[server.name] ?? {};
  const byFirstWord = (text = '') =>
    new Map([...text.matchAll(/^(\S+) (.*)$/gm)].map(([, first, rest]) => [first, rest]));
  return {
    replicas: Number(server.environment.REPLICAS),
    podTemplate: server.template,
    isHeld: server.held === true,
    version: server.version,
    settings: byFirstWord(files['valkey.conf']),
    // the selector follows from `&*`, and its patterns are no grants
    rulesByUser: byFirstWord(files[USERS_FILE]?.replaceAll(` ${PUBLISH_EXCEPT_TO_SENTINELS}`, '')),
  };
}

function restartChanges(before: DeclaredCluster, after: DeclaredCluster): ClusterChange[] {
  // the manifests don't show whether a held pod has a former template
  const restarts = !after.isHeld && (before.isHeld || before.podTemplate !== after.podTemplate);
  if (after.replicas === 1 && restarts && before.settings.get('appendonly') === 'no') {
    const remedy =
      'the only server restarts and has no volume, so the cache is empty afterwards: let this rule through, or apply replicas: 3 in an earlier change';
    return [{ path: ['keys'], was: 'present', effect: Effect.STATE_LOST, remedy }];
  }
  if (!(after.replicas < before.replicas)) return [];
  const scaleIn = { path: ['replicas'], was: before.replicas, is: after.replicas };
  if (after.replicas === 1) {
    return [
      {
        ...scaleIn,
        effect: Effect.MEMBERS_REMOVED,
        remedy:
          'only the data of the first pod remains: delete the pod of the primary until the first pod is the primary, and wait each time until all are Ready; then let this rule through',
      },
    ];
  }
  const remedy = 'a remaining pod restarts while the others are removed, and writes are refused until it is Ready';
  return [{ ...scaleIn, effect: Effect.RESTARTED, remedy }];
}

function majorUpgradeChanges(
  { version: before }: DeclaredCluster,
  { version: after }: DeclaredCluster,
): ClusterChange[] {
  if (before === undefined || after === undefined || majorOf(after) <= majorOf(before)) return [];
  const remedy =
    `a revert of this change does not work, because Valkey ${majorOf(before)} can't read the files of version ${majorOf(after)}. ` +
    'Make a backup first, and use no new commands until all pods have restarted: docs/valkey/README.md#upgrade-to-valkey-9';
  return [{ path: ['version'], was: before, is: after, effect: Effect.CONTENTS_CHANGED, remedy }];
}

function memoryChanges({ settings: before }: DeclaredCluster, { settings: after }: DeclaredCluster): ClusterChange[] {
  const settingChange = (key: string, effect: Effect, remedy: string) => ({
    path: [key],
    was: before.get(key),
    is: after.get(key),
    effect,
    remedy,
  });
  const [evicted, evicts] = [before, after].map((settings) => settings.get('maxmemory-policy') !== 'noeviction');
  const [previousMebibytes, nextMebibytes] = [before, after].map((settings) =>
    parseInt(settings.get('maxmemory') ?? '', 10),
  );
  const advice = `check that used_memory in INFO is below ${nextMebibytes} MiB`;
  return [
    ...(evicts && !evicted
      ? [
          settingChange(
            'maxmemory-policy',
            Effect.RETENTION_SHORTENED,
            'the servers delete keys when their memory is full, where they refused writes before',
          ),
        ]
      : []),
    ...(nextMebibytes < previousMebibytes
      ? [
          evicts
            ? settingChange(
                'maxmemory',
                Effect.CONTENTS_CHANGED,
                `keys are evicted until the data fits, and a server that can't load all data is killed: ${advice}`,
              )
            : settingChange(
                'maxmemory',
                Effect.CLIENTS_BROKEN,
                `writes fail if the data does not fit: ${advice}, then let this rule through`,
              ),
        ]
      : []),
  ];
}

function connectionChanges(before: DeclaredCluster, after: DeclaredCluster): ClusterChange[] {
  const [was, is] = [before, after].map(({ settings }) => Number(settings.get('maxclients') ?? DEFAULT_MAX_CLIENTS));
  if (!(is < was)) return [];
  const remedy = `further connections are refused: check that connected_clients in INFO stays well below ${is}, then let this rule through`;
  return [{ path: ['maxclients'], was, is, effect: Effect.CLIENTS_BROKEN, remedy }];
}

function initializeAgainChanges(previous: DeclaredSystem, next: DeclaredSystem): ClusterChange[] {
  const [before, after] = [previous, next].map(({ workloads }) =>
    workloads.map(({ environment }) => environment.INITIALIZE_AGAIN).find(Boolean),
  );
  if (after === undefined || after === before) return [];
  const server = next.workloads.find(({ component }) => component === SERVER);
  const start = server?.environment.BACKUPS === undefined ? 'without data' : 'from the backup';
  return [
    {
      path: ['initializeAgain'],
      is: after,
      effect: Effect.CONTENTS_CHANGED,
      remedy: `if all volumes are empty, the primary starts ${start}, although the cluster had data`,
    },
  ];
}

function lostAclChanges(before: string, after?: string): ClusterChange[] {
  if (after === undefined) {
    return [
      {
        path: [],
        effect: Effect.CONTENTS_CHANGED,
        remedy:
          'the servers remove the user and close its connections within two minutes. A later user of this name gets the same password, unless it has a new passwordSecret',
      },
    ];
  }
  const kept = after.split(' ');
  const isStillGranted = (rule: string) =>
    [rule, rule.replace(/^%R/, '')]
      .flatMap((each) => [each, each.replace(/([~&]).*/, '$1*')])
      .some((each) => kept.includes(each));
  const granted = before.split(' ');
  const refuses = (rules: string[], command: string) => rules.includes(`-${command}`) && !rules.includes(`+${command}`);
  const lostCommands = LISTING_COMMANDS.filter((command) => refuses(kept, command) && !refuses(granted, command));
  const lost = [
    ...new Set([
      ...granted.filter((rule) => !rule.startsWith('-') && !isStillGranted(rule)),
      ...lostCommands.map((command) => `+${command}`),
    ]),
  ];
  const allowAgain = lostCommands.length > 0 ? 'call allowCommand() for each needed command, or ' : '';
  return lost.length === 0
    ? []
    : [
        {
          path: ['rules'],
          was: before,
          is: after,
          effect: Effect.CLIENTS_BROKEN,
          remedy: `clients that still need ${lost.join(' ')} get NOPERM within two minutes: ${allowAgain}update them first, then let this rule through`,
        },
      ];
}

/**
 * Reports a downgrade to an older major version. A replica copies the primary as a snapshot, and a new major version
 * may write snapshots that older ones can't read.
 */
export const valkeyTransition: UpgradeValidator = (from, to) =>
  majorOf(to.version) < majorOf(from.version)
    ? [
        {
          got: `version ${from.version} -> ${to.version}`,
          expected: `Valkey ${majorOf(from.version)} or later, because older servers may not read its snapshots, from the volume or from the primary`,
          change: `keep the version, or restore a backup from before the upgrade into a new cluster. If Valkey ${majorOf(from.version)} never started, let this rule through`,
          impossible: true,
        },
      ]
    : [];

export const valkeyHoldConflicts: FindHoldConflicts = (before, after) => [
  ...removedPasswordConflicts(before, after),
  ...memoryConflicts(before, after),
];

/** Reports the users that stay, but lose their `passwordSecret`. A removed user is revoked without a restart. */
function removedPasswordConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const users = after.files[USERS_FILE]?.match(/^\S+/gm) ?? [];
  return users
    .map(passwordVolumeName)
    .filter((volume) => before.secrets[volume] !== undefined && after.secrets[volume] === undefined)
    .map((volume) => ({
      path: ['authentication', volume],
      was: before.secrets[volume],
      harm: 'the running servers keep the password of that Secret',
    }));
}

/** A container reads valkey.conf at each start, but its limit belongs to the pod. */
function memoryConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const [was, is] = [before, after].map(({ files }) => /^maxmemory (.*)$/m.exec(files['valkey.conf'] ?? '')?.[1]);
  const grows = parseInt(is ?? '', 10) > parseInt(was ?? '', 10);
  if (!grows || before.memoryLimit === after.memoryLimit) return [];
  const harm = 'a container that restarts gets the new value within the former memory limit, and can be killed for it';
  return [{ path: ['maxmemory'], was, is, harm }];
}
