import { Effect } from '../../../../core/changes/known-kind';
import { SystemChange } from '../../../../core/changes/system-change';
import { Property } from '../../roles/properties';
import { losesCommits } from '../../settings/settings-check';

/** The settings that change how fast a query runs, when it is ended, or what is logged, but not its result. */
const KEEPS_RESULTS =
  /^(log_|track_|tcp_|enable_|jit|geqo|max_parallel_|auto_explain\.|pgaudit\.)|_(timeout|mem|cost|buffers|collapse_limit)$|^(application_name|plan_cache_mode|temp_file_limit|effective_cache_size)$/;

type Verdict = Pick<SystemChange, 'effect' | 'remedy'>;

/** Judges the settings and limits of the users and databases for which `isKept` is true. */
export function propertyChanges(
  before: readonly Property[],
  after: readonly Property[],
  isKept: (property: Property) => boolean,
): Omit<SystemChange, 'namespace'>[] {
  const keyOf = ({ kind, subject, name }: Property) => [kind, subject, name].join();
  const [previous, next] = [before, after].map((list) => new Map(list.map((each) => [keyOf(each), each])));
  return [...new Map([...previous, ...next])].flatMap(([key, property]) => {
    const { kind, subject, name } = property;
    const [was, is] = [previous, next].map((values) => values.get(key)?.value);
    if (was === is || kind === 'membership' || !isKept(property)) return [];
    const isLimit = kind.endsWith('limit');
    return {
      kind: kind.startsWith('user') ? 'PostgresUser' : 'PostgresDatabase',
      name: subject,
      path: isLimit ? [name] : ['config', name],
      was,
      is,
      ...(isLimit ? judgeConnectionLimit(Number(was ?? -1), Number(is ?? -1)) : judgeSetting(name, is)),
    };
  });
}

/** Judges a changed limit of connections. -1 is no limit. */
export function judgeConnectionLimit(was: number, is: number): Verdict {
  if (is === -1 || (was !== -1 && is >= was)) {
    return { effect: Effect.CONTENTS_CHANGED, remedy: 'no more connections are refused than before' };
  }
  return {
    effect: Effect.CLIENTS_BROKEN,
    remedy: `new connections are refused while ${is} are open: check the pools of all clients, also during a rollout, then let this rule through`,
  };
}

function judgeSetting(name: string, is: string | undefined): Verdict {
  if (losesCommits(name, is, true)) {
    return {
      effect: Effect.DURABILITY_LOWERED,
      remedy: 'a crash or a failover can lose the last acknowledged commits of new sessions: remove the setting',
    };
  }
  if (KEEPS_RESULTS.test(name) || name === 'synchronous_commit') {
    return { effect: Effect.CONTENTS_CHANGED, remedy: 'it applies to new sessions' };
  }
  return {
    effect: Effect.CLIENTS_BROKEN,
    remedy:
      'the queries of new sessions may fail, or have other results: test the clients with it, then let this rule through',
  };
}

export const EXTENSION_MOVED =
  'queries that name its functions or types need the new schema, or that schema in their search_path: change the clients first, then let this rule through';
