import { WorkloadPlan } from '../plan';

/**
 * Returns the name under which a workload records that it owns a folder of a store. Stores keep this name, so it must
 * not change: docs/stores.md has the format.
 */
export function folderOwner({
  system,
  namespaceName,
  name,
}: Pick<WorkloadPlan, 'system' | 'namespaceName' | 'name'>): string {
  return `${system}.${namespaceName}.${name}`;
}
