import { claimsOf, onlineReplicas, primaries, usedMemory } from './alerts';
import { exported } from './exporter';
import { each, lines, stat } from '../../core/metrics/panels';
import { DashboardPlan, WorkloadPlan } from '../../core/plan';
import { backupPanels, freeVolumePanel } from '../../workloads/cluster/panels';

/** Returns the dashboard of a cluster: first its state, then its load, then its free capacity. */
export function dashboard(plan: WorkloadPlan): DashboardPlan {
  const {
    name,
    namespaceName,
    components: [{ replicas }],
  } = plan;
  const of = (metric: string, ...more: string[]) => exported(plan, `redis_${metric}`, ...more);
  const ofPrimary = (counter: string, ...more: string[]) =>
    `rate(${of(counter, ...more)}[5m]) and on (pod) ${primaries(plan)}`;
  const rates = (counters: Record<string, string>) =>
    Object.entries(counters).map(([legend, counter]) => ({ expression: `sum(${ofPrimary(counter)})`, legend }));
  const byCommand = (counter: string) => `sum by (cmd) (${ofPrimary(counter)})`;
  const unapplied = `max by (pod) (${of('master_repl_offset')}) - on (pod) group_right ${of('connected_slave_offset_bytes')}`;
  const claims = claimsOf(plan);
  return {
    title: `Valkey ${namespaceName}/${name}`,
    panels: [
      stat('Primaries', 'Exactly one.', `count(${primaries(plan)}) or vector(0)`, { goodFrom: 1, badFrom: 2 }),
      stat('Replicas', `The replicas that follow the primary, of ${replicas - 1}.`, onlineReplicas(plan), {
        goodFrom: replicas - 1,
      }),
      stat(
        'Keys',
        'The keys of the primary, in all databases.',
        `sum(${of('db_keys')} and on (pod) ${primaries(plan)}) or vector(0)`,
        {},
      ),
      ...backupPanels(plan),

      lines('Commands', 'Commands per second on the primary, with those of health checks.', 'ops', [
        each(byCommand('commands_total'), 'cmd'),
      ]),
      lines('Time of a command', 'The average on the primary. No other command runs meanwhile.', 's', [
        each(`${byCommand('commands_duration_seconds_total')} / (${byCommand('commands_total')} > 0)`, 'cmd'),
      ]),
      lines(
        'Hits and misses',
        'Reads per second that found their key, and that did not.',
        'ops',
        rates({ hits: 'keyspace_hits_total', misses: 'keyspace_misses_total' }),
      ),
      lines(
        'Removed keys',
        'Keys per second that expired, and that were evicted to free memory.',
        'ops',
        rates({ expired: 'expired_keys_total', evicted: 'evicted_keys_total' }),
      ),
      lines('Errors', 'Errors per second that the primary returned.', 'ops', [
        each(`sum by (err) (${ofPrimary('errors_total')})`, 'err'),
      ]),
      ...(replicas > 1
        ? [
            lines('Replication lag', 'The bytes that each replica has not confirmed.', 'bytes', [
              each(unapplied, 'slave_ip'),
            ]),
          ]
        : []),

      lines('Memory', 'The share of maxmemory. A cache evicts keys when it is full.', 'percentunit', [
        each(usedMemory(plan)),
      ]),
      lines('Connections', 'The connected clients of each server.', 'short', [each(of('connected_clients'))]),
      ...(claims ? [freeVolumePanel(claims)] : []),
    ],
  };
}
