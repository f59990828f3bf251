import { FilePlan } from '../../../core/plan';

/** Returns a file for psql. */
export function sqlFile(name: string, parts: string[]): FilePlan {
  return { name, content: parts.map((part) => `${part.trim()}\n`).join('') };
}

/** Returns an expression for `\gexec` that reports a message. It quotes the values, which users may choose. */
export function raiseSql(level: 'WARNING' | 'EXCEPTION', message: string, values: string): string {
  return `format('DO %L', format('BEGIN RAISE ${level} USING MESSAGE = %L; END',
    format('${message}', ${values})))`;
}
