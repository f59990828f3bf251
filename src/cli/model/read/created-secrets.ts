/*
 * Finds the Secrets that controllers and Jobs create for the objects of an input, so that they are not reported as
 * missing.
 */

import { RESOURCES, SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Inventory } from '../../../support/model/read/inventory';
import { podSpecOf } from '../../../support/model/read/workload';

type SecretNamesReader = (object: KubeObject, inventory: Inventory) => unknown[];

const ownName: SecretNamesReader = (object) => [objectNameOf(object).name];

const SECRET_NAMES_BY_KIND: Readonly<Record<string, SecretNamesReader>> = {
  'Secret': ownName,
  'batch/Job': secretsOfJob,
  'bitnami.com/SealedSecret': ownName,
  'cert-manager.io/Certificate': ({ spec }) => [at(spec, 'secretName')],
  'external-secrets.io/ExternalSecret': (object) => [at(object, 'spec', 'target', 'name') ?? objectNameOf(object).name],
  'onepassword.com/OnePasswordItem': ownName,
  'secrets.hashicorp.com/VaultStaticSecret': ({ spec }) => [at(spec, 'destination', 'name')],
};

/**
 * Returns the names of the Secrets that a Job of this library creates. They are listed in its variables or, for grants,
 * in the Role that may patch them.
 */
function secretsOfJob(job: KubeObject, inventory: Inventory): unknown[] {
  if (!isLibraryObject(job)) return [];
  const readList = (variable: string) => readJobListVariable(job, variable, inventory);
  const command = String(asMaps(podSpecOf(job).containers).map((container) => container.command));
  const role = inventory.findByName('rbac.authorization.k8s.io/Role', podSpecOf(job).serviceAccountName, job);
  const patched = asMaps(role?.rules).filter(
    ({ resources, verbs }) => resources?.includes('secrets') && verbs?.includes('patch'),
  );
  return [
    ...readList('SECRET'),
    ...readList('SECRETS'),
    ...readList('INITIALIZED'),
    ...readList('GENERATED').map((entry) => entry.replace(/^.*=/, '')),
    ...SUPPORTED_SYSTEMS.flatMap((system) => system.findCreatedSecrets?.(command, readList) ?? []),
    ...patched.flatMap(({ resourceNames = [] }) => resourceNames),
  ];
}

/** Returns the words in a variable of a Job of this library. A long list is in ConfigMaps instead. */
export function readJobListVariable(job: KubeObject, variable: string, inventory: Inventory): string[] {
  const { containers, volumes } = podSpecOf(job);
  const value = asMaps(asMaps(containers)[0]?.env).find(({ name }) => name === variable)?.value;
  const parts = asMaps(volumes)
    .map((volume) => inventory.findByName('ConfigMap', at(volume, 'configMap', 'name'), job))
    .map((configMap) => at(configMap, 'data', variable));
  return [value, ...parts].flatMap((text) => scalarText(text)?.split(/\s+/) ?? []).filter(Boolean);
}

function readSecretNames(object: KubeObject, inventory: Inventory): unknown[] {
  const kind = groupKindOf(object);
  const suffixes = RESOURCES.get(kind)?.secretSuffixes;
  return suffixes?.map((suffix) => objectNameOf(object).name + suffix) ?? SECRET_NAMES_BY_KIND[kind](object, inventory);
}

const creatorsBySecret = memoize((inventory: Inventory) => {
  const ofOperators = [...RESOURCES].filter(([, { secretSuffixes }]) => secretSuffixes).map(([kind]) => kind);
  return groupByKeys(
    [...Object.keys(SECRET_NAMES_BY_KIND), ...ofOperators].flatMap((kind) => inventory.ofKind(kind)),
    (object) => readSecretNames(object, inventory).map((name) => `${objectNameOf(object).namespace} ${name}`),
  );
});

/** Returns the objects of the input that are the Secret, or for which it is created. */
export function findSecretCreators(name: string, referrer: KubeObject, inventory: Inventory): KubeObject[] {
  return creatorsBySecret(inventory).get(`${objectNameOf(referrer).namespace} ${name}`) ?? [];
}

export function findSecretCreator(name: string, referrer: KubeObject, inventory: Inventory): KubeObject | undefined {
  return findSecretCreators(name, referrer, inventory).at(-1);
}
