/** Formats a value as code, so that it can't mention a GitHub user or end the table cell. */
export function code(value: string): string {
  return `\`${value.replace(/`/g, "'").replace(/\|/g, '\\|').replace(/\s+/g, ' ')}\``;
}

/** Escapes a text, so that it can't do that either, or add HTML or a link. */
export function prose(value: string): string {
  return value
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/[|*`@]|\](?=\()/g, '\\$&')
    .replace(/\s+/g, ' ');
}
