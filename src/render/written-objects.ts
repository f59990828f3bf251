import {
  BACKUP_CRON_JOB,
  BackupScheduleKind,
  cronJobOfTask,
  DRILL_CRON_JOB,
  readSchedule,
  RunningSchedule,
  ScheduleKind,
} from './backup-schedules';
import { COMPONENT_LABEL } from './builtin/names';
import { warn } from '../core/guarantees/message';
import { ObjectEdit } from '../core/guarantees/verify';
import { PlannedObject } from '../core/manifests/write/planned-object';
import { BackupPlan, WorkloadPlan } from '../core/plan';
import { maxCronIntervalSeconds } from '../core/props/schedule';

/** The effects of removed objects, by kind. */
const REMOVALS = {
  NetworkPolicy: {
    effect: 'the connections of its pods are not limited, or are refused if another policy selects the pods',
    change: 'keep it. To allow more connections, add a grant or a second NetworkPolicy',
  },
  PodDisruptionBudget: {
    effect: 'node drains may evict all its pods at once',
    change: 'keep it. To change its limit, patch it, which the rules check',
  },
} as const;

const OTHER_REMOVAL = {
  effect: "the guarantees are checked for objects that aren't written",
  change: 'keep it, or remove the prop that declares it',
} as const;

/** Backups or drills, as a program has left their objects. */
interface ScheduledWork {
  /** The object that starts the work, or the removed one that stops it. */
  readonly object: PlannedObject;
  /** Undefined if the work never starts. */
  readonly schedule?: RunningSchedule;
  /** What the program has done to the object. It completes "it is ...". */
  readonly edit: string;
}

/** The effects of removed objects and of patched schedules. */
export class WrittenObjects {
  /** `objects`: all rendered objects, including removed ones. */
  constructor(
    private readonly plan: WorkloadPlan,
    private readonly objects: readonly PlannedObject[],
    private readonly backupKind: BackupScheduleKind = BACKUP_CRON_JOB,
  ) {}

  /** The objects with a patch. */
  public get patched(): PlannedObject[] {
    return this.objects.filter(({ patchCount }) => patchCount > 0);
  }

  /** The objects that the program has removed from the tree of constructs. */
  public get removed(): PlannedObject[] {
    return this.objects.filter(isRemoved);
  }

  /** The backups that the written objects make, with the drill that they run. */
  public get backup(): BackupPlan | undefined {
    const declared = this.plan.backup;
    const [backups, drills] = [this.editedBackups(), this.editedDrills()];
    if (!declared || (backups && !backups.schedule)) return undefined;
    return {
      ...declared,
      ...(backups?.schedule && { schedule: backups.schedule.cron, losesSeconds: this.lostSeconds(backups.schedule) }),
      ...(drills && { drill: drills.schedule && { ...declared.drill!, schedule: drills.schedule.cron } }),
    };
  }

  /** Returns the removals and patched schedules that contradict the guarantees, and warns of the other schedules. */
  public judge(path: string): ObjectEdit[] {
    const [backups, drills] = [this.editedBackups(), this.editedDrills()];
    const isBackupOrDrill = (object: PlannedObject) => object === backups?.object || object === drills?.object;
    const contradictions: ObjectEdit[] = [];
    // each patch of a custom resource is a contradiction already
    if (backups && (backups.object.kind === 'CronJob' || isRemoved(backups.object))) {
      const { breaksGuarantee, ...text } = this.describeBackups(backups);
      const what = formatObject(backups.object);
      if (breaksGuarantee) contradictions.push({ setting: what, ...text });
      else warn(backups.schedule ? 'backup/rescheduled' : 'backup/stopped', { path, what, ...text });
    }
    if (drills) {
      warn(drills.schedule ? 'backup/drill-rescheduled' : 'backup/drill-stopped', {
        path,
        what: formatObject(drills.object),
        ...describeDrills(drills),
      });
    }
    for (const { object, edit } of this.stoppedTasks().filter((one) => !isBackupOrDrill(one.object))) {
      const problem = `it is ${edit}, so the faults that it repairs or reports stay unnoticed`;
      contradictions.push({ setting: formatObject(object), problem, change: 'undo that' });
    }
    for (const object of this.removed.filter((one) => !isBackupOrDrill(one))) {
      const { effect, change } = REMOVALS[object.kind as keyof typeof REMOVALS] ?? OTHER_REMOVAL;
      contradictions.push({ setting: formatObject(object), problem: `it is removed, so ${effect}`, change });
    }
    return contradictions;
  }

