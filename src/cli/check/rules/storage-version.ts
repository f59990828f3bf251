import { ChangeJudgement, ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields } from '../../../core/manifests/value';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { ChangeClass } from '../risk/change-class';
import { CRD_KIND, versionRestrictions, versionPath, crdVersions } from '../schema/crd-versions';

const MAX_LISTED_FIELDS = 3;

export const STORAGE_VERSION: ChangeRule = {
  id: 'change/storage-version',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Objects of a custom resource are stored in another version only if that version has all their fields, or if an existing conversion webhook converts them.',
  source:
    'Kubernetes, Versions in CustomResourceDefinitions: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#webhook-conversion ' +
    '(without a webhook only apiVersion changes)',
  judge: ({ kind, before, after }, remaining) => {
    if (kind !== CRD_KIND || !before || !after) return [];
    const [previous, next] = [before, after].map((crd) => crdVersions(crd).find(({ storage }) => storage === true));
    if (!previous || !next) return [];
    return previous.name === next.name
      ? judgeRemovedWebhook(before, after, next, remaining)
      : judgeNewStorageVersion(before, after, previous, next, remaining);
  },
};

function hasConversionWebhook(crd: KubeObject): boolean {
  return at(crd, 'spec', 'conversion', 'strategy') === 'Webhook';
}

function judgeNewStorageVersion(
  before: KubeObject,
  after: KubeObject,
  previous: Fields,
  next: Fields,
  remaining: Difference[],
): ChangeJudgement[] {
  const secondStep = `and make ${next.name} the storage version in a later one`;
  const lost = describeLostFields(previous, next);
  if (lost === undefined || (hasConversionWebhook(before) && hasConversionWebhook(after))) return [];
  const remedy = hasConversionWebhook(after)
    ? `the conversion webhook comes with the same change, and until it answers, no object of the kind can be read: add the webhook and ${next.name} with storage: false in a first commit, ${secondStep}`
    : `without a conversion webhook the API server reads objects stored in ${previous.name} as ${next.name}, and drops or refuses ${lost}: add the webhook in a first commit, ${secondStep}`;
  // the whole version is new, or only its field `storage` changes
  const path = versionPath(next);
  return differencesUnder(remaining, path)
    .filter((field) => field.path.length === path.length || field.path[path.length] === 'storage')
    .map((field) => ({ ...field, remedy }));
}

/** Reports that the webhook is removed although a version that is still served needs it. */
function judgeRemovedWebhook(
  before: KubeObject,
  after: KubeObject,
  storage: Fields,
  remaining: Difference[],
): ChangeJudgement[] {
  if (!hasConversionWebhook(before) || hasConversionWebhook(after)) return [];
  const [convertedVersion] = crdVersions(after).filter(
    (version) => version.served !== false && describeLostFields(storage, version) !== undefined,
  );
  if (!convertedVersion) return [];
  const remedy =
    `without the conversion webhook the API server reads objects stored in ${storage.name} as ${convertedVersion.name}, and drops or refuses ${describeLostFields(storage, convertedVersion)}: ` +
    `keep the webhook until ${convertedVersion.name} has served: false`;
  return differencesUnder(remaining, ['spec', 'conversion']).map((field) => ({ ...field, remedy }));
}

/** Returns the fields of a version that another version lacks or restricts, as text. */
function describeLostFields(from: Fields, to: Fields): string | undefined {
  const fields = [...new Set(versionRestrictions(from, to).map(({ field }) => field))];
  const more = fields.length - MAX_LISTED_FIELDS;
  return fields.length === 0
    ? undefined
    : `${fields.slice(0, MAX_LISTED_FIELDS).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
