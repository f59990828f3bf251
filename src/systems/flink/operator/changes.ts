import { Consequence, Effect, FieldPath, KnownKind } from '../../../core/changes/known-kind';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, keysOf, mapOf, same } from '../../../core/manifests/value';
import { noStatePath } from '../identity';
import { versionProblem } from '../state-fit';

/*
 * Changes of the resources of the Flink Kubernetes Operator: docs/content/docs/custom-resource/job-management.md, and the annotations @SpecDiff in
 * flink-kubernetes-operator-api/src/main/java/org/apache/flink/kubernetes/operator/api/spec/: https://github.com/apache/flink-kubernetes-operator
 */

const JOB = ['spec', 'job'];
const UPGRADE_MODE = [...JOB, 'upgradeMode'];
const INITIAL_PATH = [...JOB, 'initialSavepointPath'];
const REDEPLOY_NONCE = [...JOB, 'savepointRedeployNonce'];
const CONFIGURATION = ['spec', 'flinkConfiguration'];

/** Fields of a job that the operator applies without a restart. */
const LIVE_JOB_FIELDS = [
  'allowNonRestoredState',
  'checkpointTriggerNonce',
  'initialSavepointPath',
  'initialStateReference',
  'savepointRedeployNonce',
  'savepointTriggerNonce',
  'upgradeMode',
];
const LIVE_SETTINGS = /^(job\.autoscaler|parallelism\.default|kubernetes\.operator)/;

const RESTARTS: Record<string, string> = {
  'last-state': 'the operator stops the job and starts it again from its last checkpoint',
  'savepoint': 'the operator stops the job with a savepoint and starts it again from there',
  'stateless':
    'the operator stops the job and starts it again with an empty state, because its upgradeMode is stateless',
};

const FLINK_JOB: KnownKind = {
  consequences: (before, after) => {
    if (!before) return [];
    const paths = restartingFields(before, after);
    const restarts = paths.map((path) => ({ effect: Effect.RESTARTED, path, todo: restartOf(before, after) }));
    const misfits =
      modeOf(after) === 'stateless' || startsEmpty(before, after)
        ? []
        : [...keyGroups(before, after), ...otherVersion(before, after)];
    return [
      ...lostState(before, after, paths.length > 0),
      ...otherMode(before, after),
      ...otherStart(before, after),
      ...misfits,
      ...restarts,
    ];
  },
};

export const FLINK_KINDS: Record<string, KnownKind> = {
  'flink.apache.org/FlinkDeployment': FLINK_JOB,
  'flink.apache.org/FlinkSessionJob': FLINK_JOB,
};

function modeOf(object: KubeObject): string {
  return String(at(object, ...UPGRADE_MODE) ?? 'stateless');
}

/** Whether the operator drops the state of the job, and starts it from `initialSavepointPath`. It ignores a removed nonce. */
function redeploys(before: KubeObject, after: KubeObject): boolean {
  return at(after, ...REDEPLOY_NONCE) !== undefined && at(after, ...REDEPLOY_NONCE) !== at(before, ...REDEPLOY_NONCE);
}

/** Whether it is redeployed from the savepoint of `Savepoint.none`. */
function startsEmpty(before: KubeObject, after: KubeObject): boolean {
  return redeploys(before, after) && String(at(after, ...INITIAL_PATH)).endsWith(noStatePath(''));
}

function restartOf(before: KubeObject, after: KubeObject): string {
  if (at(after, ...JOB) === undefined) return 'the operator restarts the Flink cluster';
  if (startsEmpty(before, after)) {
    return 'the operator cancels the job, and starts it without state. The earlier state stays in the store';
  }
  if (redeploys(before, after)) {
    return `the operator cancels the job and starts it from ${at(after, ...INITIAL_PATH)}, so all later records are processed again`;
  }
  const [was, is] = [before, after].map((object) => at(object, ...JOB, 'state') === 'suspended');
  const state = modeOf(after) === 'stateless' ? 'without state' : 'from its last state';
  if (is) return `the operator keeps the job stopped. When it is resumed, it starts ${state}`;
  return was ? `the operator starts the job ${state}` : (RESTARTS[modeOf(after)] ?? 'the operator restarts the job');
}

