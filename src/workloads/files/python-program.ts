import { posix } from 'path';
import { resolveSetup } from './setup';
import { TrainingFiles } from './training-files';
import { resolveWorkingFiles, WORKING_DIRECTORY } from './working-files';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan, WorkingFilePlan, WorkloadPlan } from '../../core/plan';
import { stringLiteralCode } from '../../core/props/hint-code';

/** The parts of a Python program on Spark or Flink that are not in its image. */
export interface PythonProgram {
  readonly files?: TrainingFiles[];
  readonly setup?: string;
  /** The prop with the script, and its value. */
  readonly script: { readonly what: string; readonly value: string };
}

/** Returns the path in the pods of a script that is named relative to `files`. */
export function findScriptInFiles(script: string, files: TrainingFiles[] = []): string | undefined {
  const isRelative = /^[\w.+][\w.+/-]*\.(py|zip)$/.test(script);
  return files.length > 0 && isRelative ? posix.join(WORKING_DIRECTORY, script) : undefined;
}

/**
 * Returns a plan in which all pods have the files and the packages of a program.
 * @param hasRuns whether a changed program needs a new name. Otherwise changed files get another ConfigMap
 */
export function withPythonProgram(
  { path, outdir, operatorName }: { readonly path: string; readonly outdir: string; readonly operatorName?: string },
  plan: WorkloadPlan,
  program: PythonProgram,
  hasRuns: boolean,
): WorkloadPlan {
  const files = resolveWorkingFiles(path, program.files ?? [], outdir);
  const script = findScriptInFiles(program.script.value, program.files);
  if (script !== undefined) checkScript(path, program, files);
  // Python adds the script's folder only in the process that runs the script.
  const folders = new Set([script && posix.dirname(script), WORKING_DIRECTORY]);
  const setup = program.setup === undefined ? undefined : resolveSetup(path, program.setup);
  const owner = plan.components.find((component) => component.program)!;
  const isImmutableJob = hasRuns && operatorName === undefined && owner.job?.after === undefined;
  const withFiles = (component: ComponentPlan): ComponentPlan => {
    if (files.length === 0) return component;
    const { image, pod = {} } = component;
    const pinned = isImmutableJob && (component === owner || component.launchedBy !== undefined);
    const PYTHONPATH = [...folders, pod.environment?.PYTHONPATH].filter(Boolean).join(':');
    return {
      ...component,
      workingDir: WORKING_DIRECTORY,
      workingFiles: { files, image, pinned, owner: owner.name, hashed: !hasRuns },
      pod: { ...pod, environment: { ...pod.environment, PYTHONPATH } },
    };
  };
  return { ...plan, components: plan.components.map((component) => withSetup(withFiles(component), setup)) };
}

/** Python finds the packages that pip installs below HOME, and the image's own home folder is read-only. */
function withSetup(component: ComponentPlan, initSetup?: string): ComponentPlan {
  if (initSetup === undefined) return component;
  return { ...component, initSetup, environment: { ...component.environment, HOME: '/tmp' } };
}

function checkScript(path: string, { script: { what, value } }: PythonProgram, files: WorkingFilePlan[]): void {
  if (files.some((file) => file.path === posix.normalize(value))) return;
  const namesake = files.find((file) => posix.basename(file.path) === posix.basename(value));
  refuse({
    path,
    what,
    problem: `${value} is none of the program's files`,
    change: namesake
      ? `write ${what}: ${stringLiteralCode(namesake.path)}`
      : 'add it to files, or write its path in the image',
  });
}
