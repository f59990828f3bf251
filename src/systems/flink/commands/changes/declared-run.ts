import { DeclaredSystem } from '../../../../core/changes/system-change';
import { at, Fields, asMaps } from '../../../../core/manifests/value';
import {
  KafkaSource,
  readKafkaSources,
  readStateStore,
  StateStore,
} from '../../../../workloads/stream/changes/stream-state';
import { compareReleases } from '../../../../workloads/stream/release-number';
import {
  emptySavepointPath,
  FACTS_FILE,
  GUARD,
  IGNORE_UNCLAIMED_VARIABLE,
  LEADER,
  RELEASE_VARIABLE,
  RESTORE_VARIABLE,
  savepointRecordName,
  SQL_DRIVER,
  WORKER,
} from '../../identity';
import { IGNORE_UNCLAIMED_KEY } from '../../run';
import { claimsRestoredState } from '../../settings';
import { DEDUPLICATION_KEY } from '../../sql/captures';

/**
 * A run of a stream processor, as its manifests describe it: the Job of its JobManagers, or the operator's object.
 * Deployed manifests may have a named run: a Job with state and without a release, which `restoreFrom` names.
 */
export interface DeclaredRun {
  readonly processor: DeclaredSystem;
  /** The name in `restoreFrom`. */
  readonly name?: string;
  readonly release?: string;
  /** The `restoreFrom` of a release, as it is written in a program. */
  readonly restoreCode?: string;
  /** The release in `Savepoint.startOfRelease`. */
  readonly startOfRelease?: string;
  /** The path of the savepoint from which it starts, if the declaration contains it. */
  readonly restorePath?: string;
  /** The name of that savepoint, if the declaration contains no path. */
  readonly restoreSavepoint?: string;
  /** Whether it is declared with `Savepoint.none`. */
  readonly startsEmpty: boolean;
  /** Whether the operator replaces the state of a running job with the one in `restorePath`. */
  readonly redeploys?: boolean;
  readonly suspended: boolean;
  /** The version of Flink. Manifests of 622ad5b may show only its first part. */
  readonly version?: string;
  readonly sources: KafkaSource[];
  /** Whether it writes in transactions that have a timeout. */
  readonly transactions: boolean;
  /** The name of the savepoint in the prop `upgrade`, with which the run is stopped. */
  readonly stopSavepoint?: string;
  readonly keepsState: boolean;
  readonly byOperator: boolean;
  /** Whether it has a store in `writes`. Deployed manifests may not show that. */
  readonly writesFiles: boolean;
  readonly parallelism?: string;
  readonly maxParallelism?: string;
  /** The settings that decide which operators the job has, or their IDs. */
  readonly planSettings: Record<string, string>;
  readonly stateBackend?: string;
  /** Whether its checkpoints contain records in flight, which only the same job graph can restore. */
  readonly hasUnalignedCheckpoints?: boolean;
  /** Whether it skips the state of operators that its program lacks. */
  readonly ignoresUnclaimedState: boolean;
  readonly image?: string;
  /** Its folder is empty if it keeps no state. */
  readonly store: StateStore;
  /** Whether Flink deletes the checkpoint or savepoint that it starts from. */
  readonly claimsRestoredState: boolean;
  /** The program, without its arguments and its image. */
  readonly program: string;
  /** The statements of a program in SQL, which define its operators. */
  readonly sqlScript?: string;
}

