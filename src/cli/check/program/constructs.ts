/*
 * Pairs the recorded constructs of both sides, and finds the edits that can change the objects of each.
 */

import { changesValue } from './edit-text';
import { Edit, findEdits } from './edits';
import { readProgram, WrittenProgram } from './records';
import { stringifyJson } from '../../../core/manifests/json-text';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { ComparedEnvironment } from '../../access/changes';

/** The number of edits that a finding without any clue is ascribed to. The limit keeps the time linear. */
const MAX_SUSPECTS = 50;

/** A construct of the program, before and after the change. */
export interface ComparedConstruct {
  /** The class and the path: `DataCluster shop/events`. */
  readonly name: string;
  readonly environment: string;
  readonly edits: readonly Edit[];
  /** Whether a prop has a secret, of which the record does not show whether it has changed. */
  readonly hasSecret: boolean;
  /** The constructs that it uses or that use it, and its platform. */
  readonly related: Set<ComparedConstruct>;
}

export interface ComparedProgram {
  readonly environment: string;
  readonly before: WrittenProgram;
  readonly after: WrittenProgram;
  /** The constructs in its files. */
  readonly constructs: readonly ComparedConstruct[];
  /** Finds a construct by its name on either side. Its record may be in another folder of the same app. */
  findConstruct(name: string): ComparedConstruct | undefined;
}

export function comparePrograms(environments: readonly ComparedEnvironment[]): ComparedProgram[] {
  const compared = environments.map(({ name: environment, previous, next }) => {
    const [before, after] = [previous, next].map(readProgram);
    return { environment, before, after, byName: pairConstructs(environment, before, after) };
  });
  const everywhere = groupByKeys(
    compared.flatMap(({ byName }) => [...byName]),
    ([name]) => [name],
  );
  return compared.map(({ byName, ...program }) => {
    const findConstruct = (name: string) =>
      byName.get(name) ?? (everywhere.get(name)?.length === 1 ? everywhere.get(name)![0][1] : undefined);
    for (const [name, calls] of [...program.before.constructs, ...program.after.constructs]) {
      for (const used of calls.flatMap(({ uses = [] }) => uses).flatMap((one) => findConstruct(one) ?? [])) {
        byName.get(name)!.related.add(used);
        used.related.add(byName.get(name)!);
      }
    }
    return { ...program, constructs: [...new Set(byName.values())], findConstruct };
  });
}

/** Returns the constructs by their old and new names. One that has moved to another scope is known by its objects. */
function pairConstructs(environment: string, before: WrittenProgram, after: WrittenProgram) {
  const formerNames = new Map<string, string>();
  for (const [object, { recorded }] of after.objects) {
    const [was, is] = [before.objects.get(object)?.recorded?.by?.construct, recorded?.by?.construct];
    const hasMoved =
      was && is && before.constructs.has(was) && !after.constructs.has(was) && !before.constructs.has(is);
    if (hasMoved) formerNames.set(is, was);
  }
  const byName = new Map<string, ComparedConstruct>();
  for (const name of [...after.constructs.keys(), ...before.constructs.keys()]) {
    if (byName.has(name)) continue;
    const formerName = formerNames.get(name) ?? name;
    const calls = [before.constructs.get(formerName) ?? [], after.constructs.get(name) ?? []] as const;
    const edits = before.lacksRecord || after.lacksRecord ? [] : findEdits(name, ...calls).filter(changesValue);
    const hasSecret = stringifyJson(calls).includes(HIDDEN_VALUE);
    const construct = { name, environment, edits, hasSecret, related: new Set<ComparedConstruct>() };
    byName.set(name, construct).set(formerName, construct);
  }
  return byName;
}

/** Returns the first edits of the constructs that are related to one. */
export const relatedEditsOf = memoize(({ related }: ComparedConstruct): Edit[] => {
  const edits: Edit[] = [];
  for (const other of related) edits.push(...other.edits.slice(0, MAX_SUSPECTS - edits.length));
  return edits;
});

/** Returns the edits that can have caused a finding without any clue: its construct's, or else the related ones. */
export const suspectsOf = memoize((construct: ComparedConstruct) =>
  construct.edits.length > 0 ? construct.edits.slice(0, MAX_SUSPECTS) : relatedEditsOf(construct),
);
