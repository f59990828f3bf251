import { interruption } from './outcomes';
import { Down, Part, Pool, sizeOf } from '../model';
import { be, plural, roleOf, share } from '../words';

/** Interchangeable pods, such as the proxies that clients pass through, of which `needs` must run. */
export function anyOf(pools: readonly Pool[], needs: number = 1): Part {
  const [size, role] = [sizeOf(pools), roleOf(pools)];
  const change = `run ${Math.max(needs, size) + 1} ${plural(role)}`;
  const interrupts = (down: readonly Down[]) => size - down.length < Math.min(needs, size);
  return {
    pools,
    fields: [],
    judge({ down }) {
      if (needs === 0) return { verdict: 'serves', reason: `clients don't need the ${plural(role)}` };
      if (!interrupts(down)) {
        return { verdict: 'serves', reason: `${share(size - down.length, size, role)} ${be(size - down.length)} left` };
      }
      return interruption(down, interrupts, `${share(down.length, size, role)} ${be(down.length)} down`, change);
    },
  };
}
