import { managementSecret, serverSecret } from './certificates';
import { KEYS_SECRET_SUFFIX, storeSecrets } from './store-access';
import type * as k8s from '../../../../core/manifests/k8s';
import { ObjectStoreKind, ObjectStoreRequest, WorkloadPlan } from '../../../../core/plan';
import { MIB } from '../../../../core/props/bytes';
import { maxStartsWithinDays } from '../../../../core/props/schedule';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { partName } from '../../../../render/builtin/names';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { containerSecurity } from '../../../../render/builtin/pods/pod-security';

/*
 * Backups with Medusa. Sources: pkg/medusa/reconcile.go; medusa/storage and medusa/purge.py of
 * https://github.com/thelastpickle/cassandra-medusa/tree/v0.29.1
 * Medusa ignores the signal to stop, so each restart of a member with backups takes two minutes longer.
 */

/** The operator's limit for uploads. Medusa's megabyte has 2^20 bytes. */
const DEFAULT_MEGABYTES_PER_SECOND = 50;
/**
 * Each member counts its own part of a backup, even if the others failed. So a few failures must not displace all
 * complete backups.
 */
const MIN_RETENTION_DAYS = 7;

/** Returns the only store that Medusa uses, for backups and for restores. */
export function findMedusaStore({ backup, restore }: WorkloadPlan): ObjectStoreRequest | undefined {
  return (backup ?? restore)?.store;
}

/**
 * Returns Medusa's folder in the store. Each pod has a subfolder there. Medusa restores only from its own folder, so it
 * is that of the source during a restore.
 */
export function medusaFolder(plan: WorkloadPlan): string {
  return findMedusaStore(plan)?.path || `${plan.namespaceName}-${plan.restore?.source ?? plan.name}`;
}

/** Renders the field `medusa` of the K8ssandraCluster. */
export function medusaSpec(plan: WorkloadPlan): object | undefined {
  const store = findMedusaStore(plan);
  if (!store) return undefined;
  const { name, backup } = plan;
  const secretKeyRef = (key: string) => ({ key, name: serverSecret(plan) });
  const resources = () =>
    withContainerLimits(plan.site, { limits: { memory: '4Gi' }, requests: { cpu: '100m', memory: '256Mi' } });
  const megabytesPerSecond = Math.ceil((backup?.bytesPerSecond ?? 0) / MIB);
  return {
    // Despite their names, Medusa reads these three as the PEM files of the CA, of its certificate and of its key.
    clientEncryptionStores: {
      keystoreSecretRef: secretKeyRef('ca.crt'),
      truststorePasswordSecretRef: secretKeyRef('tls.key'),
      truststoreSecretRef: secretKeyRef('tls.crt'),
    },
    containerResources: resources(),
    initContainerResources: resources(),
    // With the default of one second, a busy Medusa would make its member unready, and be restarted during a backup.
    livenessProbe: { failureThreshold: 30, timeoutSeconds: 10 } satisfies k8s.Probe,
    // The operator's own schedule for purges names the datacenter by `datacenterName`, and then finds none.
    purgeBackups: false,
    readinessProbe: { timeoutSeconds: 10 } satisfies k8s.Probe,
    securityContext: containerSecurity(),
    serviceProperties: {
      encryption: { clientSecretName: managementSecret(plan), serverSecretName: managementSecret(plan) },
    },
    storageProperties: {
      ...locationFields(store),
      ...(store.keys
        ? { storageSecretRef: { name: partName(plan, KEYS_SECRET_SUFFIX) } }
        : { credentialsType: 'role-based' }),
      // A limit on the age would delete all backups if no new ones are taken.
      maxBackupCount:
        backup &&
        maxStartsWithinDays(name, 'backup.schedule', backup.schedule, Math.max(MIN_RETENTION_DAYS, backup.keepDays)) +
          1,
      prefix: medusaFolder(plan),
      transferMaxBandwidth: uploadSettings(megabytesPerSecond, store),
    },
  };
}

/**
 * Returns the value of `transferMaxBandwidth`. The operator has no field for Medusa's setting `kms_id`, but writes this
 * value into medusa.ini unchanged. So the setting is its second line, with the indentation of the operator's other
 * lines.
 */
function uploadSettings(megabytesPerSecond: number, { kmsKeyArn }: ObjectStoreRequest): string | undefined {
  const bandwidth = `${Math.max(megabytesPerSecond, DEFAULT_MEGABYTES_PER_SECOND)}MB/s`;
  if (kmsKeyArn !== undefined) return `${bandwidth}\n    kms_id = ${kmsKeyArn}`;
  return megabytesPerSecond > DEFAULT_MEGABYTES_PER_SECOND ? bandwidth : undefined;
}

function locationFields({ kind, bucket, endpoint, region }: ObjectStoreRequest): object {
  const common = { bucketName: bucket, region, secure: true, sslVerify: true };
  if (kind === ObjectStoreKind.GCS) return { ...common, storageProvider: 'google_storage' };
  if (endpoint === undefined) return { ...common, storageProvider: 's3' };
  const { protocol, hostname, port } = new URL(endpoint);
  const secure = protocol === 'https:';
  return {
    ...common,
    host: hostname,
    port: Number(port || (secure ? 443 : 80)),
    secure,
    storageProvider: 's3_compatible',
  };
}

/** Renders the schedules of backups and of purges, and the Secrets for the store. */
export function medusaObjects(plan: WorkloadPlan): Manifest[] {
  const schedule = (operationType: string, cronSchedule: string, concurrencyPolicy: string): Manifest => ({
    apiVersion: 'medusa.k8ssandra.io/v1alpha1',
    kind: 'MedusaBackupSchedule',
    metadata: objectMetadata(plan, partName(plan, operationType)),
    spec: {
      backupSpec: { backupType: 'differential', cassandraDatacenter: plan.name },
      concurrencyPolicy,
      cronSchedule,
      operationType,
    },
  });
  return [
    ...storeSecrets(plan, findMedusaStore(plan)),
    // A purge during which the operator restarts never counts as finished, and would block all later ones.
    ...(plan.backup
      ? [schedule('backup', plan.backup.schedule, 'Forbid'), schedule('purge', '30 1 * * *', 'Allow')]
      : []),
  ];
}
