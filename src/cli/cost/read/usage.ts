/*
 * Sorts the objects of manifests into data systems, applications and jobs.
 */

import { relative } from 'path';
import { claimsOnly } from './pods';
import { readSystem } from './systems';
import { Workload, workloadOf } from './workloads';
import { holdsNoData } from '../../../catalogue/data-kinds';
import { count } from '../../../core/guarantees/words';
import { jsonText } from '../../../core/manifests/json-text';
import { isKnown } from '../../../core/manifests/kinds';
import { kindOf, KubeObject, labelOf, nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';
import { at, mapsOf } from '../../../core/manifests/value';
import { isOurs } from '../../check/ours';
import { externalSystemsIn, externalText } from '../../command/external';
import { Repository } from '../../repository/model';
import { System } from '../../survives/model';
import { findSystems } from '../../survives/read/find';
import { Inventory } from '../../survives/read/inventory';
import { RELEASES } from '../../survives/read/not-judged';
import { textOf } from '../../survives/read/selectors';
import { claimTemplatesOf } from '../../survives/read/workload';
import { summaryOf } from '../../survives/survey';
import { referenceTo } from '../../survives/words';
import { Item, Pods, sum, Unknown, Usage } from '../model';

const [INSTANCE, APPLICATION, COMPONENT] = ['instance', 'name', 'component'].map((name) => `app.kubernetes.io/${name}`);

/** Kinds that have pods, in the groups that are known to hold no data. */
const WITH_PODS = /(Job|Application|Rollout|Workflow|Notebook|Collector|Kibana|Pooler|KafkaNodePool|Run)$/;

const EXTERNAL = 'external, so its cost is on the bill of whoever runs it';

interface Read extends Workload {
  readonly object: KubeObject;
  /** The data system that it belongs to. */
  readonly owner?: System;
}

/** Reads each environment apart. `shorten` returns the path of an environment below the input. */
export function usageOf({ environments, skipped }: Repository, shorten: (name: string) => string): Usage {
  const all = environments.map(({ name, objects }) => {
    const { items, unknown } = usageOfObjects(objects);
    const environment = environments.length > 1 ? shorten(name).replace(/[\\/]?\*$/, '') || '.' : undefined;
    return { items: items.map((item) => ({ ...item, environment })), unknown };
  });
  const files = skipped.filter(({ next }) => next !== undefined).map(({ file, reason }) => ({ name: file, reason }));
  return { items: all.flatMap(({ items }) => items), unknown: [...files, ...all.flatMap(({ unknown }) => unknown)] };
}

/** Returns the `shorten` of `usageOf` for the inputs of a command. */
export function below(inputs: readonly string[]): (name: string) => string {
  return (name) => (inputs.length === 1 ? relative(inputs[0], name) : name);
}

export function usageOfObjects(objects: readonly KubeObject[]): Usage {
  const inventory = new Inventory(objects);
  const { systems } = findSystems(inventory);
  const taken = new Set(systems.flatMap(objectsOf));
  const claimsOf = (workload: KubeObject) => takeClaims(workload, inventory, taken);
  const ofSystems = systems.map((system) => readSystem(system, inventory, claimsOf));

  const others = withoutOwned(objects).filter((object) => !taken.has(object));
  const workloads = others.flatMap((object): Read[] => {
    const workload = workloadOf(object, inventory);
    if (!workload) return [];
    taken.add(object);
    return [
      { object, ...workload, pods: [...workload.pods, ...(workload.period === 'month' ? [claimsOf(object)] : [])] },
    ];
  });
  // the claims that were read from a cluster belong to StatefulSets and operators
  const claims = others
    .filter(
      (object) =>
        object.kind === 'PersistentVolumeClaim' && !taken.has(object) && at(object, 'metadata', 'uid') === undefined,
    )
    .map((object): Read => ({ object, period: 'month', pods: [claimsOnly([object], inventory)] }));

  // exporters and backups have the labels of their system, but some charts give one name to all their parts
  const owners = indexed(systems.filter(isNamedAfterEngine), (system) => [installationOf(system.objects[0])]);
  const all = [...workloads, ...claims].map((read) => ({
    ...read,
    owner: owners.get(installationOf(read.object))?.[0],
  }));
  const attached = indexed(
    all.filter(({ owner }) => owner),
    ({ object }) => [installationOf(object)],
  );
  const attachedTo = (system: System) =>
    (attached.get(installationOf(system.objects[0])) ?? []).filter(({ owner }) => owner === system);
  return {
    items: [
      ...systems.map((system, i) => systemItem(system, ofSystems[i], attachedTo(system))),
      ...grouped(all.filter(({ owner, period }) => !owner || period === 'hour')),
    ],
    unknown: [
      ...others.filter((object) => !taken.has(object)).flatMap(unknownOf),
      ...externalSystemsIn(objects).map((system) => ({ name: externalText(system), reason: EXTERNAL })),
      ...workloads.filter(({ period }) => period === 'hour').flatMap(({ object }) => missingClaims(object, inventory)),
    ],
  };
}

function objectsOf({ objects, pools, helpers = [] }: System): KubeObject[] {
  return [...objects, ...[...pools, ...helpers].flatMap(({ source }) => source ?? [])];
}

function systemItem(system: System, { pods, data }: ReturnType<typeof readSystem>, attached: readonly Read[]): Item {
  const [first] = system.objects;
  const hasBackups =
    data.hasBackups ||
    attached.some(({ object }) => object.kind === 'CronJob' && /backup|dump/.test(nameOf(object).name));
  return {
    // the name in the program
    name: (isOurs(first) && labelOf(first, INSTANCE)) || system.name,
    namespace: nameOf(first).namespace,
    summary: summaryOf(system),
    period: 'month',
    pods: [...pods, ...attached.filter(({ period }) => period === 'month').flatMap((read) => read.pods)],
    data: { ...data, hasBackups },
  };
}

function isNamedAfterEngine({ engine, objects: [first] }: System): boolean {
  return labelOf(first, INSTANCE) !== undefined && (labelOf(first, APPLICATION) ?? '').includes(engine.slice(0, 5));
}

function installationOf(object: KubeObject): string {
  return [nameOf(object).namespace, labelOf(object, INSTANCE), labelOf(object, APPLICATION)].join(' ');
}

/** The output of `kubectl get` also has the objects that controllers made. */
function withoutOwned(objects: readonly KubeObject[]): KubeObject[] {
  const names = new Set(objects.map((object) => `${nameOf(object).namespace} ${referenceTo(object)}`));
  return objects.filter(
    (object) =>
      !mapsOf(at(object, 'metadata', 'ownerReferences')).some(
        ({ kind, name }) =>
          ['Pod', 'ReplicaSet'].includes(object.kind) ||
          names.has(`${nameOf(object).namespace} ${textOf(kind)}/${textOf(name)}`),
      ),
  );
}

/** Returns the names of the claims that a workload mounts, at any depth of a custom resource. */
function claimNamesIn({ spec }: KubeObject): string[] {
  return [...new Set([...jsonText(spec ?? null).matchAll(/"claimName":"([^"]+)"/g)].map(([, name]) => name))];
}

/** A claim counts for the first workload that mounts it. */
function takeClaims(workload: KubeObject, inventory: Inventory, taken: Set<KubeObject>): Pods {
  const templates = claimTemplatesOf(workload).map((template) => at(template, 'metadata', 'name'));
  const claims = claimNamesIn(workload)
    .filter((name) => !templates.includes(name))
    .map((name) => inventory.named('PersistentVolumeClaim', name, workload))
    .filter((claim) => !claim || !taken.has(claim));
  for (const claim of claims) if (claim) taken.add(claim);
  return claimsOnly(claims, inventory);
}

/** The claims of a job cost money all month. */
function missingClaims(job: KubeObject, inventory: Inventory): Unknown[] {
  return claimNamesIn(job)
    .filter((name) => !inventory.named('PersistentVolumeClaim', name, job))
    .map((name) => ({
      name: `PersistentVolumeClaim/${name}`,
      reason: 'a job mounts this PVC, and the input lacks it',
    }));
}

/** Joins the workloads of one release that have the same period. */
function grouped(workloads: readonly Read[]): Item[] {
  const releaseOf = ({ object }: Read) =>
    labelOf(object, INSTANCE) ?? labelOf(object, 'release') ?? nameOf(object).name;
  const used = workloads.filter(({ pods }) =>
    pods.some(({ replicas, volumes, gaps }) => replicas + volumes.length + gaps.length > 0),
  );
  return [
    ...indexed(used, (read) => [[nameOf(read.object).namespace, releaseOf(read), read.period].join(' ')]).values(),
  ].map((group) => ({
    name: releaseOf(group[0]),
    namespace: nameOf(group[0].object).namespace,
    summary: describe(group),
    period: group[0].period,
    pods: group.flatMap(({ pods }) => pods),
  }));
}

/** `Deployment, 3 pods`, `flink, 5 pods`, `its Jobs (setup, backup), 2 pods`. */
function describe(group: readonly Read[]): string {
  const pods = sum(group.flatMap((read) => read.pods.map(({ replicas }) => replicas)));
  const titles = (label: string) => [
    ...new Set(group.map(({ object }) => (pods > 0 && isOurs(object) && labelOf(object, label)) || object.kind)),
  ];
  const title = group.every(({ owner }) => owner)
    ? `its Jobs (${titles(COMPONENT).join(', ')})`
    : titles(APPLICATION).join(' and ');
  return pods > 0 ? `${title}, ${count(pods, 'pod')}` : title;
}

function unknownOf(object: KubeObject): Unknown[] {
  const [kind, name] = [kindOf(object), [nameOf(object).namespace, referenceTo(object)].filter(Boolean).join('/')];
  if (RELEASES.includes(kind)) return [{ name, reason: 'a controller renders its manifests in the cluster' }];
  return isKnown(kind) || (holdsNoData(object) && !WITH_PODS.test(kind))
    ? []
    : [{ name, reason: 'the pods and volumes of this kind are not known' }];
}
