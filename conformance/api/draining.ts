// Removes draining brokers under the guard `scaleIn`. No pod runs, so the experiment completes the Job itself.
import { LocalCluster } from '../harness/cluster/cluster';
import { expected } from '../harness/guarantees/broken';
import { Api, KubeObject } from '../harness/kubernetes/api';
import { CLUSTER, declare, KafkaDeclaration } from '../systems/kafka/declaration';

const PATIENCE_SECONDS = 60;

const objectOf = (d: KafkaDeclaration, kind: string, prefix: string) =>
  declare(d).find((o) => o.kind === kind && o.metadata.name.startsWith(`${CLUSTER}-${prefix}`))!;

async function patchAsComplete(api: Api, job: KubeObject): Promise<void> {
  const now = new Date(Date.now() + 1000).toISOString().replace(/\.\d+/, '');
  const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({
    type,
    status: 'True',
    lastProbeTime: now,
    lastTransitionTime: now,
  }));
  const stored = await api.get(job.apiVersion, job.kind, job.metadata.name, job.metadata.namespace);
  const startTime = stored!.status?.startTime ?? now;
  const status = { active: 0, ready: 0, terminating: 0, succeeded: 1, startTime, completionTime: now, conditions };
  await api.patch(job, { status }, '/status');
}

/**
 * The controller of Jobs may set the start time between the read and the patch, and the API server then refuses another
 * one. It is set only once.
 */
async function complete(api: Api, job: KubeObject): Promise<void> {
  try {
    await patchAsComplete(api, job);
  } catch (error) {
    if (!String(error).includes('status.startTime')) throw error;
    await patchAsComplete(api, job);
  }
}

/**
 * Applies a cluster, and completes its Job. While that Job runs, both policies of the guard refuse fewer brokers, and
 * the API server reports either.
 */
export async function installBrokers(api: Api, installed: KafkaDeclaration): Promise<void> {
  await api.applyAll(declare(installed));
  await complete(api, objectOf(installed, 'Job', 'sync'));
}

/**
 * `installed` has six brokers, and is applied. Three of them drain, and are removed too early, twice, and then in time.
 */
export async function removeDrainedBrokers(
  cluster: LocalCluster,
  api: Api,
  installed: KafkaDeclaration,
): Promise<void> {
  const draining = { ...installed, draining: [3, 4, 5] },
    fewer = { ...installed, brokers: 3 };
  const [first, drain, last] = [installed, draining, fewer].map((d) => objectOf(d, 'Job', 'sync'));
  const smaller = objectOf(fewer, 'StatefulSet', 'broker');
  const answer = () => api.apply(smaller, { dryRun: true }).then(() => 'accepted', String);
  // The API server sees a changed Job after a moment.
  const answers = async (text: string) => {
    await cluster
      .until(`the answer has ${text}`, async () => (await answer()).includes(text), PATIENCE_SECONDS)
      .catch(() => {});
    expected((await answer()).includes(text), `fewer brokers: got ${await answer()}, expected ${text}`);
  };
  // as the Job of each declaration does
  const replace = async (job: KubeObject, by: KubeObject) => {
    await api.apply(by);
    await api.delete(job);
  };

  await api.apply(objectOf(draining, 'StatefulSet', 'broker'));
  await replace(first, drain);
  await answers(`the Job ${drain.metadata.name} is not complete`);
  await replace(drain, last);
  await answers(`the Job ${last.metadata.name} is not complete`);
  await replace(last, drain);
  await complete(api, drain);
  await answers('accepted');
}
