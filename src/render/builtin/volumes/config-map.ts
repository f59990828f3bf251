import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { sortedKeys } from '../../../core/manifests/value';
import { lazy } from '../../../core/manifests/write/lazy';
import { ComponentKind, ComponentPlan, FilePlan, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { changeHintAnnotation } from '../annotations/change-hints';
import { mountsFilesDirectly, prepareScripts } from '../init-containers/prepare-container';
import { objectMetadata } from '../manifest';
import { podOwnerName, partName } from '../names';

type Files = Record<string, string>;

/** Renders files as the data of a ConfigMap. */
export function configMapData(path: string, part: string, files: FilePlan[], baseData: Files = {}): Files {
  const data: Files = { ...baseData };
  for (const file of files) {
    if (!/^[-._a-zA-Z0-9]{1,253}$/.test(file.name) || file.name.startsWith('..') || file.name === '.') {
      refuse({
        path,
        what: `file of ${part}`,
        got: `"${file.name}"`,
        expected: 'letters, digits, dots, hyphens and underscores, without a folder',
        change: 'rename it',
      });
    }
    if (data[file.name] !== undefined) {
      refuse({
        path,
        what: `file ${file.name} of ${part}`,
        got: 'the same name twice',
        expected: 'a unique name',
        change: 'rename it',
      });
    }
    data[file.name] = file.content;
  }
  const sorted: Files = {};
  for (const name of sortedKeys(data)) sorted[name] = data[name];
  return sorted;
}

/** Mounts each file that has its own path from the volume with the ConfigMap. The folder keeps its other files. */
export function singleFileMounts(volume: string, files: FilePlan[] = []): k8s.VolumeMount[] {
  return files.flatMap(({ name, path }): k8s.VolumeMount[] =>
    path === undefined ? [] : [{ name: volume, mountPath: path, readOnly: true, subPath: name }],
  );
}

const filesByComponent = new WeakMap<ComponentPlan, Files>();

/** Returns the files that the pods of a component start with: its own files and the scripts of the init container. */
function componentFiles(path: string, plan: WorkloadPlan, component: ComponentPlan): Files {
  let data = filesByComponent.get(component);
  if (!data) {
    data = configMapData(
      path,
      component.name,
      component.files ?? [],
      mountsFilesDirectly(component) ? {} : prepareScripts(plan, component),
    );
    filesByComponent.set(component, data);
  }
  return data;
}

/** Returns the files that restart the pods when they change. */
export function filesThatRestartPods(path: string, plan: WorkloadPlan, component: ComponentPlan): Files {
  const exemptNames = new Set((component.files ?? []).filter((file) => file.rolls === false).map((file) => file.name));
  return Object.fromEntries(
    Object.entries(componentFiles(path, plan, component)).filter(([name]) => !exemptNames.has(name)),
  );
}

/** Whether a component has its own ConfigMap. Others use the ConfigMap of the component with the common files. */
function hasConfigMap({ commonFiles }: WorkloadPlan, { name }: ComponentPlan): boolean {
  return commonFiles === undefined || commonFiles === name;
}

/** Returns the name of the ConfigMap with the files of a component. */
export function configMapName(plan: WorkloadPlan, component: ComponentPlan): string {
  return hasConfigMap(plan, component) ? podOwnerName(plan, component) : partName(plan, plan.commonFiles!);
}

/** Renders the ConfigMap of a component. `tasks`: all tasks of the workload, at synthesis. */
export function configMap(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  tasks: () => TaskPlan[],
): k8s.ConfigMap {
  const data = componentFiles(path, plan, component);
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: objectMetadata(plan, podOwnerName(plan, component), component.name, changeHintAnnotation(component)),
    // a Job can't be changed, and pods that it creates later must find the files that it was created with
    immutable: component.kind === ComponentKind.JOB && !component.job?.schedule ? true : undefined,
    data: plan.commonFiles === undefined ? data : lazy(() => commonData(path, plan, data, tasks())),
  };
}

/** Returns the files of all components and the scripts of all tasks. Several of them may share a file. */
function commonData(path: string, plan: WorkloadPlan, data: Files, tasks: TaskPlan[]): Files {
  const addedFiles = new Map<string, FilePlan>();
  for (const file of [...plan.components, ...tasks].flatMap(({ files = [] }) => files)) {
    const existingContent = data[file.name] ?? addedFiles.get(file.name)?.content;
    if (existingContent !== file.content) {
      addedFiles.set(existingContent === undefined ? file.name : `${file.name} again`, file);
    }
  }
  return configMapData(path, 'all components and tasks', [...addedFiles.values()], data);
}
