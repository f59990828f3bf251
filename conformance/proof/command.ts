// npm run proof -- [--dry-run | --check]
// Compares the key of each proof with the current one, writes proof.md, and marks the proofs that are out of date.
//   --dry-run  writes nothing, and fails if a file would change
//   --check    writes nothing, and fails if a proof is out of date, missing or incomplete
import { relative } from 'path';
import { parseArgs } from 'util';
import { CLAIMS } from './claims';
import { pendingChanges, updatePages } from './pages';
import { Proof, readProof, SuiteProof, withOutdated } from './proof';
import { SUITES } from '../suites';

/** Returns a line for each suite that must run again. */
export function lackingProofs(proof: Proof): string[] {
  const claimed = SUITES.map(({ name }) => name).filter((name) => CLAIMS.some(({ suite }) => suite === name));
  return claimed.flatMap((name) => {
    const fault = faultOf(name, proof[name]);
    return fault ? [`${name}: the proof ${fault}. Run npm run conformance -- ${name} --prove`] : [];
  });
}

function faultOf(name: string, proof: SuiteProof | undefined): string | undefined {
  if (!proof) {
    return 'is missing';
  }
  if (proof.outdated) {
    return 'is out of date';
  }
  if (!proof.load) {
    return 'does not record the load of the machine';
  }
  const hasPods = SUITES.some((suite) => suite.name === name && suite.nodes);
  return hasPods && !proof.policies ? 'was measured without enforced network policies' : undefined;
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
    failWith(
      [...pendingChanges(proof).keys()].map(
        (file) => `${relative('.', file)} does not agree with the proofs. Run npm run proof`,
      ),
    );
  } else {
    updatePages(proof);
    for (const line of lackingProofs(proof)) console.log(line);
  }
}

if (require.main === module) main();
