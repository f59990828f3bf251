/** An ACL of a user. */
export interface Acl {
  /** The operation, such as `READ`. */
  readonly operation: string;
  /** `TOPIC`, `GROUP`, `TRANSACTIONAL_ID`. */
  readonly type: string;
  readonly name: string;
  /** Whether the name is a prefix. */
  readonly prefixed: boolean;
}

/** A resource that a user may no longer use. */
interface LostAccess {
  readonly type: string;
  readonly name: string;
  readonly operations: string[];
  /** A resource of the same type that the user may use from now on. */
  readonly replacement?: string;
}

/** Returns the resources on which a user loses ACLs, in the order of the previous ACLs. */
export function lostAccesses(before: Acl[], after: Acl[]): LostAccess[] {
  const gained = withoutCovered(after, before);
  const lost = new Map<string, LostAccess>();
  for (const acl of withoutCovered(before, after)) {
    const { type, name, operation } = acl;
    const key = `${type} ${name}`;
    const replacement = gained.find((other) => other.type === type && other.operation === operation)?.name;
    const entry = lost.get(key);
    lost.set(key, {
      type,
      name,
      operations: [...(entry?.operations ?? []), operation],
      replacement: entry?.replacement ?? replacement,
    });
  }
  return [...lost.values()];
}

/** Returns the ACLs that none of the others covers. */
function withoutCovered(acls: Acl[], others: Acl[]): Acl[] {
  const key = ({ operation, type, name, prefixed }: Acl) => [operation, type, prefixed, name].join(' ');
  const otherKeys = new Set(others.map(key)); // there may be thousands
  return acls.filter((acl) => !otherKeys.has(key(acl)) && !others.some((other) => covers(other, acl)));
}

function covers(granted: Acl, needed: Acl): boolean {
  const matchesName =
    granted.name === '*' ||
    (granted.prefixed ? needed.name.startsWith(granted.name) : granted.name === needed.name && !needed.prefixed);
  return granted.type === needed.type && ['ALL', needed.operation].includes(granted.operation) && matchesName;
}

const RESOURCE_TYPE_NAMES: Record<string, string> = {
  GROUP: 'consumer group',
  TOPIC: 'topic',
  TRANSACTIONAL_ID: 'transactional id',
};

/** Describes the effect on the user's clients, and what to do. */
export function describeLostAccess({ type, name, replacement }: LostAccess): string {
  const resource = `${RESOURCE_TYPE_NAMES[type] ?? type.toLowerCase()} ${name}`;
  if (replacement !== undefined && type === 'GROUP') {
    return (
      `clients that run now still use ${resource}, and are refused at once. A new group has no offsets, so that its consumers skip records or read them again (auto.offset.reset). ` +
      `Write ${name} again, or declare the ACLs on both, stop the consumers, and copy the offsets to ${replacement} with kafka-consumer-groups.sh --reset-offsets --from-file`
    );
  }
  return replacement === undefined
    ? `clients that still use ${resource} are refused at once: deploy clients that no longer need it first`
    : `clients that run now still use ${resource}, and are refused at once, before they restart with ${replacement}. ` +
        `Declare the ACLs on both, move the clients to ${replacement}, and remove those on ${name} in a later change`;
}
