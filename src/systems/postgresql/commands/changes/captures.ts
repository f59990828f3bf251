import { isManaged, keepsOwnership, findExistingServerMarker } from './existing';
import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, findSameSystem, SystemChange } from '../../../../core/changes/system-change';
import { at, isDeepEqual } from '../../../../core/manifests/value';
import { CAPTURES, SERVER, SETUP } from '../../identity';
import { parseImageMajor } from '../../server/images';

/** A capture, as the scheduled task receives it. */
interface DeclaredCapture {
  readonly database: string;
  readonly tables: string[];
  readonly wholeRows: boolean;
}

type CaptureChange = Pick<SystemChange, 'path' | 'was' | 'is' | 'effect' | 'remedy'>;

const SNAPSHOT_AGAIN_REMEDY =
  'write a new snapshotAgain in the capture, and let the finding for its old slot through. It takes a new initial snapshot, which copies all rows again, but reports no rows that were deleted in the meantime';

function readTaskFiles({ workloads, files }: DeclaredSystem, task: string): [string, string][] {
  const mounted = workloads.filter(({ component }) => component === task).flatMap(({ configMaps }) => configMaps);
  return mounted.flatMap((name) => Object.entries(files[name] ?? {}));
}

/** Returns the captures of a cluster by their slots, from the files that capture/sql.ts writes. */
function readCaptures(system: DeclaredSystem): Map<string, DeclaredCapture> {
  const matches = readTaskFiles(system, CAPTURES).flatMap(([, sql]) => [
    ...sql.matchAll(/^\\connect (\w+)\n\\set slot (\w+)\n\\set tables (\S+)$(\n\\set whole_rows true)?/gm),
  ]);
  return new Map(
    matches.map(([, database, slot, tables, whole]) => [
      slot,
      { database, tables: tables.split(','), wholeRows: whole !== undefined },
    ]),
  );
}

/** The effects of changed captures, and of changes to a cluster that its slots don't survive. */
export function captureChanges(previous: DeclaredSystem[], next: DeclaredSystem[]): SystemChange[] {
  return previous.flatMap((former) => {
    const system = findSameSystem(former, next);
    const nextCaptures = system ? readCaptures(system) : new Map<string, DeclaredCapture>();
    const place = former.namespace === undefined ? {} : { namespace: former.namespace };
    return [...readCaptures(former)].flatMap(([slot, before]) => {
      const after = nextCaptures.get(slot);
      const changes = after
        ? [
            ...editedCaptureChanges(before, after),
            ...wholeRowsChanges(before, after),
            ...lostSlotChanges(former, system!),
            ...majorUpgradeChanges(former, system!),
          ]
        : [...movedCaptureChanges(slot, former, previous, next), ...removalChanges(former, system)];
      return changes.map((change) => ({ ...place, kind: 'KafkaCapture', name: `${former.name}/${slot}`, ...change }));
    });
  });
}

/**
 * Judges the removal of a capture. The slots of a declared cluster are deleted with it, but those of an existing server
 * stay.
 */
function removalChanges(former: DeclaredSystem, system?: DeclaredSystem): CaptureChange[] {
  const isDropped = system !== undefined && keepsOwnership(former, system);
  if (findExistingServerMarker(former) === undefined || isDropped) return system ? [removedCaptureChange(system)] : [];
  const steps = isManaged(former)
    ? 'remove only the capture, and apply that first'
    : 'let this rule through, and run pg_drop_replication_slot() there after the apply';
  const remedy = `its slot stays on the existing server, and retains WAL until the disk is full: ${steps}`;
  return [{ path: [], effect: Effect.PREREQUISITE_MISSING, remedy }];
}

function removedCaptureChange(system: DeclaredSystem): CaptureChange {
  const [primary, self] = ['primary', 'self'].map((field) => at(system.resources.Cluster, 'replica', field));
  if (primary !== self) {
    const remedy =
      `the slot does not move to ${primary}, and changes that have not reached Kafka here get no record. The capture there copies all rows when that site is promoted; ` +
      `if it has run there before, ${SNAPSHOT_AGAIN_REMEDY}`;
    return { path: ['primary site'], was: self, is: primary, effect: Effect.STATE_LOST, remedy };
  }
  if (readTaskFiles(system, SETUP).some(([, sql]) => sql.includes('pg_drop_replication_slot'))) {
    const remedy =
      'its slot is dropped, with all changes that have not reached Kafka. A capture with another name or snapshotAgain copies all rows again. ' +
      'Let this rule through if that is intended';
    return { path: [], effect: Effect.STATE_LOST, remedy };
  }
  const remedy =
    'a cluster without captures has no Job that drops the slot, which retains WAL until it is lost: write allowsCaptures: true on the cluster in this change';
  return { path: [], effect: Effect.IGNORED, remedy };
}

