import { acceptedFor } from './accepted';
import { Arguments, parseArguments, USAGE } from './arguments';
import { compare } from './compare';
import { json } from './json';
import { markdown } from './markdown';
import { text } from './text';
import { verdictOf } from './verdict';
import { isSameInput, readInput } from '../../core/manifests/read/folder';
import { Manifests, readManifests } from '../../core/manifests/read/manifests';
import { wrong } from '../../core/manifests/read/usage-error';
import { Answer } from '../command/answer';

/** The text of `--help`. */
export const usage = USAGE;

/** Runs the command `check` with its arguments. */
export function run(words: string[]): Answer {
  const asked = parseArguments(words);
  return asked.help ? { exitCode: 0, out: USAGE, err: '' } : answer(asked);
}

function answer({ previous, next, allowed, accepted, strict, json: forProgram, markdown: forComment }: Arguments): Answer {
  if (isSameInput(previous, next)) {
    wrong(next, 'new manifests', 'the previous manifests', 'two sets of manifests', 'use a copy of the previous manifests for --previous, such as a git worktree of the deployed commit');
  }
  const [was, is] = [read(previous, '--previous'), read(next, 'new manifests')];
  if (is.objects.length === 0) {
    const [passed] = is.notes.map((note) => `, but ${note.file}: ${note.text}`);
    wrong(next, 'new manifests', `no Kubernetes object${passed ?? ''}`, 'the synthesized manifests', 'run cdk8s synth first, or name the folder that it writes to');
  }
  const verdict = verdictOf(compare(was.objects, is.objects), allowed, { strict, accepted: acceptedFor(next, accepted) });
  const notes = [...was.notes, ...is.notes];
  const out = forProgram ? json(verdict, previous, next, notes) : forComment ? markdown(verdict, next, notes) : text(verdict, notes);
  return { exitCode: verdict.exitCode, out, err: '' };
}

function read(folder: string, use: string): Manifests {
  return readManifests(readInput(folder, use));
}
