import { findStateVersionProblem } from './changes/state-compatibility';
import { Consequence, Effect, FieldPath, KnownKind } from '../../../core/changes/known-kind';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, unionOfKeys, asMap, isDeepEqual } from '../../../core/manifests/value';
import { emptySavepointPath, SQL_DRIVER } from '../identity';
import { EMPTY_START_EFFECT } from '../sql/query';

/*
 * Changes of the resources of the Flink Kubernetes Operator: docs/content/docs/custom-resource/job-management.md, and
 * the annotations @SpecDiff in
 * flink-kubernetes-operator-api/src/main/java/org/apache/flink/kubernetes/operator/api/spec/:
 * https://github.com/apache/flink-kubernetes-operator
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

const RESTART_BY_UPGRADE_MODE: Record<string, string> = {
  'last-state': 'the operator stops the job and starts it again from its last checkpoint',
  'savepoint': 'the operator stops the job with a savepoint and starts it again from there',
  'stateless':
    'the operator stops the job and starts it again with an empty state, because its upgradeMode is stateless',
};

export const FLINK_JOB_KIND: KnownKind = {
  consequences: (before, after) => {
    if (!before) return [];
    const paths = restartingFields(before, after);
    const restarts = paths.map((path) => ({
      effect: Effect.RESTARTED,
      path,
      remedy: describeRestart(before, after),
      stopsWork: true,
    }));
    const incompatibilities =
      readUpgradeMode(after) === 'stateless' || startsEmpty(before, after)
        ? []
        : [...maxParallelismChanges(before, after), ...flinkVersionChanges(before, after)];
    return [
      ...statelessModeChanges(before, after, paths.length > 0),
      ...deploymentModeChanges(before, after),
      ...initialSavepointChanges(before, after),
      ...incompatibilities,
      ...restarts,
    ];
  },
};

function readUpgradeMode(object: KubeObject): string {
  return String(at(object, ...UPGRADE_MODE) ?? 'stateless');
}

/**
 * Whether the operator drops the state of the job, and starts it from `initialSavepointPath`. It ignores a removed
 * nonce.
 */
function isRedeployed(before: KubeObject, after: KubeObject): boolean {
  return at(after, ...REDEPLOY_NONCE) !== undefined && at(after, ...REDEPLOY_NONCE) !== at(before, ...REDEPLOY_NONCE);
}

/** Whether it is redeployed from the savepoint of `Savepoint.none`. */
function startsEmpty(before: KubeObject, after: KubeObject): boolean {
  return isRedeployed(before, after) && String(at(after, ...INITIAL_PATH)).endsWith(emptySavepointPath(''));
}

function describeRestart(before: KubeObject, after: KubeObject): string {
  if (at(after, ...JOB) === undefined) return 'the operator restarts the Flink cluster';
  if (startsEmpty(before, after)) {
    const sqlNote = at(after, ...JOB, 'entryClass') === SQL_DRIVER ? `${EMPTY_START_EFFECT}. ` : '';
    return `the operator cancels the job, and starts it without state. ${sqlNote}The earlier state stays in the store`;
  }
  if (isRedeployed(before, after)) {
    return `the operator cancels the job and starts it from ${at(after, ...INITIAL_PATH)}, so all later records are processed again`;
  }
  const [wasSuspended, isSuspended] = [before, after].map((object) => at(object, ...JOB, 'state') === 'suspended');
  const state = readUpgradeMode(after) === 'stateless' ? 'without state' : 'from its last state';
  if (isSuspended) return `the operator keeps the job stopped. When it is resumed, it starts ${state}`;
  return wasSuspended
    ? `the operator starts the job ${state}`
    : (RESTART_BY_UPGRADE_MODE[readUpgradeMode(after)] ?? 'the operator restarts the job');
}

/**
 * Reports the effect of `initialSavepointPath` and its nonce on the job's state. The operator reads the path only at
 * the first deployment, and when the nonce changes.
 */
function initialSavepointChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const fields = [INITIAL_PATH, REDEPLOY_NONCE];
  if (isRedeployed(before, after)) {
    return fields.map((path) => ({ effect: Effect.STATE_REPLACED, path, remedy: describeRestart(before, after) }));
  }
  const path = at(after, ...INITIAL_PATH);
  if (path === undefined || path === at(before, ...INITIAL_PATH)) {
    return fields.map((field) => ({
      effect: Effect.CONTENTS_CHANGED,
      path: field,
      remedy: 'the job keeps its state',
    }));
  }
  const remedy =
    'the operator ignores this path for an existing job, which keeps its state. To start it from there, ' +
    `write restoreFrom: Savepoint.at('${path}', '<new name>', { redeploy: true }), or in other manifests a new savepointRedeployNonce`;
  return [{ effect: Effect.IGNORED, path: INITIAL_PATH, remedy }];
}

