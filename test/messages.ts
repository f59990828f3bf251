/** Splits the message of an error into its problems, each with its fixes. A declaration at its end is omitted. */
export function problemsOf(message: string): string[] {
  return message.split('\n\n')[0].split(/\n(?! )/);
}

/** Returns the fixes in a message, without `fix:` and `or:`. */
export function fixesOf(message = ''): string[] {
  return [...message.matchAll(/^ {2}(?:fix:|or: ) (.*)$/gm)].map(([, fix]) => fix);
}
