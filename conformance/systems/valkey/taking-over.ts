// Clusters that were installed from the manifests of the release 622ad5b are updated by one apply.
import { CACHE, CLIENT, declare, STORE, ValkeyDeclaration } from './declaration';
import { withoutLoss } from './judge';
import { install, useGrant } from './maintenance';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { releasedObjects } from '../../../test/released/releases';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures } from '../../harness/record';
import { ValkeyVersion } from 'cdk8s-data';

const READER = 'report';
const RELEASED = { version: ValkeyVersion.V8, readers: [READER] };

/** The current declarations of the released clusters. */
export const RELEASED_CACHE: ValkeyDeclaration = { ...CACHE, ...RELEASED, namespace: 'released-cache' };
export const RELEASED_STORE: ValkeyDeclaration = { ...STORE, ...RELEASED, namespace: 'released-store' };

/** The manifests that the release wrote for a declaration. */
export function releasedCluster({ namespace }: ValkeyDeclaration): KubeObject[] {
  const objects: KubeObject[] = releasedObjects('622ad5b', 'valkey');
  return objects.filter(({ metadata }) => metadata.namespace === namespace);
}

/**
 * Installs the release, and applies the current manifests while a client writes. Keys, passwords and the certificate
 * authority must stay.
 */
export async function takeOver(cluster: LocalCluster, declaration: ValkeyDeclaration): Promise<Figures> {
  const world = new ValkeyWorld(cluster, declaration),
    { api, namespace } = world;
  try {
    await install(new ValkeyWorld(cluster, declaration, [() => releasedCluster(declaration)]));
    const logins = await Promise.all(['default', CLIENT, READER].map((user) => world.login(user)));
    const former = (await world.pods()).map(({ metadata }) => metadata.uid);

    // without the clients that have no timeout, because the proxies of the release still run during the first restarts
    const figures = await withoutLoss(world, () => world.apply());
    const declared = [...releasedCluster(declaration), ...declare(declaration)].filter(({ kind }) => kind === 'Job');
    await api.until(
      'the Jobs of both releases have succeeded',
      { apiVersion: 'batch/v1', kind: 'Job', namespace },
      (jobs) => jobs.length === declared.length && jobs.every(({ status }) => status.succeeded === 1),
      PATIENCE_SECONDS,
    );
    expected(
      (await world.pods()).every(({ metadata }) => !former.includes(metadata.uid)),
      'a pod of the release still runs',
    );
    for (const login of logins) {
      expected(
        (await world.send(login, 'GET', 'session:old')) === 'kept',
        `${login.user} reads no data with its former password`,
      );
      expected((await world.login(login.user)).password === login.password, `the Secret of ${login.user} has changed`);
    }
    return { ...figures, ...(await useGrant(world)) };
  } finally {
    await world.remove();
  }
}
