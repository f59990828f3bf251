/*
 * Compares the nodes and zones in which pods may run, if their volumes can't follow them.
 */

import { ServerEffect } from './effects';
import { inventoryOf, podSpecPath, ServerChange, serversOf } from './servers';
import { Effect } from '../../../core/changes/known-kind';
import { KubeObject } from '../../../core/manifests/kube-object';
import { excludedLabelValues, permittedLabelValues } from '../../../core/manifests/node-selection';
import { at, asMap, asMaps, Fields, isDeepEqual } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { isZoneKey } from '../../../support/model/read/selectors';
import { Mount, NON_DATA_PATH, writableMounts } from '../../../support/model/read/storage';
import { podSpecOf } from '../../../support/model/read/workload';
import { permittedNodes } from '../../model/judge/scheduling-rules';
import { ManifestDiff } from '../diff/manifest-diff';
import { findKnownKind } from '../systems/known-kinds';

/** The fields of a pod's spec that choose its node. */
const NODE_FIELDS = [['nodeName'], ['nodeSelector'], ['affinity', 'nodeAffinity']];
const WORKLOAD_KINDS = ['StatefulSet', 'Deployment'];

const FEWER_ZONES = {
  effect: Effect.NOT_KNOWN,
  remedy:
    "a disk can't leave its zone, and its pod stays Pending in another one: check the zones of the PersistentVolumes",
};

/** Returns the effect of other permitted nodes on a workload that keeps data on the disk of its node. */
export function nodeEffects(before: KubeObject, after: KubeObject, diff: ManifestDiff): ServerEffect[] {
  const [previous, next] = [before, after].map(podSpecOf);
  const field = NODE_FIELDS.find((path) => !isDeepEqual(at(previous, ...path), at(next, ...path)));
  if (!field || !WORKLOAD_KINDS.includes(after.kind)) return [];
  const { mount, isOfServer } = findLocalMount(before, diff.previous);
  if (!mount) return [];
  const [from, to] = [previous, next].map((spec) => permittedNodes(spec)?.sort());
  const effectOf = (effect: Effect, remedy: string) => [
    {
      object: after,
      path: [...podSpecPath(after), ...field],
      was: at(previous, ...field),
      is: at(next, ...field),
      effect,
      remedy,
    },
  ];
  const keepsNodes = from !== undefined && from.every((node) => to?.includes(node) ?? true);
  const isUnrestricted = NODE_FIELDS.every((path) => at(next, ...path) === undefined);
  // the scheduler keeps a pod with a local PersistentVolume on its node, but not one with a hostPath
  if (mount.volume.isBoundToNode ? keepsNodes || isUnrestricted : keepsNodes && isDeepEqual(from, to)) return [];
  const leavesNodes = from !== undefined && to !== undefined && !from.some((node) => to.includes(node));
  if (!leavesNodes || !isOfServer) {
    const remedy = `${mount.volumeId} is on the disk of a node: check that each pod can run on the node with its data, and only there`;
    return effectOf(Effect.NOT_KNOWN, remedy);
  }
  const stays = `the data in ${mount.volumeId} stays on ${from.join(', ')}`;
  const fix = 'keep the node, or stop the server, move the data, and then let this rule through';
  return mount.volume.isBoundToNode
    ? effectOf(Effect.START_REFUSED, `${stays}, so the pod can't be scheduled on ${to.join(', ')}: ${fix}`)
    : effectOf(Effect.DATA_NOT_FOUND, `${stays}, so the server starts without it on ${to.join(', ')}: ${fix}`);
}

/** Returns the effect of fewer permitted zones on a server whose volume may be a disk in one zone. */
export function zoneEffects({ previous, next }: ServerChange): ServerEffect[] {
  const { source } = next.pool;
  if (previous.pool.storage.value !== 'zone' || isLibraryObject(source)) return [];
  const [was, is] = [previous, next].map(({ pool }) => permittedLabelValues(pool.scheduling.spec, isZoneKey));
  if (is === undefined || was?.every((zone) => is.includes(zone))) return [];
  return [{ object: source, path: [...podSpecPath(source), '[zones]'], was, is, ...FEWER_ZONES }];
}

/**
 * Returns the effect of a node affinity that takes zones from the library's members with volumes. Members that must
 * spread over the zones have those of the platform, which other rules compare.
 */
export function affinityZoneEffects(before: KubeObject, after: KubeObject): ServerEffect[] {
  const hasClaims = at(before, 'spec', 'volumeClaimTemplates') !== undefined;
  const placement = hasClaims ? podSpecPath(before) : findKnownKind(before)?.placementPath?.(before);
  if (!placement || !isLibraryObject(after)) return [];
  const mustSpread = asMaps(at(after, ...placement, 'topologySpreadConstraints')).some(
    ({ topologyKey, whenUnsatisfiable }) => isZoneKey(topologyKey) && whenUnsatisfiable === 'DoNotSchedule',
  );
  const path = [...placement, 'affinity', 'nodeAffinity'];
  const [was, is] = [before, after].map((object) => at(object, ...path));
  if (mustSpread || keepsZones(asMap(at(before, ...placement)), { affinity: { nodeAffinity: is } })) return [];
  return [{ object: after, path, was, is, ...FEWER_ZONES }];
}

/** Whether the next spec of a pod permits each zone that the previous one did. */
function keepsZones(previous: Fields, next: Fields): boolean {
  const [permittedBefore, permitted] = [previous, next].map((spec) => permittedLabelValues(spec, isZoneKey));
  const [excludedBefore, excluded] = [previous, next].map((spec) => excludedLabelValues(spec, isZoneKey));
  if (permittedBefore) return permittedBefore.every((zone) => permitted?.includes(zone) ?? !excluded.includes(zone));
  return permitted === undefined && excluded.every((zone) => excludedBefore.includes(zone));
}

/** Returns the local mount with the data of a server, or else one in which another program may keep data. */
function findLocalMount(workload: KubeObject, objects: readonly KubeObject[]): { mount?: Mount; isOfServer: boolean } {
  const isLocal = (mount: Mount | undefined) => mount?.volume.storage.value === 'node';
  const server = serversOf(workload, objects).find(({ data, inMemory }) => !inMemory && isLocal(data.mount));
  if (server) return { mount: server.data.mount, isOfServer: true };
  const mounts = asMaps(podSpecOf(workload).containers).flatMap((container) =>
    writableMounts(workload, container, inventoryOf(objects)),
  );
  return { mount: mounts.find((mount) => isLocal(mount) && !NON_DATA_PATH.test(mount.path)), isOfServer: false };
}
