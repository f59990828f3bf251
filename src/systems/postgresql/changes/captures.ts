import { isManaged, keepsOwnership, markerOf } from './existing';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, sameSystem, SystemChange } from '../../../core/changes/system-change';
import { at, same } from '../../../core/manifests/value';
import { CAPTURES, SERVER, SETUP } from '../identity';
import { majorOf } from '../images';

/** A capture, as the scheduled task receives it. */
interface DeclaredCapture {
  readonly database: string;
  readonly tables: string[];
}

type OfCapture = Pick<SystemChange, 'path' | 'was' | 'is' | 'effect' | 'todo'>;

const AGAIN =
  'write a new snapshotAgain in the capture. It takes a new initial snapshot, which copies all rows again, but reports no rows that were deleted in the meantime';

function filesOf({ workloads, files }: DeclaredSystem, task: string): [string, string][] {
  const mounted = workloads.filter(({ component }) => component === task).flatMap(({ configMaps }) => configMaps);
  return mounted.flatMap((name) => Object.entries(files[name] ?? {}));
}

/** Reads the files that capture/sql.ts writes. The keys are the slots. */
function capturesOf(system: DeclaredSystem): Map<string, DeclaredCapture> {
  const matches = filesOf(system, CAPTURES).flatMap(([, sql]) => [
    ...sql.matchAll(/^\\connect (\w+)\n\\set slot (\w+)\n\\set tables (\S+)$/gm),
  ]);
  return new Map(matches.map(([, database, slot, tables]) => [slot, { database, tables: tables.split(',') }]));
}

/** The effects of changed captures, and of changes to a cluster that its slots don't survive. */
export function captureChanges(previous: DeclaredSystem[], next: DeclaredSystem[]): SystemChange[] {
  return previous.flatMap((former) => {
    const system = sameSystem(former, next);
    const kept = system ? capturesOf(system) : new Map<string, DeclaredCapture>();
    const place = former.namespace === undefined ? {} : { namespace: former.namespace };
    return [...capturesOf(former)].flatMap(([slot, was]) => {
      const is = kept.get(slot);
      const changes = is
        ? [...changedCapture(was, is), ...lostSlot(former, system!), ...majorUpgrade(former, system!)]
        : [...movedCapture(slot, former, previous, next), ...ofRemoval(former, system)];
      return changes.map((change) => ({ ...place, kind: 'KafkaCapture', name: `${former.name}/${slot}`, ...change }));
    });
  });
}

/** A declared cluster takes its slots with it, but an existing server stays. */
function ofRemoval(former: DeclaredSystem, system?: DeclaredSystem): OfCapture[] {
  const isDropped = system !== undefined && keepsOwnership(former, system);
  if (markerOf(former) === undefined || isDropped) return system ? [removedCapture(system)] : [];
  const cure = isManaged(former)
    ? 'remove only the capture, and apply that first'
    : 'let this rule through, and run pg_drop_replication_slot() there after the apply';
  const todo = `its slot stays on the existing server, and retains WAL until the disk is full: ${cure}`;
  return [{ path: [], effect: Effect.UNPREPARED, todo }];
}

function removedCapture(system: DeclaredSystem): OfCapture {
  const [primary, self] = ['primary', 'self'].map((field) => at(system.resources.Cluster, 'replica', field));
  if (primary !== self) {
    const todo =
      `the slot does not move to ${primary}, and changes that have not reached Kafka here get no record. The capture there copies all rows when that site is promoted; ` +
      `if it has run there before, ${AGAIN}`;
    return { path: ['primary site'], was: self, is: primary, effect: Effect.STATE_LOST, todo };
  }
  if (filesOf(system, SETUP).some(([, sql]) => sql.includes('pg_drop_replication_slot'))) {
    const todo =
      'its slot is dropped, with all changes that have not reached Kafka. A capture with another name or snapshotAgain copies all rows again. ' +
      'Let this rule through if that is intended';
    return { path: [], effect: Effect.STATE_LOST, todo };
  }
  const todo =
    'a cluster without captures has no Job that drops the slot, which retains WAL until it is lost: write allowsCaptures: true on the cluster in this change';
  return { path: [], effect: Effect.IGNORED, todo };
}

