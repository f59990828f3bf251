/*
 * Compares the variables that a server reads only at its first start.
 */

import { posix } from 'path';
import { inventoryOf, DataServer, ServerChange } from './servers';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { scalarText } from '../../model/read/selectors';
import { podSpecOf } from '../../model/read/workload';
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
  { system, container, pool: { source } }: DataServer,
  objects: readonly KubeObject[],
): Map<string, VariableValue> {
  const findObject = (kind: string, name: unknown) => inventoryOf(objects).findByName(kind, name, source);
  const referencedValue = (kind: string, name: unknown, key: string): VariableValue => {
    const holder = findObject(kind, name);
    return { text: readDataEntries(holder).get(key) ?? `${kind} ${scalarText(name)} ${key}`, holder, key };
  };
  const values = new Map<string, VariableValue>();
  for (const { prefix, secretRef, configMapRef } of asMaps(container.envFrom)) {
    const holder = secretRef
      ? findObject('Secret', at(secretRef, 'name'))
      : findObject('ConfigMap', at(configMapRef, 'name'));
    for (const [key, text] of readDataEntries(holder)) {
      values.set(`${scalarText(prefix) ?? ''}${key}`, { text, holder, key });
    }
  }
  for (const { name, value, valueFrom } of asMaps(container.env)) {
    const reference = at(valueFrom, 'secretKeyRef') ?? at(valueFrom, 'configMapKeyRef');
    const kind = at(valueFrom, 'secretKeyRef') ? 'Secret' : 'ConfigMap';
    values.set(
      scalarText(name) ?? '',
      reference
        ? referencedValue(kind, at(reference, 'name'), scalarText(at(reference, 'key')) ?? '')
        : { text: scalarText(value) ?? '' },
    );
  }
  return new Map(
    [...values]
      .filter(([name]) => system.data.firstStartVariables?.test(name))
      .map(([name, value]) => {
        const secret = name.endsWith('_FILE') ? findSecretMountedAt(value.text, container, source) : undefined;
        return [
          name.replace(/_FILE$/, ''),
          secret === undefined ? value : referencedValue('Secret', secret, posix.basename(value.text)),
        ];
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

/** Returns the decoded values of a ConfigMap or a Secret, by their keys. */
function readDataEntries(holder: KubeObject | undefined): Map<string, string> {
  const stringEntries = (field: string) =>
    Object.entries(asMap(holder?.[field])).map(([key, value]): [string, string] => [key, scalarText(value) ?? '']);
  const decodeEntry = ([key, text]: [string, string]): [string, string] => [
    key,
    holder?.kind === 'Secret' ? Buffer.from(text, 'base64').toString() : text,
  ];
  return new Map([...stringEntries('data').map(decodeEntry), ...stringEntries('stringData')]);
}
