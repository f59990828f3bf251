// The experiment with the users of an engine. Its manifests are applied without pruning, as by kubectl.
import { declareStore, STORE_NAMESPACE } from './store';
import { expected } from '../harness/guarantees/broken';
import { Api, KubeObject } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';
import { Figures, seconds } from '../harness/record';

const PATIENCE = { seconds: 180 };
const CLI = `valkey-cli -h "$STORE_HOST" -p "$STORE_PORT" --tls --cacert "$STORE_CA_FILE" --no-auth-warning \
--user "$STORE_USERNAME" --pass "$STORE_PASSWORD"`;

async function readyPod(api: Api, prefix: string): Promise<KubeObject> {
  const pods = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace: STORE_NAMESPACE });
  const pod = pods.find((one) => one.metadata.name.startsWith(prefix) && isReady(one));
  expected(pod !== undefined, `no pod of ${prefix} is ready`);
  return pod!;
}

/** Waits until a command gets this answer in the pod of a client. */
async function answers(api: Api, client: string, command: string, answer: RegExp): Promise<void> {
  const ask = async () => {
    const { metadata } = await readyPod(api, client);
    const text = await api.output(STORE_NAMESPACE, metadata.name, client, [
      'bash',
      '-c',
      `${CLI} ${command} 2>&1 || true`,
    ]);
    expected(answer.test(text), `${command} of ${client} got: ${text}`);
    return true;
  };
  await poll(`${command} of ${client} gets ${answer}`, ask, PATIENCE);
}

/** Adds a client, and returns to the first declaration, whose Job has already run. */
export async function usersFollowClients(api: Api): Promise<Figures> {
  const serverStart = async () =>
    (await readyPod(api, 'store-server')).status.containerStatuses[0].state.running.startedAt;
  try {
    await api.applyAll([namespaceOf(STORE_NAMESPACE), ...declareStore('web')]);
    await answers(api, 'web', 'set order 17', /^OK/);
    const started = await poll('the server is ready', serverStart, PATIENCE);

    const grantSeconds = await seconds(async () => {
      await api.applyAll(declareStore('web', 'reports'));
      await answers(api, 'reports', 'get order', /^17/);
    });
    await answers(api, 'reports', 'set order 18', /^NOPERM/);

    const revokeSeconds = await seconds(async () => {
      await api.applyAll(declareStore('web'));
      await answers(api, 'reports', 'get order', /WRONGPASS/);
    });
    await answers(api, 'web', 'get order', /^17/);
    expected((await serverStart()) === started, 'the server has restarted');
    return { grantSeconds, revokeSeconds };
  } finally {
    await removeAtOnce(api, STORE_NAMESPACE, [], PATIENCE.seconds);
  }
}
