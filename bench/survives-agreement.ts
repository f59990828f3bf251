/*
 * Measures how often `cdk8s-data survives` agrees with a folder of labelled manifests:
 *   npx tsx bench/survives-agreement.ts <folder>
 * The folder has the manifests and expected.tsv, with the columns file, system (objects joined by +), engine, event,
 * verdict and reason. The exit code is 1 if the agreement is below the goal, or if a verdict is dangerously good.
 */

import { readFileSync } from 'fs';
import { join } from 'path';
import { readInputs } from '../src/cli/model/input';
import { EventName, Report } from '../src/cli/model/report';
import { surveyRepository } from '../src/cli/survives/environments';

const GOAL = 0.85;

function isDangerous(verdict: string, label: string): boolean {
  if (label === 'drain-blocked') return verdict === 'serves';
  return ['serves', 'pauses'].includes(verdict) && ['loses-data', 'stops-until-repaired'].includes(label);
}

function measure(folder: string): boolean {
  const labels = readFileSync(join(folder, 'expected.tsv'), 'utf8')
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t'));
  const reports = new Map<string, Report>(
    [...new Set(labels.map(([file]) => file))].map((file) => [
      file,
      surveyRepository(readInputs([join(folder, file)])),
    ]),
  );
  let [agreed, dangerous] = [0, 0];
  for (const [file, objects, , event, label, reason] of labels) {
    const system = reports
      .get(file)
      ?.systems.find((one) => [...one.objects].sort().join('+') === objects.split('+').sort().join('+'));
    const { verdict = 'no such system', reason: own = '' } = system?.events[event as EventName] ?? {};
    agreed += Number(verdict === label);
    dangerous += Number(isDangerous(verdict, label));
    if (verdict !== label) {
      console.log(`${file} ${objects} ${event}\n  label    ${label}: ${reason}\n  command  ${verdict}: ${own}`);
    }
  }
  console.log(
    `${agreed} of ${labels.length} verdicts agree (${((100 * agreed) / labels.length).toFixed(1)} %), ${dangerous} are dangerously good`,
  );
  return agreed >= GOAL * labels.length && dangerous === 0;
}

if (process.argv.length !== 3) {
  console.error('usage: npx tsx bench/survives-agreement.ts <folder with manifests and expected.tsv>');
  process.exitCode = 2;
} else {
  process.exitCode = measure(process.argv[2]) ? 0 : 1;
}
