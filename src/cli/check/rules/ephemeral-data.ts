import { ChangeJudgement, ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { objectKeyOf, KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Verdict } from '../../../support/model/verdict';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { DataServer, hasEphemeralData, serversOf, withRemedy } from '../servers/servers';
import { surveyOf } from '../servers/verdicts';
import { judgementsWithEffect } from '../systems/known-kinds';
import { rollsOutAutomatically } from '../workloads/rollout';

export const EPHEMERAL_DATA: ChangeRule = {
  id: 'change/ephemeral-data',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A server with data outside of a persistent volume is neither removed nor restarted, unless other members keep copies. Redis, Valkey and NATS without a volume count as caches.',
  source:
    'Kubernetes, Volumes, emptyDir: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir (its data is deleted with the pod)',
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    // a program of this library has declared its storage as ephemeral, and accepted the risk
    if (!before || isLibraryObject(before)) return [];
    const server = serversOf(before, diff.previous).find(hasEphemeralData);
    if (!server) return judgeRestart(judgementsWithEffect(Effect.RESTARTED, change, remaining, diff), before, diff);
    if (after && at(after, 'spec', 'replicas') !== 0) {
      return judgeRestart(restartFields(change, remaining), before, diff, server);
    }
    return withRemedy(
      differencesUnder(remaining, after ? ['spec', 'replicas'] : []),
      `${describeEphemeralStorage(server)}, so it is deleted with the pods: ${SAVE_DATA_REMEDY}`,
    );
  },
};

const SAVE_DATA_REMEDY =
  'stop the writers and save the data first, unless it is not needed. Then let this rule through, and restore it to a persistent volume';

function describeEphemeralStorage(server: DataServer | undefined): string {
  return server?.pool.misplaced?.reason ?? 'no persistent volume holds the data';
}

function restartFields({ after }: Change, remaining: Difference[]): Difference[] {
  return after && rollsOutAutomatically(after) ? differencesUnder(remaining, ['spec', 'template']) : [];
}

function judgeRestart(
  fields: Difference[],
  before: KubeObject,
  diff: ManifestDiff,
  server?: DataServer,
): ChangeJudgement[] {
  if (fields.length === 0) return [];
  const verdict = restartVerdict(before, diff) ?? (server && 'loses-data');
  if (verdict === 'loses-data') {
    return withRemedy(fields, `${describeEphemeralStorage(server)}, so the restart deletes it: ${SAVE_DATA_REMEDY}`);
  }
  const mayLose = verdict === 'unknown' && server !== undefined;
  return mayLose
    ? withRemedy(
        fields,
        `${describeEphemeralStorage(server)}, so the restart deletes all data without a copy on another member: ${SAVE_DATA_REMEDY}`,
      )
    : [];
}

/** Returns the worst result of a rolling restart of the system that an object belongs to. */
function restartVerdict(object: KubeObject, diff: ManifestDiff): Verdict | undefined {
  const { judge, systemsByObject } = surveyOf(diff.previous);
  const [system] = systemsByObject.get(objectKeyOf(object)) ?? [];
  if (!system) return undefined;
  return system.pools.some(({ storage }) => storage.value === 'pod')
    ? judge(system).events['rolling-restart'].verdict
    : 'serves';
}
