// Negative controls: intentional defects must be detected.
import { Broken } from './broken';
import { Recorder } from '../record';

/** Checks that an experiment fails with an error of this type and message, and records it. */
export function mustFailWith(
  record: Recorder,
  kind: new (message?: string) => Error,
): (name: string, reason: RegExp, experiment: () => Promise<unknown>) => Promise<void> {
  return (name, reason, experiment) =>
    record(name, async () => {
      const failed = await experiment().then(
        () => undefined,
        (error) => error,
      );
      if (!(failed instanceof kind) || !reason.test(failed.message)) {
        throw new Error(`expected an error with ${reason}, got ${failed ?? 'none, so the experiment proves nothing'}`, {
          cause: failed,
        });
      }
      process.stdout.write(`    failed as expected: ${failed.message.split('\n')[0]}\n`);
      return { failed: 1, broken: failed instanceof Broken ? 1 : 0 };
    });
}
