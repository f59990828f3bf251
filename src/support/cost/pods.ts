/*
 * Reads the requests of pods as the scheduler adds them up.
 * Source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
 */

import { CostGap, Period, PodUsage, sum, sumOfKnown, VolumeUsage } from './model';
import { findNominalClaimGap } from './nominal-claims';
import { KubeObject } from '../../core/manifests/kube-object';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { at, Fields, asMap, asMaps, scalarText } from '../../core/manifests/value';
import { parseQuantity } from '../../render/builtin/quantity';
import { Inventory } from '../model/read/inventory';
import { PodDemand } from '../model/system';

export const GIB = 2 ** 30;

export const AUTOSCALER_GAP: CostGap = { what: 'pods that an autoscaler adds', next: 'expect more under load' };
const SIDECAR_GAP: CostGap = {
  what: 'sidecars that the operator adds',
  next: 'look up their requests in a running pod',
};
const MISSING_CLAIM_GAP: CostGap = {
  kind: 'volumes',
  what: 'PVCs that the input lacks',
  next: 'add them to the input',
};

const ACCELERATOR = /\/(gpu|tpu|neuron|neuroncore|neurondevice|gaudi|mig-.*)$/;
const MODEL_LABEL = /(gke-(tpu-)?accelerator|gpu\.product|gpu-name|\/accelerator)$/;

/**
 * The models that the list prices have, in the names of accelerators and of the machine types of AWS, Google and Azure.
 */
const MODELS: Readonly<Record<string, RegExp>> = {
  'l4': /(^|-)l4$|^(g6\.|g2-)/i,
  'a100-80gb': /a100.*80gb|^(p4de\.|a2-ultragpu)|_NC\d+ads_A100/i,
  'h100': /h100|^(p5\.|a3-highgpu)/i,
};

/** Returns the resources that `replicas` pods use. `scheduling` has the fields that select their nodes. */
export function readPodUsage(
  replicas: number,
  { pod, claims, hasSidecars }: PodDemand,
  scheduling: Fields = pod,
): PodUsage {
  if (Number.isNaN(replicas)) return uncountedPods({ what: 'pods', next: 'write their number as a whole number' });
  const resources = asMaps(pod.containers).flatMap((container) =>
    ['requests', 'limits'].flatMap((key) => Object.keys(asMap(at(container, 'resources', key)))),
  );
  const [cores, bytes] = ['cpu', 'memory'].map((resource) => effectivePodRequest(pod, resource));
  const ephemeral = asMaps(pod.volumes).flatMap(
    (volume) => at(volume, 'ephemeral', 'volumeClaimTemplate', 'spec') ?? [],
  );
  const stored = readVolumes([...claims, ...ephemeral], replicas);
  const selectedLabelValues = (label: RegExp) =>
    permittedLabelValues(scheduling, (key) => label.test(String(key))) ?? [];
  return {
    replicas,
    cores,
    memory: bytes === undefined ? undefined : bytes / GIB,
    accelerators: sum(
      [...new Set(resources)]
        .filter((name) => ACCELERATOR.test(name))
        .map((name) => effectivePodRequest(pod, name) ?? 0),
    ),
    model: normalizeAcceleratorModel(
      [...selectedLabelValues(MODEL_LABEL), ...selectedLabelValues(/instance-type$/)][0],
    ),
    isArm: selectedLabelValues(/^kubernetes\.io\/arch$/).join() === 'arm64',
    isSpot:
      /^spot$/i.test(selectedLabelValues(/(capacity-?type|priority)$/i).join()) ||
      selectedLabelValues(/gke-spot$/).join() === 'true',
    volumes: stored.volumes,
    gaps: [
      ...missingRequestGaps(pod, 'cpu', 'cores'),
      ...missingRequestGaps(pod, 'memory', 'memory'),
      ...stored.gaps,
      ...(hasSidecars ? [SIDECAR_GAP] : []),
    ],
  };
}

/** Returns the spec of a pod with other requests for one container: the one with that name, or the first. */
export function withRequests(pod: unknown, requests: Fields, name?: string): Fields {
  const containers = asMaps(at(pod, 'containers'));
  const main = containers.find((container) => name === undefined || container.name === name);
  const resources = {
    ...asMap(main?.resources),
    requests: { ...asMap(at(main, 'resources', 'requests')), ...requests },
  };
  return {
    ...asMap(pod),
    containers: [{ name, ...main, resources }, ...containers.filter((container) => container !== main)],
  };
}

/**
 * Returns the bytes of a size as Spark and Flink write it, where `2g` is 2 GiB. `defaultUnitBytes` applies to a number
 * without a unit.
 */
export function parseJavaBytes(value: unknown, defaultUnitBytes: number): number | undefined {
  const [, digits, unit] = /^(\d+(?:\.\d+)?) ?([kmgt])?i?b?$/i.exec(scalarText(value) ?? '') ?? [];
  return digits === undefined
    ? undefined
    : Number(digits) * (unit ? 1024 ** ('kmgt'.indexOf(unit.toLowerCase()) + 1) : defaultUnitBytes);
}

