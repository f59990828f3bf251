/*
 * Sorts the objects of manifests into data systems, applications and jobs.
 */

import { relative } from 'path';
import { readWorkloadUsage } from './workloads';
import { runsNoDataSystem } from '../../../catalogue/data-kinds';
import { formatCount } from '../../../core/guarantees/words';
import { stringifyJson } from '../../../core/manifests/json-text';
import { isStandardKind } from '../../../core/manifests/kinds';
import { annotationOf, groupKindOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { permittedLabelValues } from '../../../core/manifests/node-selection';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { CLOUD_ANNOTATION } from '../../../render/builtin/annotations/declared-cloud';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { COMPONENT_LABEL, INSTANCE_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { CostItem, DataFacts, DeclaredCloud, PodUsage, sum, UncountedObject, Usage } from '../../../support/cost/model';
import { claimUsage, readPodUsage, WorkloadUsage } from '../../../support/cost/pods';
import { Inventory } from '../../../support/model/read/inventory';
import { isZoneKey } from '../../../support/model/read/selectors';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { Pool, System, totalReplicas } from '../../../support/model/system';
import { kindAndName } from '../../../support/model/words';
import { readExternalSystems, formatExternalSystem } from '../../command/external';
import { findSystems } from '../../model/read/find';
import { RELEASE_KINDS } from '../../model/read/not-judged';
import { summarizeSystem } from '../../model/survey';
import { asOwner, Owner, ownerOf } from '../../repository/delivery/owner';
import { Environment, Repository, STAGE_FOLDER } from '../../repository/model';
import { formatObstacle } from '../../repository/obstacle';
import { originsOf } from '../../repository/source-locations';

/** Kinds that have pods, in the groups that are known to hold no data. */
const KINDS_WITH_PODS = /(Job|Application|Rollout|Workflow|Notebook|Collector|Kibana|Pooler|KafkaNodePool|Run)$/;

const STORAGE_KINDS = ['PersistentVolumeClaim', 'PersistentVolume', 'StorageClass'];

const EXTERNAL_REASON = 'external, so its cost is on the bill of whoever runs it';

interface ObjectUsage extends WorkloadUsage {
  readonly object: KubeObject;
  /** The data system that it belongs to. */
  readonly owner?: System;
}

/** Reads each environment separately. `relativePath` returns the path of an environment below the input. */
export function readRepositoryUsage(
  { environments, skipped }: Repository,
  relativePath: (name: string) => string,
): Usage {
  const destinations = new Map(environments.map((environment) => [environment, destinationOf(environment)]));
  const byCluster = groupByKeys(environments, (environment) => [destinations.get(environment)!.cluster]);
  const storageByCluster = new Map([...byCluster].map(([cluster, some]) => [cluster, storageOf(some)]));
  const deployedEntries = new Set<string>();
  const usages = [...destinations].map(([{ name, objects }, { cluster, isDeployed }]) => {
    const { items, uncounted } = readObjectsUsage(objects, storageByCluster.get(cluster));
    // several owners may deploy the same objects to one cluster
    const keyOf = (entry: CostItem | UncountedObject) => cluster + stringifyJson(entry);
    const isNew = (entry: CostItem | UncountedObject) => !isDeployed || !deployedEntries.has(keyOf(entry));
    const environment = environments.length > 1 ? relativePath(name).replace(/[\\/]?\*$/, '') || '.' : undefined;
    const usage = {
      items: items.filter(isNew).map((item) => ({ ...item, environment })),
      unknown: uncounted.filter(isNew),
    };
    for (const entry of isDeployed ? [...items, ...uncounted] : []) deployedEntries.add(keyOf(entry));
    return usage;
  });
  const files = skipped
    .filter(({ nextStep }) => nextStep !== undefined)
    .map(({ file, reason }) => ({ name: file, reason }));
  return {
    items: usages.flatMap(({ items }) => items),
    uncounted: [...files, ...usages.flatMap(({ unknown }) => unknown)],
  };
}

/** Returns the objects for storage, which workloads may name from other environments. */
function storageOf(environments: readonly Environment[]): Inventory {
  return new Inventory(
    environments.flatMap(({ objects }) => objects.filter(({ kind }) => STORAGE_KINDS.includes(kind))),
  );
}

/** Returns a function that makes paths relative to the only input. With several inputs, paths are unchanged. */
export function relativeToInput(inputs: readonly string[]): (name: string) => string {
  return (name) => (inputs.length === 1 ? relative(inputs[0], name) : name);
}

/** `shared`: the storage of the whole cluster. A PVC is counted in the environment that declares it. */
export function readObjectsUsage(objects: readonly KubeObject[], shared?: Inventory): Usage {
  const inventory = new Inventory(objects, shared);
  const { systems } = findSystems(inventory);
  const counted = new Set(systems.flatMap(objectsOf));
  const claimsOf = (workload: KubeObject) => takeClaims(workload, inventory, counted);
  const systemUsages = systems.map((system) => readSystemUsage(system, inventory, claimsOf));

  const others = withoutOwned(objects).filter((object) => !counted.has(object));
  const workloads = others.flatMap((object): ObjectUsage[] => {
    const workload = readWorkloadUsage(object, inventory);
    if (!workload) return [];
    counted.add(object);
    return [
      { object, ...workload, pods: [...workload.pods, ...(workload.period === 'month' ? [claimsOf(object)] : [])] },
    ];
  });
  // the claims that were read from a cluster belong to StatefulSets and operators
  const claims = others
    .filter(
      (object) =>
        object.kind === 'PersistentVolumeClaim' && !counted.has(object) && at(object, 'metadata', 'uid') === undefined,
    )
    .map((object): ObjectUsage => ({ object, period: 'month', pods: [claimUsage([object], inventory)] }));

  // exporters and backups have the labels of their system, but some charts give one name to all their parts
  const owners = groupByKeys(systems.filter(isNamedAfterEngine), (system) => [installationKey(system.objects[0])]);
  const entries = [...workloads, ...claims].map((entry) => ({
    ...entry,
    owner: owners.get(installationKey(entry.object))?.[0],
  }));
  const attached = groupByKeys(
    entries.filter(({ owner }) => owner),
    ({ object }) => [installationKey(object)],
  );
  const attachedTo = (system: System) =>
    (attached.get(installationKey(system.objects[0])) ?? []).filter(({ owner }) => owner === system);
  const clouds = readDeclaredClouds(objects);
  return {
    items: [
      ...systems.map((system, i) => systemItem(system, systemUsages[i], attachedTo(system))),
      ...groupByRelease(entries.filter(({ owner, period }) => !owner || period === 'hour')),
    ].map((item) => ({ ...item, cloud: clouds.get(`${item.namespace} ${item.name}`) })),
    uncounted: [
      ...others.filter((object) => !counted.has(object)).flatMap(uncountedObjects),
      ...readExternalSystems(objects).map((system) => ({
        name: formatExternalSystem(system),
        reason: EXTERNAL_REASON,
      })),
      ...workloads.filter(({ period }) => period === 'hour').flatMap(({ object }) => missingClaims(object, inventory)),
    ],
  };
}

/** Returns the clouds of this library's workloads, by their namespace and their name in the program. */
function readDeclaredClouds(objects: readonly KubeObject[]): Map<string, DeclaredCloud> {
  return new Map(
    objects.flatMap((object) => {
      const [name, region] = annotationOf(object, CLOUD_ANNOTATION)?.split('/') ?? [];
      return name ? [[`${objectNameOf(object).namespace} ${labelOf(object, INSTANCE_LABEL)}`, { name, region }]] : [];
    }),
  );
}

function objectsOf({ objects, pools, helpers = [] }: System): KubeObject[] {
  return [...objects, ...[...pools, ...helpers].flatMap(({ source }) => source ?? [])];
}

function systemItem(
  system: System,
  { pods, data }: ReturnType<typeof readSystemUsage>,
  attached: readonly ObjectUsage[],
): CostItem {
  const [first] = system.objects;
  const hasBackups =
    data.hasBackups ||
    attached.some(({ object }) => object.kind === 'CronJob' && /backup|dump/.test(objectNameOf(object).name));
  return {
    // the name in the program
    name: (isLibraryObject(first) && labelOf(first, INSTANCE_LABEL)) || system.name,
    namespace: objectNameOf(first).namespace,
    summary: summarizeSystem(system),
    period: 'month',
    pods: [...pods, ...attached.filter(({ period }) => period === 'month').flatMap((entry) => entry.pods)],
    data: { ...data, hasBackups },
  };
}

function isNamedAfterEngine({ engine, objects: [first] }: System): boolean {
  return (
    labelOf(first, INSTANCE_LABEL) !== undefined && (labelOf(first, NAME_LABEL) ?? '').includes(engine.slice(0, 5))
  );
}

function installationKey(object: KubeObject): string {
  return [objectNameOf(object).namespace, labelOf(object, INSTANCE_LABEL), labelOf(object, NAME_LABEL)].join(' ');
}

/** Omits the objects that controllers created for other objects, which the output of `kubectl get` includes. */
function withoutOwned(objects: readonly KubeObject[]): KubeObject[] {
  const names = new Set(objects.map((object) => `${objectNameOf(object).namespace} ${kindAndName(object)}`));
  return objects.filter(
    (object) =>
      !asMaps(at(object, 'metadata', 'ownerReferences')).some(
        ({ kind, name }) =>
          ['Pod', 'ReplicaSet'].includes(object.kind) ||
          names.has(`${objectNameOf(object).namespace} ${scalarText(kind)}/${scalarText(name)}`),
      ),
  );
}

/** Returns the names of the claims that a workload mounts, at any depth of a custom resource. */
function claimNamesIn({ spec }: KubeObject): string[] {
  return [...new Set([...stringifyJson(spec ?? null).matchAll(/"claimName":"([^"]+)"/g)].map(([, name]) => name))];
}

/**
 * Returns the storage of the PVCs that a workload mounts, and adds them to `counted`, so that each counts only for the
 * first workload.
 */
function takeClaims(workload: KubeObject, inventory: Inventory, counted: Set<KubeObject>): PodUsage {
  const templates = claimTemplatesOf(workload).map((template) => at(template, 'metadata', 'name'));
  const claims = claimNamesIn(workload)
    .filter((name) => !templates.includes(name))
    .map((name) => inventory.findByName('PersistentVolumeClaim', name, workload))
    .filter((claim) => !claim || (inventory.ofKind(claim.kind).includes(claim) && !counted.has(claim)));
  for (const claim of claims) if (claim) counted.add(claim);
  return claimUsage(claims, inventory);
}

/** Reports the PVCs that a job mounts and the input lacks. Unlike the job, they cost money all month. */
function missingClaims(job: KubeObject, inventory: Inventory): UncountedObject[] {
  return claimNamesIn(job)
    .filter((name) => !inventory.findByName('PersistentVolumeClaim', name, job))
    .map((name) => ({
      name: `PersistentVolumeClaim/${name}`,
      reason: 'a job mounts this PVC, and the input lacks it',
    }));
}

/** Joins the workloads of one release that have the same period. */
function groupByRelease(workloads: readonly ObjectUsage[]): CostItem[] {
  const releaseOf = ({ object }: ObjectUsage) =>
    labelOf(object, INSTANCE_LABEL) ?? labelOf(object, 'release') ?? objectNameOf(object).name;
  const used = workloads.filter(({ pods }) =>
    pods.some(({ replicas, volumes, gaps }) => replicas + volumes.length + gaps.length > 0),
  );
  return [
    ...groupByKeys(used, (entry) => [
      [objectNameOf(entry.object).namespace, releaseOf(entry), entry.period].join(' '),
    ]).values(),
  ].map((group) => ({
    name: releaseOf(group[0]),
    namespace: objectNameOf(group[0].object).namespace,
    summary: describeGroup(group),
    period: group[0].period,
    pods: group.flatMap(({ pods }) => pods),
  }));
}

/** `Deployment, 3 pods`, `flink, 5 pods`, `its Jobs (setup, backup), 2 pods`. */
function describeGroup(group: readonly ObjectUsage[]): string {
  const pods = sum(group.flatMap((entry) => entry.pods.map(({ replicas }) => replicas)));
  const titles = (label: string) => [
    ...new Set(
      group.map(({ object }) => (pods > 0 && isLibraryObject(object) && labelOf(object, label)) || object.kind),
    ),
  ];
  const title = group.every(({ owner }) => owner)
    ? `its Jobs (${titles(COMPONENT_LABEL).join(', ')})`
    : titles(NAME_LABEL).join(' and ');
  return pods > 0 ? `${title}, ${formatCount(pods, 'pod')}` : title;
}

function uncountedObjects(object: KubeObject): UncountedObject[] {
  const [kind, name] = [
    groupKindOf(object),
    [objectNameOf(object).namespace, kindAndName(object)].filter(Boolean).join('/'),
  ];
  const owner = asOwner(object);
  if (owner?.isFullyRendered) return [];
  if (owner?.obstacle) return [{ name, reason: formatObstacle(owner.obstacle) }];
  if (RELEASE_KINDS.includes(kind)) return [{ name, reason: 'a controller renders its manifests in the cluster' }];
  return isStandardKind(kind) || (runsNoDataSystem(object) && !KINDS_WITH_PODS.test(kind))
    ? []
    : [{ name, reason: 'the pods and volumes of this kind are not known' }];
}

/** The names of folders that have a subfolder for each cluster. */
const CLUSTERS_FOLDER = /^(clusters|envs|environments|regions|sites)$/;

interface Destination {
  /** The same for all environments that seem to go to one cluster. */
  readonly cluster: string;
  /** Whether owners deploy all objects. Otherwise an environment may be an alternative to another one. */
  readonly isDeployed: boolean;
}

/** Tells which environments are deployed to one cluster, so that their objects are counted once. */
function destinationOf({ name, objects }: Environment): Destination {
  const owners = [...new Set(objects.map(ownerOf))];
  const clusters = owners.map((owner) => (owner ? clusterOfOwner(owner) : stagesIn(name)));
  return { cluster: [...new Set(clusters)].sort().join('\n'), isDeployed: !owners.includes(undefined) };
}

/** An owner that is applied by hand names no cluster of its own, but its name and its file may show a stage. */
function clusterOfOwner(owner: Owner): string {
  let root = owner;
  while (root.parent) root = root.parent;
  const stages = stagesIn(`${originsOf(root.object)[0].file.name}/${objectNameOf(root.object).name}`);
  return `${owner.cluster ?? ''}${stages}`;
}

/** Returns the parts of a path that name a stage, or a cluster. */
function stagesIn(path: string): string {
  const parts = path.split(/[\\/]/);
  const stages = parts.flatMap((part, i) =>
    CLUSTERS_FOLDER.test(parts[i - 1] ?? '') ? part : (STAGE_FOLDER.exec(part)?.[2] ?? []),
  );
  return [...new Set(stages)].map((stage) => `/${stage}`).join('');
}

/** The roles that store no data of clients, although they may have a volume. */
const ROLES_WITHOUT_DATA = ['controller', 'master', 'config server', 'arbiter', 'proxy'];

/** Returns the pods of a data system, and its facts. `claimsOf` returns the claims that a workload mounts by name. */
function readSystemUsage(
  system: System,
  inventory: Inventory,
  claimsOf: (workload: KubeObject) => PodUsage,
): { pods: PodUsage[]; data: DataFacts } {
  const podsOfPool = ({ source, replicas, demand, scheduling, role }: Pool): PodUsage[] => {
    const pods = demand
      ? [readPodUsage(replicas, demand, scheduling.spec)]
      : [...(readWorkloadUsage(source, inventory)?.pods ?? []), claimsOf(source)];
    return pods.map((one) => ({ ...one, role }));
  };
  const byPool = new Map(system.pools.map((pool) => [pool, podsOfPool(pool)]));
  const dataPools = system.pools.filter(
    ({ role, storage }) => !ROLES_WITHOUT_DATA.includes(role) && storage.value !== 'none',
  );
  const members = dataPools.length > 0 ? dataPools : system.pools;
  const pinnedZones = members.map(({ scheduling }) => permittedLabelValues(scheduling.spec, isZoneKey));
  return {
    pods: [
      ...[...byPool.values()].flat(),
      ...(system.helpers ?? []).map(({ replicas, demand }) => readPodUsage(replicas, demand)),
    ],
    data: {
      engine: system.engine,
      members: members.flatMap((pool) => byPool.get(pool) ?? []),
      copies: replicationFactor(system) || 1,
      zones: pinnedZones.includes(undefined) ? undefined : new Set(pinnedZones.flat()).size,
      hasBackups: system.hasBackups ?? false,
    },
  };
}

/**
 * Returns the number of copies of each write. If clients choose it, the safest choice counts. If no part declares it,
 * each member of a quorum has all data.
 */
function replicationFactor({ conditions }: System): number {
  const chosen = conditions.map((part) => ('cases' in part ? part.cases[part.cases.length - 1].condition : part));
  const declared = chosen.flatMap(({ copies }) => copies ?? []);
  return declared.length > 0 ? Math.max(...declared) : totalReplicas(chosen[0]?.pools ?? []);
}
