import { canRunScripts } from './entry-point';
import { TrainingRequest } from './framework';
import { TrainingJobProps } from './training-props';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { ComponentPlan, WorkingFilePlan } from '../../core/plan';
import { stringLiteralCode } from '../../core/props/hint-code';
import { resolveScriptImage } from '../../render/after';
import { findMissingScript, WORKING_DIRECTORY } from '../files/working-files';

/** A relative path of a script, without variables and placeholders. */
const RELATIVE_SCRIPT = /^[\w.][-\w./]*\.(py|sh)$/;

/** Whether the files are copied in `scriptImage`, because the image of the job has no shell. */
export function copiesInScriptImage({ files = [], shell }: TrainingJobProps): boolean {
  return files.length > 0 && shell === false;
}

/** Returns the component with the files in its working directory. */
export function withWorkingFiles(
  path: string,
  component: ComponentPlan,
  files: WorkingFilePlan[],
  props: TrainingJobProps,
): ComponentPlan {
  if (files.length === 0) return component;
  const image = copiesInScriptImage(props) ? resolveScriptImage(path, props) : component.image;
  // Both have their template in a CronJob, which accepts changes.
  const pinned = props.schedule === undefined && props.after === undefined;
  // Without a script after the trainer, nothing could store what it writes there.
  const workingFiles = { files, image, pinned, ...(!canRunScripts(props) && { readOnly: true }) };
  return { ...component, workingDir: WORKING_DIRECTORY, workingFiles };
}

/** Refuses a command that starts a script in the working directory that is not one of the files. */
export function checkScriptExists({ path, command, args }: TrainingRequest, files: WorkingFilePlan[]): void {
  const words = args ?? command;
  const position = words.findIndex((word) => /\.(py|sh)$/.test(word));
  if (files.length === 0 || position < 0 || words.slice(0, position).includes('-m')) return;
  const script = words[position];
  const isSearchedInPath = position === 0 && !script.includes('/');
  if (isSearchedInPath || !RELATIVE_SCRIPT.test(script)) return;
  const formatFix = (found: string) => `write ${stringLiteralCode(position === 0 ? `./${found}` : found)}`;
  const missing = findMissingScript(script, files, formatFix);
  const what = args ? 'args' : 'command';
  if (missing) refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, 'command: script', { path, what, ...missing });
}
