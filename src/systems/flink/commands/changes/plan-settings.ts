import { DEDUPLICATION_KEY } from '../../sql/captures';

/*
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
export function readPlanSettings(settings: Record<string, unknown>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(settings)
      .filter(([key]) => PLAN_SETTINGS.test(key) && !PARAMETERS.includes(key))
      .map(([key, value]) => [key, String(value)])
      // That is Flink's default, with which a job keeps the plan that it has without the setting.
      .filter(([key, value]) => key !== DEDUPLICATION_KEY || value.toLowerCase() !== 'false'),
  );
}
