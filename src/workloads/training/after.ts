import { Place } from './places';
import { Awaited } from '../../render/after';

/** The checkpoints of a run. */
export interface RunFolder {
  readonly place: Place;
  /** The path of the run below the place. */
  readonly folder: string;
}

/** A job that another one waits for. */
export interface Earlier extends Awaited {
  readonly checkpoints?: RunFolder;
}

/**
 * Returns where a job reads the checkpoints of the earlier one. If the job already mounts that claim, it uses the same mount.
 * @param mounted the other places of the job
 */
export function earlierPlace({ place }: RunFolder, mounted: Place[]): Place {
  const claimOf = ({ store: { volume }, madeClaim }: Place) => volume && (volume.claimName ?? madeClaim);
  const { volume } = place.store,
    claimName = claimOf(place);
  return (
    mounted.find((each) => claimName !== undefined && claimOf(each) === claimName) ?? {
      ...place,
      name: 'after',
      mount: '/after',
      readOnly: true,
      store: volume ? { volume: { claimName, access: volume.access } } : place.store,
    }
  );
}
