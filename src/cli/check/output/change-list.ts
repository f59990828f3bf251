/*
 * The changes of a program as the text and the Markdown list them: by construct, each with its effect.
 */

import { describeEffects, describeNotice, hasOwnEffect, Notice } from './effects';
import { formatClass } from './summary';
import { stringifyJson } from '../../../core/manifests/json-text';
import { groupByKeys } from '../../../core/manifests/lookups';
import { formatPropValue } from '../../../core/manifests/program-record';
import { formatShortList } from '../../../support/model/words';
import { describeEdit, describeUndo } from '../program/edit-text';
import { Edit } from '../program/edits';
import { Explanation, LIBRARY } from '../program/explain';
import { ReportedFinding, Status, statusOf, worstFirst, worstStatus } from '../verdict';

/** A change that the user has made. */
export interface ListedChange {
  readonly status: Status;
  /** The prop with both values. It names several if the manifests don't show which has caused a notice. */
  readonly edit: string;
  /** The number of edits that it stands for. */
  readonly editCount: number;
  /** The effect of the findings that need no review. Empty if the notices say more. */
  readonly effect: string;
  readonly notices: readonly Notice[];
  readonly findings: readonly ReportedFinding[];
}

export interface ChangedConstruct {
  /** The class and the path, and the environments if the manifests have several. */
  readonly heading: string;
  readonly changes: readonly ListedChange[];
}

/** The findings of one edit, or those that one of several edits has caused. */
interface Row {
  readonly edits: readonly Edit[];
  readonly findings: ReportedFinding[];
  /** Whether a restart or an effect is known to come from this edit or from another one. */
  isDoubtful?: boolean;
}

/** Returns the changed constructs and their changes, the worst first. */
export function listChanges(explanation: Explanation, strict: boolean): ChangedConstruct[] {
  const rowsOf = assignRows(explanation, strict);
  const listed = explanation.constructs.flatMap(({ name, environment, edits }) => {
    const changes = edits.flatMap(rowsOf).map((row) => describeChange(row, strict));
    return changes.length > 0 ? [{ name, environment, changes: worstFirst(changes, ({ status }) => status) }] : [];
  });
  const hasEnvironments = explanation.explained.some(({ finding }) => finding.environments);
  const printed = ({ findings: _, ...change }: ListedChange) => change;
  const equalBlocks = groupByKeys(listed, ({ name, changes }) => [stringifyJson([name, changes.map(printed)])]);
  const constructs = [...equalBlocks.values()].map((equal) => {
    const [{ name, changes }] = equal;
    const environments = formatShortList(equal.map(({ environment }) => environment || '.'));
    return {
      heading: hasEnvironments ? `${name} (in ${environments})` : name,
      changes: changes.map((change, i) => ({ ...change, findings: equal.flatMap((one) => one.changes[i].findings) })),
    };
  });
  return worstFirst(constructs, ({ changes }) => changes[0].status);
}

/**
 * Returns the rows that begin with an edit. The suspects of a notice share a row, so that none of them is called ok. A
 * passing finding without clues belongs to an upgrade of the library if there is one, and otherwise to no single edit.
 */
function assignRows({ constructs, explained }: Explanation, strict: boolean): (edit: Edit) => Row[] {
  const rows = new Map<Edit, Row>(
    constructs.flatMap(({ edits }) => edits.map((edit) => [edit, { edits: [edit], findings: [] }])),
  );
  const join = (edits: readonly Edit[]) => {
    const parts = [...new Set(edits.map((edit) => rows.get(edit)!))];
    if (parts.length === 1) return parts[0];
    const joint = { edits: parts.flatMap((row) => row.edits), findings: parts.flatMap((row) => row.findings) };
    for (const edit of joint.edits) rows.set(edit, joint);
    return joint;
  };
  const unassigned = new Map<Edit, Row>();
  for (const { finding, edits, lackClues } of explained) {
    if (isNotice(finding, strict) || edits.length === 1) {
      join(edits).findings.push(finding);
    } else if (!lackClues || edits[0].construct === LIBRARY) {
      for (const edit of lackClues ? [edits[0]] : edits) rows.get(edit)!.findings.push(finding);
    } else if (finding.restart || hasOwnEffect(finding)) {
      for (const edit of edits) rows.get(edit)!.isDoubtful = true;
      const last = edits.at(-1)!;
      if (!unassigned.has(last)) unassigned.set(last, { edits: [], findings: [] });
      if (hasOwnEffect(finding)) unassigned.get(last)!.findings.push(finding);
    }
  }
  return (edit) => {
    const [row, others] = [rows.get(edit)!, unassigned.get(edit)];
    const isListed = row.edits[0] === edit && (row.findings.length > 0 || edit.construct !== LIBRARY);
    return [...(isListed ? [row] : []), ...(others?.findings.length ? [others] : [])];
  };
}

function isNotice(finding: ReportedFinding, strict: boolean): boolean {
  return statusOf(finding, strict) !== 'ok' || finding.allowed;
}

function describeChange({ edits, findings, isDoubtful }: Row, strict: boolean): ListedChange {
  const undo = edits.length === 1 && edits[0].construct !== LIBRARY ? describeUndo(edits[0]) : undefined;
  const groups = groupByKeys(
    findings.filter((finding) => isNotice(finding, strict)),
    (one) => [
      stringifyJson([statusOf(one, strict), formatClass(one), one.remedy ?? one.rule, one.allowed, one.reason]),
    ],
  );
  const notices = worstFirst([...groups.values()], ([finding]) => statusOf(finding, strict)).map((group, i) =>
    describeNotice(group, statusOf(group[0], strict), i === 0 ? undo : undefined),
  );
  const status = worstStatus(notices.map((notice) => notice.status));
  const effect = status === 'STOP' ? '' : describeEffects(findings);
  const fallback = isDoubtful ? 'see below' : 'no restart';
  return {
    status,
    edit: describeEdits(edits),
    editCount: edits.length,
    effect: effect || (notices.length > 0 ? '' : fallback),
    notices,
    findings,
  };
}

function describeEdits(edits: readonly Edit[]): string {
  const names = edits.map((edit) => {
    const text = edit.construct === LIBRARY ? describeUpgrade(edit) : describeEdit(edit);
    return edit.construct === edits[0].construct ? text : `${edit.construct} ${text}`;
  });
  if (names.length === 0) return 'these changes together';
  return names.length === 1 ? names[0] : `one or more of ${formatShortList(names.map((name) => `[${name}]`))}`;
}

function describeUpgrade({ was, is }: Edit): string {
  const [from, to] = [was, is].map((version) => version && formatPropValue(version));
  return from === undefined
    ? `upgraded to ${to}, with any changed props, which the previous manifests don't record`
    : `upgraded: ${from} -> ${to}`;
}
