// Moves the data of a server like that of Bitnami's chart into a cluster, with the commands of docs/valkey/README.md.
import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { Deployment, EnvValue, ImagePullPolicy, Secret, Volume } from 'cdk8s-plus-27';
import { CLIENT, SINGLE } from './declaration';
import { runDocumented, SECTIONS } from './documented';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { KubeObject } from '../../harness/kubernetes/api';
import { RESTRICTED } from '../../harness/kubernetes/client-patches';
import { isReady } from '../../harness/kubernetes/status';
import { expected } from '../../harness/promises/broken';
import { Figures } from '../../harness/record';
import { VALKEY_IMAGE } from '../../images/valkey/recipe';

const KEYS = 10_000,
  PRIMARY = 'old-valkey-primary';

/** The names, the user ID, the login and the settings of the release `old` of the chart valkey 4.0.2. Bitnami's images can't be had, so it runs Valkey's. */
export function bitnamiRelease(): KubeObject[] {
  const chart = new Chart(new App(), 'old', { namespace: SINGLE.namespace });
  const secret = new Secret(chart, 'secret', {
    metadata: { name: 'old-valkey' },
    stringData: { 'valkey-password': 'Xq7old2Tkp' },
  });
  const primary = new Deployment(chart, 'primary', {
    replicas: 1,
    metadata: { name: PRIMARY },
    terminationGracePeriod: Duration.seconds(1),
  });
  primary.addContainer({
    name: 'valkey',
    image: VALKEY_IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['bash', '-c', 'exec valkey-server --dir /data --appendonly yes --save "" --requirepass "$REDISCLI_AUTH"'],
    portNumber: 6379,
    envVariables: { REDISCLI_AUTH: EnvValue.fromSecretValue({ secret, key: 'valkey-password' }) },
    resources: { memory: { request: Size.mebibytes(128), limit: Size.mebibytes(128) } },
    securityContext: { user: 1001, group: 1001 },
    volumeMounts: [{ path: '/data', volume: Volume.fromEmptyDir(chart, 'data', 'data') }],
  });
  primary.exposeViaService({ name: PRIMARY });
  ApiObject.of(primary).addJsonPatch(...RESTRICTED);
  return chart.toJson();
}

export async function moveFromBitnami(world: ValkeyWorld): Promise<Figures> {
  const { api, namespace } = world;
  await api.applyAll(bitnamiRelease());
  const isOld = (pod: KubeObject) => pod.metadata.name.startsWith(PRIMARY) && isReady(pod);
  const old = (
    await api.until(
      'the old server is Ready',
      { apiVersion: 'v1', kind: 'Pod', namespace },
      (pods) => pods.some(isOld),
      PATIENCE_SECONDS,
    )
  ).find(isOld)!;
  const fill = `for i = 2, ${KEYS} do redis.call('SET', 'session:' .. i, i, 'EX', 86400) end return redis.call('SET', 'session:old', 'kept')`;
  await world.eventually(
    'the old server has data',
    async () =>
      (await api.exec(namespace, old.metadata.name, 'valkey', ['valkey-cli', 'eval', fill, '0'])).out.trim() === 'OK',
  );

  await runDocumented(world, SECTIONS.bitnami);
  await api.delete({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: PRIMARY, namespace } });

  const read = (...words: string[]) => world.eventually(words[0], () => world.send(CLIENT, ...words));
  const [keys, expires] = [Number(await read('DBSIZE')), Number(await read('TTL', `session:${KEYS}`))];
  expected(
    keys === KEYS && expires > 0,
    `got ${keys} keys and the time to live ${expires}, expected ${KEYS} keys that still expire`,
  );
  expected((await read('SET', 'session:new', '1')) === 'OK', 'the new server accepts no writes');
  return { keys };
}
