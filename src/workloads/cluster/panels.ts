import { maxBackupAgeSeconds, backupAgeQuery } from './task-alerts';
import { freeVolumeRatioQuery } from '../../core/metrics/alerts';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../core/metrics/panels';
import { PanelPlan, WorkloadPlan } from '../../core/plan';

/** Returns the panels for the backups that a task makes, if the plan has any. */
export function backupPanels(plan: WorkloadPlan): PanelPlan[] {
  if (!plan.backup) return [];
  const badFrom = maxBackupAgeSeconds(plan, plan.backup);
  return [statPanel('Newest backup', 'The age of its data.', backupAgeQuery(plan), { badFrom }, 's')];
}

/** Returns the panel with the free share of each volume. `claims`: the selector of the PVCs. */
export function freeVolumePanel(claims: string): PanelPlan {
  const queries = [queryPerLabel(freeVolumeRatioQuery(claims), 'persistentvolumeclaim')];
  return timeSeriesPanel('Volume free', 'The free part of each volume.', 'percentunit', queries, { goodFrom: 0.15 });
}
