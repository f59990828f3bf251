import { ApiObject } from 'cdk8s';
import { warn } from '../../../core/guarantees/message';
import { WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { parseQuantity } from '../../../render/builtin/quantity';
import { parseSettingBytes } from '../settings/settings-check';

/**
 * Returns a validation that warns if a patch adds a WAL volume that the limits of the WAL can fill. They follow from
 * the data volume then.
 */
export function warnOfPatchedWalVolume(path: string, plan: WorkloadPlan, patched: ApiObject[]): void {
  const cluster = patched.find(({ kind }) => kind === 'Cluster');
  if (!cluster || plan.components[0].volumes!.length > 1) return;
  const { walStorage, postgresql } = cluster.toJson().spec;
  const volumeBytes = parseQuantity(walStorage?.size ?? walStorage?.pvcTemplate?.resources?.requests?.storage);
  const limitBytes = (name: string) => parseSettingBytes(postgresql?.parameters?.[name], MIB);
  const walBytes = limitBytes('max_wal_size') + limitBytes('max_slot_wal_keep_size');
  if (volumeBytes !== undefined && walBytes > volumeBytes) {
    const problem = `the WAL may grow to ${walBytes / MIB} MiB, and the server stops when the patched volume is full`;
    const change = 'write the prop walStorage instead of the patch, which also lowers the limits of the WAL';
    warn('postgresql/wal-fills-volume', { path, what: 'spec.walStorage', problem, change });
  }
}
