import { archiveOwnerConfigMap, archiveOwnerVariables } from './archive-owner';
import { BACKUP_CONNECTION } from './closed-start';
import { API_VERSION } from './names';
import { snapshotSources } from './snapshots';
import { locationFields } from './store-location';
import { refuse } from '../../../../core/guarantees/message';
import { CloudIdentity, ObjectStoreKind, ObjectStoreRequest, RestorePlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { cronWithSeconds } from '../../../../core/props/cron';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { sortedJson } from '../../../../render/builtin/content-hash';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { partName } from '../../../../render/builtin/names';
import { envVars } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { archiveFolder } from '../../backups/backups';
import { SETUP_ROLE } from '../../identity';
import { BACKUP_STORE } from '../identity';

/* Backups with the barman plugin: https://cloudnative-pg.io/plugin-barman-cloud/docs/usage/ */

const PLUGIN = 'barman-cloud.cloudnative-pg.io';
const RESTORE_STORE = 'restore';
export const OTHER_SITE_STORE = 'other-site';
/**
 * Before 3.20 (plugin 0.15.0), Barman writes each archive for GCS to the node's disk before it uploads it, by default
 * up to 100 GB. An existing operator may have such a plugin. An archive exceeds this size by at most one file of 1 GiB.
 */
const SMALL_ARCHIVES = '--max-archive-size=256MB';

/** The fields of the Cluster that archive the write-ahead log. */
export function archivingFields(plan: WorkloadPlan): object {
  const parameters = { barmanObjectName: partName(plan, BACKUP_STORE), serverName: archiveFolder(plan, plan.name) };
  return { plugins: plan.backup && [{ enabled: true, isWALArchiver: true, name: PLUGIN, parameters }] };
}

/** The fields of a Cluster that starts from a backup. */
export function recoveryFields(
  plan: WorkloadPlan,
  { source, before }: RestorePlan,
): { bootstrap: object; externalClusters: object[] } {
  return {
    bootstrap: {
      recovery: {
        database: SETUP_ROLE,
        owner: SETUP_ROLE,
        recoveryTarget: before && { targetTime: before },
        source: RESTORE_STORE,
        volumeSnapshots: snapshotSources(plan),
      },
    },
    externalClusters: [externalCluster(plan, RESTORE_STORE, RESTORE_STORE, source)],
  };
}

/** Names the folder of a cluster in one of the stores, so that the operator can read it. */
export function externalCluster(plan: WorkloadPlan, name: string, store: string, clusterName: string): object {
  const parameters = { barmanObjectName: partName(plan, store), serverName: archiveFolder(plan, clusterName) };
  return { name, plugin: { enabled: true, isWALArchiver: false, name: PLUGIN, parameters } };
}

/** Returns the cloud identity of the instances. @throws if the two stores need different ones */
export function resolveCloudIdentity(path: string, { backup, restore, pair }: WorkloadPlan): CloudIdentity {
  const [backupIdentity, restoreIdentity] = [backup?.store.identity, restore?.store.identity];
  if (backupIdentity && restoreIdentity && sortedJson(backupIdentity) !== sortedJson(restoreIdentity)) {
    refuse({
      path,
      what: 'restore.store',
      problem: 'it has another cloud identity than backup.store, but all instances have one ServiceAccount',
      change: 'use the same identity for both stores',
    });
  }
  const ownSite = backupIdentity ?? restoreIdentity ?? {};
  const otherSite = pair?.otherStore.identity;
  // A ServiceAccount has one identity of each provider. With the same provider, that of this site reads the other
  // store.
  return otherSite
    ? {
        annotations: { ...otherSite.annotations, ...ownSite.annotations },
        podLabels: { ...otherSite.podLabels, ...ownSite.podLabels },
      }
    : ownSite;
}

/** Renders the stores, the schedule, and the check of the archive's owner. */
export function backupObjects(plan: WorkloadPlan): Manifest[] {
  const { backup, restore, pair } = plan;
  return [
    // without a retention policy, so that the plugin deletes nothing there
    ...(pair ? [objectStore(plan, OTHER_SITE_STORE, pair.otherStore)] : []),
    ...(restore ? [objectStore(plan, RESTORE_STORE, restore.store)] : []),
    ...(!backup
      ? []
      : [
          archiveOwnerConfigMap(plan),
          // A Cluster that outlives its declaration would fill its volumes with WAL that it can't archive.
          withPruneProtection(retainsData(plan), objectStore(plan, BACKUP_STORE, backup.store, `${backup.keepDays}d`)),
          {
            apiVersion: API_VERSION,
            kind: 'ScheduledBackup',
            metadata: objectMetadata(plan, plan.name),
            spec: {
              backupOwnerReference: 'self',
              cluster: { name: plan.name },
              // Nothing can be restored before the first full backup.
              immediate: true,
              method: 'plugin',
              pluginConfiguration: { name: PLUGIN },
              schedule: cronWithSeconds(backup.schedule),
            },
          },
        ]),
  ];
}

function objectStore(plan: WorkloadPlan, part: string, store: ObjectStoreRequest, retentionPolicy?: string): Manifest {
  const { endpoint, region, checksums } = store;
  const { data, wal } = part === BACKUP_STORE ? uploadFields(store) : { data: {}, wal: {} };
  return {
    apiVersion: 'barmancloud.cnpg.io/v1',
    kind: 'ObjectStore',
    metadata: objectMetadata(plan, partName(plan, part)),
    spec: {
      configuration: {
        ...locationFields(store),
        data: { ...data, compression: 'gzip' },
        wal: { ...wal, compression: 'gzip', maxParallel: parallelWalFiles(plan, part) },
      },
      instanceSidecarConfiguration: {
        env: orNone(
          envVars({
            ...(part === BACKUP_STORE && archiveOwnerVariables(plan)),
            ...(region && { AWS_DEFAULT_REGION: region }),
            // Many stores that are compatible with S3 reject the checksums that boto3 sends by default.
            ...(endpoint && {
              AWS_REQUEST_CHECKSUM_CALCULATION: checksums ? 'when_supported' : 'when_required',
              AWS_RESPONSE_CHECKSUM_VALIDATION: 'when_required',
            }),
          }),
        ),
        resources: withContainerLimits(plan.site, {
          limits: { memory: '1Gi' },
          requests: { cpu: '50m', memory: '256Mi' },
        }),
      },
      retentionPolicy,
    },
  };
}

/**
 * Returns the number of WAL files that the plugin copies at once for one of the stores. One setting covers uploads and
 * downloads. A standby asks the cluster's own store for missing files before it is promoted, and asking for several at
 * once makes the failover slower. So that store has no default.
 */
function parallelWalFiles({ backup }: WorkloadPlan, part: string): number | undefined {
  if (part === RESTORE_STORE) return 4;
  return part === BACKUP_STORE ? backup?.parallelWalUploads : undefined;
}

/**
 * Returns the fields for uploads of full backups and of the WAL. The plugin has no field for the KMS key, so it is an
 * argument of Barman.
 */
function uploadFields({ kind, kmsKeyArn }: ObjectStoreRequest): { data: object; wal: object } {
  if (kind === ObjectStoreKind.GCS) {
    return { data: { additionalCommandArgs: [BACKUP_CONNECTION, SMALL_ARCHIVES] }, wal: {} };
  }
  if (kmsKeyArn === undefined) return { data: { additionalCommandArgs: [BACKUP_CONNECTION] }, wal: {} };
  const key = `--sse-kms-key-id=${kmsKeyArn}`;
  return {
    data: { additionalCommandArgs: [BACKUP_CONNECTION, key], encryption: 'aws:kms' },
    wal: { archiveAdditionalCommandArgs: [key], encryption: 'aws:kms' },
  };
}