export function readDeclaredRun(processor: DeclaredSystem): DeclaredRun | undefined {
  const { name, workloads, files, resources } = processor;
  const leader = workloads.find(({ component }) => component === LEADER);
  if (!leader) return resources.FlinkDeployment && readOperatorRun(processor, resources.FlinkDeployment);
  const run = leader.name.slice(`${name}-${LEADER}-`.length);
  const { 'config.yaml': yaml, 'flink-conf.yaml': lines } = files[leader.name] ?? {};
  const settings = parseSettings(yaml ?? lines ?? '');
  const readSetting = (key: string): string | undefined => settings[key];
  const recordPrefix = savepointRecordName(name, '');
  const mountedRecord = leader.configMaps.find((configMap) => configMap.startsWith(recordPrefix));
  const worker = workloads.find(({ component }) => component === WORKER);
  const restorePath = leader.environment.SAVEPOINT;
  const pluginVersion = /-(\d+\.\d+\.\d+)\.jar/.exec(leader.environment.ENABLE_BUILT_IN_PLUGINS ?? '')?.[1];
  return {
    processor,
    ...readFacts(processor, pluginVersion ?? (lines === undefined ? '2' : '1.20')),
    ...(run !== '' && { name: run }),
    restorePath,
    restoreSavepoint: mountedRecord?.slice(recordPrefix.length),
    startsEmpty: run !== '' && restorePath === undefined && mountedRecord === undefined,
    suspended: leader.suspended === true,
    stopSavepoint: workloads
      .map(({ environment }) => environment.RECORD)
      .find((value) => value !== undefined)
      ?.slice(recordPrefix.length),
    keepsState: leader.environment.HIGHLY_AVAILABLE === 'true',
    byOperator: false,
    parallelism: readSetting('parallelism.default'),
    planSettings: readPlanSettings(settings),
    maxParallelism: readSetting('pipeline.max-parallelism'),
    stateBackend: readSetting('state.backend.type'),
    hasUnalignedCheckpoints: readSetting('execution.checkpointing.unaligned.enabled') === 'true',
    ignoresUnclaimedState:
      leader.environment[IGNORE_UNCLAIMED_VARIABLE] === 'true' ||
      leader.command.some((word) => word.endsWith('/ignore-unclaimed.sh')),
    image: worker?.environment.IMAGE,
    store: readStore(JSON.parse(leader.template), readSetting),
    claimsRestoredState: claimsRestoredState(readSetting),
    program: leader.command.slice(2, leader.command.indexOf('--')).join(' '),
    sqlScript: leader.command.includes(SQL_DRIVER) ? leader.command[leader.command.length - 1] : undefined,
    ...(leader.environment[RELEASE_VARIABLE] !== undefined &&
      readReleaseVariables(leader.environment, worker?.environment)),
  };
}

/** Reads the lines that `configFile()` writes. */
function parseSettings(file: string): Record<string, string> {
  return Object.fromEntries([...file.matchAll(/^(\S+): "?(.*?)"?$/gm)].map(([, key, value]) => [key, value]));
}

/** Reads the variables of scripts/start-release.sh. */
function readReleaseVariables(
  leaderVariables: Record<string, string>,
  workerVariables: Record<string, string> = {},
): Partial<DeclaredRun> {
  const startsEmpty = workerVariables.RESTORE_PATH?.endsWith(emptySavepointPath('')) === true;
  return {
    release: leaderVariables[RELEASE_VARIABLE],
    restoreCode: leaderVariables[RESTORE_VARIABLE],
    name: workerVariables.RESTORE_NAME,
    restorePath: startsEmpty ? undefined : workerVariables.RESTORE_PATH,
    restoreSavepoint: workerVariables.RESTORE_RUN,
    startOfRelease: workerVariables.RESTORE_RELEASE,
    startsEmpty,
  };
}

function readOperatorRun(processor: DeclaredSystem, spec: Fields): DeclaredRun {
  const maxParallelism = at(spec, 'flinkConfiguration', 'pipeline.max-parallelism');
  const path = at(spec, 'job', 'initialSavepointPath');
  const redeploys = at(spec, 'job', 'savepointRedeployNonce') !== undefined;
  const template = at(spec, 'jobManager', 'podTemplate');
  const readSetting = (key: string) => at(spec, 'flinkConfiguration', key)?.toString();
  const store = readStore(template, readSetting);
  const startsEmpty = path === emptySavepointPath(store.folder);
  const guard = asMaps(at(template, 'spec', 'initContainers')).find(({ name }) => name === GUARD);
  return {
    processor,
    ...readFacts(processor, String(spec.flinkVersion).replace(/^v(\d+)_/, '$1.')),
    // the last argument of the guard
    name: redeploys ? at(guard, 'command')?.slice(-1)[0] : undefined,
    restorePath: startsEmpty ? undefined : path,
    store,
    claimsRestoredState: claimsRestoredState(readSetting),
    startsEmpty,
    redeploys,
    suspended: at(spec, 'job', 'state') === 'suspended',
    keepsState: at(spec, 'job', 'upgradeMode') !== 'stateless',
    byOperator: true,
    ignoresUnclaimedState: String(at(spec, 'flinkConfiguration', IGNORE_UNCLAIMED_KEY)) === 'true',
    image: spec.image,
    ...(maxParallelism !== undefined && { maxParallelism: String(maxParallelism) }),
    parallelism: at(spec, 'job', 'parallelism')?.toString(),
    planSettings: readPlanSettings(at(spec, 'flinkConfiguration') ?? {}),
    program: '',
    sqlScript: at(spec, 'job', 'entryClass') === SQL_DRIVER ? at(spec, 'job', 'args')?.slice(-1)[0] : undefined,
  };
}

