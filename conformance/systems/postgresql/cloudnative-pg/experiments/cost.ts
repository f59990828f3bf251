// Compares the quantities of `cdk8s-data cost` with the pods and claims that the operator creates.
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { run } from '../../../../../src/cli/main';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { isReady } from '../../../../harness/kubernetes/status';
import { Figures } from '../../../../harness/record';
import { CLUSTER, declare } from '../declaration';
import { API_VERSION, CloudNativePgWorld, Defect, HEALING_SECONDS } from '../world';

interface Quantities {
  readonly millicores: number;
  readonly mebibytes: number;
  readonly claimedMebibytes: number;
}

const OWN = `cnpg.io/cluster=${CLUSTER}`;
/** Three instances and two pods of the pooler. */
const PODS = 5;

/** The library declares no such volume, but manifests from elsewhere do. */
export const withLogVolume: Defect = (spec) => {
  spec.walStorage = { size: '1Gi' };
};

/** The manifests alone give the requests of the real pods and claims. */
export async function declaredAsCreated(world: CloudNativePgWorld): Promise<Figures> {
  const objects = declare(world.declaration);
  withLogVolume(objects.find(({ kind }) => kind === 'Cluster')!.spec);
  const { claims, ...real } = await created(world);
  expect(await estimated(objects)).toEqual(real);
  // the comparison depends on the sidecar
  expect((await estimated(objects.filter(({ kind }) => kind !== 'ObjectStore'))).millicores).toBeLessThan(
    real.millicores,
  );
  return { pods: PODS, claims, ...real };
}

/** An export has the resources and also the objects that the operator made from them. */
export async function exportCountsOnce(world: CloudNativePgWorld): Promise<Figures> {
  const kinds = [
    ['Cluster', API_VERSION],
    ['Pooler', API_VERSION],
    ['ObjectStore', 'barmancloud.cnpg.io/v1'],
    ['Deployment', 'apps/v1', OWN],
    ['Pod', 'v1', OWN],
    ['PersistentVolumeClaim', 'v1', OWN],
  ];
  const lists = await Promise.all(
    kinds.map(async ([kind, apiVersion, labels]) =>
      (await world.api.list(world.of(kind, apiVersion, labels))).map((object) => ({ ...object, apiVersion, kind })),
    ),
  );
  expect(lists.filter(({ length }) => length === 0)).toEqual([]);
  const { claims: _, ...real } = await created(world);
  expect(await estimated(lists.flat(), 'all')).toEqual(real);
  return { objects: lists.flat().length };
}

async function estimated(objects: KubeObject[], scope: 'system' | 'all' = 'system'): Promise<Quantities> {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-cost-'));
  try {
    writeFileSync(join(folder, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    const { out, err } = await run(['cost', folder, '--json']);
    expect(err).toBe('');
    const items: any[] = JSON.parse(out).items.filter(({ engine }: any) => scope === 'all' || engine === 'postgresql');
    const total = (kind: string, factor: number) =>
      Math.round(factor * sum(items.map(({ quantities }) => quantities[kind] ?? 0)));
    return {
      millicores: total('cores', 1000),
      mebibytes: total('memory', 1024),
      claimedMebibytes: total('volumes', 1024),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function created(world: CloudNativePgWorld): Promise<Quantities & { claims: number }> {
  const running = (all: KubeObject[]) => all.filter(({ status }) => status?.phase !== 'Succeeded');
  const pods = running(
    await world.api.until(
      'the instances and the pooler are Ready',
      world.of('Pod', 'v1', OWN),
      (all) => running(all).length === PODS && running(all).every(isReady),
      HEALING_SECONDS,
    ),
  );
  const claims = await world.api.list(world.of('PersistentVolumeClaim', 'v1', OWN));
  return {
    claims: claims.length,
    millicores: sum(pods.map((pod) => requested(pod, 'cpu'))),
    mebibytes: sum(pods.map((pod) => requested(pod, 'memory'))),
    claimedMebibytes: sum(claims.map(({ spec }) => amount(spec.resources.requests.storage))),
  };
}

/** The operator's init container ends before the sidecar starts. */
function requested({ spec: { containers, initContainers } }: KubeObject, resource: string): number {
  const of = (container: any) => amount(container.resources?.requests?.[resource] ?? '0m');
  const sidecars = initContainers.filter(({ restartPolicy }: any) => restartPolicy === 'Always');
  return Math.max(sum([...containers, ...sidecars].map(of)), ...initContainers.map(of));
}

/** Returns millicores or MiB. It does not use the library's reader of quantities. */
function amount(quantity: string): number {
  const [, digits, unit] = /^(\d+)(m|Mi|Gi|)$/.exec(quantity)!;
  return Number(digits) * { 'm': 1, '': 1000, 'Mi': 1, 'Gi': 1024 }[unit]!;
}

function sum(numbers: number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
