// The alert for a WAL archive that falls behind, with simulated series of CloudNativePG. It needs no cluster.
import { recorder } from '../../harness/record';
import { alertsIn, Moment, onlyAlerts, rulesIn, tryAlerts } from '../../harness/watching/promtool';
import { ARCHIVE, CLUSTER, declare } from '../declaration';

const POD = `${CLUSTER}-1`;
const LABELS = `namespace="${ARCHIVE.namespace}", pod="${POD}"`;
const BEHIND = {
  alert: 'PostgresArchiveBehind',
  labels: { pod: POD },
  summary: `The WAL archive of ${POD} is more than 150 s behind. A restore would lose these writes.`,
};

/** The series of an instance without a failed upload, with a sample every 30 s. */
function instance(waiting: string, archived: string, inRecovery = 0): Moment['series'] {
  return {
    [`cnpg_collector_pg_wal_archive_status{${LABELS}, value="ready"}`]: waiting,
    [`cnpg_collector_pg_wal_archive_status{${LABELS}, value="done"}`]: '500x40',
    [`cnpg_pg_stat_archiver_archived_count{${LABELS}}`]: archived,
    [`cnpg_pg_stat_archiver_last_failed_time{${LABELS}}`]: '-1x40',
    [`cnpg_pg_stat_archiver_last_archived_time{${LABELS}}`]: '0x40',
    [`cnpg_pg_replication_in_recovery{${LABELS}}`]: `${inRecovery}x40`,
  };
}

const MOMENTS = [
  { what: 'an idle server', series: instance('0x40', '7x40'), firing: [] },
  { what: 'a busy server with files that wait for a minute', series: instance('40x40', '0+20x40'), firing: [] },
  { what: 'a bulk load outruns the archive', series: instance('0+10x40', '0+20x40'), firing: [BEHIND] },
  { what: 'a short queue that moves slowly', series: instance('10x40', '0+1x40'), firing: [BEHIND] },
  { what: 'one upload hangs', series: instance('0x20 1x19', '7x40'), firing: [BEHIND] },
  { what: 'the archive has caught up', series: instance('760-20x38 0 0', '0+20x38 760 760'), firing: [] },
  { what: 'the statistics were reset', series: instance('40x40', '0+20x36 0+20x3'), firing: [] },
  { what: 'a former primary has old files', series: instance('5x40', '7x40', 1), firing: [] },
];

test('an archive that is further behind than the RPO raises an alert, although no upload fails', () =>
  recorder('archive-alerts', false)('moments', async () => {
    const declared = rulesIn(declare({ ...ARCHIVE, metrics: true }));
    const rules = onlyAlerts(declared, (name) => name.startsWith('PostgresArchive'));
    expect(alertsIn(rules).map(({ alert }) => alert)).toContain(BEHIND.alert);
    return tryAlerts([rules, MOMENTS.map((moment) => ({ ...moment, at: '20m' }))]);
  }));
