/*
 * Compares the variables that a server reads only at its first start.
 */

import { posix } from 'path';
import { inventoryOf, DataServer, ServerChange } from './servers';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMaps, scalarText } from '../../../core/manifests/value';
import { readDataEntries } from '../../../support/model/read/setting-sources';
import { podSpecOf } from '../../../support/model/read/workload';
import { ManifestDiff } from '../diff/manifest-diff';

/** The value of a variable. If the input lacks the object with the value, the reference stands for it. */
interface VariableValue {
  readonly text: string;
  /** The ConfigMap or Secret that has the value, and its key. */
  readonly holder?: KubeObject;
  readonly key?: string;
}

export interface ChangedVariable {
  readonly name: string;
  readonly values: readonly VariableValue[];
}

export function changedFirstStartVariables(
  { previous: previousServer, next: nextServer }: ServerChange,
  { previous, next }: ManifestDiff,
): ChangedVariable[] {
  const [before, after] = [
    readFirstStartVariables(previousServer, previous),
    readFirstStartVariables(nextServer, next),
  ];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name)?.text !== after.get(name)?.text)
    .map((name) => ({ name, values: [before, after].flatMap((values) => values.get(name) ?? []) }));
}

/**
 * Returns the variables that the server reads only at its first start, by name. A variable that ends in `_FILE` counts
 * as the one without that ending.
 */
function readFirstStartVariables(
  { system, container, pool }: DataServer,
  objects: readonly KubeObject[],
): Map<string, VariableValue> {
  const variables = pool.settings.sources.filter(
    ({ kind, reader, name }) =>
      kind === 'variable' && reader === 'server' && system.data.firstStartVariables?.test(name),
  );
  const readFile = (path: string): VariableValue | undefined => {
    const name = findSecretMountedAt(path, container, pool.source);
    if (name === undefined) return undefined;
    const [holder, key] = [inventoryOf(objects).findByName('Secret', name, pool.source), posix.basename(path)];
    const entry = holder && readDataEntries(holder).find((one) => one.name === key);
    return { text: entry?.text ?? `Secret ${name} ${key}`, holder, key };
  };
  // the first variable with a name wins
  return new Map(
    variables.reverse().map(({ name, text, object, field }) => {
      const value = object === pool.source ? { text } : { text, holder: object, key: field[1] };
      return [name.replace(/_FILE$/, ''), (name.endsWith('_FILE') ? readFile(text) : undefined) ?? value];
    }),
  );
}

function findSecretMountedAt(file: string, container: Fields, workload: KubeObject): string | undefined {
  const mount = asMaps(container.volumeMounts).find(({ mountPath }) =>
    [file, posix.dirname(file)].includes((scalarText(mountPath) ?? '').replace(/\/$/, '')),
  );
  return (
    mount &&
    scalarText(
      at(
        asMaps(podSpecOf(workload).volumes).find(({ name }) => name === mount.name),
        'secret',
        'secretName',
      ),
    )
  );
}
