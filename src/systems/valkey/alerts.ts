import { exporterSeries } from './exporter';
import { PLAIN, SERVER } from './identity';
import { ValkeyEviction } from './valkey-options';
import { Rule } from '../../core/guarantees/rule';
import { Alert, MINUTE, THRESHOLD, volumeFillingAlert } from '../../core/metrics/alerts';
import { AlertSeverity, WorkloadPlan } from '../../core/plan';

/*
 * The alerts that read redis_exporter and the kubelet. docs/runbooks/valkey.md has their runbooks.
 */

const { CRITICAL, WARNING } = AlertSeverity;

/** Selects the servers that are primaries. */
export function primarySeries(plan: WorkloadPlan): string {
  return exporterSeries(plan, 'redis_instance_info', 'role="master"');
}

/** Returns the number of replicas that have copied the primary and follow it. */
export function onlineReplicas(plan: WorkloadPlan): string {
  return `(max(count by (pod) (${exporterSeries(plan, 'redis_connected_slave_offset_bytes', 'slave_state="online"')})) or vector(0))`;
}

/** Returns the share of `maxmemory` that each server uses. */
export function usedMemoryRatio(plan: WorkloadPlan): string {
  return `${exporterSeries(plan, 'redis_memory_used_bytes')} / ${exporterSeries(plan, 'redis_memory_max_bytes')}`;
}

/** Returns the PromQL selector of the servers' PVCs, if they have any. */
export function findPvcSelector({ name, namespaceName, components: [{ volumes }] }: WorkloadPlan): string | undefined {
  if (!volumes?.some(({ persistent }) => persistent)) return undefined;
  return `{namespace="${namespaceName}", persistentvolumeclaim=~"data-${name}-${SERVER}-[0-9]+"}`;
}

/** Returns the alerts that apply to a cluster. */
export function serverAlerts(plan: WorkloadPlan, eviction: ValkeyEviction): Alert[] {
  const claims = findPvcSelector(plan);
  return [
    noPrimaryAlert(plan),
    writesRefusedAlert(plan),
    serverNotAnsweringAlert(plan),
    ...(plan.components[0].replicas > 1
      ? [replicaDisconnectedAlert(plan), replicaMissingAlert(plan), replicaBehindAlert(plan)]
      : []),
    // The memory of a server that evicts keys is meant to be full.
    ...(eviction === ValkeyEviction.NONE ? [memoryFillingAlert(plan)] : []),
    connectionsNearLimitAlert(plan),
    ...(claims ? [volumeFillingAlert('Valkey', claims, 'The server refuses writes when it is full.')] : []),
  ];
}

function noPrimaryAlert(plan: WorkloadPlan): Alert {
  return {
    name: 'ValkeyNoPrimary',
    rule: Rule.AVAILABILITY_SINGLE_POINT.id,
    severity: CRITICAL,
    expression: `absent(${primarySeries(plan)})`,
    forSeconds: 2 * MINUTE,
    summary: 'No server is the primary, or it is not scraped.',
  };
}

function writesRefusedAlert(plan: WorkloadPlan): Alert {
  return {
    name: 'ValkeyWritesRefused',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: CRITICAL,
    expression: `sum by (err) (rate(${exporterSeries(plan, 'redis_errors_total', 'err=~"OOM|NOREPLICAS|MISCONF"')}[2m]) and on (pod) ${primarySeries(plan)}) > 0`,
    // The errors of one failover stay in the range for two minutes.
    forSeconds: 3 * MINUTE,
    summary: 'The primary refuses writes with the error {{ $labels.err }}.',
  };
}

/**
 * Returns the alert for a server or an exporter that does not answer. A server that loads its data answers the
 * exporter. `up` is 0 if the exporter does not answer either.
 */
