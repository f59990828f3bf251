import { jsonText } from '../../core/manifests/json-text';

/** If a text has more changed lines, the others are only counted. */
const MOST_LINES = 2;
const WIDTH = 60;

/** Describes how a value changed. For a long text it shows only the changed lines. */
export function step(was: unknown, is: unknown): string {
  const [before, after] = [linesOf(was), linesOf(is)];
  if (before.length < 2 && after.length < 2) return fromDifference(oneLine(was), oneLine(is)).map(cut).join(' -> ');
  const [had, has] = [new Set(before), new Set(after)];
  const gone = before.filter((line) => !has.has(line));
  const come = after.filter((line) => !had.has(line));
  const shown = [...sample(gone, 'without'), ...sample(come, 'with')];
  if (shown.length > 0) return shown.join(', ');
  if (before.join('\n') === after.join('\n')) return 'only the line break at its end';
  return before.sort().join('\n') === after.sort().join('\n')
    ? 'its lines in another order'
    : 'its lines, repeated more or less often';
}

function linesOf(value: unknown): string[] {
  return typeof value === 'string' ? value.replace(/\n$/, '').split('\n') : [];
}

function sample(lines: string[], word: string): string[] {
  const shown = lines.slice(0, MOST_LINES).map((line) => cut(jsonText(line.trim())));
  const more = lines.length > MOST_LINES ? [`${lines.length - MOST_LINES} more`] : [];
  return lines.length > 0 ? [`${word} ${[...shown, ...more].join(' and ')}`] : [];
}

/** Omits the common beginning of two texts if it would hide their difference. */
function fromDifference(was: string, is: string): string[] {
  if (was === is || cut(was) !== cut(is)) return [was, is];
  let common = 0;
  while (was[common] === is[common]) common++;
  return [was, is].map((text) => `... ${text.slice(common - WIDTH / 2)}`);
}

function oneLine(value: unknown): string {
  if (value === undefined) return 'nothing';
  return typeof value === 'string' && value !== '' ? value.replace(/\n/g, '\\n') : jsonText(value);
}

function cut(value: string): string {
  return value.length > WIDTH ? `${value.slice(0, WIDTH - 4)} ...` : value;
}
