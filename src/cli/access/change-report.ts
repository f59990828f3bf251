/*
 * The section `access` in the reports of `check`. It omits no right.
 */

import { AccessChanges, ChangedRight, hasAccessChanges } from './changes';
import { describeHolder, describeResource, describeUnlimited, environmentsSuffix, holdingJson } from './holdings';
import { groupByKeys } from '../../core/manifests/lookups';
import { joinBlocks } from '../command/lines';
import { escapeMarkdown, markdownCode } from '../command/markdown';
import { markdownTable, textTable } from '../command/table';

const MAX_RIGHTS_IN_LINE = 4;

interface Row {
  readonly sign: '+' | '-';
  readonly holder: string;
  readonly actions: string;
  readonly resource: string;
  readonly remarks: string;
}

function listRows({ gained, lost }: AccessChanges): Row[] {
  const rowOf = (sign: Row['sign']) => (right: ChangedRight) => ({
    sign,
    holder: describeHolder(right),
    actions: right.actions.join(', '),
    resource: `${describeResource(right)}${environmentsSuffix(right)}`,
    remarks: listRemarks(sign, right).join('; '),
  });
  return [...gained.map(rowOf('+')), ...lost.map(rowOf('-'))];
}

function listRemarks(sign: Row['sign'], { unchanged, unlimited, needsRevocation, principal }: ChangedRight): string[] {
  const remarks: string[] = [];
  if (unchanged.length > 0) remarks.push(`${sign === '+' ? 'already has' : 'keeps'} ${unchanged.join(', ')}`);
  if (unlimited !== undefined) remarks.push(sign === '+' ? 'not limited' : 'was not limited');
  if (needsRevocation) remarks.push(`still permitted until revoke('${principal}')`);
  return remarks;
}

/** Returns the lines that explain the remark "not limited", and those for unknown rights. */
function listNotes({ gained, lost, unknown }: AccessChanges): string[] {
  const reasons = new Set([...gained, ...lost].flatMap(({ unlimited }) => unlimited ?? []));
  return [
    ...[...reasons].map((reason) => `not limited: ${describeUnlimited(reason)}`),
    ...[...groupByKeys(unknown, ({ reason }) => [reason])].map(([reason, subjects]) => {
      const names = subjects.map((one) => `${one.subject}${environmentsSuffix(one)}`);
      return `unknown, because ${reason}: ${names.join('; ')}`;
    }),
  ];
}

/** Returns the section as text. It is empty if no right changes. */
export function formatAccessText(changes: AccessChanges): string {
  if (!hasAccessChanges(changes)) return '';
  const rows = listRows(changes).map(({ sign, holder, actions, resource, remarks }) => [
    `${sign} ${holder} `,
    `${actions} `,
    remarks === '' ? resource : `${resource} (${remarks})`,
  ]);
  return joinBlocks([['access', ...[...textTable(rows), ...listNotes(changes)].map((line) => `  ${line}`)]]);
}

/** Returns a few changed rights as one line. Returns undefined for more, and if some rights are unknown. */
export function formatAccessLine(changes: AccessChanges): string | undefined {
  const rights = listRows(changes).map(
    ({ sign, holder, actions, resource, remarks }) =>
      `${holder} ${sign === '+' ? 'gains' : 'loses'} ${actions} on ${resource}${remarks && ` (${remarks})`}`,
  );
  const isShort = rights.length > 0 && rights.length <= MAX_RIGHTS_IN_LINE && changes.unknown.length === 0;
  return isShort ? joinBlocks([[`Access: ${rights.join('; ')}.`]]) : undefined;
}

/** Returns the paragraphs of the section in a comment on a pull request. */
export function formatAccessMarkdown(changes: AccessChanges): string[] {
  if (!hasAccessChanges(changes)) return [];
  const rows = listRows(changes).map(({ sign, holder, actions, resource, remarks }) => [
    sign === '+' ? 'gains' : 'loses',
    markdownCode(holder),
    escapeMarkdown(actions),
    [markdownCode(resource), escapeMarkdown(remarks)].filter(Boolean).join('<br>'),
  ]);
  const table = markdownTable(['change', 'who', 'actions', 'resource'], rows).join('\n');
  return ['#### Access', ...(rows.length > 0 ? [table] : []), ...listNotes(changes).map(escapeMarkdown)];
}

/** Returns the field `access` of the JSON. */
export function accessJson({ gained, lost, unknown }: AccessChanges): object {
  const changeJson = (right: ChangedRight) => ({
    ...holdingJson(right),
    unchanged: right.unchanged,
    needsRevocationOf: right.needsRevocation ? right.principal : undefined,
  });
  return { gained: gained.map(changeJson), lost: lost.map(changeJson), unknown };
}
