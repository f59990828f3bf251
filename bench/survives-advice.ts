/*
 * Follows each piece of advice of `cdk8s-data survives` for the manifests in a folder, one file at a time:
 *   npx tsx bench/survives-advice.ts <folder>
 * The exit code is 1 if a verdict does not improve.
 */

import { readFolder } from '../src/core/manifests/read/folder';
import { readManifests } from '../src/core/manifests/read/manifests';
import { followAll } from '../test/cli/model/advice';

function measure(folder: string): boolean {
  const all = readFolder(folder, 'manifests').flatMap((file) =>
    followAll(readManifests([file]).objects).map((one) => ({ ...one, file: file.name })),
  );
  for (const { file, system, event, change, was, is = 'not followed' } of all.filter(({ improves }) => !improves)) {
    console.log(`${file} ${system} ${event}: ${was} -> ${is}\n  ${change}`);
  }
  const followed = all.filter(({ is }) => is !== undefined);
  const improved = followed.filter(({ improves }) => improves).length;
  console.log(
    `${improved} of ${followed.length} verdicts improve; ${all.length - followed.length} more have advice that test/cli/model/advice.ts can't follow`,
  );
  return improved === followed.length;
}

if (process.argv.length !== 3) {
  console.error('usage: npx tsx bench/survives-advice.ts <folder with manifests>');
  process.exitCode = 2;
} else {
  process.exitCode = measure(process.argv[2]) ? 0 : 1;
}