/**
 * Reports a change between the modes `native` and `standalone`, which the operator rejects:
 * DefaultValidator.validateSpecChange.
 */
function deploymentModeChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const [previous, next] = [before, after].map((object) => at(object, 'spec', 'mode') ?? 'native');
  if (previous === next) return [];
  const remedy =
    `the operator rejects another mode for an existing FlinkDeployment, and with it all other changes. Keep the mode ${previous} (standalone: ${previous === 'standalone'}), ` +
    'or suspend the job with upgradeMode: savepoint, copy status.jobStatus.upgradeSavepointPath, delete the FlinkDeployment, ' +
    'and create it again with that path as initialSavepointPath, with this rule let through';
  return [{ effect: Effect.IGNORED, path: ['spec', 'mode'], remedy }];
}

function flinkVersionChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const [previous, next] = [before, after].map((object) =>
    /^v(\d+)_(\d+)$/
      .exec(String(at(object, 'spec', 'flinkVersion')))
      ?.slice(1)
      .join('.'),
  );
  const problem =
    previous === undefined || next === undefined || isRedeployed(before, after)
      ? undefined
      : findStateVersionProblem(previous, next);
  if (problem === undefined) return [];
  const remedy =
    `${problem}. Restore a savepoint with this version in a second job first, and then let this rule through. To go back to a savepoint of this version, ` +
    "write restoreFrom: Savepoint.at('<path>', '<new name>', { redeploy: true }); to start without state, Savepoint.none('<new name>')";
  return [{ effect: Effect.PREREQUISITE_MISSING, path: ['spec', 'flinkVersion'], remedy }];
}

function statelessModeChanges(before: KubeObject, after: KubeObject, restarts: boolean): Consequence[] {
  if (
    at(before, ...JOB) === undefined ||
    at(after, ...JOB) === undefined ||
    readUpgradeMode(before) === 'stateless' ||
    readUpgradeMode(after) !== 'stateless'
  ) {
    return [];
  }
  return [
    {
      effect: Effect.VOLUME_RETENTION_DISABLED,
      path: UPGRADE_MODE,
      remedy: `the job loses its state ${restarts ? 'with this change' : 'with the next change of its spec'}, because it starts again without a savepoint: write upgradeMode: ${readUpgradeMode(before)}`,
    },
  ];
}

/**
 * Reports a changed maximum parallelism. An explicit value must be equal to that of the state:
 * Checkpoints.loadAndValidateCheckpoint in Flink.
 */
function maxParallelismChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const path = [...CONFIGURATION, 'pipeline.max-parallelism'];
  const [previous, next] = [before, after].map((object) => Number(at(object, ...path)));
  if (!(previous > 0 && next > 0) || previous === next) return [];
  if (isRedeployed(before, after)) {
    return [
      {
        effect: Effect.CONTENTS_CHANGED,
        path,
        remedy: `the job only starts if that savepoint has the maximum parallelism ${next} too`,
      },
    ];
  }
  return [
    {
      effect: Effect.PREREQUISITE_MISSING,
      impossible: true,
      path,
      remedy: `Flink refuses state that was written with another maximum parallelism, so the job never starts: write ${previous} again`,
    },
  ];
}

/** The changed fields for which the operator restarts the job. */
function restartingFields(before: KubeObject, after: KubeObject): FieldPath[] {
  const changedFieldsAt = (path: FieldPath) => {
    const [previous, next] = [before, after].map((object) => asMap(at(object, ...path)));
    return unionOfKeys(previous, next)
      .filter((key) => !isDeepEqual(previous[key], next[key]))
      .map((key) => [...path, key]);
  };
  const lastKey = (path: FieldPath) => path[path.length - 1];
  return [
    ...changedFieldsAt(['spec']).filter((path) => !['flinkConfiguration', 'job'].includes(lastKey(path))),
    ...changedFieldsAt(JOB).filter((path) => !LIVE_JOB_FIELDS.includes(lastKey(path))),
    ...changedFieldsAt(CONFIGURATION).filter((path) => !LIVE_SETTINGS.test(lastKey(path))),
  ];
}
