/*
 * Finds the objects that may hold data, but belong to no system.
 */

import { imageOf } from './image';
import { Inventory } from './inventory';
import { resembledBy } from './recognize';
import { textOf } from './selectors';
import { claimed } from './storage';
import { claimTemplatesOf, podSpecOf, templateOf, WORKLOAD_KINDS } from './workload';
import { holdsData, holdsNoData } from '../../../catalogue/data-kinds';
import { isKnown } from '../../../core/manifests/kinds';
import { annotationOf, kindOf, KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../core/manifests/value';
import { RESTORES_STATE_ANNOTATION } from '../../../render/builtin/remembered';
import { isOurs } from '../../command/ours';
import { signOfRelease } from '../signs/releases';
import { signOfResource } from '../signs/resources';
import { DataSign } from '../signs/sign';

export interface Doubt {
  readonly object: KubeObject;
  readonly reason: string;
  readonly next: string;
  readonly data: DataSign;
}

type Why = Pick<Doubt, 'reason' | 'next'>;

/** Kinds that name manifests which a controller renders in the cluster. */
export const RELEASES = [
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

const BY_HAND = 'check by hand what happens to its data';

/** `judged`: the objects of the systems. */
export function doubtsIn(inventory: Inventory, judged: ReadonlySet<KubeObject>): Doubt[] {
  // the output of `kubectl get` also has the objects that controllers made
  const isMade = (object: KubeObject) =>
    mapsOf(at(object, 'metadata', 'ownerReferences')).length > 0 && !WORKLOAD_KINDS.includes(kindOf(object));
  const mounted = new Set(
    inventory.objects
      .filter(isWorkload)
      .flatMap((workload) =>
        claimsOf(workload).map((name) => inventory.named('PersistentVolumeClaim', name, workload)),
      ),
  );
  return inventory.objects
    .filter((object) => !judged.has(object) && !isMade(object))
    .flatMap((object) => {
      const why = whyNotJudged(object, inventory, mounted);
      return why ? [{ object, ...why, data: signOfDoubt(object, inventory) }] : [];
    })
    .filter(({ data }) => data !== 'none');
}

/** Workloads and claims are doubted only if they have a sign of data. */
function signOfDoubt(object: KubeObject, inventory: Inventory): DataSign {
  if (RELEASES.includes(kindOf(object))) return signOfRelease(object, inventory);
  return isWorkload(object) || object.kind === 'PersistentVolumeClaim' ? 'likely' : signOfResource(object);
}

function whyNotJudged(
  object: KubeObject,
  inventory: Inventory,
  mounted: ReadonlySet<KubeObject | undefined>,
): Why | undefined {
  if (isWorkload(object)) return ofWorkload(object, inventory);
  return object.kind === 'PersistentVolumeClaim' ? ofClaim(object, inventory, mounted) : ofResource(object);
}

export function isWorkload(object: KubeObject): boolean {
  return WORKLOAD_KINDS.includes(kindOf(object)) || OTHER_WORKLOADS.includes(kindOf(object));
}

function claimsOf(workload: KubeObject): string[] {
  return mapsOf(podSpecOf(workload).volumes).flatMap(
    (volume) => textOf(at(volume, 'persistentVolumeClaim', 'claimName')) ?? [],
  );
}

function imageNamesOf(workload: KubeObject): string[] {
  return mapsOf(podSpecOf(workload).containers).map(({ image }) => imageOf(image).name);
}

function runsOtherDatabase(workload: KubeObject): boolean {
  return imageNamesOf(workload).some((image) => OTHER_DATABASES.test(image));
}

/** Whether a workload has the name, the image or the port of a database. */
export function looksLikeDatabase(workload: KubeObject, inventory: Inventory): boolean {
  return (
    runsOtherDatabase(workload) ||
    [nameOf(workload).name, ...imageNamesOf(workload)].some((name) => DATABASE_NAME.test(name)) ||
    resembledBy(templateOf(workload, inventory)) !== undefined
  );
}

/** The stream processors, connectors and exporters of this library keep their state in another system, or in a store. */
function keepsStateElsewhere(workload: KubeObject, inventory: Inventory): boolean {
  if (!isOurs(workload)) return false;
  const restoresState = annotationOf(workload, RESTORES_STATE_ANNOTATION) === 'true';
  if (claimTemplatesOf(workload).length > 0 && !restoresState) return false;
  return mapsOf(podSpecOf(workload).volumes)
    .filter((volume) => volume.persistentVolumeClaim !== undefined)
    .every((volume) => {
      const claim = inventory.named(
        'PersistentVolumeClaim',
        at(volume, 'persistentVolumeClaim', 'claimName'),
        workload,
      );
      return claim ? isStore(claim, inventory) : EXISTING_SHARED_VOLUME.test(textOf(volume.name) ?? '');
    });
}

/** The volume of a `SharedVolume` that the program does not create. Like a bucket, it is outside of the input. */
const EXISTING_SHARED_VOLUME = /^shared-\d+$/;

/** Synthesis has checked a claim of this library against the declared guarantees, but did not know whether its class is local. */
function isStore(claim: KubeObject, inventory: Inventory): boolean {
  return isOurs(claim) && claimed(claim, 'spec', claim.spec, inventory).storage.value !== 'node';
}

function ofWorkload(workload: KubeObject, inventory: Inventory): Why | undefined {
  const template = templateOf(workload, inventory);
  const hasClaim = claimTemplatesOf(workload).length + claimsOf(workload).length > 0;
  const isDatabase = looksLikeDatabase(workload, inventory);
  if (!hasClaim && !isDatabase) return undefined;
  if (keepsStateElsewhere(workload, inventory)) return undefined;
  if (!WORKLOAD_KINDS.includes(kindOf(workload))) {
    return { reason: 'only StatefulSets and Deployments are judged', next: BY_HAND };
  }
  if (template.replicas === 0) {
    return { reason: 'it has no replicas', next: 'judge it with the replicas that it will have' };
  }
  if (runsOtherDatabase(workload)) {
    return { reason: 'it runs a database that this command has no rules for', next: BY_HAND };
  }
  if (isDatabase) {
    return {
      reason: 'it looks like a database, but its image is not known',
      next: `if it runs a known system, declare its port and name its container after it; otherwise ${BY_HAND}`,
    };
  }
  return { reason: 'it has a PVC, but runs no known system', next: BY_HAND };
}

/** The claims that were read from a cluster belong to StatefulSets and operators. */
function ofClaim(
  claim: KubeObject,
  inventory: Inventory,
  mounted: ReadonlySet<KubeObject | undefined>,
): Why | undefined {
  if (mounted.has(claim) || at(claim, 'metadata', 'uid') !== undefined) return undefined;
  if (isStore(claim, inventory)) return undefined;
  return {
    reason: 'no running workload of the input mounts the PVC',
    next: `add the workload to the input, or ${BY_HAND}`,
  };
}

function ofResource(object: KubeObject): Why | undefined {
  const kind = kindOf(object);
  if (RELEASES.includes(kind)) {
    return {
      reason: 'a controller renders its manifests in the cluster',
      next: 'render them with helm template or kustomize build, and name the output',
    };
  }
  if (isKnown(kind) || holdsNoData(object)) return undefined;
  if (holdsData(object)) {
    return {
      reason: 'it is a data system of an operator that this command has no rules for',
      next: "read in the operator's manual what it survives",
    };
  }
  return { reason: 'the kind is not known, and its controller may keep data', next: BY_HAND };
}
