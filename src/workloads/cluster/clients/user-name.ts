import { refuse } from '../../../core/guarantees/message';

/** The origin of a user's name, for messages. */
interface UserNameOrigin {
  /** The call that created the user. */
  readonly what?: string;
  /** The text before the name. */
  readonly got: string;
  /** Returns how another name is declared. */
  readonly written: (name: string) => string;
}

const CALLED: UserNameOrigin = { got: 'the name ', written: (name) => `addUser('${name}')` };

/** Checks a user's name, which becomes part of a Secret's name and of the certificate's subject. */
export function checkedUser(path: string, name: string, reserved: string[], origin: UserNameOrigin = CALLED): void {
  const what = origin.what ?? `addUser('${name}')`;
  const got = `${origin.got}'${name}'`;
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name) || name.length > 63) {
    const valid = name.toLowerCase().replace(/[^a-z0-9]+/g, '-').slice(0, 40).replace(/^-|-$/g, '');
    refuse({ path, what, got, expected: 'lower-case letters, digits and hyphens, at most 63', change: `write ${origin.written(valid || 'shop')}` });
  }
  if (reserved.includes(name)) {
    refuse({ path, what, got, expected: `a name other than ${reserved.join(', ')}, which the cluster uses itself`, change: `write ${origin.written(`${name}-app`)}` });
  }
}
