import { haClusterId, deriveJobId, emptySavepointPath, RELEASE_VARIABLE, RESTORE_VARIABLE } from './identity';
import { FlinkStateStore } from './state';
import { refuse } from '../../core/guarantees/message';
import { withoutUndefined } from '../../core/plan/absent';
import { SavepointRequest } from '../../workloads/stream/savepoint';
import { StreamProcessorProps } from '../../workloads/stream/stream-processor-props';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * The parts of the plan for a processor with `release`. A release is a run whose name is derived from its number.
 * scripts/start-release.sh decides which state it starts from.
 */

/** @throws if a job on built-in objects has state and no release */
export function checkHasRelease(path: string, { state, operator, release }: StreamProcessorProps): void {
  if (state === undefined || operator !== undefined || release !== undefined) return;
  refuse({
    path,
    what: 'release',
    problem: 'a Flink job with state needs a number that grows with each change of its program',
    change: "write release: '1'",
  });
}

/**
 * Returns the variables that identify a release. The Job of the JobManagers has them too, so that they can't change
 * under the same number.
 */
export function releaseVariables({ release, restoreFrom }: StreamRequest): Record<string, string> {
  if (release === undefined) return {};
  return withoutUndefined({
    [RELEASE_VARIABLE]: release,
    [RESTORE_VARIABLE]: restoreFrom && formatSavepointRequest(restoreFrom),
  });
}

/** Returns the variables with which start-release.sh finds the state in `restoreFrom`. */
export function restoreVariables(request: StreamRequest, state?: FlinkStateStore): Record<string, string> {
  const { release, restoreFrom } = request;
  if (release === undefined || !state || !restoreFrom) return {};
  if (restoreFrom.release !== undefined) return { RESTORE_RELEASE: restoreFrom.release };
  return withoutUndefined({
    RESTORE_PATH: restoreFrom.empty ? emptySavepointPath(state.rootUri) : restoreFrom.path,
    RESTORE_RUN: restoreFrom.savepoint,
    RESTORE_NAME: restoreFrom.name,
    RESTORE_JOB_ID: deriveJobId(haClusterId({ ...request, release: undefined })),
  });
}

/**
 * Returns `restoreFrom` as it is written in a program. The records of releases identify it by a hash of this text, so
 * the text must never change: the job would go back to that state again.
 */
function formatSavepointRequest({ name, path, savepoint, release, empty }: SavepointRequest): string {
  if (release !== undefined) return `Savepoint.startOfRelease('${release}')`;
  if (empty) return `Savepoint.none('${name}')`;
  return path === undefined ? `Savepoint.named('${savepoint}', '${name}')` : `Savepoint.at('${path}', '${name}')`;
}