/**
 * Returns the storage of PVCs that exist once, whatever the number of pods is. In `claims`, those that the input lacks
 * are undefined.
 */
export function claimUsage(claims: readonly (KubeObject | undefined)[], inventory: Inventory): PodUsage {
  const claimGaps = claims.map((claim) => (claim ? findNominalClaimGap(claim, inventory) : MISSING_CLAIM_GAP));
  const disks = claims.filter((_, i) => claimGaps[i] === undefined).map((claim) => asMap(claim?.spec));
  const { volumes, gaps } = readVolumes(disks, 1);
  return { ...uncountedPods(...gaps, ...claimGaps.flatMap((gap) => gap ?? [])), volumes };
}

/** Returns pods of which nothing is known. */
export function uncountedPods(...gaps: CostGap[]): PodUsage {
  return { replicas: 0, accelerators: 0, isArm: false, isSpot: false, volumes: [], gaps };
}

function readVolumes(claims: readonly Fields[], replicas: number): { volumes: VolumeUsage[]; gaps: CostGap[] } {
  const volumes = claims.flatMap((claim) => {
    const bytes = parseNonNegativeQuantity(at(claim, 'resources', 'requests', 'storage'));
    const isShared = [at(claim, 'accessModes')].flat().includes('ReadWriteMany');
    return bytes === undefined
      ? []
      : [{ sizeGib: (replicas * bytes) / GIB, storageClass: scalarText(at(claim, 'storageClassName')), isShared }];
  });
  return {
    volumes,
    gaps:
      volumes.length < claims.length
        ? [{ kind: 'volumes', what: 'volumes without a size', next: 'declare the size' }]
        : [],
  };
}

function parseNonNegativeQuantity(value: unknown): number | undefined {
  const number = parseQuantity(scalarText(value));
  return number !== undefined && Number.isFinite(number) && number >= 0 ? number : undefined;
}

/** Returns the request of a container or pod for a resource, which defaults to its limit. */
function declaredRequest(holder: Fields, resource: string): number | undefined {
  return parseNonNegativeQuantity(
    at(holder, 'resources', 'requests', resource) ?? at(holder, 'resources', 'limits', resource),
  );
}

function isSidecar(container: Fields): boolean {
  return container.restartPolicy === 'Always';
}

function longRunningContainers(pod: Fields): Fields[] {
  return [...asMaps(pod.containers), ...asMaps(pod.initContainers).filter(isSidecar)];
}

/**
 * Returns the amount of a resource that the scheduler reserves for a pod. An init container runs beside the sidecars
 * that precede it, and its request is reserved for the life of the pod.
 */
export function effectivePodRequest(pod: Fields, resource: string): number | undefined {
  const sumRequests = (containers: Fields[]) =>
    sumOfKnown(containers.map((container) => declaredRequest(container, resource)));
  const phases = asMaps(pod.initContainers).map((container, i, initContainers) =>
    sumRequests([...initContainers.slice(0, i).filter(isSidecar), container]),
  );
  const known = [sumRequests(longRunningContainers(pod)), ...phases].filter((request) => request !== undefined);
  return declaredRequest(pod, resource) ?? (known.length > 0 ? Math.max(...known) : undefined);
}

function missingRequestGaps(pod: Fields, resource: string, kind: 'cores' | 'memory'): CostGap[] {
  const containers = longRunningContainers(pod);
  const withoutRequest = containers.filter((container) => declaredRequest(container, resource) === undefined);
  if (declaredRequest(pod, resource) !== undefined || (containers.length > 0 && withoutRequest.length === 0)) return [];
  const detail =
    withoutRequest.length < containers.length
      ? withoutRequest.map(({ name }) => scalarText(name)).join(', ')
      : undefined;
  return [{ kind, what: `${kind} without a request`, detail, next: `declare resources.requests.${resource}` }];
}

/**
 * Returns the model's name in the list prices. Other names are only converted to lower case, so that a user's price
 * file can list them.
 */
export function normalizeAcceleratorModel(name: string | undefined): string | undefined {
  return name && (Object.keys(MODELS).find((model) => MODELS[model].test(name)) ?? name.toLowerCase());
}

export interface WorkloadUsage {
  readonly period: Period;
  readonly pods: readonly PodUsage[];
}

/** A pattern of groups and kinds, and the function that reads the pods of such an object. */
export type UsageReader = readonly [RegExp, (object: KubeObject, inventory: Inventory) => WorkloadUsage];

export const monthlyUsage = (...pods: PodUsage[]): WorkloadUsage => ({ period: 'month', pods });
export const hourlyUsage = (...pods: PodUsage[]): WorkloadUsage => ({ period: 'hour', pods });
