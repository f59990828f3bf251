import { allowedBackupAge, backupAge } from './task-alerts';
import { freeShare } from '../../core/metrics/alerts';
import { each, lines, stat } from '../../core/metrics/panels';
import { PanelPlan, WorkloadPlan } from '../../core/plan';

/** Returns the panels for the backups that a task makes, if the plan has any. */
export function backupPanels(plan: WorkloadPlan): PanelPlan[] {
  if (!plan.backup) return [];
  const badFrom = allowedBackupAge(plan, plan.backup);
  return [stat('Newest backup', 'The age of its data.', backupAge(plan), { badFrom }, 's')];
}

/** `claims`: the selector of the PVCs. */
export function freeVolumePanel(claims: string): PanelPlan {
  const queries = [each(freeShare(claims), 'persistentvolumeclaim')];
  return lines('Volume free', 'The free part of each volume.', 'percentunit', queries, { goodFrom: 0.15 });
}
