/*
 * Assigns the findings to the edits of the program that have caused them. It changes no finding, and omits none.
 */

import { ComparedConstruct, ComparedProgram, comparePrograms, relatedEditsOf, suspectsOf } from './constructs';
import { Edit } from './edits';
import { editMatcher } from './evidence';
import { hasRecord, isAsSynthesized, WrittenObject } from './records';
import { stringifyJson } from '../../../core/manifests/json-text';
import { annotationOf, labelOf, objectNameOf, PATCHED_ANNOTATION } from '../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { CallName, recordedName } from '../../../core/manifests/program-record';
import { at } from '../../../core/manifests/value';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { ComparedEnvironment } from '../../access/changes';
import { isFromCluster } from '../diff/cluster-objects';
import { formatFieldPath } from '../diff/path';
import { DECLARED_API_VERSION } from '../systems/systems';
import { ReportedFinding } from '../verdict';

/** The name under which an upgrade of the library is listed. */
export const LIBRARY = 'cdk8s-data';

/** The labels and annotations that a program can also set directly, or through its chart. */
const FOREIGN_METADATA = /^metadata\.(labels|annotations)(?!\[(cdk8s-data|app\.kubernetes\.io)\/)/;

/** The edits of which at least one has caused a finding. */
interface Causes {
  readonly edits: readonly Edit[];
  /** Whether nothing in the finding points to any of them. */
  readonly lackClues?: boolean;
}

export interface ExplainedFinding extends Causes {
  readonly finding: ReportedFinding;
}

/** The changes of a program, and their findings. */
export interface Explanation {
  /** The edited constructs. An upgrade of the library is one of them. */
  readonly constructs: readonly Pick<ComparedConstruct, 'edits' | 'environment' | 'name'>[];
  readonly explained: readonly ExplainedFinding[];
  /** The findings that no edit explains in at least one of their environments. */
  readonly unexplained: readonly ReportedFinding[];
}

/** Returns undefined if there are no findings, or if the manifests have no record of a program. */
export function explainFindings(
  findings: readonly ReportedFinding[],
  environments: readonly ComparedEnvironment[],
): Explanation | undefined {
  const isProgram = ({ previous, next }: ComparedEnvironment) => next.some(hasRecord) || previous.some(hasRecord);
  if (findings.length === 0 || !environments.some(isProgram)) return undefined;
  const programs = comparePrograms(environments);
  const explainers = new Map(programs.map((program) => [program.environment || '.', new Explainer(program)]));
  const explained: ExplainedFinding[] = [];
  const unexplained = new Set<ReportedFinding>();
  for (const finding of findings) {
    for (const environment of finding.environments ?? [programs[0].environment || '.']) {
      const causes = explainers.get(environment)?.findCauses(finding);
      if (causes?.edits.length) explained.push({ finding, ...causes });
      else unexplained.add(finding);
    }
  }
  const upgrades = [...explainers].flatMap(([environment, { upgrade }]) =>
    upgrade ? [{ name: LIBRARY, environment, edits: [upgrade] }] : [],
  );
  const constructs = [...upgrades, ...programs.flatMap((program) => program.constructs)];
  return { constructs: constructs.filter(({ edits }) => edits.length > 0), explained, unexplained: [...unexplained] };
}

/** The calls that have written a changed field. */
interface Authors {
  readonly calls: readonly CallName[];
  /** Whether the program can also write the field without a prop, so that an edit must fit it well. */
  readonly isShared?: boolean;
}

const matcherOf = memoize((construct: ComparedConstruct) =>
  editMatcher([...construct.edits, ...relatedEditsOf(construct)]),
);

/** Explains the findings of one environment. */
class Explainer {
  public readonly upgrade?: Edit;
  /** Whether the previous manifests are from a release that wrote no record. A cluster has none of any release. */
  private readonly isFirstRecord: boolean;
  private objectsByInstance?: Map<string, WrittenObject[]>;

  constructor(private readonly program: ComparedProgram) {
    const { before, after } = program;
    this.isFirstRecord =
      before.lacksRecord &&
      after.library !== undefined &&
      ![...before.objects.values()].some(({ manifest }) => isFromCluster(manifest));
    if (this.isFirstRecord || (before.library && after.library && before.library !== after.library)) {
      this.upgrade = { construct: LIBRARY, methods: [], prop: [], was: before.library, is: after.library };
    }
  }

  public findCauses(finding: ReportedFinding): Causes | undefined {
    const authors = this.findAuthors(finding);
    if (!authors) return undefined;
    const constructs = [
      ...new Set(authors.calls.flatMap(({ construct }) => this.program.findConstruct(construct) ?? [])),
    ];
    const showsSecret = () => stringifyJson([finding.was, finding.is]).includes(HIDDEN_VALUE);
    if (constructs.some(({ hasSecret }) => hasSecret) && showsSecret()) return undefined;
    for (const construct of constructs) {
      const { edits, isStrong } = matcherOf(construct)(finding, authors.calls);
      const own = edits.filter((edit) => edit.construct === construct.name);
      if (isStrong || (edits.length > 0 && !authors.isShared)) return { edits: own.length > 0 ? own : edits };
    }
    if (authors.isShared) return undefined;
    const suspects = constructs.map(suspectsOf).find(({ length }) => length > 0) ?? [];
    return { edits: this.upgrade ? [this.upgrade, ...suspects] : suspects, lackClues: true };
  }

  private findAuthors(finding: ReportedFinding): Authors | undefined {
    const { object, path } = finding;
    if (object.apiVersion === DECLARED_API_VERSION) return this.findAuthorsOfResource(finding);
    const [before, after] = [this.program.before, this.program.after].map(({ objects }) =>
      objects.get(recordedName(object)),
    );
    const sides = [after, before].filter((side) => side !== undefined);
    const isKnown = (side: WrittenObject) =>
      side === before && this.isFirstRecord
        ? (after !== undefined || isLibraryObject(side.manifest)) && !annotationOf(side.manifest, PATCHED_ANNOTATION)
        : isAsSynthesized(side);
    if (sides.length === 0) return undefined;
    if (!sides.every(isKnown)) return findGrants(finding, sides);
    if (sides.length === 2 && sides.some((side) => isPatched(side, path))) return undefined;
    return { calls: sides.flatMap(({ recorded }) => recorded?.by ?? []), isShared: FOREIGN_METADATA.test(path) };
  }

  /** A topic, a user or a stream processor is read from all objects of its construct. */
  private findAuthorsOfResource({ object: { namespace, name } }: ReportedFinding): Authors | undefined {
    const { before, after } = this.program;
    this.objectsByInstance ??= groupByKeys([...after.objects.values(), ...before.objects.values()], (written) => {
      const { manifest, recorded } = written;
      const names = [labelOf(manifest, INSTANCE_LABEL), recorded?.by?.construct.split('/').at(-1)];
      return names.flatMap((one) => (one === undefined ? [] : `${objectNameOf(manifest).namespace}/${one}`));
    });
    const objects = this.objectsByInstance.get(`${namespace}/${name.split('/')[0]}`);
    // without a previous record, a changed topic or user is more likely an edit than an effect of the upgrade
    return objects && !(this.isFirstRecord && name.includes('/')) ? authorsOfInstance(objects) : undefined;
  }
}

const authorsOfInstance = memoize((objects: WrittenObject[]): Authors | undefined => {
  const creator = objects.map(({ recorded }) => recorded?.by).find((by) => by && !by.methods);
  const isEdited = objects.some((object) => object.recorded?.by && !isAsSynthesized(object));
  return creator && !isEdited ? { calls: [creator] } : undefined;
});

/** Returns the grants that have written a variable or a volume of the user's object, or all items of such a list. */
function findGrants({ path, was, is }: ReportedFinding, sides: readonly WrittenObject[]): Authors | undefined {
  const [, list, item] = /\.(env|volumeMounts|volumes)(?:\[([^\]]+)\]|$)/.exec(path) ?? [];
  if (list === undefined) return undefined;
  const names = item === undefined ? [was ?? [], is ?? []].flat().map((one) => String(at(one, 'name'))) : [item];
  const grants = names.map((name) => sides.flatMap((side) => grantsByName(side).get(name) ?? []));
  return grants.every(({ length }) => length > 0) ? { calls: grants.flat() } : undefined;
}

const grantsByName = memoize(({ recorded }: WrittenObject) =>
  groupByKeys(recorded?.grants ?? [], ({ names }) => names),
);
const patchedPathsOf = memoize(({ recorded }: WrittenObject) => (recorded?.patched ?? []).map(formatFieldPath));

function isPatched(object: WrittenObject, path: string): boolean {
  const patched = patchedPathsOf(object);
  if (path.endsWith(`[${PATCHED_ANNOTATION}]`)) return patched.length > 0;
  return patched.some((one) => isWithin(path, one) || isWithin(one, path));
}

function isWithin(path: string, parent: string): boolean {
  return parent === '' || path === parent || (path.startsWith(parent) && '.['.includes(path[parent.length]));
}
