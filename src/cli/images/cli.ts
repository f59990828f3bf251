import { listImages, unlistedImages } from './list-images';
import { parseCommandLine, refuse } from '../command/arguments';
import { isHelp } from '../command/help';
import { joinBlocks } from '../command/lines';
import { CommandResult } from '../command/result';
import { asOwner } from '../repository/delivery/owner';
import { readRepository } from '../repository/repository';

/** The help text of the command. */
export const usage = `cdk8s-data images <manifests>...

Lists the images that manifests pull, one on a line: those of containers, of custom resources, of Spark's settings, and
those that a vendored operator is configured with. The manifests are files, folders, or - for the standard input.
Kustomizations and charts are rendered. Standard error names the objects whose images a chart or an operator chooses.

  --charts <folder>  remote charts from helm pull, with which releases are rendered
  --json             print each image with its objects, and the objects with further images
  --help             print this text

Exit code: 0 if the images are listed; 2 if the command is wrong or the manifests cannot be read.
`;

/** Runs the command `images` with its arguments. */
export function run(args: string[]): CommandResult {
  if (args.some(isHelp)) return { exitCode: 0, out: usage, err: '' };
  const { options, positionals: inputs } = parseCommandLine('images', { charts: { value: 'folder' }, json: {} }, args);
  if (inputs.length === 0) refuse('no manifests', 'files or folders', 'write cdk8s-data images dist');
  const { environments, notes } = readRepository(inputs, { use: 'manifests', charts: options.charts?.[0] });
  const objects = environments.flatMap((environment) => environment.objects);
  const skipped = notes
    // objects with the same name in several files are all listed
    .filter(({ text }) => !text.includes('judged apart'))
    .map(({ file, line, text }) => ({ object: `${file}:${line}`, reason: text }));
  if (objects.length === 0) {
    refuse(
      `no Kubernetes object in ${inputs.join(', ')}`,
      'rendered manifests',
      'run cdk8s synth or helm template first',
    );
  }
  const images = listImages(objects);
  const unlisted = [...unlistedImages(objects.filter((object) => !asOwner(object)?.isFullyRendered)), ...skipped];
  if (options.json) return { exitCode: 0, out: `${JSON.stringify({ images, unlisted }, undefined, 2)}\n`, err: '' };
  return {
    exitCode: 0,
    out: joinBlocks([images.map(({ image }) => image)]),
    err: joinBlocks([unlisted.map(({ object, reason }) => `not listed: ${object}: ${reason}`)]),
  };
}
