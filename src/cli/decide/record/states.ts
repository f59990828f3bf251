import { existsSync } from 'fs';
import { contentsOf } from './contents';
import { Contents, newRecord } from './layout';
import { damaged, withContents } from './regions';
import { differences, isReversed, Result } from './result';
import { StoredRecord } from './store';
import { encoded, Encoding, writeAll } from './text-file';
import { verdict } from '../decision';
import { Report } from '../report';
import { titleOf } from '../text';

/** The result of `--write` or `--check` for one record. */
export interface RecordState {
  readonly file: string;
  readonly state: 'created' | 'updated' | 'unchanged' | 'holds' | 'differs' | 'missing';
  /** The changes of the answer, the operator and the risks. */
  readonly differences: readonly string[];
}

const WORDS: Readonly<Record<RecordState['state'], string>> = {
  created: 'created; add your own text and commit it',
  updated: 'updated',
  unchanged: 'unchanged',
  holds: 'the decision holds',
  differs: 'the decision has changed. Review it, and record it with --write',
  missing: 'there is no record. Create it with --write',
};

export function stateText({ file, state, differences: changes }: RecordState): string[] {
  const review =
    state === 'updated' && changes.length > 0 ? '. The decision has changed: review its status and your own text' : '';
  return [`${file}: ${WORDS[state]}${review}`, ...changes.map((change) => `  ${change}`)];
}

export function checkRecords(reports: readonly Report[]): RecordState[] {
  return reports.map((report) => {
    const { file, record } = report.subject;
    const changes = differencesOf(report);
    return {
      file,
      state: stateAfterCheck(record, changes),
      differences: changes,
    };
  });
}

function stateAfterCheck(record: StoredRecord | undefined, changes: readonly string[]): RecordState['state'] {
  if (record === undefined) return 'missing';
  return changes.length > 0 ? 'differs' : 'holds';
}

/** An edited region doesn't change the decision, but the next `--write` will refuse it. */
export function editedWarnings(reports: readonly Report[]): string[] {
  return reports.flatMap(({ subject: { file, record } }) =>
    (record?.regions ?? [])
      .filter(({ edited }) => edited)
      .map(
        ({ name, line }) =>
          `${file}:${line}: the generated part '${name}' was edited. Move your text outside of its comments`,
      ),
  );
}

/** Writes the records. @throws before it writes any file if one of them would lose a person's text */
export function writeRecords(reports: readonly Report[], today: string): RecordState[] {
  const files = new Map<string, Buffer>();
  const states = reports.map((report): RecordState => {
    const { file, record } = report.subject;
    const contents = contentsOf(report, resultOf(report, today));
    if (record === undefined && existsSync(file)) {
      damaged(
        file,
        'this file exists, but has no comments "cdk8s-data begin", so it is no record',
        'rename it, or give the record another name',
      );
    }
    const text = record ? updated(record, contents) : newRecord(titleOf(report), contents);
    if (text !== record?.text) files.set(file, encoded({ text, encoding: record?.encoding ?? 'utf8' }));
    return {
      file,
      state: stateAfterWrite(record, text),
      differences: differencesOf(report),
    };
  });
  writeAll(files);
  return states;
}

function stateAfterWrite(record: StoredRecord | undefined, text: string): RecordState['state'] {
  if (record === undefined) return 'created';
  return text === record.text ? 'unchanged' : 'updated';
}

/** The date stays while the decision does. */
function resultOf({ subject: { system, declaration, record }, decision, answers }: Report, today: string): Result {
  const result: Result = {
    system: system.id,
    from: declaration ? 'program' : 'answers',
    answers: Object.fromEntries(
      answers.filter(({ origin }) => !declaration && origin !== 'assumed').map(({ name, value }) => [name, value]),
    ),
    decided: today,
    verdict: verdict(decision),
    before: record?.result.before,
    answer: decision.chosen ? 'yes' : `no, ${decision.instead}`,
    operator: decision.chosen?.mechanism.id ?? 'none',
    risks: decision.risks.map(({ id }) => id).sort(),
  };
  if (record === undefined) return result;
  const { result: recorded } = record;
  if (isReversed(recorded, result)) return { ...result, before: `${recorded.verdict} (${recorded.decided})` };
  return differences(recorded, result).length === 0 ? { ...result, decided: recorded.decided } : result;
}

function differencesOf(report: Report): string[] {
  const { record } = report.subject;
  return record ? differences(record.result, resultOf(report, record.result.decided)) : [];
}

function updated({ file, text, encoding, regions }: StoredRecord, contents: Contents): string {
  for (const { name, line } of regions.filter(({ edited }) => edited)) {
    damaged(
      `${file}:${line}`,
      `the generated part '${name}' was edited, and would be replaced`,
      'move your text outside of its two comments, and delete the rest between them',
    );
  }
  return withContents(
    text,
    regions,
    Object.fromEntries(Object.entries(contents).map(([name, content]) => [name, representable(content, encoding)])),
  );
}

/** The code page of a file is unknown, so other characters than ASCII become character references. */
function representable(content: string, encoding: Encoding): string {
  return encoding === 'bytes'
    ? content.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)
    : content;
}
