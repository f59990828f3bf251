/*
 * Finds the objects that begin to claim what another one has: a backup store, a disk, a topic or a manifest. Two
 * clusters may share a store, so it compares all environments.
 */

import { dirname } from 'path';
import { dataVolumesOf, writersOf } from './volumes';
import { holdsData } from '../../../catalogue/data-kinds';
import { SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import {
  formatObjectName,
  groupKindOf,
  KubeObject,
  objectKeyOf,
  objectNameOf,
} from '../../../core/manifests/kube-object';
import { asMap, at, isMap, scalarText } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { Archive } from '../../../support/system-support';
import { ComparedEnvironment } from '../../access/changes';
import { asOwner, formatOwner, ownerOf } from '../../repository/delivery/owner';
import { originsOf } from '../../repository/source-locations';
import type { Rival } from '../diff/manifest-diff';
import { groupByKeys } from '../diff/memoize';
import { inventoryOf } from '../servers/servers';
import { findKnownKind } from '../systems/known-kinds';

interface Claim {
  /** The same text for all that claim the same thing. */
  readonly key: string;
  readonly effect: string;
}

const SAME_OBJECT = 'is the same object, and each owner may overwrite or prune it';
const SAME_STORE =
  'writes to the same folder of an object store, and each may overwrite or expire the files of the other';
const SAME_ARCHIVE =
  'archives to the same folder of an object store, so the backups of one fail, or expire those of the other';

/** The fields that name where a new system gets its data from. */
const SOURCE_FIELDS = /^(externalClusters|bootstrap|recovery|restore|dataSource|clone|standby)$/;
const STORE_URL = /^(s3a?|gs|gcs|azure|wasbs?|abfss?):\/\/./;
const STORE_FIELDS = /backup|wal|archive|checkpoint|savepoint|repo/i;

/** Returns the texts in a value with their keys. A variable's name counts as its key. */
function textsIn(value: unknown, key = ''): [string, string][] {
  if (typeof value === 'string') return [[key, value]];
  if (!isMap(value) && !Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([inner, item]) =>
    SOURCE_FIELDS.test(inner) ? [] : textsIn(item, inner === 'value' ? String(at(value, 'name')) : inner),
  );
}

function writesData(object: KubeObject): boolean {
  return holdsData(object) || writersOf(object).length > 0;
}

function archivesOf(object: KubeObject, objects: readonly KubeObject[]): Archive[] {
  if (!writesData(object)) return [];
  return SUPPORTED_SYSTEMS.flatMap((system) => system.findArchives?.(object, inventoryOf(objects), textsIn) ?? []);
}

/** Returns the folders in object stores that a system writes to. */
export function storesOf(object: KubeObject, objects: readonly KubeObject[]): string[] {
  return storesIn(object, archivesOf(object, objects));
}

function storesIn(object: KubeObject, archives: Archive[]): string[] {
  const texts = writesData(object) ? textsIn(object.spec) : [];
  const urls = texts.filter(([key, text]) => STORE_FIELDS.test(key) && STORE_URL.test(text));
  return [...archives.map(({ folder }) => folder), ...urls.map(([, url]) => url.replace(/\/$/, ''))];
}

/**
 * Returns keys that two systems share only if they certainly have one archive. An endpoint may be another server in
 * each cluster, a short host name in each namespace, and a variable anywhere.
 */
function archiveKeys({ folder, endpoint }: Archive, object: KubeObject, cluster: number): string[] {
  const namespace = endpoint?.includes('.') ? '' : objectNameOf(object).namespace;
  const server = endpoint === undefined ? '' : `${cluster} ${namespace} ${endpoint}`;
  return [`${server} ${folder}`].filter((key) => !/[${]/.test(key));
}

/** Whether two manifests may stand for one object, as those of a base and of its overlay do. */
function mayBeOneObject(one: KubeObject, other: KubeObject): boolean {
  const [here, there] = [one, other].map((object) => ownerOf(object)?.cluster);
  return objectKeyOf(one) === objectKeyOf(other) && (here === there || here === undefined || there === undefined);
}

/** Returns the disks and folders that a PersistentVolume, a PVC or a workload names. */
function disksOf(object: KubeObject): string[] {
  const spec = asMap(object.spec);
  if (object.kind === 'PersistentVolumeClaim') return spec.volumeName ? [`volume ${spec.volumeName}`] : [];
  if (object.kind !== 'PersistentVolume' && writersOf(object).length === 0) return [];
  const sources = object.kind === 'PersistentVolume' ? [spec] : dataVolumesOf(object);
  const node = textsIn(spec.nodeAffinity).map(([, text]) => text);
  return sources.flatMap(({ csi, nfs, local, hostPath }) => {
    const place = scalarText(at(csi, 'volumeHandle') ?? at(nfs ?? local ?? hostPath, 'path'));
    return place === undefined ? [] : [place, at(nfs, 'server'), ...node].join(' ');
  });
}

function claimsOf(object: KubeObject, objects: readonly KubeObject[], cluster: number): Claim[] {
  const claims = (keys: readonly string[], effect: string) => keys.map((key) => ({ key: `${effect} ${key}`, effect }));
  const inCluster = (keys: readonly string[]) => keys.map((key) => `${cluster} ${key}`);
  const owner = ownerOf(object);
  const hasData =
    holdsData(object) ||
    object.kind === 'PersistentVolumeClaim' ||
    claimTemplatesOf(object).length + writersOf(object).length > 0;
  const identity = object.kind.endsWith('Topic') ? findKnownKind(object)?.identity?.(object) : undefined;
  const file = asOwner(object) && !owner ? originsOf(object)[0]?.file.name : undefined;
  const archives = archivesOf(object, objects);
  return [
    ...claims(storesIn(object, archives), SAME_STORE),
    ...claims(inCluster(disksOf(object)), 'uses the same disk or folder'),
    ...claims(
      inCluster(identity ? [`${groupKindOf(object)} ${identity}`] : []),
      'manages the same data, and may delete it',
    ),
    ...claims(owner && hasData ? [`${owner.cluster} ${objectKeyOf(object)}`] : [], SAME_OBJECT),
    ...claims(
      file ? [`${dirname(file)} ${objectKeyOf(object)}`] : [],
      'is in the same folder, and one replaces the other',
    ),
    // the last claim with a rival is reported
    ...claims(
      archives.flatMap((archive) => archiveKeys(archive, object, cluster)),
      SAME_ARCHIVE,
    ),
  ];
}

/** Returns for each new object with a new claim its rival. */
export function findRivals(clusters: readonly (readonly ComparedEnvironment[])[]): Map<KubeObject, Rival> {
  const claimsOn = (side: 'previous' | 'next', isWanted: (object: KubeObject) => boolean) =>
    clusters.flatMap((environments, cluster) => {
      const objects = environments.flatMap((environment) => environment[side]);
      return environments.flatMap((environment) =>
        environment[side]
          .filter(isWanted)
          .flatMap((object) =>
            claimsOf(object, objects, cluster).map((claim) => ({ ...claim, object, environment: environment.name })),
          ),
      );
    });
  // An unchanged object can be a rival, so all new objects are read. Of the previous ones, only those with a rival are.
  const next = claimsOn('next', () => true);
  const byKey = groupByKeys(next, ({ key }) => [key]);
  const contested = next.filter(({ key }) => byKey.get(key)!.length > 1);
  const contestedKeys = new Set(contested.map(({ object }) => objectKeyOf(object)));
  const previous = claimsOn('previous', (object) => contestedKeys.has(objectKeyOf(object)));
  const identify = ({ key, object, environment }: (typeof next)[number]) =>
    `${environment} ${objectKeyOf(object)} ${key}`;
  const known = new Set(previous.map(identify));
  const deployed = new Set(previous.map(({ key }) => key));
  return new Map(
    contested.flatMap((claim) => {
      const { object, key, effect, environment } = claim;
      const rival = known.has(identify(claim)) ? undefined : byKey.get(key)!.find((other) => other.object !== object);
      // owners with overlapping folders both get each new object
      if (rival && effect === SAME_OBJECT && !deployed.has(key)) return [];
      // synthesis has compared the objects of one program
      if (!rival || (rival.environment === environment && [object, rival.object].every(isLibraryObject))) return [];
      const sharesArchive = effect === SAME_ARCHIVE;
      if (sharesArchive && mayBeOneObject(object, rival.object)) return [];
      const owner = ownerOf(rival.object);
      const elsewhere = rival.environment === environment ? '' : ` in ${rival.environment}`;
      const where = owner ? ` of ${formatOwner(owner)}` : elsewhere;
      const remedy = `${formatObjectName(objectNameOf(rival.object))}${where} ${effect}: give each its own`;
      return [[object, { remedy, sharesArchive }]];
    }),
  );
}
