import { relative, sep } from 'path';

/** A message at a line of a pull request. */
export interface Annotation {
  readonly level: 'error' | 'warning' | 'notice';
  readonly place?: { readonly file: string; readonly line: number };
  readonly title: string;
  readonly text: string;
}

const LEVELS = ['error', 'warning', 'notice'];

/**
 * Formats annotations as workflow commands, each once and the errors first.
 * Source: https://github.com/actions/toolkit/blob/main/packages/core/src/command.ts
 */
export function annotationsText(annotations: readonly Annotation[]): string {
  const sorted = [...annotations].sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
  return [...new Set(sorted.map(command))].join('');
}

function command({ level, place, title, text }: Annotation): string {
  const file = place && relative(process.env.GITHUB_WORKSPACE ?? '.', place.file).replaceAll(sep, '/');
  const properties = Object.entries({ ...(place && { file, line: place.line }), title });
  const escaped = (value: unknown, special: RegExp) => String(value).replace(special, encodeURIComponent);
  return `::${level} ${properties.map(([key, value]) => `${key}=${escaped(value, /[%\r\n:,]/g)}`).join(',')}::${escaped(text, /[%\r\n]/g)}\n`;
}
