import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { at, Fields } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';

/** The effects of changes to a MedusaBackupSchedule. Source: controllers/medusa/medusabackupschedule_controller.go. */
export const BACKUP_SCHEDULE_KIND: KnownKind = {
  deletionEffect: 'its backups or purges no longer start; backups stay in the store',
  consequences: SpecChange.consequences((change) =>
    change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      ['backupSpec', 'cronSchedule', 'disabled'],
      'it applies to the next run; a restore loses all writes since the last backup',
    ),
  ),
};

/** The effects of a MedusaRestoreJob. Source: controllers/medusa/medusarestorejob_controller.go. */
export const RESTORE_JOB_KIND: KnownKind = {
  consequences: (before, after) =>
    before
      ? []
      : [
          {
            effect: Effect.STATE_LOST,
            path: [],
            remedy:
              `the operator stops the datacenter ${at(after, 'spec', 'cassandraDatacenter')} and replaces its data with the backup ${at(after, 'spec', 'backup')}, ` +
              'also each time that this object is created again: create it with kubectl instead',
          },
        ],
};

const STORE_FIELD = 'medusa.storageProperties';

/**
 * Returns the effects of changes to the field `medusa` of a K8ssandraCluster. `restart`: how members restart. Sources:
 * pkg/medusa/reconcile.go; Medusa's purge.py.
 */
export function medusaConsequences(change: SpecChange, restart: string): Consequence[] {
  const [previous, next] = change.values<Fields>('medusa');
  if (!previous) return change.effectIfChanged(Effect.RESTARTED, 'medusa', restart);
  if (!next) {
    return change.effectIfChanged(
      Effect.PREREQUISITE_MISSING,
      'medusa',
      'no more backups can be taken or restored: keep it, or let this rule through',
    );
  }
  const locationFields = ['bucketName', 'host', 'port', 'prefix', 'storageProvider'].map(
    (field) => `${STORE_FIELD}.${field}`,
  );
  return [
    ...change.effectIfChanged(
      Effect.PREREQUISITE_MISSING,
      locationFields,
      'the new place has no backup, and those in the old one are no longer purged: let this rule through, and take a backup at once',
    ),
    ...['maxBackupAge', 'maxBackupCount'].flatMap((limit) => retentionConsequences(change, `${STORE_FIELD}.${limit}`)),
    ...change.effectIfChanged(
      Effect.RESTARTED,
      'medusa',
      `Medusa restarts, and the member is not Ready meanwhile. If the pods change, ${restart}`,
    ),
  ];
}

/** Reports a lower limit for the age or the number of backups. 0 means that there is no limit. */
function retentionConsequences(change: SpecChange, field: string): Consequence[] {
  const [previous, next] = change.values<number>(field).map((limit) => limit || Infinity);
  return next < previous
    ? change.effectIfChanged(
        Effect.RETENTION_SHORTENED,
        field,
        'the next purge deletes older backups: copy what you still need, then let this rule through',
      )
    : [];
}
