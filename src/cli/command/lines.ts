/** Joins blocks of lines. Control characters from the manifests must not reach the terminal. */
export function joined(blocks: readonly (readonly string[])[]): string {
  return blocks
    .map((lines) => lines.map((line) => `${line.replace(/\p{Cc}+/gu, ' ').trimEnd()}\n`).join(''))
    .join('\n');
}

/** `a, b, c and 2 more`. */
export function someOf(names: readonly string[], most: number = 3): string {
  return names.length > most + 1
    ? `${names.slice(0, most).join(', ')} and ${names.length - most} more`
    : names.join(', ');
}
