// npm run proof -- [--dry-run | --check]
// Compares the key of each proof with that of today's manifests and images, writes proof.md, and marks the proofs that are out of date.
//   --dry-run  writes nothing, and fails if a file would change
//   --check    writes nothing, and fails if a proof is out of date or missing
import { relative } from 'path';
import { parseArgs } from 'util';
import { CLAIMS } from './claims';
import { pendingChanges, updatePages } from './pages';
import { Proof, readProof, withOutdated } from './proof';
import { ESTABLISHED } from '../suites';

/** Returns a line for each suite that must run again. */
export function lackingProofs(proof: Proof): string[] {
  const claimed = ESTABLISHED.map(({ name }) => name).filter((name) => CLAIMS.some(({ suite }) => suite === name));
  return claimed.filter((name) => proof[name] === undefined || proof[name].outdated)
    .map((name) => `${name}: the proof is ${proof[name] ? 'out of date' : 'missing'}. Run npm run conformance -- ${name} --prove`);
}

function failWith(problems: string[]): void {
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length > 0 ? 1 : 0;
}

function main(): void {
  const { values } = parseArgs({ options: { 'check': { type: 'boolean' }, 'dry-run': { type: 'boolean' } } });
  const proof = withOutdated(readProof());
  if (values.check) {
    failWith(lackingProofs(proof));
  } else if (values['dry-run']) {
    failWith([...pendingChanges(proof).keys()].map((file) => `${relative('.', file)} does not agree with the proofs. Run npm run proof`));
  } else {
    updatePages(proof);
    for (const line of lackingProofs(proof)) console.log(line);
  }
}

if (require.main === module) main();
