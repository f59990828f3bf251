import { refuse } from '../core/guarantees/message';
import { shown } from '../core/props/values';

/** A SparkApplication as a kind of work in a queue. */
export const SPARK_WORK = 'sparkoperator.k8s.io/sparkapplication';

/** The scheduler name for pods that Volcano places. */
export const VOLCANO_SCHEDULER = 'volcano';

/** @throws if the name is not valid */
export function checkedQueue(path: string, name: string): string {
  if (typeof name === 'string' && /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(name) && name.length <= 63) return name;
  return refuse({
    path,
    what: 'name',
    got: shown(name),
    expected: 'at most 63 lower-case letters, digits, hyphens and dots',
    change: "write 'research'",
  });
}
