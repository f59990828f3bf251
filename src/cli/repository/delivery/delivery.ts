/*
 * Follows the owners of a repository, from those that are applied by hand to the objects that they deploy.
 */

import { dirname, join } from 'path';
import { generateApplications, selectedPaths } from './application-set';
import { applicationPaths, applicationSources, findDestinationCluster } from './argo-cd';
import { kustomizationPath, kustomizationSource, requiredReferences, releaseSource, findKubeConfigName } from './flux';
import { FolderIndex, relativePosixPath, PathReference } from './folders';
import {
  addDeployed,
  addReference,
  ancestorsOf,
  Controller,
  declareOwner,
  Owner,
  ownerKey,
  formatOwner,
} from './owner';
import { DeployedSource, SourceRenderer } from './renderer';
import { HelmSource, OwnerSource, OwnerContext } from './source';
import { mergeHelmValues, readValuesFile } from './values';
import { annotationOf, objectKeyOf, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { Note } from '../../../core/manifests/read/manifests';
import { at, isDeepEqual } from '../../../core/manifests/value';
import { CREATED_FIRST_ANNOTATION } from '../../../gitops/names';
import { reportProgress } from '../../command/progress';
import { readTextFile, realPath } from '../file-cache';
import { inInclusionOrder } from '../kustomize';
import { Environment } from '../model';
import { formatObstacle, Obstacle } from '../obstacle';
import { originsOf, setOrigins } from '../source-locations';

const CONTROLLERS = new Map<string, Controller>([
  ['argoproj.io/Application', 'Argo CD'],
  ['argoproj.io/ApplicationSet', 'ApplicationSet'],
  ['kustomize.toolkit.fluxcd.io/Kustomization', 'Flux'],
  ['helm.toolkit.fluxcd.io/HelmRelease', 'Helm'],
]);

const UNKNOWN_APPLICATIONS: Obstacle = {
  reason: 'only Argo CD can generate its Applications',
  nextStep: 'run argocd appset generate, and add the output to the input',
};

const MISSING_VALUES: Obstacle = {
  reason: 'some of its values are not in the input, or are in a Secret',
  nextStep: 'check whether they change volumes, images or names',
};

/** A chart may generate Applications that deploy the chart again. */
const MAX_OWNERS = 10_000;
const MAX_OWNER_DEPTH = 20;

/**
 * Whether Argo CD or Flux deploys other objects for this one. The Kustomization that first creates the runtimes of a
 * chart is no owner, because the chart's own Kustomization takes them over.
 */
export function isOwner(object: KubeObject): boolean {
  return CONTROLLERS.has(groupKindOf(object)) && annotationOf(object, CREATED_FIRST_ANNOTATION) === undefined;
}

/** An object of the input as it is written, or as its kustomization or chart renders it. */
interface InputObject {
  readonly object: KubeObject;
  readonly environment: string;
}

/**
 * Finds the owners in a repository, such as Applications and HelmReleases, and renders the objects that each deploys.
 */
export class OwnerGraph {
  public readonly owners: Owner[] = [];
  public readonly deployments: DeployedSource[] = [];
  public readonly notes: Note[] = [];
  /** The real paths of the files that owners read. */
  public readonly filesRead = new Set<string>();
  /** The reasons why sources were not rendered, by `sourceKey`. */
  public readonly obstaclesBySource = new Map<string, Obstacle[]>();
  private readonly inputByName: Map<string, InputObject[]>;
  private readonly deployed = new Map<string, KubeObject>();
  /** The manifests of owners that deploy themselves. */
  private readonly selfDeployed = new Map<KubeObject, Owner>();
  /** The environment in which the root of each owner was found. */
  private readonly rootEnvironments = new Map<Owner, string>();
  private pending: Owner[] = [];

  /** `unfollowed`: the sources that are not to be rendered, by `sourceKey`. */
  public constructor(
    private readonly environments: readonly Environment[],
    private readonly folders: FolderIndex,
    private readonly renderer: SourceRenderer,
    private readonly unfollowed: ReadonlyMap<string, Obstacle> = new Map(),
  ) {
    this.inputByName = groupByKeys(this.inputObjects(), ({ object }) => [
      `${object.kind} ${objectNameOf(object).name}`,
    ]);
  }

  private inputObjects(): InputObject[] {
    return this.environments.flatMap(({ name, objects }) => objects.map((object) => ({ object, environment: name })));
  }

  /** Finds all owners and renders their sources. Clusters are named by their paths relative to `input`. */
  public followOwners(input: string): void {
    const candidates = this.inputObjects().filter(({ object }) => isOwner(object));
    this.folders.identifyOwnRepository(candidates.flatMap((candidate) => this.referencedPaths(candidate)));
    const roots = this.rootsAmong(candidates);
    const byKey = groupByKeys(roots, ({ object }) => [objectKeyOf(object)]);
    // one cluster can't have two owners with one name
    const homeClusterOf = ({ object, environment }: InputObject) =>
      (byKey.get(objectKeyOf(object)) ?? []).length > 1
        ? relativePosixPath(input, environment).replace(/\/?\*$/, '')
        : undefined;
    for (const root of roots) this.addOwner(root.object, root.environment, homeClusterOf(root));
    this.deployPending();
    for (const { object, environment } of candidates.filter((candidate) => !roots.includes(candidate))) {
      if (this.filesRead.has(realSourceFile(object))) continue;
      this.addOwner(object, environment, undefined);
      this.deployPending();
    }
    // the merged chart values were written into the owner's first manifest, so copy them to the one that it deploys
    for (const [manifest, { unrenderedReleases, object }] of this.selfDeployed) {
      if (unrenderedReleases.length > 0) Object.assign(manifest, { spec: object.spec });
    }
  }

  private referencedPaths({ object, environment }: InputObject): PathReference[] {
    switch (CONTROLLERS.get(groupKindOf(object))) {
      case 'Argo CD':
        return applicationPaths(object);
      case 'ApplicationSet':
        return (generateApplications(object, this.folders) ?? []).flatMap(applicationPaths);
      case 'Flux':
        return [kustomizationPath(object, this.ownerContext(environment, undefined))];
      default:
        return [];
    }
  }

  /**
   * Returns the owners that no other owner seems to deploy. The others must be reached through their parent, whose
   * patches and variables may change them.
   */
  private rootsAmong(candidates: readonly InputObject[]): InputObject[] {
    const namedBy = groupByKeys(candidates, (candidate) => this.filesNamedBy(candidate));
    return candidates.filter((candidate) =>
      (namedBy.get(realSourceFile(candidate.object)) ?? []).every((other) => other.object === candidate.object),
    );
  }

  private filesNamedBy(candidate: InputObject): string[] {
    const isFlux = CONTROLLERS.get(groupKindOf(candidate.object)) === 'Flux';
    return this.referencedPaths(candidate)
      .flatMap((path) => this.folders.findFolder(path, isFlux || this.folders.isOwnRepository(path.url)) ?? [])
      .flatMap((folder) => {
        const files = this.folders.filesBelow(folder).map((file) => realPath(file));
        const parts = inInclusionOrder([...new Set(files.map((file) => dirname(file)))]);
        return [...files, ...parts.flatMap(({ resourceFiles }) => resourceFiles)];
      });
  }

  private addOwner(object: KubeObject, root: string, home: string | undefined, parent?: Owner): void {
    const controller = CONTROLLERS.get(groupKindOf(object)) as Controller;
    const cluster = (controller === 'Argo CD' ? findDestinationCluster(object) : findKubeConfigName(object)) ?? home;
    const sameOwner = ancestorsOf(parent).find(
      (other) => ownerKey(other) === objectKeyOf(object) && other.home === home,
    );
    if (sameOwner) {
      declareOwner(object, sameOwner);
      this.selfDeployed.set(object, sameOwner);
      return;
    }
    const owner = {
      object,
      controller,
      parent,
      home,
      cluster,
      deployedObjects: [],
      folders: [],
      unrenderedReleases: [],
      isFullyRendered: false,
    };
    declareOwner(object, owner);
    this.rootEnvironments.set(owner, root);
    this.owners.push(owner);
    if (this.owners.length <= MAX_OWNERS && ancestorsOf(parent).length < MAX_OWNER_DEPTH) this.pending.push(owner);
  }

  /**
   * Renders the sources of all pending owners. Those that lack a referenced ConfigMap come last, because another owner
   * may deploy it.
   */
  private deployPending(): void {
    while (this.pending.length > 0) {
      const ready = this.pending.filter((owner) => this.hasRequiredObjects(owner));
      const parents = this.pending.filter(({ controller }) => controller !== 'Helm');
      const next = new Set([ready, parents, this.pending].find((owners) => owners.length > 0));
      this.pending = this.pending.filter((owner) => !next.has(owner));
      for (const owner of next) {
        reportProgress('following owner', this.deployments.length, this.owners.length);
        if (owner.controller === 'ApplicationSet') this.expandApplicationSet(owner);
        else this.deploy(owner);
      }
    }
  }

  private hasRequiredObjects({ object, home }: Owner): boolean {
    return requiredReferences(object).every(({ kind, name, namespace }) =>
      this.deployed.has(`${home} ${kind} ${namespace ?? objectNameOf(object).namespace} ${name}`),
    );
  }

  /** `reader`: the owner whose references are recorded. */
  private ownerContext(root: string, home: string | undefined, reader?: Owner): OwnerContext {
    const find = (kind: string, namespace: string | undefined, name: unknown) => {
      const candidates = (this.inputByName.get(`${kind} ${name}`) ?? []).filter(({ object }) =>
        [undefined, namespace].includes(objectNameOf(object).namespace),
      );
      const isUnique = candidates.every(({ object }) => isDeepEqual(object, candidates[0].object));
      const declared = candidates.find(({ environment }) => isUnique || environment === root);
      const found = this.deployed.get(`${home} ${kind} ${namespace} ${name}`) ?? declared?.object;
      if (reader) addReference(reader, { kind, name: String(name), object: found });
      return found;
    };
    return { folders: this.folders, find };
  }

  private expandApplicationSet(set: Owner): void {
    const key = ownerKey(set);
    const applications = this.unfollowed.has(key) ? undefined : generateApplications(set.object, this.folders);
    set.obstacle = applications === undefined ? UNKNOWN_APPLICATIONS : undefined;
    this.recordSource(key, set.obstacle);
    if (applications === undefined) {
      // so that a comparison shows a renamed folder
      Object.assign(set.object, { selectedPaths: selectedPaths(at(set.object, 'spec', 'generators'), this.folders) });
      return;
    }
    const origins = originsOf(set.object).map((origin) => ({ ...origin, lacksFieldLines: true }));
    for (const application of applications) setOrigins(application, origins);
    set.isFullyRendered = true;
    const { name } = origins[0].file;
    this.recordDeployment({ owner: set, objects: applications, files: [], folder: dirname(name), renderedFrom: name });
  }

  private sourcesOf(owner: Owner): OwnerSource[] {
    const context = this.ownerContext(this.rootEnvironments.get(owner) as string, owner.home, owner);
    if (owner.controller === 'Argo CD') return applicationSources(owner.object, this.folders);
    return [(owner.controller === 'Flux' ? kustomizationSource : releaseSource)(owner.object, context)];
  }

  private deploy(owner: Owner): void {
    const obstacles = this.sourcesOf(owner).flatMap((source) => this.deploySource(source, owner) ?? []);
    owner.obstacle = obstacles.find(({ isPullProblem }) => isPullProblem) ?? obstacles[0];
    owner.isFullyRendered = obstacles.length === 0;
  }

  /** Renders a source and records its objects. Returns the reason if not all of them are known. */
  private deploySource(source: OwnerSource, owner: Owner): Obstacle | undefined {
    const key = sourceKey(source, owner);
    const result = this.unfollowed.get(key) ?? this.renderer.render(source, owner);
    if (!('objects' in result)) {
      const obstacle: Obstacle = 'error' in result ? { reason: result.error, nextStep: 'correct that' } : result;
      this.recordSource(key, obstacle);
      const isNoted = obstacle.isPullProblem || obstacle.hasUnknownValues;
      if ('error' in result) this.addNote(owner, `is not followed: ${result.error}`);
      else if (isNoted) this.addNote(owner, `is not followed: ${formatObstacle(result)}`);
      // so that a comparison shows a change of the owner, wherever its values are
      if (source.valuesError) Object.assign(owner.object, { valuesAreBroken: true });
      if (source.type !== 'chart') return obstacle;
      if (obstacle.hasUnknownValues) owner.unrenderedReleases.push({ ...source.release, values: {} });
      else this.addUnrendered(source, owner);
      return obstacle;
    }
    this.recordSource(key, undefined);
    this.recordDeployment(result);
    if (source.type !== 'chart') return undefined;
    this.markAsRead(source.valueFiles);
    if (result.doubt) {
      this.addNote(owner, `may deploy other objects: ${formatObstacle(result.doubt)}`);
      // so that each change of the values is reported as not judged
      source.writeValuesIntoOwner(source.release.values);
    }
    return result.doubt ?? (source.lacksValues ? MISSING_VALUES : undefined);
  }

  private addUnrendered({ folder, release, valueFiles, writeValuesIntoOwner }: HelmSource, owner: Owner): void {
    if (folder === undefined) this.markAsRead(valueFiles);
    const defaults =
      folder === undefined ? [] : [join(folder, 'values.yaml')].filter((file) => this.folders.hasFile(file));
    const values = mergeHelmValues(...defaults.map((file) => readValuesFile(file).values ?? {}), release.values);
    owner.unrenderedReleases.push({ ...release, values });
    writeValuesIntoOwner(values);
    const files = [...defaults, ...valueFiles].map((name) => ({ name, text: readTextFile(name) }));
    setOrigins(owner.object, [
      ...originsOf(owner.object),
      ...files.map((file) => ({ file, line: 1, lacksFieldLines: true })),
    ]);
  }

  private recordSource(key: string, obstacle: Obstacle | undefined): void {
    this.obstaclesBySource.set(key, [this.obstaclesBySource.get(key) ?? [], obstacle ?? []].flat());
  }

  private addNote(owner: Owner, predicate: string): void {
    const [{ file, line }] = originsOf(owner.object);
    this.notes.push({ file: file.name, line, text: `${formatOwner(owner)} ${predicate}` });
  }

  private markAsRead(files: readonly string[]): void {
    for (const file of files) this.filesRead.add(realPath(file));
  }

  private recordDeployment(deployment: DeployedSource): void {
    const { owner, objects, files, folder } = deployment;
    this.deployments.push(deployment);
    this.markAsRead(files);
    if (files.length > 0) owner.folders.push(folder);
    for (const object of objects) {
      const { namespace, name } = objectNameOf(object);
      addDeployed(owner, object);
      this.deployed.set(`${owner.cluster} ${object.kind} ${namespace} ${name}`, object);
      if (isOwner(object)) this.addOwner(object, this.rootEnvironments.get(owner) as string, owner.cluster, owner);
    }
  }
}

/** Returns a key for a source that stays the same when its path or version changes. */
function sourceKey(source: OwnerSource, owner: Owner): string {
  const isRemoteChart = source.type === 'chart' && source.folder === undefined;
  return `${ownerKey(owner)} ${isRemoteChart ? source.release.chart : ''}`;
}

function realSourceFile(object: KubeObject): string {
  const { name } = originsOf(object)[0].file;
  return name === 'standard input' ? name : realPath(name);
}

/**
 * Returns an environment for each deployment, named after its folder. If a name repeats or is in `usedNames`, the
 * owner's name is added.
 */
export function deploymentEnvironments(
  deployments: readonly DeployedSource[],
  usedNames: ReadonlySet<string>,
): Environment[] {
  const names = new Set(usedNames);
  const byFolder = groupByKeys(deployments, ({ folder }) => [folder]);
  return deployments.map(({ folder, owner, objects, files, renderedFrom }) => {
    const isAlone = files.length > 0 && byFolder.get(folder)?.length === 1 && !names.has(folder);
    const suffix = ['', objectNameOf(owner.object).name, owner.cluster ?? []]
      .flat()
      .join('@')
      .replaceAll(/[\\/]/g, '-');
    let name = isAlone ? folder : join(folder, suffix);
    for (let i = 2; names.has(name); i++) name = join(folder, `${suffix}@${i}`);
    names.add(name);
    return {
      name,
      objects: [...new Map(objects.map((object) => [objectKeyOf(object), object])).values()],
      renderedFrom,
    };
  });
}