/**
 * Reports a capture that moves to another cluster, which lacks its slot. A restore into a new cluster is such a move.
 */
function movedCaptureChanges(
  slot: string,
  former: DeclaredSystem,
  previous: DeclaredSystem[],
  next: DeclaredSystem[],
): CaptureChange[] {
  const hasSlot = (system?: DeclaredSystem) => system !== undefined && readCaptures(system).has(slot);
  const other = next.find((system) => hasSlot(system) && !hasSlot(findSameSystem(system, previous)));
  const remedy = `no other cluster has the slot, also not one that was restored from a backup, so the connector fails: ${SNAPSHOT_AGAIN_REMEDY}`;
  return other
    ? [{ path: ['database'], was: former.name, is: other.name, effect: Effect.PREREQUISITE_MISSING, remedy }]
    : [];
}

function wholeRowsChanges(before: DeclaredCapture, after: DeclaredCapture): CaptureChange[] {
  if (before.wholeRows || !after.wholeRows) return [];
  const remedy =
    'each update and delete also logs the old row, so the WAL grows and the slot survives a shorter outage. The tables keep REPLICA IDENTITY FULL after a revert';
  return [{ path: ['wholeRows'], was: false, is: true, effect: Effect.CONTENTS_CHANGED, remedy }];
}

function editedCaptureChanges(before: DeclaredCapture, after: DeclaredCapture): CaptureChange[] {
  if (before.database !== after.database) {
    return [
      {
        path: ['database'],
        was: before.database,
        is: after.database,
        effect: Effect.PREREQUISITE_MISSING,
        remedy: `the slot belongs to its database, so it is dropped and the connector fails: ${SNAPSHOT_AGAIN_REMEDY}`,
      },
    ];
  }
  const added = after.tables.filter((table) => !before.tables.includes(table)),
    removed = before.tables.filter((table) => !after.tables.includes(table));
  const tables = { path: ['tables'], was: before.tables.join(', '), is: after.tables.join(', ') };
  if (added.length > 0) {
    const remedy = `the existing rows of ${added.join(', ')} get no initial snapshot, so only later changes are captured: put the table into a new capture, or write a new snapshotAgain, or let this rule through`;
    return [{ ...tables, effect: Effect.IGNORED, remedy }];
  }
  return removed.length > 0
    ? [
        {
          ...tables,
          effect: Effect.CONTENTS_CHANGED,
          remedy: `the topics of ${removed.join(', ')} stay, and get no more changes`,
        },
      ]
    : [];
}

/**
 * Reports a new `restore` or `initializeAgain`, after which the cluster lacks the slot. Neither a backup nor the WAL
 * archive contains slots.
 */
function lostSlotChanges(former: DeclaredSystem, system: DeclaredSystem): CaptureChange[] {
  const variableReader = (component: string, name: string) => (declared: DeclaredSystem) =>
    declared.workloads.find((one) => one.component === component)?.environment[name];
  const causes: [string, (declared: DeclaredSystem) => unknown, string][] = [
    ['restore', variableReader(SERVER, 'BACKUPS'), 'a restored volume has no slot'],
    [
      'restore',
      (declared) => at(declared.resources.Cluster, 'bootstrap', 'recovery'),
      'a restored cluster has no slot',
    ],
    [
      'initializeAgain',
      (declared) => /-initialized-(.+)$/.exec(variableReader(SETUP, 'INITIALIZED')(declared) ?? '')?.[1],
      'a new volume has no slot',
    ],
  ];
  return causes
    .filter(([, readValue]) => readValue(system) !== undefined && !isDeepEqual(readValue(former), readValue(system)))
    .map(([cause, , because]) => ({
      path: [cause],
      is: 'changed',
      effect: Effect.PREREQUISITE_MISSING,
      remedy: `${because}, and the connector fails without it: ${SNAPSHOT_AGAIN_REMEDY}`,
    }));
}

/**
 * Reports a major upgrade of a cluster with a capture. Only CloudNativePG upgrades in place. Source:
 * https://www.postgresql.org/docs/18/logical-replication-upgrade.html
 */
function majorUpgradeChanges(former: DeclaredSystem, system: DeclaredSystem): CaptureChange[] {
  const [before, after] = [former, system].map(({ resources }) =>
    parseImageMajor(String(resources.Cluster?.imageName ?? '')),
  );
  if (before === undefined || after === undefined || before >= after) return [];
  const problem =
    before < 17
      ? `pg_upgrade keeps no slot of version ${before}`
      : 'pg_upgrade fails if the slot has changes that the connector has not read';
  const remedy = `${problem}: remove the capture in an earlier change, let the finding for its slot through, and declare it again after the upgrade, with a new snapshotAgain`;
  return [{ path: ['major version'], was: before, is: after, effect: Effect.PREREQUISITE_MISSING, remedy }];
}