  private editedBackups(): ScheduledWork | undefined {
    if (!this.plan.backup) return undefined;
    const store = this.removed.find((object) => formatObject(object) === this.backupKind.storeObject?.(this.plan));
    return store ? { object: store, edit: 'removed' } : this.findEdited(this.backupKind);
  }

  private editedDrills(): ScheduledWork | undefined {
    return this.plan.backup?.drill && this.findEdited(DRILL_CRON_JOB);
  }

  /** Returns the CronJobs of tasks that a patch has stopped. The user's own jobs are components, and may be stopped. */
  private stoppedTasks(): ScheduledWork[] {
    const components = this.plan.components.map(({ name }) => name);
    return this.patched
      .filter((object) => object.kind === 'CronJob' && !isRemoved(object))
      .flatMap((object) => object.metadata.getLabel(COMPONENT_LABEL) ?? [])
      .filter((task) => !components.includes(task))
      .flatMap((task) => this.findEdited(cronJobOfTask(task)) ?? [])
      .filter(({ schedule }) => schedule === undefined);
  }

  /** Returns the work of a kind if it does not start as declared. */
  private findEdited(kind: ScheduleKind): ScheduledWork | undefined {
    for (const object of this.objects.filter((one) => one.patchCount > 0 || isRemoved(one))) {
      const { apiVersion, metadata } = object;
      const rendered = { ...object.unpatchedContent(), apiVersion, kind: object.kind, metadata: metadata.toJson() };
      if (!kind.matches(rendered)) continue;
      if (isRemoved(object)) return { object, edit: 'removed' };
      const schedule = readSchedule(kind, object.toJson());
      if ('stoppedBy' in schedule) return { object, edit: `stopped by the patch of spec.${schedule.stoppedBy}` };
      const declared = readSchedule(kind, rendered);
      if ('cron' in declared && declared.cron === schedule.cron) return undefined;
      return { object, schedule, edit: `patched to start at '${schedule.cron}'` };
    }
    return undefined;
  }

  /** Returns the most writes that a restore loses with another schedule, in seconds. */
  private lostSeconds({ intervalSeconds }: RunningSchedule): number {
    const { schedule, losesSeconds } = this.plan.backup!;
    if (this.backupKind.archivesLog) return losesSeconds;
    // A restore loses the longer of the interval and a copy, and one more copy.
    const declaredInterval = maxCronIntervalSeconds(this.plan.name, 'backup.schedule', schedule);
    const copySeconds = Math.min(losesSeconds - declaredInterval, losesSeconds / 2);
    return Math.max(intervalSeconds, copySeconds) + copySeconds;
  }

  private describeBackups({ schedule, edit }: ScheduledWork) {
    const { recoveryPointSeconds: rpo, recoveryTimeSeconds: rto } = this.plan.guarantees;
    if (!schedule) {
      const broken = [
        rpo === undefined ? [] : `recoveryPoint (RPO) of ${rpo} s`,
        rto === undefined ? [] : `recoveryTime (RTO) of ${rto} s`,
      ].flat();
      const problem = `it is ${edit}, so no backups are made`;
      if (broken.length === 0) return { problem, change: 'undo that, or remove backup' };
      return {
        breaksGuarantee: true,
        problem: `${problem}, which breaks ${broken.join(' and ')}`,
        change: 'undo that, or remove backup and the guarantees that need it',
      };
    }
    const lostSeconds = this.lostSeconds(schedule);
    const prop = `backup: { schedule: '${schedule.cron}' }`;
    if (lostSeconds <= (rpo ?? Infinity)) {
      return { problem: `it is ${edit}, so alerts and drills expect other times`, change: `write ${prop} instead` };
    }
    return {
      breaksGuarantee: true,
      problem: `it is ${edit}, so a restore can lose the writes of ${lostSeconds} s, which breaks recoveryPoint (RPO) of ${rpo} s`,
      change: `undo that, or write ${prop} and recoveryPoint: Duration.seconds(${lostSeconds}) instead`,
    };
  }
}

function describeDrills({ schedule, edit }: ScheduledWork) {
  if (!schedule) {
    return { problem: `it is ${edit}, so the backups are not tested`, change: 'undo that, or remove backup.drill' };
  }
  return {
    problem: `it is ${edit}, so alerts expect drills at other times`,
    change: `write backup: { drill: { schedule: '${schedule.cron}' } } instead`,
  };
}

/** Returns the kind and the name by which `object()` finds an object. */
export function formatObject({ kind, nameWithoutHash }: PlannedObject): string {
  return `${kind} ${nameWithoutHash}`;
}

function isRemoved(object: PlannedObject): boolean {
  const { scope, id } = object.node;
  return scope!.node.tryFindChild(id) !== object;
}
