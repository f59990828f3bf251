import { FlinkOptions } from './flink-options';
import { FACTS_FILE, haClusterId, deriveJobId, leaderName, emptySavepointPath, findStartRecordName } from './identity';
import { FlinkStateStore } from './state';
import { refuse } from '../../core/guarantees/message';
import { FilePlan, FlowDirection, ApiPermission, ProgramPlan } from '../../core/plan';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * The parts of the plan with which a run finds the state that it starts from.
 */

/** The scripts that start-release.sh runs. */
export const RUN_SCRIPTS = [
  'record.sh',
  'releases.sh',
  'results.sh',
  'retry-start.sh',
  'runs.sh',
  'same-image.sh',
  'start-worker.sh',
  'store.sh',
  'wait-for-state.sh',
  'worker.sh',
];

export const IGNORE_UNCLAIMED_KEY = 'execution.state-recovery.ignore-unclaimed-state';

/** Returns the arguments of the workers' scripts: worker.sh. */
export function workerArguments(request: StreamRequest, state: FlinkStateStore): string[] {
  const record = findStartRecordName(request);
  if (record === undefined) return [];
  const id = haClusterId(request);
  return [state.rootUri, id, deriveJobId(id), request.name, leaderName(request), record];
}

/**
 * Returns the permissions of workers. They list and watch ConfigMaps to find the active leader. Those of a release also
 * create the ConfigMap with its start, compare their image with that of the leaders' pods, and delete the Jobs of
 * earlier releases, whose names are unknown. So without pruning, those Jobs stay, idle, until a worker starts.
 */
export function workerPermissions({ release }: StreamRequest): ApiPermission[] {
  const configMaps = { apiGroup: '', resource: 'configmaps' };
  if (release === undefined) return [{ ...configMaps, verbs: ['list', 'watch'] }];
  return [
    { ...configMaps, verbs: ['create', 'list', 'watch'] },
    { apiGroup: '', resource: 'pods', verbs: ['list'] },
    { apiGroup: 'batch', resource: 'jobs', verbs: ['delete', 'list'] },
  ];
}

/**
 * Returns the savepoint from which an operator starts the program. The operator can only replace state with a path, so
 * `Savepoint.none` becomes the path of an empty savepoint.
 */
export function initialStateFields(
  { restoreFrom }: StreamRequest,
  state?: FlinkStateStore,
): Pick<ProgramPlan, 'beginsWith' | 'replacesState'> {
  if (restoreFrom?.empty && state) return { beginsWith: emptySavepointPath(state.rootUri), replacesState: true };
  if (restoreFrom?.path === undefined) return {};
  return { beginsWith: restoreFrom.path, ...(restoreFrom.redeploy && { replacesState: true }) };
}

/** Returns the file from which `check` reads the version, the source topics, and the kinds of sinks. */
export function factsFile({ flows, servers = [], stores = [] }: StreamRequest, { version }: FlinkOptions): FilePlan {
  const topics = flows.filter(
    ({ direction, name }) =>
      direction === FlowDirection.IN && servers.some((server) => name.startsWith(`${server.name}/`)),
  );
  const lines = [
    `version: ${version.version}`,
    ...topics.map(({ name }) => `reads: ${name}`).sort(),
    // Files are also committed with a checkpoint, but they have no timeout.
    ...(flows.some(({ transactionSeconds }) => transactionSeconds !== undefined) ? ['transactions: true'] : []),
    ...(stores.some(({ written }) => written) ? ['files: true'] : []),
  ];
  return { name: FACTS_FILE, content: lines.map((line) => `${line}\n`).join(''), rolls: false };
}

/**
 * Returns the setting with which an operator's job skips the state of removed operators. Built-in objects need a
 * variable of start-leader.sh.
 */
export function unclaimedStateSettings(
  { path, state }: StreamRequest,
  { ignoreUnclaimedState, config = {} }: FlinkOptions,
): Record<string, string> {
  if (ignoreUnclaimedState && !state) {
    refuse({
      path,
      what: 'ignoreUnclaimedState',
      problem: 'a processor without state restores nothing',
      change: 'remove ignoreUnclaimedState',
    });
  }
  if (config[IGNORE_UNCLAIMED_KEY] !== undefined) {
    refuse({
      path,
      what: `config['${IGNORE_UNCLAIMED_KEY}']`,
      problem: 'the library derives this setting from ignoreUnclaimedState',
      change: 'remove it. To drop the state of removed operators, write ignoreUnclaimedState: true',
    });
  }
  return ignoreUnclaimedState ? { [IGNORE_UNCLAIMED_KEY]: 'true' } : {};
}
