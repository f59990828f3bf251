/**
 * One alternative that the error of a rule offers: a clause that begins with a verb. It is enough on its own, so it has
 * no ", or". Only the tag `fix` makes one, by which a test finds each wording in the source and carries it out.
 */
export type Fix = string & { readonly isFix: true };

/** Marks a text as an alternative. */
export function fix(texts: TemplateStringsArray, ...values: (string | number)[]): Fix {
  return texts.reduce((text, next, index) => `${text}${values[index - 1]}${next}`) as Fix;
}

/** Joins changes that only help together to one alternative. Props become one list, so that it can be pasted. */
export function allOf(...fixes: Fix[]): Fix {
  return fixes
    .join(', and ')
    .replace(/(?<=guarantees: \{ [^{}]*) \}, and write guarantees: \{ |(?<=^write \w+: \d+), and write /g, ', ') as Fix;
}

/** Joins alternatives to the text of an error, or of a hint in a plan. */
export function formatAlternatives(...fixes: string[]): string {
  return fixes.join(', or ');
}

/** Returns the hint that a plan has in `changes` or `moreBy`, if any, as an alternative. */
export function fixesOfHint(hint: string | undefined): Fix[] {
  return hint ? [hint as Fix] : [];
}
