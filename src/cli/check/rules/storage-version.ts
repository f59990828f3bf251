import { Judgement, RuleDefinition } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { DEFINITION_KIND, narrowerThan, versionPath, versionsOf } from '../definitions';
import { Difference } from '../difference';

const MOST_FIELDS = 3;

export const STORAGE_VERSION: RuleDefinition = {
  id: 'change/storage-version',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Objects of a custom resource are stored in another version only if that version has all their fields, or if an existing conversion webhook converts them.',
  source:
    'Kubernetes, Versions in CustomResourceDefinitions: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#webhook-conversion ' +
    '(without a webhook only apiVersion changes)',
  judge: ({ kind, before, after }, open) => {
    if (kind !== DEFINITION_KIND || !before || !after) return [];
    const [was, is] = [before, after].map((definition) =>
      versionsOf(definition).find(({ storage }) => storage === true),
    );
    if (!was || !is) return [];
    return was.name === is.name ? withoutWebhook(before, after, is, open) : moved(before, after, was, is, open);
  },
};

function converts(definition: KubeObject): boolean {
  return at(definition, 'spec', 'conversion', 'strategy') === 'Webhook';
}

function moved(before: KubeObject, after: KubeObject, was: Fields, is: Fields, open: Difference[]): Judgement[] {
  const later = `and make ${is.name} the storage version in a later one`;
  const lost = lostFields(was, is);
  if (lost === undefined || (converts(before) && converts(after))) return [];
  const todo = converts(after)
    ? `the conversion webhook comes with the same change, and until it answers, no object of the kind can be read: add the webhook and ${is.name} with storage: false in a first commit, ${later}`
    : `without a conversion webhook the API server reads objects stored in ${was.name} as ${is.name}, and drops or refuses ${lost}: add the webhook in a first commit, ${later}`;
  // the whole version is new, or only its field `storage` changes
  const path = versionPath(is);
  return under(open, path)
    .filter((field) => field.path.length === path.length || field.path[path.length] === 'storage')
    .map((field) => ({ ...field, todo }));
}

/** Reports that the webhook is removed although a version that is still served needs it. */
function withoutWebhook(before: KubeObject, after: KubeObject, storage: Fields, open: Difference[]): Judgement[] {
  if (!converts(before) || converts(after)) return [];
  const [needs] = versionsOf(after).filter(
    (version) => version.served !== false && lostFields(storage, version) !== undefined,
  );
  if (!needs) return [];
  const todo =
    `without the conversion webhook the API server reads objects stored in ${storage.name} as ${needs.name}, and drops or refuses ${lostFields(storage, needs)}: ` +
    `keep the webhook until ${needs.name} has served: false`;
  return under(open, ['spec', 'conversion']).map((field) => ({ ...field, todo }));
}

/** Returns the fields of a version that another version lacks or restricts, as text. */
function lostFields(from: Fields, to: Fields): string | undefined {
  const fields = [...new Set(narrowerThan(from, to).map(({ field }) => field))];
  const more = fields.length - MOST_FIELDS;
  return fields.length === 0
    ? undefined
    : `${fields.slice(0, MOST_FIELDS).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
