// Replaces the CA of a cluster as the manual says, and tries an old key before and after the last phase.
import { Runbook, Step } from './runbook';
import { expected } from '../harness/guarantees/broken';
import { Figures, secondsSince } from '../harness/record';

/**
 * @param oldKeyWorks tries the key. It throws an error if the attempt fails for another reason than the certificate.
 * @param afterPhase updates the clients that the page does not restart
 */
export async function replaceCa(
  runbook: Runbook,
  oldKeyWorks: () => Promise<boolean>,
  afterPhase: () => Promise<void> = async () => {},
): Promise<Figures> {
  const began = Date.now();
  const runPhase = (step: Step) => runbook.run(step).then(afterPhase);
  await runPhase('trustBoth');
  await runPhase('issue');
  expected(await oldKeyWorks(), 'the old key fails while its CA is trusted, so its later failure proves nothing');
  await runPhase('distrust');
  expected(!(await oldKeyWorks()), 'the old key still works');
  return { lockedOut: secondsSince(began) };
}
