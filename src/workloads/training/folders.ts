import { CheckpointRequest } from './checkpoints';
import { checkContinues } from './continues';
import { DataSet } from './data-set';
import { folderOrUrl, RunFolder, StoreLocation } from './store-locations';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { checkNamePart, formatValue } from '../../core/props/values';
import { StoreRequest } from '../../core/store';
import { JOB_PLACEHOLDER } from '../../render/builtin/jobs/job-name';

/*
 * These names must never change. docs/reference/identity.md has a copy of the list.
 *
 * Stored names:
 * - A run's objects begin with `<id>-<run>`. Its component is `task` for TensorFlow, and otherwise `node`. All runs
 *   share the ServiceAccount `<id>-<component>`, and the PVCs `<id>-checkpoints` and `<id>-output`.
 * - A run's checkpoints and output are in the folder `<id>/<run>` of their PVC or store. Below it, each scheduled start
 *   has the name of its Job, and a sweep has `trial-<index>`, `ranking` and `scores`.
 * - PVCs are mounted at `/checkpoints`, `/output` and `/data/<name>`, or at their `mountAt`. `files` are in
 *   `/tmp/workdir`.
 * - Host names are `<id>-<run>-<component>-<N>.<id>-<run>-<component>`. A controller chooses its own.
 * - TensorFlow's indexes have the order chief, workers, parameter servers, evaluator.
 * - The ports are 2222 for TensorFlow, 29500 for PyTorch or 29400 if it is elastic, 6666 for JAX, and 9404 for metrics.
 */

/** The folders of a run. */
export interface RunFolders {
  readonly checkpoints?: RunFolder;
  readonly output?: RunFolder;
  /** By the name of their variable. */
  readonly data: [variable: string, folder: RunFolder][];
  readonly cache?: RunFolder;
  /** The checkpoints of the job in `after`. */
  readonly earlierCheckpoints?: RunFolder;
}

/** Returns the path of a folder in the pods, or its address in the object store. */
export function pathOrUrl({ location, folder }: RunFolder): string {
  return [folderOrUrl(location), folder].filter(Boolean).join('/');
}

/** Returns the folder to which the pods write. With a schedule, each start has its own. */
export function startFolder({ location, folder }: RunFolder, { schedule }: TrainingJobProps): RunFolder {
  return { location, folder: schedule === undefined ? folder : `${folder}/${JOB_PLACEHOLDER}` };
}

export function listFolders({ checkpoints, data, cache, output, earlierCheckpoints }: RunFolders): RunFolder[] {
  return [checkpoints, ...data.map(([, folder]) => folder), cache, output, earlierCheckpoints].flatMap(
    (folder) => folder ?? [],
  );
}

/**
 * Returns the folders of a run.
 * @param workName the job's name without its run
 * @param earlier the checkpoints of the job in `after`
 */
export function resolveRunFolders(
  path: string,
  workName: string,
  props: TrainingJobProps,
  earlier?: RunFolder,
): RunFolders {
  const { run, continues = run, localCopy } = props;
  checkContinues(path, props);
  const written = (name: string, store: StoreRequest, folder: string, isCopied = localCopy): RunFolder => ({
    location: storeLocation(name, store, `/${name}`, false, `${workName}-${name}`, isCopied),
    folder: `${workName}/${folder}`,
  });
  const checkpoints: CheckpointRequest | undefined = props.checkpoints?._toRequest();
  const own = {
    checkpoints: checkpoints && written('checkpoints', checkpoints.store, continues, checkpoints.localCopy),
    output: props.output && written('output', props.output._toRequest(), run),
    data: (props.data ?? []).map((set) => dataFolder(path, set, localCopy)),
    cache: props.cache && cacheFolder(path, workName, props.cache._toRequest()),
  };
  checkDataNames(
    path,
    own.data.map(([, { location }]) => location),
  );
  const folders = { ...own, earlierCheckpoints: earlier && earlierFolder(earlier, listFolders(own), localCopy) };
  if (localCopy && listFolders(folders).every(({ location }) => location.store.volume)) {
    refuse({
      path,
      what: 'localCopy',
      problem: 'it has no effect without an object store',
      change: 'remove localCopy',
    });
  }
  return folders;
}

/** Local copies are below /tmp, so that the limit and the reservation of that folder include them. */
function storeLocation(
  name: string,
  store: StoreRequest,
  defaultMount: string,
  readOnly: boolean,
  newClaimName: string,
  localCopy = false,
): StoreLocation {
  const location = { name, store, mount: store.volume?.mountAt ?? defaultMount, readOnly, newClaimName };
  return localCopy && store.objects ? { ...location, mount: `/tmp${defaultMount}`, localCopy } : location;
}

/** Returns where a job reads the checkpoints of the earlier one. If it already mounts that PVC, it uses that mount. */
function earlierFolder({ location, folder }: RunFolder, own: RunFolder[], localCopy?: boolean): RunFolder {
  const claimOf = ({ store: { volume }, newClaimName }: StoreLocation) => volume && (volume.claimName ?? newClaimName);
  const { volume } = location.store;
  const claimName = claimOf(location);
  const mounted = own.find((each) => claimName !== undefined && claimOf(each.location) === claimName);
  const store = volume ? { volume: { claimName, access: volume.access } } : location.store;
  return {
    location: mounted?.location ?? storeLocation('after', store, '/after', true, location.newClaimName, localCopy),
    folder,
  };
}

function dataFolder(path: string, set: DataSet, defaultLocalCopy?: boolean): [string, RunFolder] {
  const { name, folder, localCopy = defaultLocalCopy } = set;
  checkNamePart(path, 'data.name', name, 'images');
  const store = set.store._toRequest();
  if (store.volume && store.volume.claimName === undefined) {
    refuse({
      path,
      what: `data.${name}.store`,
      got: 'a new PVC',
      expected: 'an existing PVC, because a new one contains no data',
      change: `write SharedVolume.existing('${name}')`,
    });
  }
  if (store.volume && set.localCopy) {
    refuse({
      path,
      what: `data.${name}.localCopy`,
      problem: 'a PVC is mounted, and needs no copy',
      change: 'remove localCopy',
    });
  }
  const isBelow = (text: string) => !text.split('/').some((part) => ['', '.', '..'].includes(part));
  if (folder !== undefined && !isBelow(folder)) {
    refuse({
      path,
      what: `data.${name}.folder`,
      got: formatValue(folder),
      expected: 'a path below the store, without a slash at either end',
      change: `write folder: ${suggestValidSpelling(folder, isBelow, 'datasets/images')}`,
    });
  }
  const location = storeLocation(`data-${name}`, store, `/data/${name}`, true, name, localCopy);
  return [`DATA_${name.toUpperCase().replace(/-/g, '_')}`, { location, folder: folder ?? '' }];
}

function checkDataNames(path: string, dataLocations: StoreLocation[]): void {
  const duplicate = dataLocations.find(
    ({ name }, at) => dataLocations.findIndex((other) => other.name === name) !== at,
  );
  if (duplicate === undefined) return;
  refuse({
    path,
    what: 'data',
    problem: `two entries have the name ${duplicate.newClaimName}`,
    change: 'give one of them another name',
  });
}

function cacheFolder(path: string, workName: string, store: StoreRequest): RunFolder {
  if (!store.volume) {
    refuse({
      path,
      what: 'cache',
      got: 'an object store',
      expected: 'a shared volume, because caches are files',
      change: "write cache: SharedVolume.existing('cache')",
    });
  }
  return { location: storeLocation('cache', store, '/cache', false, `${workName}-cache`), folder: '' };
}
