// Waits for a state that can't be watched in the API server.
import { setTimeout as sleep } from 'timers/promises';

interface PollOptions {
  /** The time limit. */
  readonly seconds: number;
  /** The pause between two attempts. Default: one second. */
  readonly pauseMs?: number;
  /** Whether the error of an attempt ends the wait. Default: no error does. */
  readonly isFatal?: (error: unknown) => boolean;
  /** Returns the error for the time limit, for example with the logs of pods. */
  readonly explain?: (message: string) => Promise<Error>;
}

/** Repeats `attempt` until it neither fails nor returns false, and returns its result. */
export async function poll<T>(what: string, attempt: () => Promise<T | false>, options: PollOptions): Promise<T> {
  const { seconds, pauseMs = 1000, isFatal, explain } = options;
  const end = Date.now() + seconds * 1000;
  let lastFailure = '';
  for (;;) {
    try {
      const outcome = await attempt();
      if (outcome !== false) {
        return outcome;
      }
    } catch (error) {
      if (isFatal?.(error)) {
        throw error;
      }
      lastFailure = `; last failure: ${error}`;
    }
    if (Date.now() > end) {
      const message = `not in ${seconds} s: ${what}${lastFailure}`;
      throw explain ? await explain(message) : new Error(message);
    }
    await sleep(pauseMs);
  }
}
