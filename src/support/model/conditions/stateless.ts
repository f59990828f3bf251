import { interruptionOutcome } from './outcomes';
import { DownPod, ServingCondition, Pool, totalReplicas } from '../system';
import { isOrAre, plural, commonRole, describeShare } from '../words';

/**
 * Returns the condition that `requiredPods` interchangeable pods run, such as the proxies that clients pass through.
 */
export function statelessCondition(pools: readonly Pool[], requiredPods: number = 1): ServingCondition {
  const [size, role] = [totalReplicas(pools), commonRole(pools)];
  const change = `run ${Math.max(requiredPods, size) + 1} ${plural(role)}`;
  const interrupts = (down: readonly DownPod[]) => size - down.length < Math.min(requiredPods, size);
  return {
    pools,
    fields: [],
    judge({ down }) {
      if (requiredPods === 0) return { verdict: 'serves', reason: `clients don't need the ${plural(role)}` };
      if (!interrupts(down)) {
        return {
          verdict: 'serves',
          reason: `${describeShare(size - down.length, size, role)} ${isOrAre(size - down.length)} left`,
        };
      }
      return interruptionOutcome(
        down,
        interrupts,
        `${describeShare(down.length, size, role)} ${isOrAre(down.length)} down`,
        change,
      );
    },
  };
}
