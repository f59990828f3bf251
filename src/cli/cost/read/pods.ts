/*
 * Reads the requests of pods as the scheduler adds them up.
 * Source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
 */

import { isBucket } from './buckets';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { parseQuantity } from '../../../render/builtin/quantity';
import { valuesOf } from '../../survives/judge/rules';
import { Demand } from '../../survives/model';
import { Inventory } from '../../survives/read/inventory';
import { textOf } from '../../survives/read/selectors';
import { Gap, Pods, sum, sumOfKnown, Volume } from '../model';

export const GIB = 2 ** 30;

export const AUTOSCALED: Gap = { what: 'pods that an autoscaler adds', next: 'expect more under load' };
const SIDECARS: Gap = { what: 'sidecars that the operator adds', next: 'look up their requests in a running pod' };
const MISSING_CLAIM: Gap = { kind: 'volumes', what: 'PVCs that the input lacks', next: 'add them to the input' };

const BUCKET: Gap = {
  kind: 'volumes',
  what: 'mounted buckets',
  next: 'look up the size of their data, because the size of the PVC has no effect',
};

const ACCELERATOR = /\/(gpu|tpu|neuron|neuroncore|neurondevice|gaudi|mig-.*)$/;
const MODEL_LABEL = /(gke-(tpu-)?accelerator|gpu\.product|gpu-name|\/accelerator)$/;

/** The models that the list prices have, in the names of accelerators and of the machine types of AWS, Google and Azure. */
const MODELS: Readonly<Record<string, RegExp>> = {
  'l4': /(^|-)l4$|^(g6\.|g2-)/i,
  'a100-80gb': /a100.*80gb|^(p4de\.|a2-ultragpu)|_NC\d+ads_A100/i,
  'h100': /h100|^(p5\.|a3-highgpu)/i,
};

/** Returns `replicas` pods. `scheduling` has the fields that select their nodes. */
export function podsOf(replicas: number, { pod, claims, hasSidecars }: Demand, scheduling: Fields = pod): Pods {
  if (Number.isNaN(replicas)) return uncounted({ what: 'pods', next: 'write their number as a whole number' });
  const resources = mapsOf(pod.containers).flatMap((container) =>
    ['requests', 'limits'].flatMap((key) => Object.keys(mapOf(at(container, 'resources', key)))),
  );
  const [cores, bytes] = ['cpu', 'memory'].map((resource) => requestOf(pod, resource));
  const ephemeral = mapsOf(pod.volumes).flatMap(
    (volume) => at(volume, 'ephemeral', 'volumeClaimTemplate', 'spec') ?? [],
  );
  const stored = volumesOf([...claims, ...ephemeral], replicas);
  const selected = (label: RegExp) => valuesOf(scheduling, (key) => label.test(String(key))) ?? [];
  return {
    replicas,
    cores,
    memory: bytes === undefined ? undefined : bytes / GIB,
    accelerators: sum(
      [...new Set(resources)].filter((name) => ACCELERATOR.test(name)).map((name) => requestOf(pod, name) ?? 0),
    ),
    model: modelOf([...selected(MODEL_LABEL), ...selected(/instance-type$/)][0]),
    isArm: selected(/^kubernetes\.io\/arch$/).join() === 'arm64',
    isSpot: /^spot$/i.test(selected(/(capacity-?type|priority)$/i).join()) || selected(/gke-spot$/).join() === 'true',
    volumes: stored.volumes,
    gaps: [
      ...missingRequests(pod, 'cpu', 'cores'),
      ...missingRequests(pod, 'memory', 'memory'),
      ...stored.gaps,
      ...(hasSidecars ? [SIDECARS] : []),
    ],
  };
}

/** Returns the spec of a pod with other requests for one container: the one with that name, or the first. */
export function withRequests(pod: unknown, requests: Fields, name?: string): Fields {
  const containers = mapsOf(at(pod, 'containers'));
  const main = containers.find((container) => name === undefined || container.name === name);
  const resources = {
    ...mapOf(main?.resources),
    requests: { ...mapOf(at(main, 'resources', 'requests')), ...requests },
  };
  return {
    ...mapOf(pod),
    containers: [{ name, ...main, resources }, ...containers.filter((container) => container !== main)],
  };
}

