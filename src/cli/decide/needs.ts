import { Answers } from './questions';
import { System, when } from './system';
import { lossInWords, operationInWords } from './words';
import { Failure } from '../../core/plan';
import { DataRole } from '../../core/props/decision';

/** Why an operation is needed, which decides whether a person may do it. */
export enum Purpose {
  /** It keeps the service up, or brings it back. A person is too slow. */
  SERVICE = 'service',
  /** It brings redundancy back, or is planned. It may wait for office hours. */
  UPKEEP = 'upkeep',
  /** It adds room. It may wait too, but recurs in a system that grows. */
  ROOM = 'room',
  /** It saves work in a system that grows, which also runs without it. */
  COMFORT = 'comfort',
}

/** An operation that the answers require. */
export interface Need {
  /** The id of the gap or risk. */
  readonly id: string;
  /** The name of the operation in the tables. Systems whose tables have none of the names don't need it. */
  readonly operations: readonly string[];
  readonly purpose: Purpose;
  /** The effect of a missing operation. */
  readonly otherwise: string;
  readonly acceptedBy?: readonly string[];
  /** The need that it adds nothing to if both are unmet. */
  readonly follows?: string;
}

const FAILOVER = 'operation/failover';

/** Returns the operations that the answers require. */
export function needsOf(system: System, answers: Answers): Need[] {
  const { survives, servesDuringMaintenance, grows } = answers;
  const service = (id: string, operation: string, otherwise: string): Need => ({
    id,
    operations: [operation],
    purpose: Purpose.SERVICE,
    otherwise,
  });
  const lacks = (operation: string) => `it does not offer ${operationInWords(operation)}`;
  const other = (purpose: Purpose, id: string, ...operations: string[]): Need => ({
    id: `operation/${id}`,
    operations,
    purpose,
    otherwise: lacks(operations[0]),
  });
  const waits =
    survives === Failure.NONE
      ? 'it is unavailable during each restart'
      : `after the loss of ${lossInWords(survives)} it stays down until a person acts`;
  return [
    ...when(survives !== Failure.NONE || servesDuringMaintenance, service(FAILOVER, 'failover', waits)),
    ...when(
      survives !== Failure.NONE || system.kind === 'batch',
      service('operation/lost-worker', 'lost worker', 'a failed worker waits for a person'),
      service('operation/lost-leader', 'lost leader', 'a failed coordinator waits for a person'),
    ),
    ...when(survives === Failure.ZONE, {
      ...service('operation/zone-awareness', 'zone awareness', 'a lost zone can take all copies'),
      follows: FAILOVER,
    }),
    ...when(
      servesDuringMaintenance,
      service('operation/safe-restart', 'safe restart', 'restarts interrupt its users'),
      service('operation/safe-drain', 'safe drain', 'the maintenance of a machine interrupts its users'),
    ),
    ...when(needsBackups(system, answers), backupNeed(answers)),
    ...answers.needs.map((feature) =>
      service(`operation/${feature}`, system.features![feature], lacks(system.features![feature])),
    ),
    ...when(system.kind === 'training' && needsGang(answers), {
      ...service('gang/all-or-nothing', 'gang scheduling', 'half-started jobs can block each other'),
      acceptedBy: ['gang/all-or-nothing'],
    }),
    other(Purpose.UPKEEP, 'lost-disk', 'lost disk'),
    other(Purpose.UPKEEP, 'lost-node', 'lost node'),
    other(Purpose.UPKEEP, 'repair', 'repair'),
    other(Purpose.UPKEEP, 'upgrade', 'upgrade', 'change of the program'),
    other(Purpose.UPKEEP, 'certificates', 'certificates'),
    ...when(
      grows,
      other(Purpose.ROOM, 'larger-volumes', 'larger volumes'),
      other(Purpose.ROOM, 'more-members', 'data to new members', 'data to new brokers', 'rescale'),
      other(Purpose.COMFORT, 'fewer-members', 'members emptied before they go', 'brokers emptied before they go'),
      ...when(!answers.needs.includes('autoscaling'), other(Purpose.COMFORT, 'autoscaling', 'autoscaling')),
    ),
  ];
}

/** Whether the pods of a training job can only work together. The trials of a sweep are independent. */
export function needsGang({ replicas, needs }: Answers): boolean {
  return replicas > 1 && !needs.includes('sweep');
}

/** Whether the answers require backups. Other workloads than clusters keep their data in other systems. */
export function needsBackups({ kind }: System, { data, recoveryPoint, recoveryTime }: Answers): boolean {
  return kind === 'cluster' && (data === DataRole.RECORD || Math.min(recoveryPoint, recoveryTime) < Infinity);
}

/** Synthesis refuses recovery guarantees without backups, so for them the risk of its rule must be accepted. */
function backupNeed({ recoveryPoint, recoveryTime }: Answers): Need {
  const id = Math.min(recoveryPoint, recoveryTime) < Infinity ? 'recovery/provided' : 'backup/none';
  const acceptedBy = [...new Set([id, 'recovery/provided'])];
  return {
    id,
    operations: ['backup'],
    purpose: Purpose.SERVICE,
    otherwise: 'it makes no backups, so a disaster can lose all data',
    acceptedBy,
  };
}
