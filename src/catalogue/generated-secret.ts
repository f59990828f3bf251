import { ISecret, Secret } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { refuse } from '../core/guarantees/message';
import { GENERATED_SECRET } from '../core/manifests/generated-keys';
import { PodOptions } from '../core/plan';
import { resolveConstructName } from '../core/props/construct';
import { isSecretKey } from '../core/props/object-name';
import { formatValue } from '../core/props/values';
import { BUILTIN_RENDERER } from '../render/builtin/builtin-renderer';
import { PlannedWorkload } from '../render/planned-workload';
import { PostgresDatabase } from '../systems/postgresql/postgres-database';
import { unblockHooksThatRead } from '../workloads/grantees/granted-hook';
import { registerGrantee } from '../workloads/grantees/grantees';
import { TaskGrantee } from '../workloads/grantees/task-grantee';
import { resolveJobsOnlyPlan } from '../workloads/jobs-only-plan';
import { KEYS_TASK, keysTask } from '../workloads/keys/keys-task';
import { warnOfMissingKeys } from '../workloads/keys/missing-keys';
import { RandomValue } from '../workloads/keys/random-value';

/**
 * Properties of a `GeneratedSecret`.
 */
export interface GeneratedSecretProps {
  /**
   * The keys with their formats: `{ 'fernet-key': RandomValue.base64Url(32) }`. A value that exists is never changed,
   * and stays in the Secret when its key is removed here. Key pairs, such as RSA or VAPID, need a Secret of your own.
   */
  readonly keys: Record<string, RandomValue>;
  /**
   * The databases with data that needs these keys, or `[]`. The Job gets `grantReadWrite()`, and records the keys'
   * fingerprints in each, so that it generates no new key for a restored database.
   */
  readonly encrypts: PostgresDatabase[];
  /**
   * The name of the Secret, of the Job's user in those databases, and the first part of all object names.
   * @default - the construct's ID
   */
  readonly secretName?: string;
  /**
   * The fingerprints of values that are lost, or that you have replaced, from the log of the Job. **Data that still
   * needs such a value is unreadable.**
   * @default - the Job fails if a recorded value is missing or differs
   */
  readonly abandonedKeys?: string[];
  /**
   * Labels, node selectors, tolerations and other additions to the pods of the Job.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
}

/**
 * A Secret with the random keys of an application. A Job creates it in the Kubernetes cluster, so the manifests have no
 * value, and no tool prunes it. **Keep a copy outside of the cluster**, because no backup of a database contains it.
 */
export class GeneratedSecret extends Construct {
  /** The name of the Secret, for the `existingSecret` of a chart. */
  public readonly secretName: string;
  /** The Secret, for the workloads of cdk8s-plus: `secret.envValue('fernet-key')`. */
  public readonly secret: ISecret;

  /**
   * @throws if the declaration is not valid; the error contains the construct's path, the problem and the fix
   */
  constructor(scope: Construct, id: string, props: GeneratedSecretProps) {
    super(scope, id);
    const { keys, encrypts, abandonedKeys = [] } = props;
    checkKeys(this.node.path, Object.keys(keys));
    checkFingerprints(this.node.path, abandonedKeys);
    this.secretName = resolveConstructName(scope, id, 'secretName', props.secretName);
    this.secret = Secret.fromSecretName(this, 'secret', this.secretName);
    const { plan, pods } = resolveJobsOnlyPlan(this, { name: this.secretName, system: GENERATED_SECRET }, props);
    const naming = { prop: `secretName '${this.secretName}'`, change: 'give one of them another secretName' };
    const workload = new PlannedWorkload(this, plan, BUILTIN_RENDERER, naming, pods);
    const grantee = new TaskGrantee(this, plan, KEYS_TASK);
    registerGrantee(grantee);
    const records = [...new Set(encrypts)].map((database, i) => database._connectKeyRecord(this, `DB${i}_`));
    workload.addTask(KEYS_TASK, () => grantee.withGrants(keysTask(plan, keys, abandonedKeys, records)));
    unblockHooksThatRead(this, this.secretName, plan.namespaceName);
    warnOfMissingKeys(this, this.secretName, plan.namespaceName, Object.keys(keys));
  }
}

function checkKeys(path: string, keys: string[]): void {
  if (keys.length > 0 && keys.every(isSecretKey)) return;
  refuse({
    path,
    what: 'keys',
    got: formatValue(keys),
    expected: 'at least one key, each of letters, digits, dots, hyphens and underscores',
    change: "write keys: { 'secret-key': RandomValue.hex(32) }",
  });
}

/** The message omits the value, because it may be a key. */
function checkFingerprints(path: string, fingerprints: string[]): void {
  if (fingerprints.every((fingerprint) => /^[0-9a-f]{12}$/.test(fingerprint))) return;
  refuse({
    path,
    what: 'abandonedKeys',
    problem: 'an entry is no fingerprint of 12 hexadecimal digits',
    change: 'copy the fingerprints from the log of the failed Job, or remove abandonedKeys',
  });
}
