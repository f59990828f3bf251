import { Arguments } from './arguments';
import { StatusEntry, isPassingState, Status } from './report';
import { formatCount } from '../../core/guarantees/words';
import { formatShortList } from '../../support/model/words';

export interface Conclusion {
  readonly passed: boolean;
  /** Whether waiting can't help. */
  readonly isFinal: boolean;
  readonly text: string;
}

export const STATE_LABELS = {
  'healthy': 'healthy',
  'external': 'external',
  'unknown': 'unknown',
  'at-risk': 'at risk',
  'down': 'down',
};

export function statusConclusion(status: Status, { names, draining, waitSeconds }: Arguments): Conclusion {
  const failed = (text: string, isFinal: boolean = false) => ({ passed: false, isFinal, text });
  const passed = (text: string) => ({ passed: true, isFinal: true, text });
  const unread = status.unread.filter(({ isNeeded }) => isNeeded).map(({ resource }) => resource);
  if (unread.length > 0) return failed(`unknown, because ${formatShortList(unread)} can't be read`);
  const { entries } = status;
  if (draining !== undefined) {
    const blockingSystems = entries
      .filter((entry) => !drainVerdict(entry, draining).isSafe)
      .map((entry) => entryDisplayName(entry, status));
    if (blockingSystems.length > 0) {
      return failed(`do not drain ${draining}, because of ${formatShortList(blockingSystems)}`);
    }
    if (entries.length === 0 && !status.nodes) return failed(`unknown, because nothing shows that ${draining} exists`);
    return passed(`${draining} can be drained${entries.length === 0 ? '; no data system has a member there' : ''}`);
  }
  const missing = names.filter((name) => !entries.some((entry) => entry.name === name));
  const removed = status.leftovers
    .map(({ name }) => name)
    .filter((name) => entries.length === 0 || missing.includes(name));
  if (removed.length > 0) return failed(`found only leftovers of ${formatShortList([...new Set(removed)])}`);
  if (missing.length > 0) return failed(`found nothing with the name ${missing.join(' or ')}`);
  if (entries.length === 0) return failed('found no data system and no workload');
  const unhealthy = entries.filter(({ state }) => !isPassingState(state));
  if (unhealthy.length > 0) {
    const isFinal = unhealthy.some(({ problems }) => problems.some((problem) => problem.isFinal));
    return failed(
      `not healthy: ${formatShortList(unhealthy.map((entry) => entryDisplayName(entry, status)))}`,
      isFinal,
    );
  }
  const running = waitSeconds === undefined || names.length === 0 ? [] : entries.filter(({ isRunning }) => isRunning);
  if (running.length > 0) return failed(`not complete: ${formatShortList(running.map(({ name }) => name))}`);
  const systems = entries.filter(({ type }) => type === 'system').length;
  const others = entries.filter(({ type }) => type === 'work' || type === 'workload').length;
  return passed(`healthy: ${formatCount(systems, 'data system')}, ${formatCount(others, 'other workload')}`);
}

/**
 * Returns whether a system permits the drain of a node. If its members are not known, no drain is safe, because any
 * node may have one.
 */
export function drainVerdict(
  { drains }: StatusEntry,
  node: string,
): { readonly isSafe: boolean; readonly reason: string } {
  return drains?.find((drain) => drain.node === node) ?? { isSafe: false, reason: 'its members are not known' };
}

export function entryDisplayName({ name, namespace }: Pick<StatusEntry, 'name' | 'namespace'>, status: Status): string {
  return status.namespace === undefined ? `${namespace}/${name}` : name;
}
