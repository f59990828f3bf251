import type * as k8s from '../../../core/manifests/k8s';
import { TaskPlan, WorkloadPlan } from '../../../core/plan';
import { contentHash } from '../content-hash';
import { objectMetadata } from '../manifest';
import { partName, TASK_HASH_LENGTH } from '../names';

/*
 * Moves the long lists of a task from its variables into ConfigMaps. Linux starts no program with a variable above
 * 128 KiB, and a client-side `kubectl apply` copies each object into an annotation of at most 256 KiB.
 */

/** A Job has several lists. Short ones stay in it, where a reviewer sees their changes line by line. */
const MAX_VARIABLE_BYTES = 16 * 1024;
/** Leaves space for the escapes of JSON. */
const MAX_PART_BYTES = 192 * 1024;

/** Consecutive lines of a long list. */
export interface ListPart {
  readonly variable: string;
  readonly text: string;
  /** It ends with a hash, so that a Job never reads a part of another declaration. */
  readonly configMapName: string;
}

/** Whether a list is moved into ConfigMaps. */
export function isLongList(text: string): boolean {
  return Buffer.byteLength(text) > MAX_VARIABLE_BYTES;
}

/** Returns the parts of all long lists of a task. */
export function splitLongLists(
  plan: WorkloadPlan,
  { name, environment = {}, listVariables = [] }: TaskPlan,
): ListPart[] {
  return listVariables
    .filter((variable) => isLongList(environment[variable] ?? ''))
    .flatMap((variable) =>
      splitBetweenLines(environment[variable]).map((text, index) => {
        const hash = contentHash([variable, index, text], TASK_HASH_LENGTH);
        return { variable, text, configMapName: `${partName(plan, name)}-list-${hash}` };
      }),
    );
}

/** Renders a ConfigMap for each part. */
export function listConfigMaps(plan: WorkloadPlan, task: TaskPlan): k8s.ConfigMap[] {
  return splitLongLists(plan, task).map(({ variable, text, configMapName }): k8s.ConfigMap => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: objectMetadata(plan, configMapName, task.name),
    immutable: true,
    data: { [variable]: text },
  }));
}

function splitBetweenLines(text: string): string[] {
  const parts: string[] = [];
  let freeBytes = 0;
  for (const line of text.split(/(?<=\n)/)) {
    const bytes = Buffer.byteLength(line);
    if (bytes > freeBytes) {
      parts.push('');
      freeBytes = MAX_PART_BYTES;
    }
    parts[parts.length - 1] += line;
    freeBytes -= bytes;
  }
  return parts;
}