/** Returns the bytes of a size as Spark and Flink write it, where `2g` is 2 GiB. `plain` is the unit of a number without one. */
export function javaBytes(value: unknown, plain: number): number | undefined {
  const [, digits, unit] = /^(\d+(?:\.\d+)?) ?([kmgt])?i?b?$/i.exec(textOf(value) ?? '') ?? [];
  return digits === undefined
    ? undefined
    : Number(digits) * (unit ? 1024 ** ('kmgt'.indexOf(unit.toLowerCase()) + 1) : plain);
}

/** Returns claims that exist once, whatever the number of pods is. Those that the input lacks are undefined. */
export function claimsOnly(claims: readonly (KubeObject | undefined)[], inventory: Inventory): Pods {
  const specs = claims.flatMap((claim) => (claim ? [mapOf(claim.spec)] : []));
  const disks = claims.flatMap((claim) => (claim && !isBucket(claim, inventory) ? [mapOf(claim.spec)] : []));
  const { volumes, gaps } = volumesOf(disks, 1);
  if (disks.length < specs.length) gaps.push(BUCKET);
  return { ...uncounted(...gaps, ...(claims.includes(undefined) ? [MISSING_CLAIM] : [])), volumes };
}

/** Returns pods of which nothing is known. */
export function uncounted(...gaps: Gap[]): Pods {
  return { replicas: 0, accelerators: 0, isArm: false, isSpot: false, volumes: [], gaps };
}

function volumesOf(claims: readonly Fields[], times: number): { volumes: Volume[]; gaps: Gap[] } {
  const volumes = claims.flatMap((claim) => {
    const bytes = quantityOf(at(claim, 'resources', 'requests', 'storage'));
    const isShared = [at(claim, 'accessModes')].flat().includes('ReadWriteMany');
    return bytes === undefined
      ? []
      : [{ size: (times * bytes) / GIB, storageClass: textOf(at(claim, 'storageClassName')), isShared }];
  });
  return {
    volumes,
    gaps:
      volumes.length < claims.length
        ? [{ kind: 'volumes', what: 'volumes without a size', next: 'declare the size' }]
        : [],
  };
}

function quantityOf(value: unknown): number | undefined {
  const number = parseQuantity(textOf(value));
  return number !== undefined && Number.isFinite(number) && number >= 0 ? number : undefined;
}

/** The limit is the default of the request. */
function ownRequest(holder: Fields, resource: string): number | undefined {
  return quantityOf(at(holder, 'resources', 'requests', resource) ?? at(holder, 'resources', 'limits', resource));
}

function isSidecar(container: Fields): boolean {
  return container.restartPolicy === 'Always';
}

function lasting(pod: Fields): Fields[] {
  return [...mapsOf(pod.containers), ...mapsOf(pod.initContainers).filter(isSidecar)];
}

/** An init container runs beside the sidecars that precede it, and its request is reserved for the life of the pod. */
export function requestOf(pod: Fields, resource: string): number | undefined {
  const together = (containers: Fields[]) => sumOfKnown(containers.map((container) => ownRequest(container, resource)));
  const phases = mapsOf(pod.initContainers).map((container, i, all) =>
    together([...all.slice(0, i).filter(isSidecar), container]),
  );
  const known = [together(lasting(pod)), ...phases].filter((request) => request !== undefined);
  return ownRequest(pod, resource) ?? (known.length > 0 ? Math.max(...known) : undefined);
}

function missingRequests(pod: Fields, resource: string, kind: 'cores' | 'memory'): Gap[] {
  const containers = lasting(pod);
  const without = containers.filter((container) => ownRequest(container, resource) === undefined);
  if (ownRequest(pod, resource) !== undefined || (containers.length > 0 && without.length === 0)) return [];
  const detail = without.length < containers.length ? without.map(({ name }) => textOf(name)).join(', ') : undefined;
  return [{ kind, what: `${kind} without a request`, detail, next: `declare resources.requests.${resource}` }];
}

/** Other names stay as they are, so that a user's prices can have them. */
export function modelOf(name: string | undefined): string | undefined {
  return name && (Object.keys(MODELS).find((model) => MODELS[model].test(name)) ?? name.toLowerCase());
}
