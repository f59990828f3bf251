import { describeFailureDomain, describeOperation } from './words';
import { Failure } from '../../core/plan';
import { DataRole } from '../../core/props/decision';
import { Answers, itemsIf, needsGangScheduling, SystemProfile } from '../../support/decide/profile';

/** Why an operation is needed, which decides whether a person may do it. */
export enum Purpose {
  /** It keeps the service up, or brings it back. A person is too slow. */
  SERVICE = 'service',
  /** It brings redundancy back, or is planned. It may wait for office hours. */
  UPKEEP = 'upkeep',
  /** It adds capacity. It may wait too, but recurs in a system that grows. */
  CAPACITY = 'room',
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
  readonly effectIfMissing: string;
  readonly acceptedBy?: readonly string[];
  /** The id of another need. If both are unmet, only that one is reported. */
  readonly coveredBy?: string;
}

const FAILOVER = 'operation/failover';

/** Returns the operations that the answers require. */
export function requiredOperations(system: SystemProfile, answers: Answers): Need[] {
  const { survives, servesDuringMaintenance, grows } = answers;
  const serviceNeed = (id: string, operation: string, effectIfMissing: string): Need => ({
    id,
    operations: [operation],
    purpose: Purpose.SERVICE,
    effectIfMissing,
  });
  const describeMissing = (operation: string) => `it does not offer ${describeOperation(operation)}`;
  const maintenanceNeed = (purpose: Purpose, id: string, ...operations: string[]): Need => ({
    id: `operation/${id}`,
    operations,
    purpose,
    effectIfMissing: describeMissing(operations[0]),
  });
  const effectWithoutFailover =
    survives === Failure.NONE
      ? 'it is unavailable during each restart'
      : `after the loss of ${describeFailureDomain(survives)} it stays down until a person acts`;
  return [
    ...itemsIf(
      survives !== Failure.NONE || servesDuringMaintenance,
      serviceNeed(FAILOVER, 'failover', effectWithoutFailover),
    ),
    ...itemsIf(
      survives !== Failure.NONE || system.kind === 'batch',
      serviceNeed('operation/lost-worker', 'lost worker', 'a failed worker waits for a person'),
      serviceNeed('operation/lost-leader', 'lost leader', 'a failed coordinator waits for a person'),
    ),
    ...itemsIf(survives === Failure.ZONE, {
      ...serviceNeed('operation/zone-awareness', 'zone awareness', 'a lost zone can take all copies'),
      coveredBy: FAILOVER,
    }),
    ...itemsIf(
      servesDuringMaintenance,
      serviceNeed('operation/safe-restart', 'safe restart', 'restarts interrupt its users'),
      serviceNeed('operation/safe-drain', 'safe drain', 'the maintenance of a machine interrupts its users'),
    ),
    ...itemsIf(needsBackups(system, answers), backupNeed(answers)),
    ...answers.needs.map((feature) =>
      serviceNeed(`operation/${feature}`, system.features![feature], describeMissing(system.features![feature])),
    ),
    ...itemsIf(system.kind === 'training' && needsGangScheduling(answers), {
      ...serviceNeed('gang/all-or-nothing', 'gang scheduling', 'half-started jobs can block each other'),
      acceptedBy: ['gang/all-or-nothing'],
    }),
    maintenanceNeed(Purpose.UPKEEP, 'lost-disk', 'lost disk'),
    maintenanceNeed(Purpose.UPKEEP, 'lost-node', 'lost node'),
    maintenanceNeed(Purpose.UPKEEP, 'repair', 'repair'),
    maintenanceNeed(Purpose.UPKEEP, 'upgrade', 'upgrade', 'change of the program'),
    maintenanceNeed(Purpose.UPKEEP, 'certificates', 'certificates'),
    ...itemsIf(
      grows,
      maintenanceNeed(Purpose.CAPACITY, 'larger-volumes', 'larger volumes'),
      maintenanceNeed(Purpose.CAPACITY, 'more-members', 'data to new members', 'data to new brokers', 'rescale'),
      maintenanceNeed(
        Purpose.COMFORT,
        'fewer-members',
        'members emptied before they go',
        'brokers emptied before they go',
      ),
      ...itemsIf(
        !answers.needs.includes('autoscaling'),
        maintenanceNeed(Purpose.COMFORT, 'autoscaling', 'autoscaling'),
      ),
    ),
  ];
}

/** Whether the answers require backups. Other workloads than clusters keep their data in other systems. */
export function needsBackups({ kind }: SystemProfile, { data, recoveryPoint, recoveryTime }: Answers): boolean {
  return kind === 'cluster' && (data === DataRole.RECORD || Math.min(recoveryPoint, recoveryTime) < Infinity);
}

/**
 * Returns the need for backups. Synthesis refuses an RPO or RTO without backups, so with either only the risk
 * `recovery/provided` closes the gap.
 */
function backupNeed({ recoveryPoint, recoveryTime }: Answers): Need {
  const id = Math.min(recoveryPoint, recoveryTime) < Infinity ? 'recovery/provided' : 'backup/none';
  const acceptedBy = [...new Set([id, 'recovery/provided'])];
  return {
    id,
    operations: ['backup'],
    purpose: Purpose.SERVICE,
    effectIfMissing: 'it makes no backups, so a disaster can lose all data',
    acceptedBy,
  };
}
