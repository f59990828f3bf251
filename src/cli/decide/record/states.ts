import { existsSync } from 'fs';
import { recordContents } from './contents';
import { RecordContents, newRecord } from './layout';
import { refuseRecord, withRegionContents } from './regions';
import { describeResultChanges, hasOutcomeChanged, RecordedResult } from './result';
import { StoredRecord } from './store';
import { encodeTextFile, writeAllOrNone } from './text-file';
import { describeDecision } from '../decision';
import { DecisionReport } from '../report';
import { decisionTitle } from '../text';

/** The result of `--write` or `--check` for one record. */
export interface RecordState {
  readonly file: string;
  readonly state: 'created' | 'updated' | 'unchanged' | 'holds' | 'differs' | 'missing';
  /** The changes of the answer, the operator and the risks. */
  readonly differences: readonly string[];
}

const STATE_MESSAGES: Readonly<Record<RecordState['state'], string>> = {
  created: 'created; add your own text and commit it',
  updated: 'updated',
  unchanged: 'unchanged',
  holds: 'the decision holds',
  differs: 'the decision has changed. Review it, and record it with --write',
  missing: 'there is no record. Create it with --write',
};

export function formatRecordState({ file, state, differences: changes }: RecordState): string[] {
  const review =
    state === 'updated' && changes.length > 0 ? '. The decision has changed: review its status and your own text' : '';
  return [`${file}: ${STATE_MESSAGES[state]}${review}`, ...changes.map((change) => `  ${change}`)];
}

export function checkRecords(reports: readonly DecisionReport[]): RecordState[] {
  return reports.map((report) => {
    const { file, record } = report.subject;
    const changes = changesSinceRecord(report);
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

/**
 * Returns a warning for each generated region that a person edited. The edit doesn't change the decision, but the next
 * `--write` will refuse it.
 */
export function editedWarnings(reports: readonly DecisionReport[]): string[] {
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
export function writeRecords(reports: readonly DecisionReport[], today: string): RecordState[] {
  const files = new Map<string, Buffer>();
  const states = reports.map((report): RecordState => {
    const { file, record } = report.subject;
    const contents = recordContents(report, resultToRecord(report, today));
    if (record === undefined && existsSync(file)) {
      refuseRecord(
        file,
        'this file exists, but has no comments "cdk8s-data begin", so it is no record',
        'rename it, or give the record another name',
      );
    }
    const text = record ? updatedRecordText(record, contents) : newRecord(decisionTitle(report), contents);
    if (text !== record?.text) files.set(file, encodeTextFile({ text, encoding: record?.encoding ?? 'utf-8' }));
    return {
      file,
      state: stateAfterWrite(record, text),
      differences: changesSinceRecord(report),
    };
  });
  writeAllOrNone(files);
  return states;
}

function stateAfterWrite(record: StoredRecord | undefined, text: string): RecordState['state'] {
  if (record === undefined) return 'created';
  return text === record.text ? 'unchanged' : 'updated';
}

/** Returns the result to store. It keeps the recorded date if the decision is unchanged. */
function resultToRecord(
  { subject: { system, declaration, record }, decision, answers }: DecisionReport,
  today: string,
): RecordedResult {
  const result: RecordedResult = {
    system: system.id,
    from: declaration ? 'program' : 'answers',
    answers: Object.fromEntries(
      answers.filter(({ origin }) => !declaration && origin !== 'assumed').map(({ name, value }) => [name, value]),
    ),
    decided: today,
    verdict: describeDecision(decision),
    before: record?.result.before,
    answer: decision.chosen ? 'yes' : `no, ${decision.fallback}`,
    operator: decision.chosen?.mechanism.id ?? 'none',
    risks: decision.risks.map(({ id }) => id).sort(),
  };
  if (record === undefined) return result;
  const { result: recorded } = record;
  if (hasOutcomeChanged(recorded, result)) return { ...result, before: `${recorded.verdict} (${recorded.decided})` };
  return describeResultChanges(recorded, result).length === 0 ? { ...result, decided: recorded.decided } : result;
}

function changesSinceRecord(report: DecisionReport): string[] {
  const { record } = report.subject;
  return record ? describeResultChanges(record.result, resultToRecord(report, record.result.decided)) : [];
}

function updatedRecordText({ file, text, encoding, regions }: StoredRecord, contents: RecordContents): string {
  for (const { name, line } of regions.filter(({ edited }) => edited)) {
    refuseRecord(
      `${file}:${line}`,
      `the generated part '${name}' was edited, and would be replaced`,
      'move your text outside of its two comments, and delete the rest between them',
    );
  }
  return withRegionContents(
    text,
    regions,
    Object.fromEntries(Object.entries(contents).map(([name, content]) => [name, escapeForEncoding(content, encoding)])),
  );
}

/** Replaces non-ASCII characters with character references if the file has an unknown code page. */
function escapeForEncoding(content: string, encoding: StoredRecord['encoding']): string {
  return encoding === 'latin1'
    ? content.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)
    : content;
}
