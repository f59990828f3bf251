import { parse, stringify } from 'yaml';
import { refuseRecord, Region, UNDO_REMEDY } from './regions';
import { isMap } from '../../../core/manifests/value';

/** The version of the format. It changes only if an older command would misread it. */
const FORMAT_VERSION = 1;

/** The part of a record that programs read. */
export interface RecordedResult {
  readonly system: string;
  /** Whether a program declares the answers, or the record keeps them. */
  readonly from: 'program' | 'answers';
  /** The answers that were given, unless a program has them. */
  readonly answers: Readonly<Record<string, string>>;
  /** The day on which the result last changed. */
  readonly decided: string;
  /** The answer in words. It is not compared, because it names a version. */
  readonly verdict: string;
  /** The verdict and date before the answer or the operator last changed. */
  readonly before?: string;
  /** `yes`, or `no` with the place to use. */
  readonly answer: string;
  readonly operator: string;
  readonly risks: readonly string[];
}

/**
 * Compares the answer, the operator and the risks. Other changes, such as a new wording or version, don't reopen a
 * decision.
 */
export function describeResultChanges(recorded: RecordedResult, current: RecordedResult): string[] {
  return [
    ...(hasOutcomeChanged(recorded, current) ? [`it was "${recorded.verdict}", and is "${current.verdict}"`] : []),
    ...current.risks.filter((id) => !recorded.risks.includes(id)).map((id) => `the risk ${id} is new`),
    ...recorded.risks.filter((id) => !current.risks.includes(id)).map((id) => `the risk ${id} is gone`),
  ];
}

/** Whether the answer or the operator has changed. */
export function hasOutcomeChanged(recorded: RecordedResult, current: RecordedResult): boolean {
  return recorded.answer !== current.answer || recorded.operator !== current.operator;
}

export function resultMarkdown(result: RecordedResult): string {
  return `\`\`\`yaml\n${stringify({ format: FORMAT_VERSION, ...result }, { lineWidth: 0 })}\`\`\``;
}

/** Reads the result from its region. @throws if it was edited */
export function parseResult(file: string, { content, edited, line }: Region): RecordedResult {
  const where = `${file}:${line}`;
  if (edited) {
    refuseRecord(
      where,
      'the recorded result was edited',
      `${UNDO_REMEDY}, and change answers with --set or in the program`,
    );
  }
  const value = tryParseYaml(
    content
      .replace(/\r\n?/g, '\n')
      .replace(/\u00a0/g, ' ')
      .replace(/^\s*(```|~~~).*$/gm, ''),
  );
  if (isMap(value) && Number(value.format) > FORMAT_VERSION) {
    refuseRecord(where, `the format ${value.format} is newer than ${FORMAT_VERSION}`, 'update cdk8s-data');
  }
  if (!isResult(value)) refuseRecord(where, 'the recorded result is not the YAML that was written');
  const { system, from, answers, decided, verdict, before, answer, operator, risks } = value;
  return { system, from, answers, decided, verdict, before, answer, operator, risks };
}

function tryParseYaml(text: string): unknown {
  try {
    return parse(text, { schema: 'failsafe', logLevel: 'error' });
  } catch {
    return undefined;
  }
}

function isResult(value: unknown): value is RecordedResult {
  if (!isMap(value)) return false;
  const { system, from, answers, decided, verdict, before = '', answer, operator, risks } = value;
  return (
    (from === 'program' || from === 'answers') &&
    isMap(answers) &&
    Array.isArray(risks) &&
    [system, decided, verdict, before, answer, operator, ...Object.values(answers), ...risks].every(
      (one) => typeof one === 'string',
    )
  );
}
