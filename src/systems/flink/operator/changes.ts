import { Consequence, Effect, FieldPath, KnownKind } from '../../../core/changes/known-kind';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, keysOf, mapOf, same } from '../../../core/manifests/value';

/*
 * Changes of the resources of the Flink Kubernetes Operator: docs/content/docs/custom-resource/job-management.md, and the annotations @SpecDiff in
 * flink-kubernetes-operator-api/src/main/java/org/apache/flink/kubernetes/operator/api/spec/: https://github.com/apache/flink-kubernetes-operator
 */

const JOB = ['spec', 'job'];
const UPGRADE_MODE = [...JOB, 'upgradeMode'];
const CONFIGURATION = ['spec', 'flinkConfiguration'];

/** Fields of a job that the operator applies without a restart. */
const LIVE_JOB_FIELDS = ['allowNonRestoredState', 'checkpointTriggerNonce', 'initialSavepointPath', 'initialStateReference', 'savepointTriggerNonce', 'upgradeMode'];
const LIVE_SETTINGS = /^(job\.autoscaler|parallelism\.default|kubernetes\.operator)/;

const RESTARTS: Record<string, string> = {
  'last-state': 'the operator stops the job and starts it again from its last checkpoint',
  'savepoint': 'the operator stops the job with a savepoint and starts it again from there',
  'stateless': 'the operator stops the job and starts it again with an empty state, because its upgradeMode is stateless',
};

const FLINK_JOB: KnownKind = {
  consequences: (before, after) => {
    if (!before) return [];
    const paths = restartingFields(before, after);
    const todo = at(after, ...JOB) === undefined ? 'the operator restarts the Flink cluster' : RESTARTS[modeOf(after)] ?? 'the operator restarts the job';
    const restarts = paths.map((path) => ({ effect: Effect.RESTARTED, path, todo }));
    return [...lostState(before, after, paths.length > 0), ...keyGroups(before, after), ...restarts];
  },
};

export const FLINK_KINDS: Record<string, KnownKind> = {
  'flink.apache.org/FlinkDeployment': FLINK_JOB,
  'flink.apache.org/FlinkSessionJob': FLINK_JOB,
};

function modeOf(object: KubeObject): string {
  return String(at(object, ...UPGRADE_MODE) ?? 'stateless');
}

function lostState(before: KubeObject, after: KubeObject, restarts: boolean): Consequence[] {
  if (at(before, ...JOB) === undefined || at(after, ...JOB) === undefined || modeOf(before) === 'stateless' || modeOf(after) !== 'stateless') return [];
  return [{
    effect: Effect.KEPT_NO_MORE,
    path: UPGRADE_MODE,
    todo: `the job loses its state ${restarts ? 'with this change' : 'with the next change of its spec'}, because it starts again without a savepoint: write upgradeMode: ${modeOf(before)}`,
  }];
}

/** An explicit maximum parallelism must be equal to that of the state: Checkpoints.loadAndValidateCheckpoint in Flink. */
function keyGroups(before: KubeObject, after: KubeObject): Consequence[] {
  const path = [...CONFIGURATION, 'pipeline.max-parallelism'];
  const [was, is] = [before, after].map((object) => Number(at(object, ...path)));
  if (modeOf(after) === 'stateless' || !(was > 0 && is > 0) || was === is) return [];
  return [{ effect: Effect.UNPREPARED, path, todo: `Flink refuses state that was written with another maximum parallelism, so the job never starts: write ${was} again` }];
}

/** The changed fields for which the operator restarts the job. */
function restartingFields(before: KubeObject, after: KubeObject): FieldPath[] {
  const changed = (path: FieldPath) => {
    const [was, is] = [before, after].map((object) => mapOf(at(object, ...path)));
    return keysOf(was, is).filter((key) => !same(was[key], is[key])).map((key) => [...path, key]);
  };
  const last = (path: FieldPath) => path[path.length - 1];
  return [
    ...changed(['spec']).filter((path) => !['flinkConfiguration', 'job'].includes(last(path))),
    ...changed(JOB).filter((path) => !LIVE_JOB_FIELDS.includes(last(path))),
    ...changed(CONFIGURATION).filter((path) => !LIVE_SETTINGS.test(last(path))),
  ];
}
