import type { EngineRequest } from './cluster-declaration';
import { IDataEngine, PlanRequest } from './engine';
import { PropEdits } from '../../core/guarantees/declaration';
import { refuse } from '../../core/guarantees/message';
import { mapImages } from '../../core/manifests/image-fields';
import { ComponentKind, TaskPlan, WorkloadPlan } from '../../core/plan';
import { resolveMemoryRequest } from '../../core/props/resources';
import { GROUPS_ANNOTATION } from '../../render/builtin/annotations/member-state';
import { sortedJson } from '../../render/builtin/content-hash';
import { podOwnerName } from '../../render/builtin/names';
import { PlannedWorkload } from '../../render/planned-workload';

/* The defaults, checks and annotations that `DataCluster` adds for an engine that a user has written. */

/** An engine of this library. It applies all props itself, and the commands have a model of its system. */
export interface LibraryEngine<Options = any> extends IDataEngine {
  readonly isOfLibrary: true;
  readonly options: Options;
  /** Returns the same engine with other options. */
  withOptions(options: Options): IDataEngine;
  /** Returns the edits of its options that the errors of rules try. */
  propEdits(request: PlanRequest): PropEdits<EngineRequest<Options>>[];
}

/** Whether a user has written the engine, and not this library. */
export function isOwnEngine(engine: IDataEngine): boolean {
  return !('isOfLibrary' in engine);
}

/** Returns the plan of a user's engine, with `pods` and `imageRegistry`. @throws if it ignores another prop */
export function planOfOwnEngine(engine: IDataEngine, request: PlanRequest): WorkloadPlan {
  const plan = withPodsAndRegistry(engine.plan(request), request);
  checkMemoryRequests(plan, request);
  checkSizesAreUsed(plan, request);
  return plan;
}

function withPodsAndRegistry(plan: WorkloadPlan, { pods, imageRegistry }: PlanRequest): WorkloadPlan {
  const mapImage = (image: string) => (imageRegistry === undefined ? image : withRegistry(imageRegistry, image));
  // the maps of variables and settings may have keys such as `image`
  const withOptions = <Part extends Pick<TaskPlan, 'image' | 'borrowed' | 'pod'>>(part: Part): Part => ({
    ...part,
    image: mapImage(part.image),
    borrowed: mapImages(part.borrowed, mapImage),
    pod: part.pod ?? pods,
  });
  return {
    ...plan,
    components: plan.components.map((one) => ({
      ...withOptions(one),
      sidecars: mapImages(one.sidecars, mapImage),
    })),
    tasks: plan.tasks.map(withOptions),
    scriptImage: plan.scriptImage && mapImage(plan.scriptImage),
  };
}

/**
 * Replaces the registry of an image. As in Docker, the first part of a name is a registry if it has a dot or a port, or
 * is `localhost`.
 */
function withRegistry(registry: string, image: string): string {
  if (image.startsWith(`${registry}/`)) return image;
  const [first, ...rest] = image.split('/');
  if (rest.length === 0) return `${registry}/library/${image}`;
  const hasRegistry = /[.:]|^localhost$/.test(first);
  return `${registry}/${hasRegistry ? rest.join('/') : image}`;
}

function checkMemoryRequests({ components }: WorkloadPlan, { path }: PlanRequest): void {
  for (const { resources } of components) {
    resolveMemoryRequest(path, resources, { name: 'the heap', bytes: resources.heapBytes ?? 0 });
  }
}

function checkSizesAreUsed({ components }: WorkloadPlan, { path, storage, resources }: PlanRequest): void {
  const volumes = components.flatMap((component) => component.volumes ?? []);
  if (storage.storageClass !== undefined && volumes.every(({ storageClass }) => storageClass === undefined)) {
    refuse({
      path,
      what: 'storage',
      problem: `the engine ignores the StorageClass ${storage.storageClass}`,
      change:
        "copy request.storage.storageClass into its volume, or remove the class if the cluster is installed, because PVCs can't change theirs",
    });
  }
  const ignored = (['memoryBytes', 'memoryRequestBytes', 'cpuMillis', 'cpuLimitMillis'] as const).filter(
    (field) => resources[field] !== undefined && components.every((one) => one.resources[field] !== resources[field]),
  );
  if (ignored.length === 0) return;
  refuse({
    path,
    what: 'resources',
    problem: `no component of the engine has the declared ${ignored.join(', ')}`,
    change: 'copy request.resources into the resources of a component, or remove resources',
  });
}

/**
 * Writes how the members replicate into their workloads, for `survives` and `check`. The pod templates stay the same.
 */
export function annotateGroups(workload: PlannedWorkload): void {
  const { plan } = workload;
  for (const component of plan.components) {
    const { name, kind, launchedBy } = component;
    const groups = plan.groups.filter(({ components }) => components.includes(name));
    if (groups.length === 0 || launchedBy || kind === ComponentKind.JOB) continue;
    const facts = groups.map(({ components: _, moreBy: __, progress: ___, ...group }) => group);
    workload
      .object(kind === ComponentKind.STATEFUL_SET ? 'StatefulSet' : 'Deployment', podOwnerName(plan, component))
      .metadata.addAnnotation(GROUPS_ANNOTATION, sortedJson(facts));
  }
}
