import { formatMessage } from '../../guarantees/message';

/** An error that prevents the comparison: wrong arguments on the command line, or a file that can't be read. */
export class UsageError extends Error {}

/** Throws a `UsageError` of the form `dist/a.yaml:3: manifest: got <got>, expected <expected>. <change>`. */
export function throwUsageError(where: string, what: string, got: string, expected: string, change: string): never {
  throw new UsageError(formatMessage({ path: where, what, got, expected, change }));
}
