/*
 * Finds the objects that may hold data, but belong to no system.
 */

import { findSimilarSystem } from './recognize';
import { holdsData, runsNoDataSystem } from '../../../catalogue/data-kinds';
import { isStandardKind } from '../../../core/manifests/kinds';
import { annotationOf, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { RESTORES_STATE_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { parseImage } from '../../../support/model/read/image';
import { Inventory } from '../../../support/model/read/inventory';
import { readClaimVolume } from '../../../support/model/read/storage';
import { claimTemplatesOf, podSpecOf, readPodSet, REPLICATED_KINDS } from '../../../support/model/read/workload';
import { asOwner } from '../../repository/delivery/owner';
import { releaseDataSign } from '../signs/releases';
import { resourceDataSign } from '../signs/resources';
import { DataSign } from '../signs/sign';

export interface UnjudgedObject {
  readonly object: KubeObject;
  readonly reason: string;
  /** The user's next step: a clause that begins with a verb. */
  readonly next: string;
  readonly data: DataSign;
}

type Explanation = Pick<UnjudgedObject, 'reason' | 'next'>;

/** Kinds that name manifests which a controller renders in the cluster. */
export const RELEASE_KINDS = [
  'helm.toolkit.fluxcd.io/HelmRelease',
  'kustomize.toolkit.fluxcd.io/Kustomization',
  'argoproj.io/Application',
  'argoproj.io/ApplicationSet',
  'helm.cattle.io/HelmChart',
];

/** Kinds with pods that keep running, in which no system is judged. */
const OTHER_WORKLOADS = [
  'Pod',
  'ReplicationController',
  'apps/DaemonSet',
  'apps/ReplicaSet',
  'argoproj.io/Rollout',
  'serving.knative.dev/Service',
  'apps.openshift.io/DeploymentConfig',
  'DeploymentConfig',
];

/** The images of databases without a definition in this command. */
const OTHER_DATABASES =
  /^(.*influxdb.*|prometheus|couchdb|couchbase|neo4j|arangodb|mssql.*|oracle.*|rethinkdb|questdb|dragonfly|qdrant|weaviate|milvus|meilisearch|typesense|solr|surrealdb|yugabyte|tidb|tikv|documentdb.*|ferretdb|.*activemq.*|.*artemis.*)$/;
const DATABASE_NAME = /(^|[-_])(db|database|datastore)$/;

const MANUAL_CHECK_HINT = 'check by hand what happens to its data';

/** Returns the objects that may hold data and are not in `judged`, the objects of the recognized systems. */
export function unjudgedObjects(inventory: Inventory, judged: ReadonlySet<KubeObject>): UnjudgedObject[] {
  // the output of `kubectl get` also has the objects that controllers made
  const isControllerCreated = (object: KubeObject) =>
    asMaps(at(object, 'metadata', 'ownerReferences')).length > 0 && !REPLICATED_KINDS.includes(groupKindOf(object));
  const mountedClaims = new Set(
    inventory.objects
      .filter(isWorkload)
      .flatMap((workload) =>
        claimNames(workload).map((name) => inventory.findByName('PersistentVolumeClaim', name, workload)),
      ),
  );
  return inventory.objects
    .filter((object) => !judged.has(object) && !isControllerCreated(object))
    .flatMap((object) => {
      const explanation = explainUnjudged(object, inventory, mountedClaims);
      return explanation ? [{ object, ...explanation, data: objectDataSign(object, inventory) }] : [];
    })
    .filter(({ data }) => data !== 'none');
}

/**
 * Returns how likely it is that an object holds data. Workloads and PVCs are always `likely`, because they are only
 * reported if they have a sign of data.
 */
function objectDataSign(object: KubeObject, inventory: Inventory): DataSign {
  if (RELEASE_KINDS.includes(groupKindOf(object))) return releaseDataSign(object, inventory);
  return isWorkload(object) || object.kind === 'PersistentVolumeClaim' ? 'likely' : resourceDataSign(object);
}

function explainUnjudged(
  object: KubeObject,
  inventory: Inventory,
  mountedClaims: ReadonlySet<KubeObject | undefined>,
): Explanation | undefined {
  if (isWorkload(object)) return explainWorkload(object, inventory);
  return object.kind === 'PersistentVolumeClaim'
    ? explainClaim(object, inventory, mountedClaims)
    : explainResource(object);
}

export function isWorkload(object: KubeObject): boolean {
  return REPLICATED_KINDS.includes(groupKindOf(object)) || OTHER_WORKLOADS.includes(groupKindOf(object));
}

function claimNames(workload: KubeObject): string[] {
  return asMaps(podSpecOf(workload).volumes).flatMap(
    (volume) => scalarText(at(volume, 'persistentVolumeClaim', 'claimName')) ?? [],
  );
}

function imageNamesOf(workload: KubeObject): string[] {
  return asMaps(podSpecOf(workload).containers).map(({ image }) => parseImage(image).name);
}

function runsOtherDatabase(workload: KubeObject): boolean {
  return imageNamesOf(workload).some((image) => OTHER_DATABASES.test(image));
}

/** Whether a workload has the name, the image or the port of a database. */
export function looksLikeDatabase(workload: KubeObject, inventory: Inventory): boolean {
  return (
    runsOtherDatabase(workload) ||
    [objectNameOf(workload).name, ...imageNamesOf(workload)].some((name) => DATABASE_NAME.test(name)) ||
    findSimilarSystem(readPodSet(workload, inventory)) !== undefined
  );
}

/**
 * Whether a workload is one of this library that keeps its state in another system or in a store, as stream processors,
 * connectors and exporters do.
 */
function keepsStateElsewhere(workload: KubeObject, inventory: Inventory): boolean {
  if (!isLibraryObject(workload)) return false;
  const restoresState = annotationOf(workload, RESTORES_STATE_ANNOTATION) === 'true';
  if (claimTemplatesOf(workload).length > 0 && !restoresState) return false;
  return asMaps(podSpecOf(workload).volumes)
    .filter((volume) => volume.persistentVolumeClaim !== undefined)
    .every((volume) => {
      const claim = inventory.findByName(
        'PersistentVolumeClaim',
        at(volume, 'persistentVolumeClaim', 'claimName'),
        workload,
      );
      return claim ? isDurableStoreClaim(claim, inventory) : EXISTING_SHARED_VOLUME.test(scalarText(volume.name) ?? '');
    });
}

/** The volume of a `SharedVolume` that the program does not create. Like a bucket, it is outside of the input. */
const EXISTING_SHARED_VOLUME = /^shared-\d+$/;

/**
 * Whether a PVC is one of this library and not node-local. Synthesis has checked it against the declared guarantees,
 * but had no access to its StorageClass.
 */
function isDurableStoreClaim(claim: KubeObject, inventory: Inventory): boolean {
  return isLibraryObject(claim) && readClaimVolume(claim, 'spec', claim.spec, inventory).storage.value !== 'node';
}

function explainWorkload(workload: KubeObject, inventory: Inventory): Explanation | undefined {
  const template = readPodSet(workload, inventory);
  const hasClaim = claimTemplatesOf(workload).length + claimNames(workload).length > 0;
  const isDatabase = looksLikeDatabase(workload, inventory);
  if (!hasClaim && !isDatabase) return undefined;
  if (keepsStateElsewhere(workload, inventory)) return undefined;
  if (!REPLICATED_KINDS.includes(groupKindOf(workload))) {
    return { reason: 'only StatefulSets and Deployments are judged', next: MANUAL_CHECK_HINT };
  }
  if (template.replicas === 0) {
    return { reason: 'it has no replicas', next: 'judge it with the replicas that it will have' };
  }
  if (runsOtherDatabase(workload)) {
    return { reason: 'it runs a database that this command has no rules for', next: MANUAL_CHECK_HINT };
  }
  if (isDatabase) {
    return {
      reason: 'it looks like a database, but its image is not known',
      next: `if it runs a known system, declare its port and name its container after it; otherwise ${MANUAL_CHECK_HINT}`,
    };
  }
  return { reason: 'it has a PVC, but runs no known system', next: MANUAL_CHECK_HINT };
}

/**
 * Returns why a PVC that no workload mounts is not judged. PVCs that were read from a cluster are not reported, because
 * they belong to StatefulSets and operators.
 */
function explainClaim(
  claim: KubeObject,
  inventory: Inventory,
  mountedClaims: ReadonlySet<KubeObject | undefined>,
): Explanation | undefined {
  if (mountedClaims.has(claim) || at(claim, 'metadata', 'uid') !== undefined) return undefined;
  if (isDurableStoreClaim(claim, inventory)) return undefined;
  return {
    reason: 'no running workload of the input mounts the PVC',
    next: `add the workload to the input, or ${MANUAL_CHECK_HINT}`,
  };
}

function explainResource(object: KubeObject): Explanation | undefined {
  const kind = groupKindOf(object);
  const obstacle = asOwner(object)?.obstacle;
  if (obstacle) return { reason: obstacle.reason, next: obstacle.nextStep };
  if (RELEASE_KINDS.includes(kind)) {
    return {
      reason: 'a controller renders its manifests in the cluster',
      next: 'render them with helm template or kustomize build, and name the output',
    };
  }
  if (isStandardKind(kind) || runsNoDataSystem(object)) return undefined;
  if (holdsData(object)) {
    return {
      reason: 'it is a data system of an operator that this command has no rules for',
      next: "read in the operator's manual what it survives",
    };
  }
  return { reason: 'the kind is not known, and its controller may keep data', next: MANUAL_CHECK_HINT };
}
