import { parseReleaseNumber, compareReleases } from './release-number';
import { SavepointRequest } from './savepoint';
import { StreamProcessorProps } from './stream-processor-props';
import { refuse } from '../../core/guarantees/message';

/** Returns the checked `release`. @throws if the other props contradict it */
export function resolveStreamRelease(
  path: string,
  props: StreamProcessorProps,
  restoreFrom?: SavepointRequest,
): string | undefined {
  const release = props.release === undefined ? undefined : parseReleaseNumber(path, props.release);
  if (restoreFrom) checkNamesState(path, restoreFrom);
  if (restoreFrom?.release !== undefined) checkRollback(path, props, release, restoreFrom.release);
  if (release === undefined) return undefined;
  if (props.operator !== undefined) {
    refuse({
      path,
      what: 'release',
      problem: 'the operator applies each change with the state of the job, and compares no numbers',
      change: 'remove release',
    });
  }
  if (props.state === undefined) {
    refuse({
      path,
      what: 'release',
      problem: 'a processor without state applies each change directly, and records no releases',
      change: 'remove release, or add state',
    });
  }
  return release;
}

function checkNamesState(path: string, { name, path: location, savepoint, release, empty }: SavepointRequest): void {
  if (empty || (location ?? savepoint ?? release) !== undefined) return;
  refuse({
    path,
    what: 'restoreFrom',
    problem: `the name '${name}' alone has no effect, because each change continues from the last state`,
    change: 'remove restoreFrom',
  });
}

function checkRollback(
  path: string,
  props: StreamProcessorProps,
  release: string | undefined,
  faultyRelease: string,
): void {
  const what = 'restoreFrom';
  if (props.operator !== undefined) {
    refuse({
      path,
      what,
      problem: 'the operator records no releases',
      change: 'go back to the path of a savepoint with Savepoint.at(path, name, { redeploy: true })',
    });
  }
  if (release === undefined) {
    refuse({
      path,
      what,
      problem: 'Savepoint.startOfRelease needs a processor with release',
      change: `add release, with a number above ${faultyRelease}`,
    });
  }
  if (compareReleases(faultyRelease, release) >= 0) {
    refuse({
      path,
      what,
      problem: `release ${faultyRelease} is not before this release, ${release}`,
      change: `raise release above ${faultyRelease}, because a rollback is a new release`,
    });
  }
}
