import { Judgement, RuleDefinition } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { Path, pathText } from '../path';
import { typeAt, typeOfObject } from '../schema/field-types';
import { Misfit, misfits } from '../schema/misfit';

/** If a value has more errors, the others are only counted. */
const MOST_SHOWN = 3;

export const FIELD_TYPE: RuleDefinition = {
  id: 'change/field-type',
  class: ChangeClass.FORBIDDEN,
  proves:
    'Every changed field of a built-in kind has the type that the API server decodes: no number in quotes where a number belongs, no number in a map of strings, no map in place of a list.',
  source:
    'Kubernetes 1.37, OpenAPI specification: https://github.com/kubernetes/kubernetes/blob/v1.37.3/api/openapi-spec/swagger.json',
  judge: ({ before, after }, open) =>
    after ? open.flatMap((field) => ofField(field, after, before === undefined)) : [],
};

function ofField(field: Difference, after: KubeObject, added: boolean): Judgement[] {
  const whole = typeOfObject(after);
  const type = whole === undefined ? undefined : typeAt(whole, field.path);
  // a changed order of named elements is also a difference, but has no value
  if (type === undefined || field.path[field.path.length - 1] === '[order]') return [];
  const found = misfits(type, added ? after : field.is, field.path);
  return found.length > 0
    ? [{ ...field, todo: `the API server cannot decode it. ${sentences(found, field.path)}` }]
    : [];
}

function sentences(found: Misfit[], field: Path): string {
  const shown = found
    .slice(0, MOST_SHOWN)
    .map(({ path, change }) => (path.length === field.length ? change : `${pathText(path)}: ${change}`));
  return [
    ...shown,
    ...(found.length > MOST_SHOWN ? [`${found.length - MOST_SHOWN} more fields have a wrong type.`] : []),
  ].join(' ');
}
