/*
 * The objects that holders of data name or need: Secrets, configuration, permissions, operators and backups.
 */

import { Holder, holdersOf } from './holders';
import { isTuning, raisesPatchVersion } from './own-fields';
import { onlyGrows, TieFinder } from './tie';
import { containersOf, referencesOf, unknownWritersOf } from './volumes';
import { GENERATED_NAME_SUFFIX, REPORTING_SETTING, STORAGE_DRIVER } from '../../../catalogue/data-risks';
import { stringifyJson } from '../../../core/manifests/json-text';
import { isStandardKind } from '../../../core/manifests/kinds';
import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { readReferences } from '../../../core/manifests/references';
import { asMaps, at, scalarText } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';
import { lookUpInNamespaceOf, namespacedIndexKeys } from '../../../support/model/read/selectors';
import { isWorkload } from '../../model/read/not-judged';
import { Difference } from '../diff/difference';
import { objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { referencedObjectNames } from '../risk/touched-data';
import { findKnownKind } from '../systems/known-kinds';

/** Returns the domain of an API group, which the kinds of one operator share. */
function domainOf({ apiVersion }: KubeObject): string {
  return apiVersion.split('/')[0].split('.').slice(-2).join('.');
}

const holdersByReference = memoize((diff) =>
  groupByKeys(holdersOf(diff).all, ({ object, place, fields, isOpaque }) =>
    [
      ...readReferences(fields).flatMap(({ kind, name, isPullSecret }) => (isPullSecret ? [] : `${kind} ${name}`)),
      ...(isOpaque ? referencedObjectNames(fields).map((name) => `${domainOf(object)} ${name}`) : []),
    ].flatMap((key) => namespacedIndexKeys(place, key)),
  ),
);

/** Returns the name of the Secret that a resource makes, such as a Certificate or an ExternalSecret. */
export function findWrittenSecret(object: KubeObject): string | undefined {
  if (object.kind === 'Certificate') return scalarText(at(object, 'spec', 'secretName'));
  if (!/.Secret$|^OnePasswordItem$/.test(object.kind) || object.kind === 'PushSecret') return undefined;
  const target = at(object, 'spec', 'target', 'name') ?? at(object, 'spec', 'destination', 'name');
  return scalarText(target) ?? objectNameOf(object).name;
}

/** Returns the holders that name an object, or the Secret that it makes. */
export function holdersNaming(object: KubeObject, diff: ManifestDiff): Holder[] {
  const secret = findWrittenSecret(object);
  const kind = isStandardKind(groupKindOf(object)) ? object.kind : domainOf(object);
  const key = secret === undefined ? `${kind} ${objectNameOf(object).name}` : `Secret ${secret}`;
  return lookUpInNamespaceOf(holdersByReference(diff), key, object).flat();
}

/** Returns the holders that a resource of their operator names, as a backup, a user or a topic does. */
export function holdersNamedBy(object: KubeObject, diff: ManifestDiff): Holder[] {
  if (isStandardKind(groupKindOf(object))) return [];
  const names = [...referencedObjectNames(object.spec), ...Object.values(at(object, 'metadata', 'labels') ?? {})];
  return [...new Set(names.flatMap((name) => holdersOf(diff).named(name, object)))].filter(
    (holder) => holder.object.kind !== object.kind && domainOf(holder.object) === domainOf(object),
  );
}

const RENEWAL_FIELDS = ['refreshInterval', 'refreshAfter', 'duration', 'renewBefore'];

/** The settings of a server with a model have their own rules. */
const namedObject: TieFinder = (object, { before, after }, diff) => {
  if (object.kind === 'PersistentVolumeClaim' || (before && after && findKnownKind(object))) return undefined;
  if (object.kind === 'ServiceAccount' && !before) return undefined;
  const { name } = objectNameOf(object);
  const isReadWithoutModel = (holder: Holder) =>
    holder.isOpaque ||
    !holdersOf(diff).find(holder.object) ||
    unknownWritersOf(holder.object, diff.previous)
      .flatMap((container) => referencesOf(container, holder.object))
      .some((reference) => reference.kind === object.kind && reference.name === name);
  const isConfiguration = before !== undefined && ['ConfigMap', 'Secret'].includes(object.kind);
  return {
    holders: holdersNaming(object, diff).filter((holder) => !isConfiguration || isReadWithoutModel(holder)),
    describe: (names) => `it is needed by ${names}: check that the stored data can still be opened, kept and saved`,
    isHarmless: (field) =>
      object.kind === 'ConfigMap'
        ? changesOnlyReporting(field)
        : RENEWAL_FIELDS.includes(field.path[1]) || onlyGrows(field),
  };
};

/** Whether a key, or each changed line of a file, is a comment or chooses what is logged. */
function changesOnlyReporting({ path, was, is }: Difference): boolean {
  if (path.length !== 2) return false;
  const [previous, next] = [was, is].map((text) => new Set((scalarText(text) ?? '').split('\n')));
  const changed = [...previous, ...next].filter((line) => previous.has(line) !== next.has(line));
  return (
    REPORTING_SETTING.test(path[1]) || changed.every((line) => /^\s*(#|$)/.test(line) || REPORTING_SETTING.test(line))
  );
}

const generatedObject: TieFinder = (object, { before }, diff) => {
  const isGeneratedKind = ['Secret', 'Service', 'PersistentVolumeClaim'].includes(object.kind);
  const name = isGeneratedKind ? objectNameOf(object).name : findWrittenSecret(object);
  if (before || name === undefined || !GENERATED_NAME_SUFFIX.test(name)) return undefined;
  return {
    holders: holdersOf(diff)
      .named(name.replace(GENERATED_NAME_SUFFIX, ''), object)
      .filter(({ isOpaque }) => isOpaque),
    describe: (names) =>
      `the operator or the chart of ${names} may write an object with this name: check that it has one writer`,
  };
};

/** The resources of an operator that write into a system, or move its data. */
const WRITING_KINDS = /Restore|Rebalance|MirrorMaker|Subscription/;

const operatorResource: TieFinder = (object, { before, after }, diff) => {
  const deletes = stringifyJson(object.spec ?? {}).includes('"absent"');
  if (!before && !deletes && !WRITING_KINDS.test(object.kind)) return undefined;
  return {
    holders: holdersNamedBy(object, diff),
    describe: (names) =>
      `its operator applies it to ${names}: check what happens to the data, its backups and its clients`,
    isHarmless: ({ path, is }) => path.length > 0 && after !== undefined && !(path[1] === 'suspend' && is === true),
  };
};

const RBAC = 'rbac.authorization.k8s.io';

function holdersBoundBy(bindings: readonly KubeObject[], diff: ManifestDiff): readonly Holder[] {
  const accounts = bindings.flatMap((binding) =>
    asMaps(binding.subjects).flatMap(({ kind, name, namespace = objectNameOf(binding).namespace }) =>
      kind === 'ServiceAccount' ? [{ apiVersion: 'v1', kind, metadata: { name, namespace } }] : [],
    ),
  );
  return holdersOf(diff).once(['accounts', accounts], () => accounts.flatMap((one) => holdersNaming(one, diff)));
}

const bindingsByRole = memoize(({ previous }) =>
  groupByKeys(
    ['RoleBinding', 'ClusterRoleBinding'].flatMap((kind) => objectsOfKind(`${RBAC}/${kind}`, previous)),
    (binding) => namespacedIndexKeys(binding, `${at(binding, 'roleRef', 'kind')} ${at(binding, 'roleRef', 'name')}`),
  ),
);

const permission: TieFinder = (object, { kind, before }, diff) => {
  if (object !== before || !kind.startsWith(RBAC)) return undefined;
  const bindings = kind.endsWith('Binding')
    ? [object]
    : lookUpInNamespaceOf(bindingsByRole(diff), `${object.kind} ${objectNameOf(object).name}`, object).flat();
  return {
    holders: holdersBoundBy(bindings, diff),
    describe: (names) => `${names} may lose a permission: check that elections, failovers and backups do not need it`,
    isHarmless: (field) => onlyGrows(field) || (field.was === undefined && field.path.length === 2),
  };
};

export function isStorageDriver(object: KubeObject): boolean {
  return isWorkload(object) && containersOf(object).some(({ image }) => STORAGE_DRIVER.test(parseImage(image).name));
}

const operator: TieFinder = (object, { before, after }, diff) => {
  const holders = holdersOf(diff);
  const isDriver = before !== undefined && isStorageDriver(object);
  return {
    holders: isDriver ? holders.all : holders.operatedBy(object),
    describe: (names) =>
      `it is ${isDriver ? 'a storage driver' : 'the operator'} of ${names}: ` +
      (before && after
        ? 'read in its release notes whether it still supports them, and whether they restart'
        : 'check that exactly one takes care of them afterwards'),
    isHarmless: (field) =>
      field.path[1] === 'template'
        ? isTuning(field) || raisesPatchVersion(field)
        : field.path.length > 0 && !(field.path[1] === 'replicas' && field.is === 0),
  };
};

export const NEEDED_OBJECTS: readonly TieFinder[] = [
  operator,
  namedObject,
  generatedObject,
  operatorResource,
  permission,
];
