/** A right of a user. */
export interface Right {
  /** `READ`. */
  readonly operation: string;
  /** `TOPIC`, `GROUP`, `TRANSACTIONAL_ID`. */
  readonly type: string;
  readonly name: string;
  /** Whether the name is a prefix. */
  readonly prefixed: boolean;
}

/** A resource that a user may no longer use. */
interface LostRight {
  readonly type: string;
  readonly name: string;
  readonly operations: string[];
  /** A resource of the same type that the user may use from now on. */
  readonly instead?: string;
}

/** The resources on which a user loses rights, in the order of the former rights. */
export function lostRights(was: Right[], is: Right[]): LostRight[] {
  const gained = without(is, was);
  const lost = new Map<string, LostRight>();
  for (const right of without(was, is)) {
    const { type, name, operation } = right;
    const key = `${type} ${name}`;
    const instead = gained.find((other) => other.type === type && other.operation === operation)?.name;
    const former = lost.get(key);
    lost.set(key, {
      type,
      name,
      operations: [...(former?.operations ?? []), operation],
      instead: former?.instead ?? instead,
    });
  }
  return [...lost.values()];
}

/** The rights that the others don't include. */
function without(rights: Right[], others: Right[]): Right[] {
  const key = ({ operation, type, name, prefixed }: Right) => [operation, type, prefixed, name].join(' ');
  const equal = new Set(others.map(key)); // there may be thousands
  return rights.filter((right) => !equal.has(key(right)) && !others.some((other) => covers(other, right)));
}

function covers(given: Right, asked: Right): boolean {
  const named =
    given.name === '*' ||
    (given.prefixed ? asked.name.startsWith(given.name) : given.name === asked.name && !asked.prefixed);
  return given.type === asked.type && ['ALL', asked.operation].includes(given.operation) && named;
}

const WORDS: Record<string, string> = { GROUP: 'consumer group', TOPIC: 'topic', TRANSACTIONAL_ID: 'transactional id' };

/** Describes the effect on the user's clients, and what to do. */
export function lostText({ type, name, instead }: LostRight): string {
  const what = `${WORDS[type] ?? type.toLowerCase()} ${name}`;
  if (instead !== undefined && type === 'GROUP') {
    return (
      `clients that run now still use ${what}, and are refused at once. A new group has no offsets, so that its consumers skip records or read them again (auto.offset.reset). ` +
      `Write ${name} again, or declare the ACLs on both, stop the consumers, and copy the offsets to ${instead} with kafka-consumer-groups.sh --reset-offsets --from-file`
    );
  }
  return instead === undefined
    ? `clients that still use ${what} are refused at once: deploy clients that no longer need it first`
    : `clients that run now still use ${what}, and are refused at once, before they restart with ${instead}. ` +
        `Declare the ACLs on both, move the clients to ${instead}, and remove those on ${name} in a later change`;
}
