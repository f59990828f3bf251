import { PRESENT } from './change';
import { Part, partsOf } from './parts';
import { classText, conclusionText, countsText, howLetThrough } from './summary';
import { step } from './value-text';
import { Verdict } from './verdict';
import { count } from '../../core/guarantees/words';
import { nameText } from '../../core/manifests/kube-object';
import { Note } from '../../core/manifests/read/manifests';

/** Further fields and notes are counted but not listed. */
const MOST_FIELDS = 5;
const MOST_NOTES = 10;

/** Formats the verdict as text, grouped by object. The worst object comes first. */
export function text(verdict: Verdict, notes: Note[]): string {
  const blocks = partsOf(verdict.findings).map(objectText);
  return [
    ...blocks,
    ...notes.length > 0 ? [noteText(notes)] : [],
    ...verdict.needless.map((line) => `${line}\n`),
    verdict.findings.length === 0 ? 'nothing changes\n' : `${countsText(verdict.findings)}\n${conclusionText(verdict)}\n`,
  ].join(blocks.length > 0 ? '\n' : '');
}

function objectText(parts: Part[]): string {
  return `${nameText(parts[0][0].object)}\n${parts.map(partText).join('')}`;
}

function partText(findings: Part): string {
  const [{ rule, reason, todo, path }] = findings;
  const whole = path === '' ? `: ${findings[0].is === PRESENT ? 'added' : 'removed'}` : '';
  const fields = path === '' ? [] : findings.slice(0, MOST_FIELDS).map((finding) => `    ${finding.path}: ${step(finding.was, finding.is)}\n`);
  return [
    `  ${classText(findings[0])}${howLetThrough(findings[0])}${whole} (${rule})\n`,
    ...fields,
    ...findings.length > MOST_FIELDS ? [`    and ${count(findings.length - MOST_FIELDS, 'more field')}\n`] : [],
    ...todo === undefined ? [] : [`    -> ${todo}\n`],
    ...reason === undefined ? [] : [`    accepted: ${reason.trim()}\n`],
  ].join('');
}

function noteText(notes: Note[]): string {
  const shown = notes.slice(0, MOST_NOTES).map(({ file, line, text: words }) => `  ${file}:${line}: ${words}\n`);
  const more = notes.length > MOST_NOTES ? [`  and ${notes.length - MOST_NOTES} more\n`] : [];
  return `not compared, or not as written\n${[...shown, ...more].join('')}`;
}