function readStore(template: unknown, readSetting: (key: string) => string | undefined): StateStore {
  const folder = readSetting('high-availability.storageDir')?.replace(/\/ha$/, '') ?? '';
  return readStateStore(folder, template, (name) => readSetting(`s3.${name}`) ?? readSetting(`fs.s3a.${name}`));
}

/**
 * Reads the Flink version, the source topics and the kinds of sinks from the file `facts`. Manifests of 622ad5b
 * lack that file.
 */
function readFacts(
  processor: DeclaredSystem,
  fallbackVersion: string,
): Pick<DeclaredRun, 'sources' | 'transactions' | 'version' | 'writesFiles'> {
  const facts = Object.values(processor.files).find((each) => each[FACTS_FILE] !== undefined)?.[FACTS_FILE];
  if (facts === undefined) {
    return { version: fallbackVersion, sources: readKafkaSources(processor), transactions: false, writesFiles: false };
  }
  const sourceNames = [...facts.matchAll(/^reads: (.+)$/gm)].map(([, name]) => name);
  return {
    version: /^version: (.+)$/m.exec(facts)?.[1],
    sources: readKafkaSources(processor, sourceNames),
    transactions: facts.includes('transactions: true'),
    writesFiles: facts.includes('files: true'),
  };
}

/** Formats `restoreFrom` as it is written in a program. */
export function formatRestoreFrom({ name, restorePath, restoreSavepoint, redeploys }: DeclaredRun): string {
  if (restorePath !== undefined) {
    return `restoreFrom: Savepoint.at('${restorePath}', '${name}'${redeploys ? ', { redeploy: true }' : ''})`;
  }
  if (restoreSavepoint === undefined) return `restoreFrom: Savepoint.none('${name}')`;
  return `restoreFrom: Savepoint.named('${restoreSavepoint}'${restoreSavepoint === name ? '' : `, '${name}'`})`;
}

/** Whether the name `after` comes before `before`, as `r7` does before `r8`. Hashes of commits have no order. */
export function isEarlierName(before = '', after = ''): boolean {
  const [was, is] = [before, after].map(parseVersionedName);
  return was !== undefined && was.stem === is?.stem && compareReleases(is.version, was.version) < 0;
}

/** Splits `r8` into `r` and `8`, and `v1-4-2` into `v` and `1.4.2`. */
function parseVersionedName(name: string): { stem: string; version: string } | undefined {
  const [, stem, numbers] = /^(.*?)(\d+(?:-\d+)*)$/.exec(name) ?? [];
  return numbers === undefined ? undefined : { stem, version: numbers.replace(/-/g, '.') };
}

/**
 * Flink finds the state of an operator without a uid by its place in the job's graph, and in a chain of operators. So
 * a setting that adds, removes or chains operators makes the state unreadable:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/dev/table/config/
 */
const PLAN_SETTINGS = /^(table\.|pipeline\.(operator-chaining|auto-generate-uids))/;

/** Settings of the planner that only change the parameters of operators, or what a client shows. */
const PARAMETERS = [
  'table.display.max-column-width',
  'table.exec.async-lookup.buffer-capacity',
  'table.exec.async-lookup.timeout',
  'table.exec.mini-batch.allow-latency',
  'table.exec.mini-batch.size',
  'table.exec.rank.topn-cache-size',
  'table.exec.source.idle-timeout',
  'table.exec.state.ttl',
  'table.generated-code.max-length',
];

/** Returns the settings that can change the operators of a job, or their IDs. */
function readPlanSettings(settings: Record<string, unknown>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(settings)
      .filter(([key]) => PLAN_SETTINGS.test(key) && !PARAMETERS.includes(key))
      .map(([key, value]) => [key, String(value)])
      // That is Flink's default, with which a job keeps the plan that it has without the setting.
      .filter(([key, value]) => key !== DEDUPLICATION_KEY || value.toLowerCase() !== 'false'),
  );
}
