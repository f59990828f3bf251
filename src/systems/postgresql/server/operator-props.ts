import { suggestOperator } from './replication';
import { refuse } from '../../../core/guarantees/message';
import { at } from '../../../core/manifests/value';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { PostgresOptions } from '../postgres-options';

/** Why built-in objects refuse a prop. */
const PROBLEMS_WITHOUT_OPERATOR = {
  'backup.snapshots':
    'a restore from a snapshot needs the archive of the write-ahead log (WAL) that CloudNativePG keeps',
  'backup.walPerDay': 'a dump is restored without the write-ahead log (WAL)',
  'restore.snapshot': 'only CloudNativePG restores volume snapshots',
  'pooler': 'the official image does not contain the program for it',
  'walStorage': 'only CloudNativePG moves the write-ahead log (WAL) to another volume',
  'externalAccess': 'it is supported only on CloudNativePG',
  'superuserLogin': 'without an operator, the superuser has a certificate and no password',
};

/** Why an operator refuses a prop. */
const PROBLEMS_WITH_OPERATOR = {
  initializeAgain: 'an operator fills an empty volume from another instance',
  exporterImage: 'the instances of CloudNativePG export their metrics themselves',
};

/** Refuses the props that need an operator if there is none, and those that an operator would ignore. */
export function checkOperatorProps(request: PlanRequest, options: object): void {
  const hasOperator = request.operatorName !== undefined;
  for (const [what, problem] of Object.entries(hasOperator ? PROBLEMS_WITH_OPERATOR : PROBLEMS_WITHOUT_OPERATOR)) {
    if (at(options, ...what.split('.')) === undefined) continue;
    const change = hasOperator ? `remove ${what}` : `remove ${what}, or ${suggestOperator(request)}`;
    refuse({ path: request.path, what, problem, change });
  }
}

export function checkExternalAccess(path: string, { externalAccess, acceptsPlaintext }: PostgresOptions): void {
  if (!externalAccess || !acceptsPlaintext) return;
  refuse({
    path,
    what: 'externalAccess',
    problem: 'PostgreSQL has one port, so with acceptsPlaintext external clients could connect without TLS too',
    change: 'remove acceptsPlaintext, or remove externalAccess',
  });
}
