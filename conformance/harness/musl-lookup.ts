// Resolves names as a pod on Alpine does if it has `ndots: 1`.
import { Api, KubeObject } from './kubernetes/api';
import { MUSL_LOOKUP_IMAGE } from '../images/musl/recipe';

const NAME = 'lookup';
const PATIENCE_SECONDS = 120;

/** Returns the names that musl can't resolve. The pod runs in the namespace `default`, which has no NetworkPolicies. */
export async function unresolvedByMusl(api: Api, names: readonly string[]): Promise<string[]> {
  const pod: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${NAME}-${Date.now()}`, namespace: 'default' },
    spec: {
      containers: [{ name: NAME, image: MUSL_LOOKUP_IMAGE, args: names }],
      dnsConfig: { options: [{ name: 'ndots', value: '1' }] },
      restartPolicy: 'Never',
    },
  };
  const { name, namespace } = pod.metadata;
  await api.apply(pod);
  try {
    await api.until(
      'musl has looked up the names',
      { apiVersion: 'v1', kind: 'Pod', namespace },
      (pods) => pods.some(({ metadata, status }) => metadata.name === name && status.phase === 'Succeeded'),
      PATIENCE_SECONDS,
    );
    const lines = (await api.logs(namespace!, name)).split('\n');
    return names.filter((each) => !lines.includes(`${each} resolves`));
  } finally {
    await api.delete(pod);
  }
}
