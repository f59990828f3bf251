// Planned changes while the witness writes.
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { isReady } from '../../../../harness/kubernetes/status';
import { Figures } from '../../../../harness/record';
import { CLUSTER, Declaration } from '../declaration';
import { kubectl } from '../scheduling';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

/** Makes an instance the primary, with the same change of the status as `kubectl cnpg promote`. */
async function promote(world: CloudNativePgWorld, { metadata: { name } }: KubeObject): Promise<void> {
  const status = {
    targetPrimary: name,
    targetPrimaryTimestamp: new Date().toISOString().replace('Z', '000Z'),
    phase: 'Switchover in progress',
  };
  await world.api.patch(
    { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name: CLUSTER, namespace: world.namespace } },
    { status },
    '/status',
  );
  await world.until(`${name} is the primary`, (cluster) => cluster.status.currentPrimary === name);
  await world.healthy();
}

/** Makes an instance on this node the primary. */
export async function promoteOn(world: CloudNativePgWorld, node: string): Promise<void> {
  if ((await world.primary()).spec.nodeName === node) {
    return;
  }
  await promote(
    world,
    (await world.instances()).find(({ spec }) => spec.nodeName === node)!,
  );
}

export async function switchOver(world: CloudNativePgWorld): Promise<Figures> {
  const primary = await world.primary(),
    since = Date.now();
  await promote(
    world,
    (await world.instances()).find(({ metadata }) => metadata.uid !== primary.metadata.uid)!,
  );
  return world.writer.judge(since);
}

/**
 * Drains the primary's node. Its instance stays Pending until the node is uncordoned, because its zone has no other
 * node.
 */
export async function drain(world: CloudNativePgWorld): Promise<Figures> {
  const primary = await world.primary(),
    { nodeName } = primary.spec,
    since = Date.now();
  kubectl(world.api, 'drain', nodeName, '--delete-emptydir-data', `--timeout=${HEALING_SECONDS / 2}s`);
  await world.replaced(primary);
  const figures = await world.writer.judge(since);
  kubectl(world.api, 'uncordon', nodeName);
  await world.healthy();
  return figures;
}

/** Applies a declaration with other pods. */
export async function roll(world: CloudNativePgWorld, declaration: Declaration): Promise<Figures> {
  const old = (await world.instances()).map(({ metadata }) => metadata.uid),
    since = Date.now();
  let mostDown = 0;
  await world.apply(declaration);
  await world.api.until(
    'all instances are replaced',
    world.instancesOf(),
    (pods) => {
      mostDown = Math.max(mostDown, old.length - pods.filter(isReady).length);
      return pods.filter((pod) => isReady(pod) && !old.includes(pod.metadata.uid)).length === old.length;
    },
    HEALING_SECONDS,
  );
  await world.healthy();
  expected(mostDown === 1, `${mostDown} instances were down at the same time`);
  return { ...(await world.writer.judge(since)), mostDown };
}
