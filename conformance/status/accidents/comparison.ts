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
  const always = (hasWritten: boolean, from: number, to: number) =>
    client.some((span) => span.from <= from) &&
    client.some((span) => span.to >= to) &&
    client.every((span) => span.to <= from || span.from >= to || span.hasWritten === hasWritten);
  return answers.filter(({ state, from, to }) =>
    state === 'healthy'
      ? always(false, from - margin, to)
      : STATES_WITHOUT_SERVICE.includes(state) && always(true, from - margin, to + margin),
  );
}
