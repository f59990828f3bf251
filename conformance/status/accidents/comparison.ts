// Compares the answers of `status` with what a client has seen at the same time.

/** A span of time, in milliseconds since 1970. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export interface ClientSpan extends Span {
  readonly hasWritten: boolean;
}

export interface Answer extends Span {
  readonly state: string;
}

const STATES_WITHOUT_SERVICE = ['down', 'leftovers'];

function hasAlways(client: readonly ClientSpan[], hasWritten: boolean, from: number, to: number): boolean {
  return (
    client.some((span) => span.from <= from) &&
    client.some((span) => span.to >= to) &&
    client.every((span) => span.to <= from || span.from >= to || span.hasWritten === hasWritten)
  );
}

/**
 * Returns the answers that say healthy although the client has failed since `noticeSeconds` before, and those that say
 * down although it has written for that long before and after. `client` has no gaps.
 */
export function findContradictions<T extends Answer>(
  answers: readonly T[],
  client: readonly ClientSpan[],
  noticeSeconds: number,
): T[] {
  const margin = noticeSeconds * 1000;
  return answers.filter(({ state, from, to }) =>
    state === 'healthy'
      ? hasAlways(client, false, from - margin, to)
      : STATES_WITHOUT_SERVICE.includes(state) && hasAlways(client, true, from - margin, to + margin),
  );
}

/** Whether an answer that says down becomes a contradiction if the client goes on writing. */
export function isUndecided(
  { state, from, to }: Answer,
  client: readonly ClientSpan[],
  noticeSeconds: number,
): boolean {
  const [margin, end] = [noticeSeconds * 1000, client.at(-1)?.to ?? 0];
  return STATES_WITHOUT_SERVICE.includes(state) && end < to + margin && hasAlways(client, true, from - margin, end);
}

/** Returns the time since which the client has only written, or only failed. */
export function steadySince(client: readonly ClientSpan[]): number {
  return client.filter(({ hasWritten }) => hasWritten !== client.at(-1)!.hasWritten).at(-1)?.to ?? 0;
}
