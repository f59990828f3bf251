import { parseAnswers } from './answers';
import { DecisionInput } from './decision';
import { refuseSystem, SYSTEM_PROFILES } from './systems';
import {
  Declaration,
  DECISION_LABEL,
  DECLARATION_FORMAT,
  DECLARATION_KEY,
  RECORD_NAME,
} from '../../core/manifests/decision-declaration';
import { tryParseJson } from '../../core/manifests/json-text';
import { objectKeyOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { readInput } from '../../core/manifests/read/folder';
import { readManifests } from '../../core/manifests/read/manifests';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { at, isMap, isDeepEqual } from '../../core/manifests/value';
import { CostItem } from '../../support/cost/model';
import { readObjectsUsage } from '../cost/read/usage';
import { exclusionTest } from '../repository/exclusion';

/** The input of a decision that a program declares. */
export interface DeclaredInput extends DecisionInput {
  readonly declaration: Declaration;
  readonly items: readonly CostItem[];
}

/** Reads the declarations in manifests. Equal ones, such as those of several runs or environments, share a record. */
export function readDeclarations(input: string, exclude: readonly string[] = []): DeclaredInput[] {
  const { objects } = readManifests(readInput(input, 'manifests', exclusionTest(exclude, [input])));
  const usage = readObjectsUsage([...new Map(objects.map((object) => [objectKeyOf(object), object])).values()]);
  const byName = new Map<string, { where: string; declared: DeclaredInput }>();
  for (const object of objects.filter(
    (one) => one.kind === 'ConfigMap' && at(one, 'metadata', 'labels', DECISION_LABEL) !== undefined,
  )) {
    const { namespace, name } = objectNameOf(object);
    const where = `ConfigMap ${namespace}/${name}`;
    const declaration = parseDeclaration(where, object);
    // Some file systems ignore the case of names.
    const sameName = byName.get(declaration.name.toLowerCase());
    if (sameName && !isDeepEqual(sameName.declared.declaration, declaration)) {
      throwUsageError(
        where,
        'record',
        `'${declaration.name}', as for another decision in ${sameName.where}`,
        'a name for each decision',
        `write decision: { name: '${declaration.name}-${namespace}' }`,
      );
    }
    const system =
      SYSTEM_PROFILES.find(
        ({ id, nameInPlans = id, kind }) => nameInPlans === declaration.system && kind === declaration.kind,
      ) ?? refuseSystem(where, declaration.system);
    const workloadItems = usage.items.filter(
      (item) =>
        item.namespace === namespace &&
        name === `${item.name}-${declaration.system}-decision` &&
        hasMatchingPeriod(item, declaration),
    );
    const items = [...new Set([...(sameName?.declared.items ?? []), ...workloadItems])];
    const declared = { system, given: parseAnswers(where, system, declaration.answers), declaration, items };
    byName.set(declaration.name.toLowerCase(), { where, declared });
  }
  return [...byName.values()].map(({ declared }) => declared);
}

/** Distinguishes a system from its Jobs, which have the same name but are priced by the hour. */
function hasMatchingPeriod({ period }: CostItem, { kind }: Declaration): boolean {
  return period === (kind === 'cluster' || kind === 'stream' ? 'month' : 'hour');
}

function parseDeclaration(where: string, object: KubeObject): Declaration {
  const value = tryParseJson(at(object, 'data', DECLARATION_KEY));
  const format = at(value, 'format');
  if (typeof format === 'number' && format > DECLARATION_FORMAT) {
    throwUsageError(
      where,
      DECLARATION_KEY,
      `the format ${format}`,
      String(DECLARATION_FORMAT),
      'use the version of cdk8s-data that synthesized it',
    );
  }
  if (!isDeclaration(value)) {
    throwUsageError(
      where,
      DECLARATION_KEY,
      'a changed text',
      'the text that the prop decision writes',
      'run cdk8s synth again',
    );
  }
  return value;
}

function isDeclaration(value: unknown): value is Declaration {
  if (!isMap(value)) return false;
  const { format, name, kind, system, answers, operator, queue = '', restoreSeconds = 0, acceptedRisks, ties } = value;
  const areStrings = (...values: unknown[]) => values.every((one) => typeof one === 'string');
  return (
    format === DECLARATION_FORMAT &&
    areStrings(name, kind, system, queue) &&
    RECORD_NAME.test(String(name)) &&
    typeof restoreSeconds === 'number' &&
    isMap(answers) &&
    areStrings(...Object.values(answers)) &&
    (operator === undefined || areStrings(at(operator, 'name'), at(operator, 'version'))) &&
    Array.isArray(acceptedRisks) &&
    acceptedRisks.every((risk) => areStrings(at(risk, 'rule'), at(risk, 'reason'))) &&
    Array.isArray(ties) &&
    areStrings(...ties)
  );
}
