/*
 * Collects the places in which the settings of a server are written: variables, commands, files and fields.
 */

import { Inventory } from './inventory';
import { FieldPath } from '../../../core/changes/known-kind';
import { stringifyJson } from '../../../core/manifests/json-text';
import { KubeObject } from '../../../core/manifests/kube-object';
import { memoize } from '../../../core/manifests/lookups';
import { at, Fields, isMap, asMap, asMaps, scalarText } from '../../../core/manifests/value';

export interface SettingSource {
  readonly kind: 'variable' | 'command' | 'file' | 'script';
  /** The name of the variable, the file or the field; for a command, that of its container. */
  readonly name: string;
  readonly text: string;
  /** The words of a command. */
  readonly words?: readonly string[];
  /** The workload, ConfigMap, Secret or custom resource that has the text. */
  readonly object: KubeObject;
  readonly field: FieldPath;
  /** The field in reports: `env PGDATA`. */
  readonly label: string;
  /** Whether the text is a secret value, or only a reference to a value that the input lacks. */
  readonly isOpaque?: boolean;
  /**
   * Who reads it: the `server`, an init container that prepares its volumes, or only an `other` container,
   * or none.
   */
  readonly reader: 'server' | 'init' | 'other';
}

export interface ContainerSources {
  /** Variables in the order of their precedence, then the commands, then the files. */
  readonly sources: SettingSource[];
  /** The ConfigMaps and Secrets with configuration that the pod uses and the input lacks: `ConfigMap db`. */
  readonly missing: string[];
}

/** Names of ConfigMaps and files that don't configure the server. */
export const UNRELATED_NAMES = /kube-root-ca|jmx|metrics|exporter|log4j/;

/** The keys of a Secret that are no secret values, but files with settings. */
const CONFIGURATION_FILES = /\.(conf|cnf|properties|ya?ml|json|hcl|xml|ini)$/;

/** The folder with the scripts that official images run only on an empty volume. */
const FIRST_START_FOLDER = '/docker-entrypoint-initdb.d';

type Reader = SettingSource['reader'];
type DataEntry = Omit<SettingSource, 'kind' | 'reader'>;

/** Reads the sources of a container. Those of the whole pod count, because init containers often copy files. */
export function readContainerSources(
  workload: KubeObject,
  pod: Fields,
  server: Fields,
  inventory: Inventory,
): ContainerSources {
  const missing = new Set<string>();
  const findEntries: EntryFinder = (kind, reference) => {
    const name = reference.name ?? reference.secretName;
    const object = inventory.findByName(kind, name, workload);
    if (!object && typeof name === 'string' && reference.optional !== true && mayConfigure(kind, name)) {
      missing.add(`${kind} ${name}`);
    }
    return object && readDataEntries(object);
  };
  const specPath = workload.kind === 'Pod' ? ['spec'] : ['spec', 'template', 'spec'];
  const containerAt = (list: string, container: Fields, reader: Reader): PodContainer => ({
    workload,
    container,
    reader,
    field: [...specPath, list, `[${scalarText(container.name)}]`],
  });
  const serverVolumes = asMaps(server.volumeMounts).map(({ name }) => name);
  const sharesVolume = ({ volumeMounts }: Fields) =>
    asMaps(volumeMounts).some(({ name, readOnly }) => readOnly !== true && serverVolumes.includes(name));
  const containers = [
    containerAt('containers', server, 'server'),
    ...asMaps(pod.initContainers).map((init) =>
      containerAt('initContainers', init, sharesVolume(init) ? 'init' : 'other'),
    ),
  ];
  const sources = [
    ...containers.flatMap((container) => readVariables(container, findEntries, inventory)),
    ...containers.map(readCommand),
    ...asMaps(pod.volumes).flatMap((volume) => readFiles(volume, containers, findEntries)),
  ];
  return { sources, missing: [...missing] };
}

interface PodContainer {
  readonly workload: KubeObject;
  readonly container: Fields;
  readonly reader: Reader;
  readonly field: FieldPath;
}

/** Returns the entries of the ConfigMap or Secret that a reference names, or undefined if the input lacks it. */
type EntryFinder = (kind: 'ConfigMap' | 'Secret', reference: Fields) => readonly DataEntry[] | undefined;

/** Whether the name of a ConfigMap or Secret suggests that it configures the server. */
export function mayConfigure(kind: string, name: string): boolean {
  return kind === 'ConfigMap' ? !UNRELATED_NAMES.test(name) : /conf/.test(name);
}

function readVariables(
  { workload, container, reader, field }: PodContainer,
  findEntries: EntryFinder,
  inventory: Inventory,
): SettingSource[] {
  const inWorkload = (list: string, name: string, text: string): DataEntry => ({
    name,
    text,
    object: workload,
    field: [...field, list, `[${name}]`],
    label: `env ${name}`,
  });
  const readVariable = ({ name: rawName, value, valueFrom }: Fields): DataEntry => {
    const name = scalarText(rawName) ?? '';
    if (valueFrom === undefined) return inWorkload('env', name, scalarText(value) ?? '');
    const { configMapKeyRef, secretKeyRef } = asMap(valueFrom);
    const secret = inventory.findByName('Secret', at(secretKeyRef, 'name'), workload);
    const entries = secret ? readDataEntries(secret) : findEntries('ConfigMap', asMap(configMapKeyRef));
    const entry = entries?.find((one) => one.name === at(secretKeyRef ?? configMapKeyRef, 'key'));
    if (entry) return { ...entry, name, isOpaque: secret !== undefined };
    return { ...inWorkload('env', name, describeReference(asMap(valueFrom))), isOpaque: true };
  };
  const readVariableSet = ({ configMapRef, secretRef, prefix }: Fields): DataEntry[] => {
    const kind = secretRef ? 'Secret' : 'ConfigMap';
    const reference = asMap(secretRef ?? configMapRef);
    const name = `${kind} ${scalarText(reference.name)}`;
    const entries = findEntries(kind, reference);
    if (!entries) return [{ ...inWorkload('envFrom', name, 'its variables'), isOpaque: true }];
    return entries.map((entry) => ({ ...entry, name: `${scalarText(prefix) ?? ''}${entry.name}` }));
  };
  // the last variable with a name wins, and `env` wins over `envFrom`
  return [
    ...asMaps(container.env).reverse().map(readVariable),
    ...asMaps(container.envFrom).reverse().flatMap(readVariableSet),
  ].map((entry) => ({ ...entry, kind: 'variable', reader }));
}