/** A restore creates another cluster, to which the capture then points. */
function movedCapture(
  slot: string,
  former: DeclaredSystem,
  previous: DeclaredSystem[],
  next: DeclaredSystem[],
): OfCapture[] {
  const hadSlot = (system?: DeclaredSystem) => system !== undefined && capturesOf(system).has(slot);
  const other = next.find((system) => hadSlot(system) && !hadSlot(sameSystem(system, previous)));
  const todo = `no other cluster has the slot, also not one that was restored from a backup, so the connector fails: ${AGAIN}`;
  return other ? [{ path: ['database'], was: former.name, is: other.name, effect: Effect.UNPREPARED, todo }] : [];
}

function changedCapture(was: DeclaredCapture, is: DeclaredCapture): OfCapture[] {
  if (was.database !== is.database) {
    return [
      {
        path: ['database'],
        was: was.database,
        is: is.database,
        effect: Effect.UNPREPARED,
        todo: `the slot belongs to its database, so it is dropped and the connector fails: ${AGAIN}`,
      },
    ];
  }
  const added = is.tables.filter((table) => !was.tables.includes(table)),
    removed = was.tables.filter((table) => !is.tables.includes(table));
  const tables = { path: ['tables'], was: was.tables.join(', '), is: is.tables.join(', ') };
  if (added.length > 0) {
    const todo = `the existing rows of ${added.join(', ')} get no initial snapshot, so only later changes are captured: put the table into a new capture, or write a new snapshotAgain, or let this rule through`;
    return [{ ...tables, effect: Effect.IGNORED, todo }];
  }
  return removed.length > 0
    ? [
        {
          ...tables,
          effect: Effect.CONTENTS,
          todo: `the topics of ${removed.join(', ')} stay, and get no more changes`,
        },
      ]
    : [];
}

/** Neither a backup nor the log in an object store contains slots. */
function lostSlot(former: DeclaredSystem, system: DeclaredSystem): OfCapture[] {
  const variable = (component: string, name: string) => (of: DeclaredSystem) =>
    of.workloads.find((one) => one.component === component)?.environment[name];
  const causes: [string, (of: DeclaredSystem) => unknown, string][] = [
    ['restore', variable(SERVER, 'BACKUPS'), 'a restored volume has no slot'],
    ['restore', (of) => at(of.resources.Cluster, 'bootstrap', 'recovery'), 'a restored cluster has no slot'],
    [
      'initializeAgain',
      (of) => /-initialized-(.+)$/.exec(variable(SETUP, 'INITIALIZED')(of) ?? '')?.[1],
      'a new volume has no slot',
    ],
  ];
  return causes
    .filter(([, valueOf]) => valueOf(system) !== undefined && !same(valueOf(former), valueOf(system)))
    .map(([cause, , because]) => ({
      path: [cause],
      is: 'changed',
      effect: Effect.UNPREPARED,
      todo: `${because}, and the connector fails without it: ${AGAIN}`,
    }));
}

/** Only CloudNativePG upgrades in place. Source: https://www.postgresql.org/docs/18/logical-replication-upgrade.html */
function majorUpgrade(former: DeclaredSystem, system: DeclaredSystem): OfCapture[] {
  const [was, is] = [former, system].map(({ resources }) => majorOf(String(resources.Cluster?.imageName ?? '')));
  if (was === undefined || is === undefined || was >= is) return [];
  const problem =
    was < 17
      ? `pg_upgrade keeps no slot of version ${was}`
      : 'pg_upgrade fails if the slot has changes that the connector has not read';
  const todo = `${problem}: remove the capture in an earlier change, and declare it again after the upgrade, with a new snapshotAgain`;
  return [{ path: ['major version'], was, is, effect: Effect.UNPREPARED, todo }];
}
