import { CheckpointRequest } from './checkpoints';
import { canRunScripts, checkScriptsCanRun } from './entry-point';
import { pathOrUrl, RunFolders, startFolder } from './folders';
import { TrainingRequest } from './framework';
import { trainingScriptText } from './scripts';
import { RunFolder } from './store-locations';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { acceptsRisk } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { ComponentPlan } from '../../core/plan';
import { rcloneRemote } from '../cluster/rclone';

/* How the files that a trainer writes in its pod reach the stores. */

/** The variables with a folder that belongs to one start of a schedule, and to one trial of a sweep. */
export const WRITTEN_FOLDER_VARIABLES = [
  'CHECKPOINT_DIR',
  'OUTPUT_DIR',
  'RUN_CHECKPOINT_STORE',
  'RUN_OUTPUT_STORE',
  'RUN_RESULTS',
];

/** Returns a folder as the scripts take it: the path of a mount, or rclone's address of a bucket. */
export function pathOrRemote(runFolder: RunFolder): string {
  const { objects } = runFolder.location.store;
  return objects ? rcloneRemote(objects, runFolder.folder) : pathOrUrl(runFolder);
}

/** Whether the trainer has a working directory in which it can write. */
function hasWritableWorkingDirectory(props: TrainingJobProps): boolean {
  return (props.files ?? []).length > 0 && canRunScripts(props);
}

/** Whether the pods keep spare copies of the checkpoints. They can only watch a local or mounted folder. */
function keepsSpares(path: string, { checkpoints }: RunFolders, props: TrainingJobProps): boolean {
  const isFolder = checkpoints && pathOrUrl(checkpoints).startsWith('/');
  return (
    Boolean(isFolder) && canRunScripts(props) && !acceptsRisk(Rule.DATA_INTEGRITY, path, 'checkpoints: spare copies')
  );
}

/** Returns the variables that tell the scripts where to store what the trainer writes. */
export function resultVariables({ checkpoints, output }: RunFolders, props: TrainingJobProps): Record<string, string> {
  const target = (folder: RunFolder) => pathOrRemote(startFolder(folder, props));
  const isWritable = hasWritableWorkingDirectory(props);
  const results = output ?? checkpoints;
  return {
    ...(checkpoints?.location.localCopy && { RUN_CHECKPOINT_STORE: target(checkpoints) }),
    ...(output?.location.store.objects &&
      (output.location.localCopy || isWritable) && { RUN_OUTPUT_STORE: target(output) }),
    ...(results && isWritable && { RUN_RESULTS: target(results) }),
  };
}

/** Returns the component with the scripts that store what its trainer writes. */
export function withStoredResults(
  { path, environment: variables }: TrainingRequest,
  component: ComponentPlan,
  folders: RunFolders,
  props: TrainingJobProps,
): ComponentPlan {
  const hasSeveralPods = (component.replicas > 1 && !component.sweep) || Boolean(component.ranks?.elastic);
  const uploads = [
    ...(variables.RUN_CHECKPOINT_STORE ? ['upload-checkpoints.sh'] : []),
    ...(variables.RUN_OUTPUT_STORE ? ['upload-output.sh'] : []),
  ];
  if (uploads.length > 0) {
    const alternative = 'write localCopy only in the entries of data';
    checkScriptsCanRun(path, props, { what: 'localCopy', purpose: 'uploads the results', alternative });
  }
  if (variables.RUN_CHECKPOINT_STORE && hasSeveralPods) {
    refuse({
      path,
      what: 'localCopy',
      problem: 'each pod would have its own copy of the checkpoints, so the nodes could resume from different ones',
      change:
        "write checkpoints: Checkpoints.claim('<claim>', { ... }), or localCopy: false in the options of the checkpoints if the trainer can write to a bucket",
    });
  }
  const spares = keepsSpares(path, folders, props) ? ['keep-spares.sh'] : [];
  const watches = spares.length > 0 || variables.RUN_CHECKPOINT_STORE !== undefined;
  const scripts = [
    ...(watches ? ['watch-checkpoints.sh'] : []),
    ...uploads,
    ...(hasWritableWorkingDirectory(props) ? ['keep-results.sh'] : []),
    ...spares,
  ];
  if (scripts.length === 0) return component;
  const usesBuckets = uploads.length > 0 || variables.RUN_RESULTS?.startsWith(':');
  const checkpoints: CheckpointRequest | undefined = props.checkpoints?._toRequest();
  return {
    ...component,
    environment: {
      ...component.environment,
      ...(watches && { RUN_CHECKPOINT_SECONDS: String(checkpoints!.takesSeconds) }),
      ...(hasSeveralPods && { RUN_SEVERAL_PODS: 'yes' }),
    },
    runHooks: [...(usesBuckets ? ['buckets.sh'] : []), 'file-lists.sh', ...scripts].map(trainingScriptText).join(''),
  };
}
