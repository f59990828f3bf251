import { mountedConfigMapsReader } from './mounted-config-maps';
import { CONSTRUCTS, findConstructOf, SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { DeclaredSystem, SystemChange, SystemWorkload } from '../../../core/changes/system-change';
import { stringifyJson } from '../../../core/manifests/json-text';
import { isStandardKind } from '../../../core/manifests/kinds';
import { annotationOf, groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { at, Fields, isMap, asMap, asMaps } from '../../../core/manifests/value';
import { VERSION_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { sortedJson } from '../../../render/builtin/content-hash';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { Consumer, sharedGroupChanges } from '../../../workloads/stream/changes/shared-groups';
import type { Change } from '../diff/manifest-diff';
import { groupByKeys } from '../diff/memoize';
import { isHeld } from '../workloads/rollout';
import { isSuspended, memberOrdinals } from '../workloads/suspension';
import { findPodTemplate } from '../workloads/workload';

/** The `apiVersion` of resources that are not Kubernetes objects. */
export const DECLARED_API_VERSION = 'cdk8s-data';

/** Returns the changes inside of systems, such as those of topics and users. Each changed resource has one entry. */
export function systemChanges(previous: KubeObject[], next: KubeObject[]): Change[] {
  const [before, after] = [readDeclaredSystems(previous), readDeclaredSystems(next)];
  const changes = [
    ...[...CONSTRUCTS.keys()]
      .sort()
      .flatMap((name) => CONSTRUCTS.get(name)!.compare?.(before.get(name) ?? [], after.get(name) ?? []) ?? []),
    ...sharedGroupChanges(readConsumers(before), readConsumers(after)),
    ...SUPPORTED_SYSTEMS.flatMap((system) => system.compareObjects?.(previous, next) ?? []),
  ];
  return [
    ...groupByKeys(changes, ({ kind, namespace, name }) => [stringifyJson([kind, namespace, name])]).values(),
  ].map(mergeSystemChanges);
}

/** Returns the stream processors as consumers. Those with internal topics are last. */
function readConsumers(systems: Map<string, DeclaredSystem[]>): Consumer[] {
  const consumers = [...CONSTRUCTS].flatMap(([name, construct]) => {
    const { createsInternalTopics = false } = construct;
    return (systems.get(name) ?? []).flatMap((processor) =>
      (construct.readSources?.(processor) ?? []).map((source) => ({ processor, source, createsInternalTopics })),
    );
  });
  return consumers.sort((a, b) => Number(a.createsInternalTopics) - Number(b.createsInternalTopics));
}

function mergeSystemChanges(changes: SystemChange[]): Change {
  const [{ kind, namespace, name }] = changes;
  const object = { apiVersion: DECLARED_API_VERSION, kind, metadata: { name, namespace } };
  return {
    name: objectNameOf(object),
    kind: groupKindOf(object),
    before: object,
    after: object,
    differences: changes.map(({ path, was, is }) => ({ path, was: path.length === 0 ? 'present' : was, is })),
    consequences: changes,
  };
}

/** Whether this library rendered the object for one of the systems that `check` compares. */
export function belongsToComparedSystem(object: KubeObject | undefined): boolean {
  return object !== undefined && isLibraryObject(object) && findConstructOf(object)?.compare !== undefined;
}

/** Returns the systems that this library rendered, by the name of the software, ordered by object name. */
function readDeclaredSystems(objects: KubeObject[]): Map<string, DeclaredSystem[]> {
  const objectsBySystem = groupByKeys(objects.filter(belongsToComparedSystem), (object) => [
    stringifyJson([labelOf(object, NAME_LABEL), labelOf(object, INSTANCE_LABEL) ?? '', objectNameOf(object).namespace]),
  ]);
  const systems = new Map<string, DeclaredSystem[]>();
  const readMountedConfigMaps = mountedConfigMapsReader(objects);
  for (const key of [...objectsBySystem.keys()].sort()) {
    const group = objectsBySystem.get(key)!.sort((a, b) => (objectNameOf(a).name < objectNameOf(b).name ? -1 : 1));
    const system = labelOf(group[0], NAME_LABEL)!;
    if (!systems.has(system)) systems.set(system, []);
    systems.get(system)!.push({ ...readDeclaredSystem(group), mountedConfigMaps: readMountedConfigMaps(group) });
  }
  return systems;
}

function readDeclaredSystem(objects: KubeObject[]): DeclaredSystem {
  const { namespace } = objectNameOf(objects[0]);
  const configMaps = objects.filter((object) => groupKindOf(object) === 'ConfigMap');
  return {
    namespace,
    name: labelOf(objects[0], INSTANCE_LABEL) ?? '',
    workloads: objects.filter((object) => findPodTemplate(object) !== undefined).map(readSystemWorkload),
    files: Object.fromEntries(
      configMaps.map((object) => [objectNameOf(object).name, onlyStringValues(asMap(object.data))]),
    ),
    resources: Object.fromEntries(
      objects
        .filter((object) => !isStandardKind(groupKindOf(object)) && isMap(object.spec))
        .map(({ kind, spec }) => [kind, spec]),
    ),
    issuer: findIssuer(objects),
  };
}

function findIssuer(objects: KubeObject[]): string | undefined {
  const certificate = objects.find((object) => object.kind === 'Certificate' && at(object, 'spec', 'isCA') !== true);
  return (
    certificate &&
    `${at(certificate, 'spec', 'issuerRef', 'kind') ?? 'Issuer'} ${at(certificate, 'spec', 'issuerRef', 'name')}`
  );
}

function readSystemWorkload(object: KubeObject): SystemWorkload {
  const component = labelOf(object, COMPONENT_LABEL) ?? '';
  const containers = asMaps(at(findPodTemplate(object), 'spec', 'containers'));
  const container = containers.find(({ name }) => name === component) ?? containers[0]; // others are sidecars
  const command: unknown = at(container, 'command');
  return {
    component,
    name: objectNameOf(object).name,
    command: Array.isArray(command) ? command.map(String) : [],
    configMaps: asMaps(at(findPodTemplate(object), 'spec', 'volumes'))
      .map((volume) => at(volume, 'configMap', 'name'))
      .filter((name) => typeof name === 'string'),
    ...(object.kind === 'CronJob' && {
      schedule: `${at(object, 'spec', 'schedule')} in ${at(object, 'spec', 'timeZone')}`,
    }),
    ...(object.kind === 'StatefulSet' && { members: memberOrdinals(object).count }),
    ...((isSuspended(object) || at(object, 'spec', 'suspend') === true) && { suspended: true }),
    ...(isHeld(object) && { held: true }),
    version: annotationOf(object, VERSION_ANNOTATION),
    template: sortedJson(findPodTemplate(object)),
    environment: onlyStringValues(
      Object.fromEntries(asMaps(at(container, 'env')).map(({ name, value }) => [String(name), value])),
    ),
  };
}

function onlyStringValues(values: Fields): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
}