/** The operator reads `initialSavepointPath` only at the first deployment, and when the nonce changes. */
function otherStart(before: KubeObject, after: KubeObject): Consequence[] {
  const fields = [INITIAL_PATH, REDEPLOY_NONCE];
  if (redeploys(before, after)) {
    return fields.map((path) => ({ effect: Effect.STATE_REPLACED, path, todo: restartOf(before, after) }));
  }
  const path = at(after, ...INITIAL_PATH);
  if (path === undefined || path === at(before, ...INITIAL_PATH)) {
    return fields.map((field) => ({ effect: Effect.CONTENTS, path: field, todo: 'the job keeps its state' }));
  }
  const todo =
    'the operator ignores this path for an existing job, which keeps its state. To start it from there, ' +
    `write restoreFrom: Savepoint.at('${path}', '<new name>', { redeploy: true }), or in other manifests a new savepointRedeployNonce`;
  return [{ effect: Effect.IGNORED, path: INITIAL_PATH, todo }];
}

/** DefaultValidator.validateSpecChange. */
function otherMode(before: KubeObject, after: KubeObject): Consequence[] {
  const [was, is] = [before, after].map((object) => at(object, 'spec', 'mode') ?? 'native');
  if (was === is) return [];
  const todo =
    `the operator rejects another mode for an existing FlinkDeployment, and with it all other changes. Keep the mode ${was} (standalone: ${was === 'standalone'}), ` +
    'or suspend the job, delete the FlinkDeployment, and create it again with the path of its savepoint';
  return [{ effect: Effect.IGNORED, path: ['spec', 'mode'], todo }];
}

function otherVersion(before: KubeObject, after: KubeObject): Consequence[] {
  const [was, is] = [before, after].map((object) =>
    /^v(\d+)_(\d+)$/
      .exec(String(at(object, 'spec', 'flinkVersion')))
      ?.slice(1)
      .join('.'),
  );
  const problem =
    was === undefined || is === undefined || redeploys(before, after) ? undefined : versionProblem(was, is);
  if (problem === undefined) return [];
  const todo =
    `${problem}. Restore a savepoint with this version in a second job first, and then let this rule through. To go back to a savepoint of this version, ` +
    "write restoreFrom: Savepoint.at('<path>', '<new name>', { redeploy: true }); to start without state, Savepoint.none('<new name>')";
  return [{ effect: Effect.UNPREPARED, path: ['spec', 'flinkVersion'], todo }];
}

function lostState(before: KubeObject, after: KubeObject, restarts: boolean): Consequence[] {
  if (
    at(before, ...JOB) === undefined ||
    at(after, ...JOB) === undefined ||
    modeOf(before) === 'stateless' ||
    modeOf(after) !== 'stateless'
  ) {
    return [];
  }
  return [
    {
      effect: Effect.KEPT_NO_MORE,
      path: UPGRADE_MODE,
      todo: `the job loses its state ${restarts ? 'with this change' : 'with the next change of its spec'}, because it starts again without a savepoint: write upgradeMode: ${modeOf(before)}`,
    },
  ];
}

/** An explicit maximum parallelism must be equal to that of the state: Checkpoints.loadAndValidateCheckpoint in Flink. */
function keyGroups(before: KubeObject, after: KubeObject): Consequence[] {
  const path = [...CONFIGURATION, 'pipeline.max-parallelism'];
  const [was, is] = [before, after].map((object) => Number(at(object, ...path)));
  if (!(was > 0 && is > 0) || was === is) return [];
  if (redeploys(before, after)) {
    return [
      {
        effect: Effect.CONTENTS,
        path,
        todo: `the job only starts if that savepoint has the maximum parallelism ${is} too`,
      },
    ];
  }
  return [
    {
      effect: Effect.UNPREPARED,
      path,
      todo: `Flink refuses state that was written with another maximum parallelism, so the job never starts: write ${was} again`,
    },
  ];
}

/** The changed fields for which the operator restarts the job. */
function restartingFields(before: KubeObject, after: KubeObject): FieldPath[] {
  const changed = (path: FieldPath) => {
    const [was, is] = [before, after].map((object) => mapOf(at(object, ...path)));
    return keysOf(was, is)
      .filter((key) => !same(was[key], is[key]))
      .map((key) => [...path, key]);
  };
  const last = (path: FieldPath) => path[path.length - 1];
  return [
    ...changed(['spec']).filter((path) => !['flinkConfiguration', 'job'].includes(last(path))),
    ...changed(JOB).filter((path) => !LIVE_JOB_FIELDS.includes(last(path))),
    ...changed(CONFIGURATION).filter((path) => !LIVE_SETTINGS.test(last(path))),
  ];
}
