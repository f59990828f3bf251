import { readFileSync } from 'fs';
import { join } from 'path';
import { MIB } from '../../../src/core/props/bytes';
import {
  resolveLeaderMemory,
  resolveWorkerMemory,
  MemoryDivision,
  leaderMemory,
  fractionOfBytes,
  WorkerMemory,
  workerMemory,
  workerMemorySettings,
} from '../../../src/systems/flink/memory';
import { fc } from '../../seeded';

/**
 * Results of Flink's start scripts (org.apache.flink.runtime.util.bash.BashJavaUtils), with the overhead as a setting
 * if it is not Flink's default.
 */
const recorded = JSON.parse(readFileSync(join(__dirname, 'recorded', 'memory.json'), 'utf8'));
const GRANTED_SHARE = 0.75;

test.each<any>(recorded.workers)(
  'a worker with $process bytes is divided as in Flink, with the fractions $managedFraction and $networkFraction',
  ({ process, answer, ...division }) => {
    const { overhead, network, managed, taskHeap } = workerMemory(process, division);
    // Flink refuses a negative heap.
    expect(taskHeap < 0 ? null : { overhead, network, managed, taskHeap }).toEqual(answer);
  },
);

test.each<any>(recorded.leaders)('a leader with $process bytes is divided as in Flink', ({ process, answer }) => {
  const { overhead, heap } = leaderMemory(process);
  expect(heap <= 0 ? null : { overhead, heap }).toEqual(answer);
});

const divisions = (managedFraction: number, networkFraction: number): MemoryDivision => ({
  managedFraction,
  networkFraction,
  metaspace: 256 * MIB,
  taskOffHeap: 0,
});
const fractions = () => fc.double({ min: 0, max: 0.49, noNaN: true });
const sum = ({ process: _, ...parts }: WorkerMemory) => Object.values(parts).reduce((all, each) => all + each, 0);

test('the parts of a worker add up to its whole memory', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 256 * MIB, max: 2 ** 40 }), fractions(), fractions(), (process, managed, network) => {
      const memory = workerMemory(process, divisions(managed, network));
      // If metaspace and overhead need the whole memory, nothing is left to divide.
      return memory.process - memory.metaspace - memory.overhead < 0 || sum(memory) === process;
    }),
  );
});

test('more memory never reduces the heap', async () => {
  const sizes = fc.integer({ min: 512 * MIB, max: 2 ** 38 });
  await fc.assert(
    fc.property(
      sizes,
      fc.integer({ min: 1, max: 2 ** 32 }),
      fractions(),
      fractions(),
      (process, more, managed, network) => {
        const heap = (bytes: number) => workerMemory(bytes, divisions(managed, network)).taskHeap;
        // Every part is rounded down.
        return heap(process + more) >= heap(process) - 3;
      },
    ),
  );
});

test('the memory that an error suggests is the smallest accepted value', async () => {
  const asked = (act: () => unknown): number | undefined => {
    try {
      act();
      return undefined;
    } catch (error) {
      return Number(/Size\.mebibytes\((\d+)\)/.exec((error as Error).message)![1]);
    }
  };
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 4000 }), fractions(), fractions(), (mebibytes, managed, network) => {
      const refused = (mib: number) => asked(() => resolveWorkerMemory('p', mib * MIB, divisions(managed, network)));
      const enough = refused(mebibytes);
      return enough === undefined || (refused(enough) === undefined && refused(enough - 1) === enough);
    }),
  );
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 703 }), (mebibytes) => {
      const refused = (mib: number) => asked(() => resolveLeaderMemory('p', mib * MIB));
      const enough = refused(mebibytes)!;
      return refused(enough) === undefined && refused(enough - 1) === enough;
    }),
  );
});

test('the heap of a leader has at most three quarters of the memory', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 704 * MIB, max: 2 ** 40 }),
      (process) => leaderMemory(process).heap <= process * GRANTED_SHARE,
    ),
  );
  expect(leaderMemory(16 * 1024 * MIB).heap).toBe(12 * 1024 * MIB);
});

test('the heap of a worker has at most three quarters of the memory', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 512 * MIB, max: 2 ** 40 }), fractions(), fractions(), (process, managed, network) => {
      const { frameworkHeap, taskHeap } = workerMemory(process, divisions(managed, network));
      return frameworkHeap + taskHeap <= process * GRANTED_SHARE + 3;
    }),
  );
  const { overhead, process } = workerMemory(8 * 1024 * MIB, divisions(0, 0.1));
  expect(workerMemorySettings(workerMemory(process, divisions(0, 0.1)), divisions(0, 0.1))).toMatchObject({
    'taskmanager.memory.jvm-overhead.min': `${overhead}b`,
    'taskmanager.memory.jvm-overhead.max': `${overhead}b`,
  });
});

test('fractions have single precision, as in Java', () => {
  expect([fractionOfBytes(3597035104, 0.1), fractionOfBytes(3597035104, 0.4)]).toEqual([359703515, 1438814063]);
});
