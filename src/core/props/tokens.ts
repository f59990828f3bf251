/*
 * Tokens of the AWS CDK and of CDKTF: placeholders for values that exist after a deployment, such as the name of a
 * bucket.
 *
 * The resolvers of cdk8s for both only accept a text that equals the value of an output, but the library puts values
 * into addresses, files and hashes. So it passes each declared value to the resolvers separately, before objects are
 * rendered.
 * Sources: src/resolve.ts of @cdk8s/awscdk-resolver and of @cdk8s/cdktf-resolver.
 */

export const TOKEN = /\$\{(?:Tf)?Token\[[^\]\s]+\]\}/g;

/**
 * The values with tokens that the program passed as props. An output may exist for such a value, but not for its
 * tokens.
 */
export const declaredTokenValues = new Set<string>();

/** Whether a value is a text with a token. */
export function hasToken(value: unknown): boolean {
  return typeof value === 'string' && value.includes('Token[') && value.search(TOKEN) >= 0;
}

/**
 * Returns whether the value of a prop has a token, so that it can't be validated. Such a value is recorded, so that the
 * resolvers get it as a whole.
 */
export function registerIfToken(value: unknown): boolean {
  if (!hasToken(value)) return false;
  declaredTokenValues.add(value as string);
  return true;
}

/**
 * Whether a text lacks a value that is not deployed yet. Both resolvers write an error in its place, so that the
 * deployment can run.
 */
export function hasUndeployedValue(text: string): boolean {
  return hasToken(text) || text.includes('Failed fetching value for output');
}

/** Removes the numbers of the AWS CDK's tokens, which begin at a random value in each process. */
export function withoutTokenNumbers(text: string): string {
  return text.includes('${Token[') ? text.replace(/(\$\{Token\[[^\]\s]*?)\d+\]\}/g, '$1]}') : text;
}
