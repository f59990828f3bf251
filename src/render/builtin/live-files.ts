import { configMapName } from './config-map';
import { refuse } from '../../core/guarantees/message';
import { ComponentLife, ComponentPlan, WorkloadPlan } from '../../core/plan';

/**
 * Renders the volume and the mount of the files that change in running pods, if a component has some. The mount has no `subPath`, because the kubelet
 * would not update it: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
 */
export function liveFiles(path: string, plan: WorkloadPlan, component: ComponentPlan): { volumes: any[]; mounts: any[] } {
  const names = (component.files ?? []).filter(({ live }) => live).map(({ name }) => name).sort();
  if (names.length === 0 || component.filesPath !== undefined) return { volumes: [], mounts: [] };
  if (component.life === ComponentLife.RUN_TO_COMPLETION) {
    refuse({ path, what: `file ${names[0]} of ${component.name}`, got: 'live: true', expected: 'a fixed file, because the ConfigMap of a Job is immutable', change: 'remove live' });
  }
  const items = names.map((name) => ({ key: name, path: name, mode: name.endsWith('.sh') ? 0o555 : undefined }));
  return {
    volumes: [{ name: 'live', configMap: { name: configMapName(plan, component), items } }],
    mounts: [{ name: 'live', mountPath: `${component.runPath}/live`, readOnly: true }],
  };
}
