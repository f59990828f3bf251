import { posix } from 'path';
import { formerPodSelectors } from './continues';
import { listFolders, pathOrUrl, RunFolders } from './folders';
import { TrainingRequest } from './framework';
import { trainingScriptText } from './scripts';
import { RunFolder } from './store-locations';
import { pathOrRemote } from './stored-results';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { acceptsRisk } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { ComponentPlan } from '../../core/plan';
import { folderOwner } from '../../core/store/folder-owner';
import { resolveScriptImage } from '../../render/after';
import { plainScriptText } from '../../render/builtin/script-text';
import { KUBERNETES_CA, OWNER_SCRIPTS } from '../cluster/backup-tasks';
import { PUBLIC_ROOTS_PATH, RCLONE_PATH, rcloneFiles } from '../cluster/rclone';
import { sharedScriptText } from '../cluster/scripts';

/* What a pod does before its trainer starts: it claims folders, takes over from former runs, and downloads copies. */

/** The variables that reach a bucket, and those that the folder of the checkpoints refers to. */
const SHARED_VARIABLES =
  '^(AWS_|AZURE_|GOOGLE_|RCLONE_|SSL_CERT_)|_PROXY$|^(JOB_COMPLETION_INDEX|CHECKPOINT_DIR|TRAINING_RUN|RUN_(ID|CHECKPOINT_STORE|RCLONE|PUBLIC_ROOTS))$';

function usesRclone(folders: RunFolders): boolean {
  return listFolders(folders).some(
    ({ location }) => location.localCopy || (location.store.objects && !location.readOnly),
  );
}

export function hasStartStep(folders: RunFolders, { continues }: TrainingJobProps): boolean {
  return continues !== undefined || usesRclone(folders);
}

/** Returns the component with the init container for these steps. `workName`: the job's name without its run. */
export function withStartStep(
  request: TrainingRequest,
  workName: string,
  component: ComponentPlan,
  folders: RunFolders,
  props: TrainingJobProps,
): ComponentPlan {
  const { path, name, namespaceName, startSeconds } = request;
  const opensBuckets = usesRclone(folders);
  if (!opensBuckets && props.rcloneImage !== undefined) {
    const problem = 'it has no effect, because the job neither writes to an object store nor copies one';
    refuse({ path, what: 'rcloneImage', problem, change: 'remove rcloneImage' });
  }
  if (!hasStartStep(folders, props)) return component;
  const continuedName = props.continues && `${workName}-${props.continues}`;
  const records = listFolders(folders)
    .filter(({ location }) => location.store.objects && !location.readOnly)
    .map(recordFolder);
  const downloads = listFolders(folders)
    .filter(({ location }) => location.readOnly && location.localCopy)
    .map((folder) => `${pathOrUrl(folder)}\t${pathOrRemote(folder)}`);
  const { checkpoints } = folders;
  const checksRuns = checkpoints && (continuedName || (checkpoints.location.store.objects && !props.schedule));
  const scripts = [
    ...(opensBuckets ? [trainingScriptText('buckets.sh')] : []),
    ...(records.length > 0 ? [...OWNER_SCRIPTS.map(sharedScriptText), trainingScriptText('claim-folders.sh')] : []),
    ...(checksRuns ? [trainingScriptText('later-runs.sh')] : []),
    ...(continuedName
      ? [plainScriptText('kube-api.sh'), ...['wait-for-runs.sh', 'continue-run.sh'].map(trainingScriptText)]
      : []),
    ...(opensBuckets ? [trainingScriptText('download-copies.sh')] : []),
  ];
  return {
    ...component,
    ...(opensBuckets && {
      borrowed: [...(component.borrowed ?? []), ...rcloneFiles(path, props)],
      environment: { ...component.environment, RUN_RCLONE: RCLONE_PATH, RUN_PUBLIC_ROOTS: PUBLIC_ROOTS_PATH },
    }),
    ...(records.length > 0 && { configMaps: [...(component.configMaps ?? []), KUBERNETES_CA] }),
    initStep: {
      image: resolveScriptImage(path, props),
      script: scripts.join(''),
      sharedVariables: SHARED_VARIABLES,
      environment: {
        ...(records.length > 0 && {
          FOLDER_OWNER: folderOwner({ system: 'training', namespaceName, name: workName }),
          RUN_RECORDS: [...new Set(records)].join('\n'),
        }),
        ...(downloads.length > 0 && { RUN_DOWNLOADS: downloads.join('\n') }),
        ...(checksRuns && { RUN_FOLDER: pathOrRemote(checkpoints), RUN_RECORD: recordFolder(checkpoints) }),
        ...(continuedName && {
          NAMESPACE: namespaceName,
          RUN_FORMER_PODS: formerPodSelectors(continuedName, name).join(' '),
          RUN_FORMER_SECONDS: String(startSeconds),
          ...(!acceptsRisk(Rule.DATA_INTEGRITY, path, 'continues: copy') && {
            RUN_FORMER_COPY: `${pathOrRemote(checkpoints!)}.before-${props.run}`,
          }),
        }),
      },
      ...(continuedName && { permissions: [{ apiGroup: '', resource: 'pods', verbs: ['list'] }] }),
    },
  };
}

/**
 * Returns the folder with the records of `<job>/<run>`, which is `<job>/.<run>`. It is not in the run's folder,
 * because trainers expect only their own files there. Stores keep this name, so it must not change.
 */
function recordFolder({ location, folder }: RunFolder): string {
  return pathOrRemote({ location, folder: `${posix.dirname(folder)}/.${posix.basename(folder)}` });
}
