import { mountedFiles } from './mounted-files';
import { indexed } from './once';
import { isOurs } from './ours';
import { isSuspended, membersOf } from './suspension';
import { templateOf } from './workload';
import type { Change } from './world';
import { SYSTEM_CHANGES } from '../../catalogue/system-changes';
import { DeclaredSystem, SystemChange, SystemWorkload } from '../../core/changes/system-change';
import { jsonText } from '../../core/manifests/json-text';
import { isKnown } from '../../core/manifests/kinds';
import { annotationOf, kindOf, KubeObject, labelOf, nameOf } from '../../core/manifests/kube-object';
import { at, Fields, isMap, mapOf, mapsOf } from '../../core/manifests/value';
import { sortedJson } from '../../render/builtin/content-hash';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { VERSION_ANNOTATION } from '../../render/builtin/remembered';
import { trainingChanges } from '../../systems/training/changes';

/** The `apiVersion` of resources that are not Kubernetes objects. */
const DECLARED = 'cdk8s-data';

/** Returns the changes inside of systems, such as those of topics and users. Each changed resource has one entry. */
export function systemChanges(previous: KubeObject[], next: KubeObject[]): Change[] {
  const [was, is] = [systemsOf(previous), systemsOf(next)];
  const changes = Object.keys(SYSTEM_CHANGES).flatMap((system) =>
    SYSTEM_CHANGES[system](was.get(system) ?? [], is.get(system) ?? []),
  );
  changes.push(...trainingChanges(previous, next));
  return [...indexed(changes, ({ kind, namespace, name }) => [jsonText([kind, namespace, name])]).values()].map(
    changeOf,
  );
}

function changeOf(changes: SystemChange[]): Change {
  const [{ kind, namespace, name }] = changes;
  const object = { apiVersion: DECLARED, kind, metadata: { name, namespace } };
  return {
    name: nameOf(object),
    kind: kindOf(object),
    before: object,
    after: object,
    differences: changes.map(({ path, was, is }) => ({ path, was: path.length === 0 ? 'present' : was, is })),
    consequences: changes,
  };
}

/** Whether this library rendered the object for one of the systems that `check` compares. */
export function isOfSystem(object: KubeObject | undefined): boolean {
  return isOurs(object) && Object.hasOwn(SYSTEM_CHANGES, labelOf(object, NAME_LABEL) ?? '');
}

/** Returns the systems that this library rendered, by the name of the software, ordered by object name. */
function systemsOf(objects: KubeObject[]): Map<string, DeclaredSystem[]> {
  const members = indexed(objects.filter(isOfSystem), (object) => [
    jsonText([labelOf(object, NAME_LABEL), labelOf(object, INSTANCE_LABEL) ?? '', nameOf(object).namespace]),
  ]);
  const systems = new Map<string, DeclaredSystem[]>();
  const mounted = mountedFiles(objects);
  for (const key of [...members.keys()].sort()) {
    const group = members.get(key)!.sort((a, b) => (nameOf(a).name < nameOf(b).name ? -1 : 1));
    const system = labelOf(group[0], NAME_LABEL)!;
    systems.set(system, [...(systems.get(system) ?? []), { ...systemOf(group), mounted: mounted(group) }]);
  }
  return systems;
}

function systemOf(objects: KubeObject[]): DeclaredSystem {
  const { namespace } = nameOf(objects[0]);
  const configMaps = objects.filter((object) => kindOf(object) === 'ConfigMap');
  return {
    namespace,
    name: labelOf(objects[0], INSTANCE_LABEL) ?? '',
    workloads: objects.filter((object) => templateOf(object) !== undefined).map(workloadOf),
    files: Object.fromEntries(configMaps.map((object) => [nameOf(object).name, textsOf(mapOf(object.data))])),
    resources: Object.fromEntries(
      objects.filter((object) => !isKnown(kindOf(object)) && isMap(object.spec)).map(({ kind, spec }) => [kind, spec]),
    ),
    issuer: issuerOf(objects),
  };
}

function issuerOf(objects: KubeObject[]): string | undefined {
  const certificate = objects.find((object) => object.kind === 'Certificate' && at(object, 'spec', 'isCA') !== true);
  return (
    certificate &&
    `${at(certificate, 'spec', 'issuerRef', 'kind') ?? 'Issuer'} ${at(certificate, 'spec', 'issuerRef', 'name')}`
  );
}

function workloadOf(object: KubeObject): SystemWorkload {
  const component = labelOf(object, COMPONENT_LABEL) ?? '';
  const containers = mapsOf(at(templateOf(object), 'spec', 'containers'));
  const container = containers.find(({ name }) => name === component) ?? containers[0]; // others are sidecars
  const command: unknown = at(container, 'command');
  return {
    component,
    name: nameOf(object).name,
    command: Array.isArray(command) ? command.map(String) : [],
    configMaps: mapsOf(at(templateOf(object), 'spec', 'volumes'))
      .map((volume) => at(volume, 'configMap', 'name'))
      .filter((name) => typeof name === 'string'),
    ...(object.kind === 'CronJob' && {
      schedule: `${at(object, 'spec', 'schedule')} in ${at(object, 'spec', 'timeZone')}`,
    }),
    ...(object.kind === 'StatefulSet' && { members: membersOf(object).count }),
    ...((isSuspended(object) || at(object, 'spec', 'suspend') === true) && { suspended: true }),
    version: annotationOf(object, VERSION_ANNOTATION),
    template: sortedJson(templateOf(object)),
    environment: textsOf(
      Object.fromEntries(mapsOf(at(container, 'env')).map(({ name, value }) => [String(name), value])),
    ),
  };
}

function textsOf(values: Fields): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
}
