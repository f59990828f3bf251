import { posix } from 'path';
import { initContainerResources } from './prepare-container';
import type * as k8s from '../../../core/manifests/k8s';
import { markForeignTemplate } from '../../../core/manifests/write/foreign-templates';
import { ComponentPlan, WorkingFilePlan, WorkloadPlan } from '../../../core/plan';
import { orNone } from '../../../core/plan/absent';
import { CHANGE_HINT_ANNOTATION, changeHintAnnotation } from '../annotations/change-hints';
import { contentHash } from '../content-hash';
import { objectMetadata } from '../manifest';
import { partName, podOwnerName, workingFilesName } from '../names';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { plainScriptText } from '../script-text';
import { temporaryMount } from '../volumes/volumes';

/*
 * The user's files in a writable working directory.
 *
 * The name of a run's ConfigMap has no hash. Otherwise a GitOps tool would answer changed files by pruning the one that
 * the later pods of the run need. The paths are in the ConfigMap and not in the `items` of its volume, so that a
 * changed template can't refer to a key that the ConfigMap lacks.
 */

/** The name of the init container and of its volume. */
const NAME = 'working-files';
const MOUNT_PATH = '/run/working-files';
const NEW_RUN_REMEDY = 'a run keeps its files: write another run, with continues to keep its checkpoints';
const CHECKSUM_LENGTH = 16;
/** The longest part of a path in a key, which can have 253 characters. */
const MAX_KEY_PATH_LENGTH = 240;
const PLAIN_KEY = new RegExp(`^\\w[-.\\w]{0,${MAX_KEY_PATH_LENGTH}}$`);

/** Returns the key of a file. Keys can't have slashes, and those that begin with a dot are reserved for the script. */
function fileKey(path: string): string {
  if (PLAIN_KEY.test(path)) return path;
  return `${path.slice(-MAX_KEY_PATH_LENGTH).replace(/^\W|[^-.\w]/g, '_')}.${contentHash(path, 8)}`;
}

function indexLine({ path, content, binary }: WorkingFilePlan): string {
  const mode = !binary && content.startsWith('#!') ? '755' : '644';
  return `${mode} ${fileKey(path)} ${path}\n`;
}

/** Returns the bytes that the ConfigMap needs in addition to the content of files with these paths. */
export function indexAndChecksumBytes(paths: string[]): number {
  const index = paths.map((path) => indexLine({ path, content: '' })).join('');
  return Buffer.byteLength(index) + CHECKSUM_LENGTH + 1;
}

function configMapName(plan: WorkloadPlan, component: ComponentPlan): string {
  const { files, owner = component.name, hashed } = component.workingFiles!;
  if (hashed) return `${workingFilesName(partName(plan, owner))}-${contentHash(files, 8)}`;
  return workingFilesName(podOwnerName(plan, plan.components.find(({ name }) => name === owner) ?? component));
}

/** Renders the ConfigMap with the working files of a component, if it has any and owns them. */
export function workingFilesConfigMaps(plan: WorkloadPlan, component: ComponentPlan): k8s.ConfigMap[] {
  if (!component.workingFiles) return [];
  const { files, owner, hashed } = component.workingFiles;
  if (owner !== undefined && owner !== component.name) return [];
  const data: Record<string, string> = {
    '.checksum': `${contentHash(files, CHECKSUM_LENGTH)}\n`,
    '.index': markForeignTemplate(files.map(indexLine).join('')),
  };
  const binaryData: Record<string, string> = {};
  for (const { path, content, binary } of files) {
    if (binary) binaryData[fileKey(path)] = content;
    // Helm must not evaluate the `{{` of an f-string or a prompt.
    else data[fileKey(path)] = markForeignTemplate(content);
  }
  const hint = owner === undefined ? { [CHANGE_HINT_ANNOTATION]: NEW_RUN_REMEDY } : changeHintAnnotation(component);
  const metadata = objectMetadata(plan, configMapName(plan, component), component.name, hashed ? {} : hint);
  return [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, immutable: true, data, binaryData: orNone(binaryData) }];
}

function readOnlyMount(mountPath: string): k8s.VolumeMount {
  const { name, mountPath: parent } = temporaryMount();
  return { name, mountPath, subPath: posix.relative(parent, mountPath), readOnly: true };
}

/** Renders the init container that copies the working files of a component, and its volume. */
export function workingFilesCopy(
  plan: WorkloadPlan,
  component: ComponentPlan,
): { volumes: k8s.Volume[]; mounts: k8s.VolumeMount[]; initContainers: k8s.Container[] } {
  if (!component.workingFiles) return { volumes: [], mounts: [], initContainers: [] };
  const { files, image, pinned, hashed, readOnly } = component.workingFiles;
  // An active run whose ConfigMap was pruned must fail. Its waiting pods would block all later runs.
  const optional = (hashed && plan.components.some(({ job }) => job?.schedule)) || undefined;
  const command = ['sh', '-c', plainScriptText('copy-files.sh'), NAME, MOUNT_PATH, component.workingDir!];
  if (pinned) command.push(contentHash(files, CHECKSUM_LENGTH));
  return {
    volumes: [{ name: NAME, configMap: { name: configMapName(plan, component), optional } }],
    mounts: readOnly ? [readOnlyMount(component.workingDir!)] : [],
    initContainers: [
      {
        name: NAME,
        image,
        command: command.map(escapeDollars),
        resources: initContainerResources(component.resources),
        securityContext: containerSecurity(),
        volumeMounts: [{ name: NAME, mountPath: MOUNT_PATH, readOnly: true }, temporaryMount()],
      },
    ],
  };
}