function serverNotAnsweringAlert(plan: WorkloadPlan): Alert {
  return {
    name: 'ValkeyServerNotAnswering',
    rule: Rule.AVAILABILITY_SINGLE_POINT.id,
    severity: WARNING,
    expression: `min by (pod) (${exporterSeries(plan, 'redis_up')} or ${exporterSeries(plan, 'up')} == 0) == 0`,
    // The liveness probe ends a freeze sooner.
    forSeconds: 3 * MINUTE,
    summary: 'The server or the exporter of {{ $labels.pod }} does not answer.',
  };
}

function replicaDisconnectedAlert(plan: WorkloadPlan): Alert {
  const copying = `${exporterSeries(plan, 'redis_master_sync_in_progress')} == 1`;
  const loading = `${exporterSeries(plan, 'redis_loading_dump_file')} == 1`;
  return {
    name: 'ValkeyReplicaDisconnected',
    rule: Rule.REPLICATION_COPIES.id,
    severity: WARNING,
    expression: `max by (pod) (${exporterSeries(plan, 'redis_master_link_up')}) == 0 unless on (pod) (${copying} or ${loading})`,
    // A replica needs up to a minute to notice a silent primary (`repl-timeout`).
    forSeconds: 3 * MINUTE,
    summary: '{{ $labels.pod }} has no connection to the primary.',
  };
}

function replicaMissingAlert(plan: WorkloadPlan): Alert {
  const declared = plan.components[0].replicas - 1;
  return {
    name: 'ValkeyReplicaMissing',
    rule: Rule.REPLICATION_COPIES.id,
    severity: WARNING,
    expression: `${onlineReplicas(plan)} < ${declared}`,
    forSeconds: 15 * MINUTE,
    summary: `Only {{ $value }} of ${declared} replicas follow the primary.`,
  };
}

/**
 * Returns the alert for a replica that lacks older writes. The lag that the primary reports is only the time
 * since a replica's last answer, however little it has applied. So this compares offsets.
 */
function replicaBehindAlert(plan: WorkloadPlan): Alert {
  const applied = exporterSeries(plan, 'redis_connected_slave_offset_bytes', 'slave_state="online"');
  return {
    name: 'ValkeyReplicaBehind',
    rule: Rule.REPLICATION_COPIES.id,
    severity: WARNING,
    expression: `max by (pod, slave_ip) (${applied}) < on (pod) group_left max by (pod) (${exporterSeries(plan, 'redis_master_repl_offset')} offset ${THRESHOLD}s)`,
    threshold: MINUTE,
    forSeconds: 5 * MINUTE,
    summary: `{{ $labels.slave_ip }} lacks writes that are older than ${THRESHOLD}.`,
  };
}

function memoryFillingAlert(plan: WorkloadPlan): Alert {
  return {
    name: 'ValkeyMemoryFilling',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: WARNING,
    expression: `max(${usedMemoryRatio(plan)}) > ${THRESHOLD}`,
    threshold: 0.9,
    forSeconds: 5 * MINUTE,
    summary: 'The servers use {{ $value | humanizePercentage }} of maxmemory, and refuse writes when it is full.',
  };
}

/**
 * Returns the alert for a server that uses most of the connections that one port allows. The proxies give each of their
 * ports an equal share of `maxclients` (scripts/proxy.sh), and all clients may use the same port.
 */
function connectionsNearLimitAlert(plan: WorkloadPlan): Alert {
  const ports = plan.components[0].replicas > 1 && plan.endpoints.some(({ name }) => name === PLAIN) ? 2 : 1;
  return {
    name: 'ValkeyConnectionsNearLimit',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: WARNING,
    expression: `max by (pod) (${exporterSeries(plan, 'redis_connected_clients')} / ${exporterSeries(plan, 'redis_max_clients')}) > ${THRESHOLD}${ports > 1 ? ` / ${ports}` : ''}`,
    threshold: 0.8,
    forSeconds: 5 * MINUTE,
    summary: '{{ $labels.pod }} uses {{ $value | humanizePercentage }} of maxclients.',
  };
}
