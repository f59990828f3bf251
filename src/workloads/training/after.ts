import { StoreLocation } from './store-locations';
import { AwaitedJob } from '../../render/after';

/** The folder with the checkpoints or the output of a run. */
export interface RunFolder {
  readonly location: StoreLocation;
  /** The path of the run in the store. */
  readonly folder: string;
}

/** A job that another one waits for. */
export interface EarlierJob extends AwaitedJob {
  readonly checkpoints?: RunFolder;
}

/**
 * Returns where a job reads the checkpoints of the earlier one. If the job already mounts that PVC, it uses the same
 * mount.
 * @param mounted the other stores of the job
 */
export function earlierCheckpointsLocation({ location }: RunFolder, mounted: StoreLocation[]): StoreLocation {
  const claimOf = ({ store: { volume }, newClaimName }: StoreLocation) => volume && (volume.claimName ?? newClaimName);
  const { volume } = location.store,
    claimName = claimOf(location);
  return (
    mounted.find((each) => claimName !== undefined && claimOf(each) === claimName) ?? {
      ...location,
      name: 'after',
      mount: '/after',
      readOnly: true,
      store: volume ? { volume: { claimName, access: volume.access } } : location.store,
    }
  );
}
