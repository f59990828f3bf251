import { ServerEffect } from './effects';
import { mountEffects } from './server-mounts';
import { nodeEffects, zoneEffects, affinityZoneEffects } from './server-nodes';
import { operatorSettingEffects, settingEffects, taskSettingEffects } from './server-settings';
import { userEffects } from './server-users';
import { serverChanges } from './servers';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { workloadsReading } from '../workloads/workload';

/** Returns the effects of changed settings, mounts, users and nodes on all servers with data. */
export function serverEffects(diff: ManifestDiff): ServerEffect[] {
  const workloads = new Set(
    diff.changes.flatMap(({ kind, before, after }) => {
      if (['ConfigMap', 'Secret'].includes(kind)) return workloadsReading(diff, (after ?? before)!);
      return after ? [after] : [];
    }),
  );
  const effects = [...workloads].flatMap((after) => {
    const before = findCounterpart(after, diff.previous);
    if (!before) return [];
    const servers = serverChanges(before, after, diff);
    return [
      ...servers.flatMap((server) => [
        ...settingEffects(server),
        ...mountEffects(server, diff),
        ...userEffects(server),
      ]),
      ...nodeEffects(before, after, diff),
      ...servers.flatMap(zoneEffects),
      ...affinityZoneEffects(before, after),
      ...operatorSettingEffects(before, after),
    ];
  });
  return [...effects, ...diff.changes.flatMap(taskSettingEffects)];
}
