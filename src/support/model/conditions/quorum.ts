import { podsThatLostData, interruptionOutcome } from './outcomes';
import { majorityOf } from '../../../core/guarantees/arithmetic';
import { DownPod, ServingCondition, Pool, totalReplicas } from '../system';
import { DecidingField } from '../verdict';
import { isOrAre, plural, commonRole, describeShare } from '../words';

export interface QuorumOptions {
  /** Whether every member has each acknowledged write, and not only a majority. */
  readonly writesToAll?: boolean;
  /** Whether a member that shuts down gracefully leaves the group, so that the majority becomes smaller. */
  readonly shrinksOnShutdown?: boolean;
  /**
   * The step that a person must take after a majority crashed or all members were down, and the change that avoids it.
   */
  readonly manualRecovery?: { readonly step: string; readonly change: string };
  readonly fields?: readonly DecidingField[];
}

/** Returns the condition that a majority of the members runs. */
export function quorumCondition(
  pools: readonly Pool[],
  { writesToAll, shrinksOnShutdown, manualRecovery, fields = [] }: QuorumOptions = {},
): ServingCondition {
  const [size, role] = [totalReplicas(pools), commonRole(pools)];
  const majority = majorityOf(size);
  const change = `run ${size < 3 ? 3 : size + 1 + (size % 2)} ${plural(role)}`;
  return {
    pools,
    fields,
    judge({ down, cause }) {
      const empty = podsThatLostData(down).length;
      if (empty >= (writesToAll ? size : majority)) {
        const rest = empty < size ? ', and the others may lack the last writes' : '';
        return {
          verdict: 'loses-data',
          reason: `the data of ${describeShare(empty, size, role)} is gone${rest}`,
          change,
        };
      }
      const needs = shrinksOnShutdown && cause !== 'crash' ? 1 : majority;
      const interrupts = (some: readonly DownPod[]) => size - some.length < needs;
      const left = size - down.length;
      if (!interrupts(down)) {
        return {
          verdict: 'serves',
          reason: `${describeShare(left, size, role)} ${isOrAre(left)} left, which is a quorum`,
        };
      }
      const problem = `${describeShare(down.length, size, role)} ${isOrAre(down.length)} down`;
      if (manualRecovery && (left === 0 || cause === 'crash') && size > 1) {
        return {
          verdict: 'stops-until-repaired',
          reason: `${problem}; ${manualRecovery.step}`,
          change: left === 0 ? manualRecovery.change : change,
        };
      }
      if (size - empty < needs) {
        return {
          verdict: 'stops-until-repaired',
          reason: `no majority of the ${size} ${plural(role)} has its data, so a person must restore the quorum`,
          change,
        };
      }
      // an empty member can't help to form the majority that it needs to join
      if (empty > 0 && interrupts(down.filter((one) => one.hasLostData || one.alreadyDown))) {
        return { verdict: 'stops-until-repaired', reason: `there is no majority: ${problem}`, change };
      }
      return interruptionOutcome(down, interrupts, left > 0 ? `there is no majority: ${problem}` : problem, change);
    },
  };
}
