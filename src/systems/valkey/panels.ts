import { findPvcSelector, onlineReplicas, primarySeries, usedMemoryRatio } from './alerts';
import { exporterSeries } from './exporter';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../core/metrics/panels';
import { DashboardPlan, WorkloadPlan } from '../../core/plan';
import { backupPanels, freeVolumePanel } from '../../workloads/cluster/panels';

/** Returns the dashboard of a cluster: first its state, then its load, then its free capacity. */
export function dashboard(plan: WorkloadPlan): DashboardPlan {
  const {
    name,
    namespaceName,
    components: [{ replicas }],
  } = plan;
  const series = (metric: string, ...matchers: string[]) => exporterSeries(plan, `redis_${metric}`, ...matchers);
  const rateOnPrimary = (counter: string, ...matchers: string[]) =>
    `rate(${series(counter, ...matchers)}[5m]) and on (pod) ${primarySeries(plan)}`;
  const rates = (counters: Record<string, string>) =>
    Object.entries(counters).map(([legend, counter]) => ({ expression: `sum(${rateOnPrimary(counter)})`, legend }));
  const byCommand = (counter: string) => `sum by (cmd) (${rateOnPrimary(counter)})`;
  const unapplied = `max by (pod) (${series('master_repl_offset')}) - on (pod) group_right ${series('connected_slave_offset_bytes')}`;
  const claims = findPvcSelector(plan);
  return {
    title: `Valkey ${namespaceName}/${name}`,
    panels: [
      statPanel('Primaries', 'Exactly one.', `count(${primarySeries(plan)}) or vector(0)`, { goodFrom: 1, badFrom: 2 }),
      statPanel('Replicas', `The replicas that follow the primary, of ${replicas - 1}.`, onlineReplicas(plan), {
        goodFrom: replicas - 1,
      }),
      statPanel(
        'Keys',
        'The keys of the primary, in all databases.',
        `sum(${series('db_keys')} and on (pod) ${primarySeries(plan)}) or vector(0)`,
        {},
      ),
      ...backupPanels(plan),

      timeSeriesPanel('Commands', 'Commands per second on the primary, with those of health checks.', 'ops', [
        queryPerLabel(byCommand('commands_total'), 'cmd'),
      ]),
      timeSeriesPanel('Time of a command', 'The average on the primary. No other command runs meanwhile.', 's', [
        queryPerLabel(`${byCommand('commands_duration_seconds_total')} / (${byCommand('commands_total')} > 0)`, 'cmd'),
      ]),
      timeSeriesPanel(
        'Hits and misses',
        'Reads per second that found their key, and that did not.',
        'ops',
        rates({ hits: 'keyspace_hits_total', misses: 'keyspace_misses_total' }),
      ),
      timeSeriesPanel(
        'Removed keys',
        'Keys per second that expired, and that were evicted to free memory.',
        'ops',
        rates({ expired: 'expired_keys_total', evicted: 'evicted_keys_total' }),
      ),
      timeSeriesPanel('Errors', 'Errors per second that the primary returned.', 'ops', [
        queryPerLabel(`sum by (err) (${rateOnPrimary('errors_total')})`, 'err'),
      ]),
      ...(replicas > 1
        ? [
            timeSeriesPanel('Replication lag', 'The bytes that each replica has not confirmed.', 'bytes', [
              queryPerLabel(unapplied, 'slave_ip'),
            ]),
          ]
        : []),

      timeSeriesPanel('Memory', 'The share of maxmemory. A cache evicts keys when it is full.', 'percentunit', [
        queryPerLabel(usedMemoryRatio(plan)),
      ]),
      timeSeriesPanel('Connections', 'The connected clients of each server.', 'short', [
        queryPerLabel(series('connected_clients')),
      ]),
      ...(claims ? [freeVolumePanel(claims)] : []),
    ],
  };
}
