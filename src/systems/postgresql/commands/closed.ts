/*
 * Reports the settings with which a running server refuses the writes or the logins of applications.
 */

import { CheckOutput, Fault } from '../../../support/model/live';

/** A fact `closed` of health.sh. */
interface Closure {
  readonly subject: string;
  readonly refuses: 'writes' | 'logins';
  /** The statement that ends it. Null if the program declares the setting. */
  readonly statement: string | null;
}

export const CLOSED_RUNBOOK = 'docs/troubleshooting.md#postgresql-is-read-only-or-closed';

/** The errors that such settings cause. CloudNativePG escapes the quotes. */
export const LOGGED_REFUSALS = {
  'refused-write': /cannot execute (.{1,60}) in a read-only transaction/,
  'refused-login':
    /(?:too many connections for \w+|password authentication failed for user|database(?= \S+ is not currently accepting)) \\?"([^"\\]+)/,
};

/** The setting may be intended, and sessions that began before it go on, so only a logged refusal proves an outage. */
export function closureFaults({ member, facts }: CheckOutput): Fault[] {
  return (facts.get('closed') ?? []).map((json): Fault => {
    const { subject, refuses, statement }: Closure = JSON.parse(json);
    const step = statement === null ? 'remove default_transaction_read_only from config' : `run ${statement}`;
    const hasRefused =
      refuses === 'writes'
        ? facts.has('refused-write')
        : facts.get('refused-login')?.some((name) => subject.endsWith(` ${name}`));
    return {
      effect: hasRefused ? 'blocked' : 'warning',
      member: member.name,
      text: `refuses the ${refuses} of ${subject}`,
      next: `unless that is intended, ${step}`,
      runbook: CLOSED_RUNBOOK,
    };
  });
}
