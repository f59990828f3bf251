import { parseAnswers } from './answers';
import { Case } from './decision';
import { refuseSystem, SYSTEMS } from './systems';
import { parsedJson } from '../../core/manifests/json-text';
import { keyOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { readInput } from '../../core/manifests/read/folder';
import { readManifests } from '../../core/manifests/read/manifests';
import { wrong } from '../../core/manifests/read/usage-error';
import { at, isMap, same } from '../../core/manifests/value';
import {
  Declaration,
  DECISION_LABEL,
  DECLARATION_FORMAT,
  DECLARATION_KEY,
  RECORD_NAME,
} from '../../core/props/decision-object';
import { Item } from '../cost/model';
import { usageOfObjects } from '../cost/read/usage';

/** A case from a program. */
export interface Declared extends Case {
  readonly declaration: Declaration;
  readonly items: readonly Item[];
}

/** Reads the declarations in manifests. Equal ones, such as those of several runs or environments, share a record. */
export function readDeclarations(input: string): Declared[] {
  const { objects } = readManifests(readInput(input, 'manifests'));
  const usage = usageOfObjects([...new Map(objects.map((object) => [keyOf(object), object])).values()]);
  const byName = new Map<string, { where: string; declared: Declared }>();
  for (const object of objects.filter(
    (one) => one.kind === 'ConfigMap' && at(one, 'metadata', 'labels', DECISION_LABEL) !== undefined,
  )) {
    const { namespace, name } = nameOf(object);
    const where = `ConfigMap ${namespace}/${name}`;
    const declaration = declarationOf(where, object);
    // Some file systems ignore the case of names.
    const twin = byName.get(declaration.name.toLowerCase());
    if (twin && !same(twin.declared.declaration, declaration)) {
      wrong(
        where,
        'record',
        `'${declaration.name}', as for another decision in ${twin.where}`,
        'a name for each decision',
        `write decision: { name: '${declaration.name}-${namespace}' }`,
      );
    }
    const system =
      SYSTEMS.find(({ id, planned = id, kind }) => planned === declaration.system && kind === declaration.kind) ??
      refuseSystem(where, declaration.system);
    const own = usage.items.filter(
      (item) =>
        item.namespace === namespace &&
        name === `${item.name}-${declaration.system}-decision` &&
        fits(item, declaration),
    );
    const items = [...new Set([...(twin?.declared.items ?? []), ...own])];
    const declared = { system, given: parseAnswers(where, system, declaration.answers), declaration, items };
    byName.set(declaration.name.toLowerCase(), { where, declared });
  }
  return [...byName.values()].map(({ declared }) => declared);
}

/** The Jobs of a system have its name too. */
function fits({ period }: Item, { kind }: Declaration): boolean {
  return period === (kind === 'cluster' || kind === 'stream' ? 'month' : 'hour');
}

function declarationOf(where: string, object: KubeObject): Declaration {
  const value = parsedJson(at(object, 'data', DECLARATION_KEY));
  const format = at(value, 'format');
  if (typeof format === 'number' && format > DECLARATION_FORMAT) {
    wrong(
      where,
      DECLARATION_KEY,
      `the format ${format}`,
      String(DECLARATION_FORMAT),
      'use the version of cdk8s-data that synthesized it',
    );
  }
  if (!isDeclaration(value)) {
    wrong(where, DECLARATION_KEY, 'a changed text', 'the text that the prop decision writes', 'run cdk8s synth again');
  }
  return value;
}

function isDeclaration(value: unknown): value is Declaration {
  if (!isMap(value)) return false;
  const { format, name, kind, system, answers, operator, queue = '', restoreSeconds = 0, acceptedRisks, ties } = value;
  const areTexts = (...values: unknown[]) => values.every((one) => typeof one === 'string');
  return (
    format === DECLARATION_FORMAT &&
    areTexts(name, kind, system, queue) &&
    RECORD_NAME.test(String(name)) &&
    typeof restoreSeconds === 'number' &&
    isMap(answers) &&
    areTexts(...Object.values(answers)) &&
    (operator === undefined || areTexts(at(operator, 'name'), at(operator, 'version'))) &&
    Array.isArray(acceptedRisks) &&
    acceptedRisks.every((risk) => areTexts(at(risk, 'rule'), at(risk, 'reason'))) &&
    Array.isArray(ties) &&
    areTexts(...ties)
  );
}
