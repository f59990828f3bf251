import { CAPTURE_PREFIX } from '../../../core/flow/capture';
import { Rule } from '../../../core/guarantees/rule';
import { Alert, manualPageUrl, MINUTE, THRESHOLD, withRunbooks } from '../../../core/metrics/alerts';
import { failedCronJobCondition } from '../../../core/metrics/job-outcomes';
import { AlertPlan, AlertSeverity, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { partName } from '../../../render/builtin/names';
import { CAPTURES } from '../identity';
import { exporterSeries } from '../monitoring/exporter';

const RUNBOOKS = manualPageUrl('runbooks/kafka-connect.md');

/**
 * Returns the alerts on the slots of captures. They read the database, because a connector can report that it runs for
 * half an hour after its slot was lost.
 */
export function captureAlerts(plan: WorkloadPlan, maxSlotWalBytes: number, hasOperator: boolean): AlertPlan[] {
  const {
    name,
    namespaceName,
    components: [{ replicas }],
    monitoring,
  } = plan;
  const captureSlotMatcher = `slot_name=~"${CAPTURE_PREFIX}.+"`;
  const slotSeries = (column: string) =>
    hasOperator
      ? `cnpg_pg_replication_slots_${column}{namespace="${namespaceName}", pod=~"${name}-[0-9]+", ${captureSlotMatcher}}`
      : exporterSeries(plan, `pg_replication_slots_${column}`, captureSlotMatcher);
  const limit = `${Math.floor(maxSlotWalBytes / MIB)} MiB`;
  const alerts: Alert[] = [
    {
      name: 'PostgresCaptureStopped',
      rule: Rule.AVAILABILITY_PAUSE.id,
      severity: AlertSeverity.WARNING,
      expression: `max by (slot_name) (${slotSeries('active')}) == 0`,
      forSeconds: 15 * MINUTE,
      summary: `No connector reads the slot {{ $labels.slot_name }}. It is lost after ${limit} of WAL.`,
    },
    {
      name: 'PostgresCaptureBehind',
      rule: Rule.DELIVERY_END_TO_END.id,
      severity: AlertSeverity.CRITICAL,
      expression: `max by (slot_name) (${slotSeries('pg_wal_lsn_diff')}) > ${THRESHOLD} * ${maxSlotWalBytes}`,
      threshold: 0.5,
      forSeconds: MINUTE,
      summary: `The slot {{ $labels.slot_name }} keeps {{ $value | humanize1024 }}B of WAL, and is lost at ${limit}.`,
    },
    {
      name: 'PostgresCaptureBroken',
      rule: Rule.DELIVERY_END_TO_END.id,
      severity: AlertSeverity.CRITICAL,
      // each run is another Job
      expression: `count(${failedCronJobCondition(namespaceName, partName(plan, CAPTURES))})`,
      forSeconds: 12 * MINUTE,
      summary: `A slot is missing or lost, or a table is not published. The log of the CronJob ${partName(plan, CAPTURES)} has the reason.`,
    },
    ...(replicas === 1
      ? []
      : [
          {
            name: 'PostgresCaptureNotCopied',
            rule: Rule.REPLICATION_COPIES.id,
            severity: AlertSeverity.WARNING,
            // the operator exports no slot that is still temporary
            expression: `count by (slot_name) (${slotSeries('active')}) < ${replicas}`,
            forSeconds: 10 * MINUTE,
            summary: `Only {{ $value }} of ${replicas} instances have the slot {{ $labels.slot_name }}. Changes wait for a missing standby, and a failover may lose the slot.`,
          },
        ]),
  ];
  return withRunbooks(alerts, monitoring?.runbooks ?? RUNBOOKS);
}
