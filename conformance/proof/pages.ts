// The files that depend on the proofs: proof.json, its pages, performance.md, the README, and each page that cites a
// proof.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { CLAIMS } from './claims';
import { headlineRows } from './headlines';
import { proofPages } from './markdown';
import { Proof, PROOF_FILE, proofJson } from './proof';
import { withRows } from '../../build/markdown';
import { withProofMarks } from '../../build/proof-marks';
import { performancePage } from '../performance/page';

const ROOT = join(__dirname, '../..');
const README = join(ROOT, 'README.md');
const PERFORMANCE_PAGE = join(ROOT, 'docs/reference/performance.md');

/** The pages that users read. */
function manual(): string[] {
  const pagesIn = (folder: string) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.md') && !file.includes('node_modules'))
      .map((file) => join(ROOT, folder, file));
  return [README, ...pagesIn('docs'), ...pagesIn('examples')];
}

/** Returns the files that don't agree with the proofs, each with the text that it should have. */
export function pendingChanges(proof: Proof): Map<string, string> {
  const texts = new Map(manual().map((page) => [page, withProofMarks(readFileSync(page, 'utf8'), proof)]));
  texts.set(README, withRows(texts.get(README)!, headlineRows(CLAIMS, proof)));
  for (const [page, text] of Object.entries(proofPages(proof))) texts.set(join(ROOT, 'docs/reference', page), text);
  texts.set(PERFORMANCE_PAGE, performancePage(proof));
  texts.set(PROOF_FILE, proofJson(proof));
  return new Map([...texts].filter(([file, text]) => !existsSync(file) || readFileSync(file, 'utf8') !== text));
}

export function updatePages(proof: Proof): void {
  for (const [file, text] of pendingChanges(proof)) writeFileSync(file, text);
}
