import { BACKUP_STORE } from './identity';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { asItems, at } from '../../../core/manifests/value';
import { BackupScheduleKind } from '../../../render/backup-schedules';
import { partName } from '../../../render/builtin/names';

/** Whether a Backup or a ScheduledBackup takes volume snapshots, and no base backups. */
export function takesSnapshots(object: KubeObject): boolean {
  return at(object, 'spec', 'method') === 'volumeSnapshot';
}

/** Source: api/v1/scheduledbackup_types.go. */
export const SCHEDULED_BACKUPS: BackupScheduleKind = {
  matches: (object) => groupKindOf(object) === 'postgresql.cnpg.io/ScheduledBackup' && !takesSnapshots(object),
  scheduleField: 'schedule',
  hasSeconds: true,
  stoppingFields: { suspend: true },
  archivesLog: true,
  storeObject: (plan) => `ObjectStore ${partName(plan, BACKUP_STORE)}`,
  expectsBackups: (object) =>
    groupKindOf(object) === 'postgresql.cnpg.io/Cluster' && asItems(at(object, 'spec', 'plugins')).length > 0,
};
