import { interruptionOutcome } from './outcomes';
import { DownPod, Part, Pool, totalReplicas } from '../system';
import { isOrAre, plural, commonRole, describeShare } from '../words';

/** Interchangeable pods, such as the proxies that clients pass through, of which `needs` must run. */
export function statelessPart(pools: readonly Pool[], needs: number = 1): Part {
  const [size, role] = [totalReplicas(pools), commonRole(pools)];
  const change = `run ${Math.max(needs, size) + 1} ${plural(role)}`;
  const interrupts = (down: readonly DownPod[]) => size - down.length < Math.min(needs, size);
  return {
    pools,
    fields: [],
    judge({ down }) {
      if (needs === 0) return { verdict: 'serves', reason: `clients don't need the ${plural(role)}` };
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
