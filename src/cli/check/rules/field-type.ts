import { ChangeJudgement, ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { Difference } from '../diff/difference';
import { Path, formatFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { typeAt, typeOfObject } from '../schema/field-types';
import { TypeMismatch, findTypeMismatches } from '../schema/type-mismatches';

/** If a value has more errors, the others are only counted. */
const MAX_LISTED_MISMATCHES = 3;

export const FIELD_TYPE: ChangeRule = {
  id: 'change/field-type',
  class: ChangeClass.FORBIDDEN,
  proves:
    'Every changed field of a built-in kind has the type that the API server decodes: no number in quotes where a number belongs, no number in a map of strings, no map in place of a list.',
  source:
    'Kubernetes 1.37, OpenAPI specification: https://github.com/kubernetes/kubernetes/blob/v1.37.3/api/openapi-spec/swagger.json',
  judge: ({ before, after }, remaining) =>
    after ? remaining.flatMap((field) => judgeFieldType(field, after, before === undefined)) : [],
};

function judgeFieldType(field: Difference, after: KubeObject, isAdded: boolean): ChangeJudgement[] {
  const objectType = typeOfObject(after);
  const type = objectType === undefined ? undefined : typeAt(objectType, field.path);
  // a changed order of named elements is also a difference, but has no value
  if (type === undefined || field.path[field.path.length - 1] === '[order]') return [];
  const mismatches = findTypeMismatches(type, isAdded ? after : field.is, field.path);
  return mismatches.length > 0
    ? [{ ...field, remedy: `the API server cannot decode it. ${describeMismatches(mismatches, field.path)}` }]
    : [];
}

function describeMismatches(mismatches: TypeMismatch[], field: Path): string {
  const listed = mismatches
    .slice(0, MAX_LISTED_MISMATCHES)
    .map(({ path, remedy }) => (path.length === field.length ? remedy : `${formatFieldPath(path)}: ${remedy}`));
  return [
    ...listed,
    ...(mismatches.length > MAX_LISTED_MISMATCHES
      ? [`${mismatches.length - MAX_LISTED_MISMATCHES} more fields have a wrong type.`]
      : []),
  ].join(' ');
}
