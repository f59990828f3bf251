/** Joins blocks of lines. Control characters from the manifests must not reach the terminal. */
export function joined(blocks: readonly (readonly string[])[]): string {
  return blocks.map((lines) => lines.map((line) => `${line.replace(/\p{Cc}+/gu, ' ').trimEnd()}\n`).join('')).join('\n');
}
