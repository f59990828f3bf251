// Shortens the start of a server that waits for the answer of a Job in a mounted file.
import { setTimeout as sleep } from 'timers/promises';
import { Api, Selection } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';

/** While an action runs, makes the kubelets update the files of pods that are not Ready. They would take a minute. */
export async function whileRefreshingMounts(api: Api, pods: Selection, action: () => Promise<void>): Promise<void> {
  const ended = new AbortController();
  const refresh = async () => {
    while (!ended.signal.aborted) {
      await sleep(3000);
      const metadata = { annotations: { 'conformance/refreshed': String(Date.now()) } };
      const waiting = (await api.list(pods)).filter((pod) => !isReady(pod));
      await Promise.all(waiting.map((pod) => api.patch({ ...pod, apiVersion: 'v1', kind: 'Pod' }, { metadata })));
    }
  };
  await Promise.all([action().finally(() => ended.abort()), refresh()]);
}
