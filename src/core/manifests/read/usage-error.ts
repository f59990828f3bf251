import { message } from '../../guarantees/message';

/** An error that prevents the comparison: wrong arguments on the command line, or a file that can't be read. */
export class UsageError extends Error {}

/** `dist/a.yaml:3: manifest: got ..., expected .... ...` */
export function wrong(where: string, what: string, got: string, expected: string, change: string): never {
  throw new UsageError(message({ path: where, what, got, expected, change }));
}