/** Describes the origin of a variable whose value the input lacks: `Secret db password`. */
function describeReference({ secretKeyRef, configMapKeyRef, fieldRef, ...other }: Fields): string {
  const reference = secretKeyRef ?? configMapKeyRef;
  if (!reference) return scalarText(at(fieldRef, 'fieldPath')) ?? stringifyJson(other);
  const [name, key] = ['name', 'key'].map((part) => scalarText(at(reference, part)));
  return `${secretKeyRef ? 'Secret' : 'ConfigMap'} ${name} ${key}`;
}

function readCommand({ workload, container, reader, field }: PodContainer): SettingSource {
  return {
    kind: reader === 'server' ? 'command' : 'script',
    name: scalarText(container.name) ?? '',
    text: withoutComments(containerCommandLine(container)),
    words: [container.command, container.args].flat().flatMap((word) => scalarText(word) ?? []),
    object: workload,
    field: [...field, container.args === undefined && container.command !== undefined ? 'command' : 'args'],
    label: 'command',
    reader,
  };
}

export function containerCommandLine({ command, args }: Fields): string {
  return [command, args]
    .flat()
    .flatMap((word) => (word === '' ? '""' : (scalarText(word) ?? [])))
    .join(' ');
}

function readFiles(volume: Fields, containers: readonly PodContainer[], findEntries: EntryFinder): SettingSource[] {
  const mountsIn = ({ volumeMounts }: Fields) => asMaps(volumeMounts).filter(({ name }) => name === volume.name);
  const findReader = (file: string): Reader => {
    const showsFile = ({ subPath, mountPath }: Fields) =>
      (!subPath || `${file}/`.startsWith(`${subPath}/`)) && !scalarText(mountPath)?.startsWith(FIRST_START_FOLDER);
    return containers.find(({ container }) => mountsIn(container).some(showsFile))?.reader ?? 'other';
  };
  return [volume, ...asMaps(at(volume, 'projected', 'sources'))].flatMap(({ configMap, secret }) => {
    const reference = asMap(configMap ?? secret);
    const entries = findEntries(configMap ? 'ConfigMap' : 'Secret', reference) ?? [];
    return entries
      .filter(({ isOpaque }) => !isOpaque)
      .map((entry): SettingSource => {
        const items = asMaps(reference.items);
        const file = items.length === 0 ? entry.name : scalarText(items.find(({ key }) => key === entry.name)?.path);
        return {
          ...entry,
          kind: entry.name.endsWith('.sh') || entry.text.startsWith('#!') ? 'script' : 'file',
          reader: file === undefined ? 'other' : findReader(file),
        };
      });
  });
}

/** The entries of a ConfigMap or Secret, decoded. */
export const readDataEntries = memoize((object: KubeObject): DataEntry[] => {
  const isSecret = object.kind === 'Secret';
  return ['stringData', 'data'].flatMap((map) =>
    Object.entries(asMap(object[map])).map(([name, value]) => {
      const written = scalarText(value) ?? '';
      const text = isSecret && map === 'data' ? Buffer.from(written, 'base64').toString() : written;
      const isOpaque = isSecret && !CONFIGURATION_FILES.test(name);
      return { name, text: isOpaque ? text : withoutComments(text), object, field: [map, name], label: name, isOpaque };
    }),
  );
});

/**
 * Reads a field of a custom resource: a map, which may be nested, a list of variables, a list of lines, or the text of
 * a file.
 */
export function readFieldSources(object: KubeObject, label: string, field: FieldPath, value: unknown): SettingSource[] {
  const common = { object, reader: 'server' as const };
  const flatten = (map: Fields, keys: readonly string[]): SettingSource[] =>
    Object.entries(map).flatMap(([key, inner]) => {
      const path = [...keys, key];
      if (isMap(inner)) return flatten(inner, path);
      const name = path.join('.');
      const text = fieldText(inner, ',');
      return [{ ...common, kind: 'variable', name, text, field: [...field, ...path], label: `${label}.${name}` }];
    });
  if (isMap(value)) return flatten(value, []);
  const variables = asMaps(value).filter(({ name }) => typeof name === 'string');
  if (variables.length === 0) {
    return [{ ...common, kind: 'file', name: '', text: withoutComments(fieldText(value, '\n')), field, label }];
  }
  return variables.map(({ name, value: text, valueFrom }) => ({
    ...common,
    kind: 'variable',
    name,
    text: valueFrom === undefined ? fieldText(text, ',') : describeReference(asMap(valueFrom)),
    field: [...field, `[${name}]`],
    label: `${label}[${name}]`,
  }));
}

/** Returns a value as text. The items of a list are joined. */
export function fieldText(value: unknown, separator: string): string {
  return [value ?? []]
    .flat()
    .map((item) => scalarText(item) ?? stringifyJson(item ?? null))
    .join(separator);
}

function withoutComments(text: string): string {
  return text.replace(/^[ \t]*#(?!!).*$/gm, '');
}
