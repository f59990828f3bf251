import { formatOneLine, InvalidValue, Problem } from '../../guarantees/message';

/** An error that prevents the comparison: wrong arguments on the command line, or a file that can't be read. */
export class UsageError extends Error {
  public constructor(public readonly parts: InvalidValue | Problem) {
    super(formatOneLine(parts));
  }
}

/** Throws a `UsageError` of the form `dist/a.yaml:3: manifest: got <got>, expected <expected>. <change>`. */
export function throwUsageError(where: string, what: string, got: string, expected: string, change: string): never {
  throw new UsageError({ path: where, what, got, expected, change });
}
