import { FindHoldConflicts, HeldServer, HoldConflict, loginRuleConflicts } from '../../../../core/changes/held-server';

export const postgresHoldConflicts: FindHoldConflicts = (before, after) => [
  ...['pg_hba.conf', 'pg_ident.conf'].flatMap((file) => loginRuleConflicts(before, after, file)),
  ...firstCaptureConflicts(before, after),
];

function firstCaptureConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const [wasLogical, isLogical] = [before, after].map(({ command }) => command.includes('--wal_level=logical'));
  if (wasLogical || !isLogical) return [];
  return [{ path: ['wal_level'], is: 'logical', harm: "a capture can't create its slot in the running server" }];
}
