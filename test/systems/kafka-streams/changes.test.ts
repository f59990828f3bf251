import { synth, Totals } from './declare';
import { KafkaStreamsVersion } from '../../../src';
import { compare } from '../../../src/cli/check/compare';
import { verdictOf } from '../../../src/cli/check/verdict';

/** Returns the exit code of `check` for a change, and what it says about the processor. */
function checked(from: Totals, to: Totals): { exitCode: number; said: string } {
  const { exitCode, findings } = verdictOf(compare(synth(from).objects, synth(to).objects), []);
  return { exitCode, said: JSON.stringify(findings.filter(({ object }) => object.name.startsWith('totals'))) };
}

const STATELESS = { stateStores: 0 };
const version = (text: string): Totals => ({ options: { version: KafkaStreamsVersion.of(text) } });

test.each<[string, Totals, Totals]>([
  ['a new image', {}, { options: { image: 'registry.example.com/totals:2' } }],
  ['a newer version', version('3.9.1'), {}],
  ['an older version with the same stores', version('4.2.0'), version('4.1.1')],
  ['more pods', {}, { props: { parallelism: 5 } }],
  ['fewer pods', { props: { parallelism: 5 } }, {}],
  ['the default application id, written out', {}, { options: { applicationId: 'totals' } }],
  ['more partitions for a program without stores', { options: STATELESS }, { options: STATELESS, partitions: 12 }],
])('%s can be applied', (_, from, to) => expect(checked(from, to).exitCode).toBe(0));

test.each<[string, Totals, Totals, string]>([
  ['another application id', {}, { options: { applicationId: 'sums' } }, "Write applicationId: 'totals'"],
  ['another construct id, also without volumes', { options: STATELESS }, { options: STATELESS, id: 'sums' }, "write processorName: 'totals'"],
  ['more partitions', {}, { partitions: 12 }, 'Keep partitions: 6'],
  ['a version that can not open the stores', {}, version('4.2.0'), 'versions before 4.3'],
  ['another cluster', {}, { clusterId: 'archive' }, 'its offsets and state are in the cluster events'],
])('%s is refused', (_, from, to, hint) => expect(checked(from, to)).toEqual({ exitCode: 1, said: expect.stringContaining(hint) }));
