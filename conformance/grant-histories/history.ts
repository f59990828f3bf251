// Seeded histories of users, grants and password Secrets.
import { hash } from 'crypto';

/** The databases, keyspaces or prefixes of keys. */
export const RESOURCES = ['orders', 'stock'];

export type Level = 'allowRead' | 'allowReadWriteData' | 'allowReadWrite';

export interface User {
  readonly name: string;
  readonly grants: Record<string, Level | undefined>;
  /** The password in its own Secret. Undefined if the cluster generates it. */
  password?: string;
  /** The user whose grants it has instead of its own. */
  readonly successorOf?: string;
}

/** The keys of a broken Secret. */
export const FAULTS = {
  'line feed': { password: 'typed\n' },
  'no Secret': undefined,
  'carriage return': { password: 'typed\r' },
  'another key': { pass: 'typed' },
  'empty password': { password: '' },
};
export type Fault = keyof typeof FAULTS;

export interface Step {
  readonly users: User[];
  readonly broken?: { readonly user: string; readonly fault: Fault };
}

const GENERATED = ['shop', 'web'];
const NAMES = ['audit', 'shop', 'clerk', 'report', 'web', 'intern'];
const PASSWORDS = ['it\'s "x"', 'a\\b;--', 'pässwörd€', ' $(X) %41 '];

/**
 * For each fault, a step removes a user, adds a new or removed one, reduces a grant, widens one, changes the passwords
 * and breaks a Secret. Then all Secrets are intact, and at last all users are removed.
 * @param levels in ascending order
 */
export function history(seed: number, levels: Level[], faults: Fault[]): Step[] {
  let draws = 0;
  const pick = <T>(choices: T[]) =>
    choices[hash('sha256', `${seed} ${draws++}`, 'buffer').readUInt32BE() % choices.length];
  const newPassword = (name: string) => (GENERATED.includes(name) ? undefined : `${draws}${pick(PASSWORDS)}`);
  const newUser = (name: string): User => ({
    name,
    grants: Object.fromEntries(RESOURCES.map((resource) => [resource, pick(levels)])),
    password: newPassword(name),
  });
  const ladder = [undefined, ...levels];
  const users = NAMES.slice(0, 4).map(newUser);
  const changeGrant = (resource: string, choices: (rank: number) => typeof ladder) => {
    const changes = users.flatMap(({ grants }) =>
      choices(ladder.indexOf(grants[resource])).map((level) => ({ grants, level })),
    );
    if (changes.length === 0) return;
    const change = pick(changes);
    change.grants[resource] = change.level;
  };

  const steps: Step[] = [{ users: structuredClone(users) }];
  for (const fault of faults) {
    const added = pick(NAMES.filter((name) => !users.some((user) => user.name === name)));
    users.splice(users.indexOf(pick(users)), 1);
    const [reduced, widened] = pick([RESOURCES, [...RESOURCES].reverse()]);
    changeGrant(reduced, (rank) => ladder.slice(0, rank));
    changeGrant(widened, (rank) => ladder.slice(rank + 1));
    for (const user of users) user.password = newPassword(user.name);
    users.push(newUser(added));
    const broken = { user: pick(users.filter(({ password }) => password)).name, fault };
    steps.push({ users: structuredClone(users), broken });
  }
  return [...steps, { users }, { users: [] }];
}

const WRITER: User = { name: 'billing', grants: { orders: 'allowReadWrite' }, password: 'first' };

/** The documented steps that rotate a password. Then the first name returns without its Secret. */
export const ROTATION: Step[] = [
  { users: [WRITER] },
  { users: [WRITER, { name: 'billing2', grants: {}, successorOf: 'billing' }] },
  { users: [{ name: 'billing2', grants: WRITER.grants }] },
  { users: [WRITER], broken: { user: 'billing', fault: 'no Secret' } },
];
