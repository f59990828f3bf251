/*
 * Follows the sessions of PostgreSQL that wait for a lock to the session that holds it, and finds idle sessions that
 * keep a table locked.
 */

import { formatCount } from '../../../core/guarantees/words';
import { tryParseJson } from '../../../core/manifests/json-text';
import { groupByKeys } from '../../../core/manifests/lookups';
import { isMap } from '../../../core/manifests/value';
import { CheckOutput, Fault } from '../../../support/model/live';

/** A row of LOCKS in postgresql.sh. */
interface Session {
  readonly pid: number;
  /** The sessions that hold its lock, or are ahead in the queue for it. A prepared transaction is 0. */
  readonly blockers: readonly number[];
  /** Null unless it waits for a table or a row. */
  readonly waited: number | null;
  readonly application: string | null;
  readonly user: string | null;
  readonly database: string | null;
  readonly state: string | null;
  /** The first word of its last statement. */
  readonly command: string | null;
  /** The age of its transaction in seconds. */
  readonly age: number | null;
}

/** A row of IDLE_LOCKS in health.sh. */
interface IdleLock extends Pick<Session, 'pid' | 'application' | 'user' | 'database'> {
  /** The tables to which nobody else can write. */
  readonly tables: readonly string[];
  /** The time since its last statement. */
  readonly seconds: number;
}

const LONG_WAIT_SECONDS = 10;
const PREPARED_TRANSACTION = 0;
const RUNBOOK = 'docs/troubleshooting.md#postgresql-sessions-wait-for-a-lock';

/**
 * Returns a fault for each session that waits for nobody, and for which another one has waited long. Clients with a
 * short timeout never wait long, so a session that has long been idle with a locked table needs no waiter.
 */
export function lockFaults({ facts, member }: CheckOutput): Fault[] {
  const sessions = (facts.get('session') ?? []).map((row) => tryParseJson(row)).filter(isMap) as Session[];
  const byPid = new Map(sessions.map((session) => [session.pid, session]));
  const waiters = sessions.filter(({ waited }) => waited !== null);
  const waitersByHolder = groupByKeys(waiters, (waiter) => findHolders(waiter, byPid).map(String));
  const holders = [...waitersByHolder]
    .map(([pid, blocked]) => ({
      pid: Number(pid),
      blocked,
      seconds: Math.max(...blocked.map(({ waited }) => waited!)),
    }))
    .filter(({ seconds }) => seconds >= LONG_WAIT_SECONDS)
    .sort((a, b) => b.blocked.length - a.blocked.length);
  const idleFaults = ((facts.get('idle-lock') ?? []).map((row) => tryParseJson(row)).filter(isMap) as IdleLock[])
    .filter(({ pid, seconds }) => seconds >= LONG_WAIT_SECONDS && !holders.some((holder) => holder.pid === pid))
    .map((lock) => idleLockFault(lock, member.name));
  const waitFaults = holders.map(({ pid, blocked, seconds }): Fault => {
    const count = `${formatCount(blocked.length, 'session')} that ${blocked.length === 1 ? 'waits' : 'wait'}`;
    const holder = pid === PREPARED_TRANSACTION ? 'a prepared transaction' : describeSession(pid, byPid.get(pid));
    const gate = findGate(pid, blocked);
    const queue = gate ? `, and the others wait behind ${describeSession(gate.pid, gate)}` : '';
    return {
      effect: 'warning',
      member: member.name,
      text: `has ${count} for a lock, for up to ${seconds} s: ${holder} holds it${queue}`,
      next: describeRemedy(pid, gate),
      runbook: RUNBOOK,
    };
  });
  return [...waitFaults, ...idleFaults];
}

function idleLockFault(lock: IdleLock, member: string): Fault {
  const [table, ...others] = lock.tables;
  const tables = others.length > 0 ? `${table} and ${formatCount(others.length, 'other table')}` : table;
  const holder = `${describeSession(lock.pid, lock)} holds it, and has been idle in its transaction for ${lock.seconds} s`;
  return {
    effect: 'warning',
    member,
    text: `has a lock that blocks all writes to ${tables}: ${holder}`,
    next: describeRemedy(lock.pid),
    runbook: RUNBOOK,
  };
}

/** Returns the ends of the chains from a session. The server itself resolves a cycle, which has none. */
function findHolders(waiter: Session, byPid: ReadonlyMap<number, Session>): number[] {
  const reached = new Set(waiter.blockers);
  for (const pid of reached) byPid.get(pid)?.blockers.forEach((blocker) => reached.add(blocker));
  return [...reached].filter((pid) => (byPid.get(pid)?.blockers.length ?? 0) === 0);
}

/** Returns the only session that the holder blocks itself, if others wait for that one: a migration behind a backup. */
function findGate(holder: number, blocked: readonly Session[]): Session | undefined {
  const direct = blocked.filter(({ blockers }) => blockers.includes(holder));
  return direct.length === 1 && blocked.length > 1 ? direct[0] : undefined;
}

function describeSession(pid: number, session?: Partial<Session>): string {
  const { application, user, database, state, command, age } = session ?? {};
  const details = [
    application,
    user && `${user} in ${database}`,
    state === 'active' ? command : state,
    typeof age === 'number' && `began ${age} s ago`,
  ].filter(Boolean);
  return `pid ${pid}${details.length > 0 ? ` (${details.join(', ')})` : ''}`;
}

function describeRemedy(holder: number, gate?: Session): string {
  if (holder === PREPARED_TRANSACTION) return 'commit it or roll it back; pg_prepared_xacts lists it';
  const cancel = gate ? `, or the waiting statement with SELECT pg_cancel_backend(${gate.pid})` : '';
  return `wait, or end the holder's transaction with SELECT pg_terminate_backend(${holder})${cancel}`;
}
