/*
 * Compares the variables that a server reads only at its first start.
 */

import { posix } from 'path';
import { inventoryOf, Server, ServerChange } from './servers';
import { World } from './world';
import { KubeObject } from '../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../core/manifests/value';
import { textOf } from '../survives/read/selectors';
import { podSpecOf } from '../survives/read/workload';

/** The value of a variable. If the input lacks the object with the value, the reference stands for it. */
interface Value {
  readonly text: string;
  /** The ConfigMap or Secret that has the value, and its key. */
  readonly holder?: KubeObject;
  readonly key?: string;
}

export interface ChangedVariable {
  readonly name: string;
  readonly values: readonly Value[];
}

export function changedVariables({ was, is }: ServerChange, { previous, next }: World): ChangedVariable[] {
  const [before, after] = [variablesOf(was, previous), variablesOf(is, next)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name)?.text !== after.get(name)?.text)
    .map((name) => ({ name, values: [before, after].flatMap((values) => values.get(name) ?? []) }));
}

/** A variable that ends in `_FILE` counts as the one without that ending. */
function variablesOf(
  { system, container, pool: { source } }: Server,
  objects: readonly KubeObject[],
): Map<string, Value> {
  const named = (kind: string, name: unknown) => inventoryOf(objects).named(kind, name, source);
  const entry = (kind: string, name: unknown, key: string): Value => {
    const holder = named(kind, name);
    return { text: entriesOf(holder).get(key) ?? `${kind} ${textOf(name)} ${key}`, holder, key };
  };
  const values = new Map<string, Value>();
  for (const { prefix, secretRef, configMapRef } of mapsOf(container.envFrom)) {
    const holder = secretRef ? named('Secret', at(secretRef, 'name')) : named('ConfigMap', at(configMapRef, 'name'));
    for (const [key, text] of entriesOf(holder)) values.set(`${textOf(prefix) ?? ''}${key}`, { text, holder, key });
  }
  for (const { name, value, valueFrom } of mapsOf(container.env)) {
    const reference = at(valueFrom, 'secretKeyRef') ?? at(valueFrom, 'configMapKeyRef');
    const kind = at(valueFrom, 'secretKeyRef') ? 'Secret' : 'ConfigMap';
    values.set(
      textOf(name) ?? '',
      reference
        ? entry(kind, at(reference, 'name'), textOf(at(reference, 'key')) ?? '')
        : { text: textOf(value) ?? '' },
    );
  }
  return new Map(
    [...values]
      .filter(([name]) => system.data.firstStart?.test(name))
      .map(([name, value]) => {
        const secret = name.endsWith('_FILE') ? secretAt(value.text, container, source) : undefined;
        return [
          name.replace(/_FILE$/, ''),
          secret === undefined ? value : entry('Secret', secret, posix.basename(value.text)),
        ];
      }),
  );
}

function secretAt(file: string, container: Fields, workload: KubeObject): string | undefined {
  const mount = mapsOf(container.volumeMounts).find(({ mountPath }) =>
    [file, posix.dirname(file)].includes((textOf(mountPath) ?? '').replace(/\/$/, '')),
  );
  return (
    mount &&
    textOf(
      at(
        mapsOf(podSpecOf(workload).volumes).find(({ name }) => name === mount.name),
        'secret',
        'secretName',
      ),
    )
  );
}

function entriesOf(holder: KubeObject | undefined): Map<string, string> {
  const texts = (field: string) =>
    Object.entries(mapOf(holder?.[field])).map(([key, value]): [string, string] => [key, textOf(value) ?? '']);
  const decoded = ([key, text]: [string, string]): [string, string] => [
    key,
    holder?.kind === 'Secret' ? Buffer.from(text, 'base64').toString() : text,
  ];
  return new Map([...texts('data').map(decoded), ...texts('stringData')]);
}
