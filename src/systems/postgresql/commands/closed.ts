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

/** The setting may be intended, and sessions that began before it go on, so it proves no outage. */
export function closureFaults({ member, facts }: CheckOutput): Fault[] {
  return (facts.get('closed') ?? []).map((json): Fault => {
    const { subject, refuses, statement }: Closure = JSON.parse(json);
    const step = statement === null ? 'remove default_transaction_read_only from config' : `run ${statement}`;
    return {
      effect: 'warning',
      member: member.name,
      text: `refuses the ${refuses} of ${subject}`,
      next: `unless that is intended, ${step}`,
      runbook: CLOSED_RUNBOOK,
    };
  });
}
