import { ACCEPTED_FILE } from './accepted';
import { parseCommandLine, refuse } from '../command/arguments';
import { isHelp } from '../command/help';

/** The parsed command line. */
export interface Arguments {
  readonly help: boolean;
  readonly json: boolean;
  readonly markdown: boolean;
  /** Whether changes that were not judged make the command fail. */
  readonly strict: boolean;
  readonly previous: string;
  readonly next: string;
  readonly allowed: string[];
  /** The file with the accepted findings, if it is not the default one. */
  readonly accepted?: string;
}

/** The folder that `cdk8s synth` writes to. */
const SYNTHESIZED = 'dist';

export const USAGE = `cdk8s-data check --previous <folder> [<folder>]

Compares new manifests with the previous ones and reports the effect of applying each change.

  --previous <folder>  the previous manifests, such as those that were applied last
  <folder>             the new manifests (default: ${SYNTHESIZED}). Both can be a folder, a file, or - for standard input
  --allow <rule-id>    accept all findings of a rule; can be repeated
  --accepted <file>    reviewed findings, each with object, rule and reason (default: ${ACCEPTED_FILE})
  --strict             also fail if a change was not judged
  --json               print JSON
  --markdown           print Markdown for a comment on a pull request; print nothing if nothing changes
  --help               print this text

Exit code: 0 if no change is worse than data movement; 1 if one needs two steps, is forbidden by
Kubernetes or destroys data; 2 if the command is wrong or a file cannot be read.
`;

const NOTHING: Arguments = { help: true, json: false, markdown: false, strict: false, previous: '', next: '', allowed: [] };
const OPTIONS = { previous: { value: 'folder' }, allow: { value: 'rule-id', multiple: true }, accepted: { value: 'file' }, strict: {}, json: {}, markdown: {} };

export function parseArguments(words: string[]): Arguments {
  if (words.some(isHelp)) return NOTHING;
  const { options, positionals: folders } = parseCommandLine('check', OPTIONS, words);
  const [previous, accepted, allowed] = [options.previous?.[0], options.accepted?.[0], options.allow ?? []];
  const [json, markdown, strict] = [options.json, options.markdown, options.strict].map(Boolean);
  if (previous === undefined) return refuse('no --previous', 'the folder with the previous manifests', 'write cdk8s-data check --previous <folder>');
  if (folders.length > 1) refuse(`${folders.length} folders with new manifests: ${folders.join(', ')}`, 'one', 'remove the others');
  if (json && markdown) refuse('--json and --markdown', 'one of them', 'run the command once for each');
  return { help: false, json, markdown, strict, previous, next: folders[0] ?? SYNTHESIZED, allowed, accepted };
}
