import { posix } from 'path';
import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { canRunScripts } from './entry-point';
import { TrainingRequest } from './framework';
import { OutputPath, outputsOfCommand, outputsOfVariables } from './output-arguments';
import { TrainingJobProps } from './training-props';
import { warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import type * as k8s from '../../core/manifests/k8s';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { isWithin, pathsOverlap } from '../../core/props/mount-path';

/** The container runtime provides these folders, with files such as `/dev/stdout`. */
const RUNTIME_FOLDERS = ['/dev', '/proc'];
/** Top folders in which images have their programs, so a mount there is not suggested. */
const IMAGE_FOLDER = /^\/(app|bin|code|etc|home|lib|lib64|opt|sbin|src|sys|usr|var|root|work|workspace)$/;

/**
 * Warns of each output path in the command or the variables of a job that its pods can't write, because the trainer
 * would fail only at its first save. It reads the mounts from the manifests, so that those of patches count.
 */
export function addOutputPathValidation(job: Construct, request: TrainingRequest, props: TrainingJobProps): void {
  const outputs = [
    ...outputsOfCommand(request.args ? 'args' : 'command', request.args ?? request.command),
    ...outputsOfVariables('pods.environment', request.pods.environment),
  ];
  if (outputs.length === 0) return;
  const validate = () => {
    const mounts = trainerMounts(job);
    for (const output of outputs) {
      const reason = findReadOnlyReason(output, mounts, request, props);
      if (reason === undefined) continue;
      const problem = `${output.name} is ${output.declaredPath}, ${reason}, so the trainer fails when it first writes there`;
      warn('training/read-only-output', {
        path: request.path,
        what: output.what,
        problem,
        change: outputPathRemedy(output, mounts, request, props),
      });
    }
  };
  addValidation(job, validate);
}

/** Returns the mounts of the containers that train, wherever the controller has their templates. */
function trainerMounts(job: Construct): k8s.VolumeMount[] {
  return job.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .flatMap((object) => podTemplatesIn(object.toJson()))
    .flatMap(({ pod }) => pod.spec.containers)
    .filter(({ env = [] }) => env.some(({ name }) => name === 'TRAINING_RUN'))
    .flatMap(({ volumeMounts = [] }) => volumeMounts);
}

/** Returns why a path can't be written, as a relative clause. Undefined if it can, or if that is not known. */
function findReadOnlyReason(
  { staticPath, declaredPath, mayBeInput, isBare }: OutputPath,
  mounts: k8s.VolumeMount[],
  request: TrainingRequest,
  props: TrainingJobProps,
): string | undefined {
  if (!posix.isAbsolute(staticPath)) {
    if (props.files?.length) return canRunScripts(props) ? undefined : 'which is in the read-only working directory';
    return isBare || mayWorkInVolume(request, mounts)
      ? undefined
      : "which is in the image's read-only working directory";
  }
  if (RUNTIME_FOLDERS.some((folder) => isWithin(staticPath, folder))) return undefined;
  const writable = mounts.filter(({ readOnly }) => !readOnly);
  // A variable can complete the path of a mount, and a trainer can write to a mounted folder below the one that it
  // gets.
  if (writable.some(({ mountPath }) => isWithin(mountPath, staticPath))) return undefined;
  const [innermost] = mounts
    .filter(({ mountPath }) => isWithin(staticPath, mountPath))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  if (innermost === undefined) return 'which is on the read-only root file system';
  if (!innermost.readOnly || mayBeInput) return undefined;
  return declaredPath === innermost.mountPath
    ? 'which is a read-only mount'
    : `which is in the read-only mount ${innermost.mountPath}`;
}

/**
 * Whether the trainer's working directory may be in a writable volume. An entry point can change the directory, and the
 * user may have mounted a volume at the working directory of the image.
 */
function mayWorkInVolume({ args, shared, volumes }: TrainingRequest, mounts: k8s.VolumeMount[]): boolean {
  const atDefaultPaths = [...volumes, ...shared.filter(({ pathIsChosen }) => !pathIsChosen)];
  const defaultPaths = ['/tmp', ...atDefaultPaths.map(({ path }) => path)];
  return args !== undefined || mounts.some(({ mountPath, readOnly }) => !readOnly && !defaultPaths.includes(mountPath));
}

function outputPathRemedy(
  output: OutputPath,
  mounts: k8s.VolumeMount[],
  request: TrainingRequest,
  props: TrainingJobProps,
): string {
  const mountAt = findMountPath(output, mounts, request);
  const variable = ['CHECKPOINT_DIR', 'OUTPUT_DIR'].find((name) => request.environment[name]?.startsWith('/'));
  if (variable === undefined) return remedyWithoutClaim(mountAt, props);
  const folder = request.environment[variable];
  const claim = request.shared.find(({ path }) => isWithin(folder, path));
  const replace = `write $(${variable}) instead`;
  if (mountAt === undefined || !claim || claim.pathIsChosen) return replace;
  const declaration = variable === 'OUTPUT_DIR' ? "the output's volume" : 'checkpoints';
  return `${replace}, or write mountAt: '${mountAt}' in the options of ${declaration}`;
}

function remedyWithoutClaim(mountAt: string | undefined, { output }: TrainingJobProps): string {
  if (output !== undefined) return 'write localCopy: true, and a folder below $(OUTPUT_DIR)';
  if (mountAt !== undefined) return `write output: SharedVolume.existing('<claim>', { mountAt: '${mountAt}' })`;
  return "declare output: SharedVolume.existing('<claim>') and write a folder below $(OUTPUT_DIR)";
}

/** Returns the top folder of an output, if a mount there would hide neither another mount nor the trainer. */
function findMountPath(
  { staticPath }: OutputPath,
  mounts: k8s.VolumeMount[],
  { command, args = command }: TrainingRequest,
): string | undefined {
  const [top] = /^\/[^/:]+(?=\/|$)/.exec(staticPath) ?? [];
  if (top === undefined || IMAGE_FOLDER.test(top)) return undefined;
  const scripts = args.flatMap((word) => word.split(/\s+/)).filter((word) => /\.(py|sh)$/.test(word));
  const isTaken = [...mounts.map(({ mountPath }) => mountPath), ...scripts].some((other) => pathsOverlap(other, top));
  return isTaken ? undefined : top;
}
