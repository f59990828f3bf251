/*
 * The comments at the end of each written file that record the calls of the program. `check` takes its words from
 * them, never its verdict. They are comments, so that they reach no cluster and no GitOps tool.
 */

import { hash } from 'crypto';
import { stringifyJson, tryParseJson } from './json-text';
import { formatObjectName, KubeObject, ObjectName } from './kube-object';
import { isMap } from './value';

/** The version of the format. It changes if a reader of the former one would misread it. */
export const PROGRAM_RECORD_FORMAT = 1;

/**
 * A prop as TypeScript code: that of a value, of each item of a list, or of each prop of a struct. The result of a
 * factory has the call under `FACTORY`, and its options as props.
 */
export type PropValue = string | readonly string[] | Props;
export interface Props {
  readonly [prop: string]: PropValue;
}

export const FACTORY = '()';

/** Stands for a value that has no code, such as an object of the user's own class. */
export const UNKNOWN_CODE = '<...>';

/** The first line of a file's record. */
export interface RecordHeader {
  readonly format: number;
  /** The version of this library. */
  readonly library: string;
}

/** Identifies a constructor or a method call of the program. */
export interface CallName {
  /** The class and the path: `DataCluster shop/events`. */
  readonly construct: string;
  /** The methods without options: `["addTopic('orders')", "grantProduce(web)"]`. Undefined for the constructor. */
  readonly methods?: readonly string[];
}

export interface RecordedCall extends CallName {
  readonly props?: Props;
  /** The other constructs that it refers to, and the platform. */
  readonly uses?: readonly string[];
}

/** The variables and volumes that a call has added to an object of the user. */
export interface RecordedGrant extends CallName {
  readonly names: readonly string[];
}

export interface RecordedObject {
  /** The result of `recordedName()`. */
  readonly object: string;
  /** The call that created it. Undefined for an object of the user. */
  readonly by?: CallName;
  /** The result of `objectDigest()` at synthesis. Undefined for an object of the user. */
  readonly digest?: string;
  /** The paths of its patched fields, with `[name]` or `[0]` for the items of lists. */
  readonly patched?: readonly (readonly string[])[];
  readonly grants?: readonly RecordedGrant[];
}

export interface ProgramRecord extends RecordHeader {
  readonly calls: readonly RecordedCall[];
  readonly objects: readonly RecordedObject[];
}

const PREFIX = '# cdk8s-data ';
const RECORD_LINE = new RegExp(`^${PREFIX}(\\{.*)`, 'gm');

/** Helm would evaluate `{{`, and some parsers end a comment at other line breaks than those of ASCII. */
const NEEDS_ESCAPE = /[^ -~]|\{(?=\{)/g;

/** Formats the record of a file. Each call and each object has a line, so that the diffs of commits are small. */
export function formatProgramRecord({ calls, objects, ...header }: ProgramRecord): string {
  const escape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return [header, ...calls, ...objects]
    .map((entry) => `${PREFIX}${JSON.stringify(entry).replace(NEEDS_ESCAPE, escape)}\n`)
    .join('');
}

/** Reads the record of a file. Returns undefined if it has none, or one with a damaged line or in another format. */
export function parseProgramRecord(text: string): ProgramRecord | undefined {
  if (!text.includes(PREFIX)) return undefined;
  const entries = [...text.matchAll(RECORD_LINE)].map(([, json]) => tryParseJson(json));
  const [headers, calls, objects] = [entries.filter(isHeader), entries.filter(isCall), entries.filter(isObject)];
  const isWhole = headers.length > 0 && headers.length + calls.length + objects.length === entries.length;
  return isWhole ? { ...headers[0], calls, objects } : undefined;
}

/** Returns the name of an object without the hash of its content, which ends the names of a task's objects. */
export function recordedName(name: ObjectName): string {
  return formatObjectName(name).replace(/-[0-9a-f]{10}$/, '');
}

/** Returns a hash that shows whether an object was changed after synthesis. It omits the values of a Secret. */
export function objectDigest(object: KubeObject): string {
  const fields = object.kind === 'Secret' ? ['metadata', 'type'] : Object.keys(object).sort();
  return hash('sha256', stringifyJson(fields.map((field) => object[field]))).slice(0, 8);
}

const isText = (value: unknown): value is string => typeof value === 'string';
const isListOf = (test: (item: unknown) => boolean) => (value: unknown) => Array.isArray(value) && value.every(test);
const isTexts = isListOf(isText);
const isAbsentOr = (test: (value: unknown) => boolean, value: unknown) => value === undefined || test(value);

function isHeader(entry: unknown): entry is RecordHeader {
  return isMap(entry) && entry.format === PROGRAM_RECORD_FORMAT && isText(entry.library);
}

function isCallName(entry: unknown): entry is CallName & Record<string, unknown> {
  return isMap(entry) && isText(entry.construct) && isAbsentOr(isTexts, entry.methods);
}

function isCall(entry: unknown): entry is RecordedCall {
  return isCallName(entry) && isAbsentOr(isProps, entry.props) && isAbsentOr(isTexts, entry.uses);
}

function isProps(props: unknown): boolean {
  return (
    isMap(props) &&
    isAbsentOr(isText, props[FACTORY]) &&
    Object.values(props).every((value) => isText(value) || isTexts(value) || isProps(value))
  );
}

function isObject(entry: unknown): entry is RecordedObject {
  const isGrant = (grant: unknown) => isCallName(grant) && isTexts(grant.names);
  return (
    isMap(entry) &&
    isText(entry.object) &&
    isAbsentOr(isCallName, entry.by) &&
    isAbsentOr(isListOf(isTexts), entry.patched) &&
    isAbsentOr(isListOf(isGrant), entry.grants)
  );
}

/** Returns a prop as one expression. */
export function formatPropValue(value: PropValue): string {
  if (isText(value)) return value;
  if (isCodeList(value)) return `[${value.join(', ')}]`;
  const { [FACTORY]: factory, ...props } = value;
  const entries = Object.entries(props).map(
    ([prop, inner]) => `${/^[a-z_]\w*$/i.test(prop) ? prop : `'${prop}'`}: ${formatPropValue(inner)}`,
  );
  const struct = entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  if (!isText(factory)) return struct;
  return entries.length === 0 ? factory : `${factory.slice(0, -1)}${factory.endsWith('()') ? '' : ', '}${struct})`;
}

export function isCodeList(value: PropValue | undefined): value is readonly string[] {
  return Array.isArray(value);
}
