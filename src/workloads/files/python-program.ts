import { posix } from 'path';
import { resolveSetup } from './setup';
import { TrainingFiles } from './training-files';
import { findMissingScript, resolveWorkingFiles, WORKING_DIRECTORY } from './working-files';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan, WorkloadPlan } from '../../core/plan';
import { stringLiteralCode } from '../../core/props/hint-code';

/** The parts of a Python program on Spark or Flink that are not in its image. */
export interface PythonProgram {
  readonly files?: TrainingFiles[];
  readonly setup?: string;
  /** The prop with the script, and its value. */
  readonly script: { readonly what: string; readonly value: string };
}

/** A Python file of a program, without its comment lines. */
export interface PythonSource {
  readonly name: string;
  readonly code: string;
}

export function readPythonSources({ components }: WorkloadPlan): PythonSource[] {
  return (components.find((component) => component.program)?.workingFiles?.files ?? [])
    .filter((file) => file.path.endsWith('.py'))
    .map((file) => ({ name: file.path, code: file.content.replace(/^[ \t]*#.*/gm, '') }));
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
  const { what, value } = program.script;
  const script = findScriptInFiles(value, program.files);
  const missing = script && findMissingScript(value, files, (found) => `write ${what}: ${stringLiteralCode(found)}`);
  if (missing) refuse({ path, what, ...missing });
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
