/*
 * Follows the owners of a repository, from those that are applied by hand to the objects that they deploy.
 */

import { realpathSync } from 'fs';
import { dirname, join } from 'path';
import { applicationsOf, selectedPaths } from './application-set';
import { applicationPaths, applicationSources, destinationOf } from './argo-cd';
import { kustomizationPath, kustomizationSource, neededBy, releaseSource, remoteClusterOf } from './flux';
import { Folders, pathBelow, Reference } from './folders';
import { addDeployed, Controller, declareOwner, Owner, ownerKey, ownerText } from './owner';
import { Deployment, Renderer } from './renderer';
import { Chart, Source, Surroundings } from './source';
import { mergedValues, parsedValues } from './values';
import { annotationOf, keyOf, kindOf, KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';
import { Note } from '../../../core/manifests/read/manifests';
import { at, same } from '../../../core/manifests/value';
import { CREATED_FIRST } from '../../../gitops/flux-runtimes';
import { progress } from '../../command/progress';
import { textOf } from '../kustomization';
import { Tree } from '../kustomize';
import { Environment } from '../model';
import { originsOf, setOrigins } from '../places';

const CONTROLLERS = new Map<string, Controller>([
  ['argoproj.io/Application', 'Argo CD'],
  ['argoproj.io/ApplicationSet', 'ApplicationSet'],
  ['kustomize.toolkit.fluxcd.io/Kustomization', 'Flux'],
  ['helm.toolkit.fluxcd.io/HelmRelease', 'Helm'],
]);

/** A chart may generate Applications that deploy the chart again. */
const MOST_OWNERS = 10_000;
const MOST_LEVELS = 20;

/** The Kustomization that creates the runtimes of a chart owns nothing, because that of the chart takes them over. */
export function isOwner(object: KubeObject): boolean {
  return CONTROLLERS.has(kindOf(object)) && annotationOf(object, CREATED_FIRST) === undefined;
}

/** An object of the input as it is written, or as its kustomization or chart renders it. */
interface Found {
  readonly object: KubeObject;
  readonly environment: string;
}

export class Delivery {
  public readonly owners: Owner[] = [];
  public readonly deployments: Deployment[] = [];
  public readonly notes: Note[] = [];
  /** The real paths of the files that owners read. */
  public readonly files = new Set<string>();
  /** The number of sources that were not rendered, for each key of `gapKey`. */
  public readonly gaps = new Map<string, number>();
  private readonly written: Map<string, Found[]>;
  private readonly deployed = new Map<string, KubeObject>();
  /** The manifests of owners that deploy themselves. */
  private readonly twins = new Map<KubeObject, Owner>();
  /** The environment in which the root of each owner was found. */
  private readonly roots = new Map<Owner, string>();
  private pending: Owner[] = [];

  /** `unfollowed`: the keys of `gaps` that are not to be rendered. */
  public constructor(
    private readonly environments: readonly Environment[],
    private readonly folders: Folders,
    private readonly renderer: Renderer,
    private readonly tree: Tree,
    private readonly unfollowed: ReadonlySet<string> = new Set(),
  ) {
    this.written = indexed(this.found(), ({ object }) => [`${object.kind} ${nameOf(object).name}`]);
  }

  private found(): Found[] {
    return this.environments.flatMap(({ name, objects }) => objects.map((object) => ({ object, environment: name })));
  }

  /** `input`: the folder below which the names of clusters begin. */
  public follow(input: string): void {
    const candidates = this.found().filter(({ object }) => isOwner(object));
    this.folders.identify(candidates.flatMap((candidate) => this.pathsOf(candidate)));
    const roots = this.rootsAmong(candidates);
    const byKey = indexed(roots, ({ object }) => [keyOf(object)]);
    // one cluster can't have two owners with one name
    const homeOf = ({ object, environment }: Found) =>
      (byKey.get(keyOf(object)) ?? []).length > 1 ? pathBelow(input, environment).replace(/\/?\*$/, '') : undefined;
    for (const root of roots) this.add(root.object, root.environment, homeOf(root));
    this.deployPending();
    for (const { object, environment } of candidates.filter((candidate) => !roots.includes(candidate))) {
      if (this.files.has(fileOf(object))) continue;
      this.add(object, environment, undefined);
      this.deployPending();
    }
    // the values of its charts have been merged into the other manifest
    for (const [twin, { charts, object }] of this.twins) {
      if (charts.length > 0) Object.assign(twin, { spec: object.spec });
    }
  }

  private pathsOf({ object, environment }: Found): Reference[] {
    switch (CONTROLLERS.get(kindOf(object))) {
      case 'Argo CD':
        return applicationPaths(object);
      case 'ApplicationSet':
        return (applicationsOf(object, this.folders) ?? []).flatMap(applicationPaths);
      case 'Flux':
        return [kustomizationPath(object, this.surroundings(environment, undefined))];
      default:
        return [];
    }
  }

  /** Returns the owners that no other one seems to deploy. Its patches and variables would change them. */
  private rootsAmong(candidates: readonly Found[]): Found[] {
    const namedBy = indexed(candidates, (candidate) => this.filesNamedBy(candidate));
    return candidates.filter((candidate) =>
      (namedBy.get(fileOf(candidate.object)) ?? []).every((other) => other.object === candidate.object),
    );
  }

  private filesNamedBy(candidate: Found): string[] {
    const isFlux = CONTROLLERS.get(kindOf(candidate.object)) === 'Flux';
    return this.pathsOf(candidate)
      .flatMap((path) => this.folders.folder(path, isFlux || this.folders.isOwn(path.url)) ?? [])
      .flatMap((folder) => {
        const files = this.folders.filesBelow(folder).map((file) => realpathSync(file));
        const parts = this.tree.ordered([...new Set(files.map((file) => dirname(file)))]);
        return [...files, ...parts.flatMap(({ resources }) => resources)];
      });
  }

  private add(object: KubeObject, root: string, home: string | undefined, parent?: Owner): void {
    const controller = CONTROLLERS.get(kindOf(object)) as Controller;
    const cluster = (controller === 'Argo CD' ? destinationOf(object) : remoteClusterOf(object)) ?? home;
    const twin = ancestorsOf(parent).find((other) => ownerKey(other) === keyOf(object) && other.home === home);
    if (twin) {
      declareOwner(object, twin);
      this.twins.set(object, twin);
      return;
    }
    const owner = {
      object,
      controller,
      parent,
      home,
      cluster,
      objects: [],
      folders: [],
      charts: [],
      isFollowed: false,
    };
    declareOwner(object, owner);
    this.roots.set(owner, root);
    this.owners.push(owner);
    if (this.owners.length <= MOST_OWNERS && ancestorsOf(parent).length < MOST_LEVELS) this.pending.push(owner);
  }

  /** Owners wait for their ConfigMaps, which another owner may deploy. */
  private deployPending(): void {
    while (this.pending.length > 0) {
      const ready = this.pending.filter((owner) => this.isReady(owner));
      const parents = this.pending.filter(({ controller }) => controller !== 'Helm');
      const next = new Set([ready, parents, this.pending].find((owners) => owners.length > 0));
      this.pending = this.pending.filter((owner) => !next.has(owner));
      for (const owner of next) {
        progress('following owner', this.deployments.length, this.owners.length);
        if (owner.controller === 'ApplicationSet') this.generate(owner);
        else this.deploy(owner);
      }
    }
  }

  private isReady({ object, home }: Owner): boolean {
    return neededBy(object).every(({ kind, name, namespace }) =>
      this.deployed.has(`${home} ${kind} ${namespace ?? nameOf(object).namespace} ${name}`),
    );
  }

  private surroundings(root: string, home: string | undefined): Surroundings {
    const find = (kind: string, namespace: string | undefined, name: unknown) => {
      const fitting = (this.written.get(`${kind} ${name}`) ?? []).filter(({ object }) =>
        [undefined, namespace].includes(nameOf(object).namespace),
      );
      const isUnique = fitting.every(({ object }) => same(object, fitting[0].object));
      const written = fitting.find(({ environment }) => isUnique || environment === root);
      return this.deployed.get(`${home} ${kind} ${namespace} ${name}`) ?? written?.object;
    };
    return { folders: this.folders, find };
  }

  private generate(set: Owner): void {
    const key = ownerKey(set);
    const applications = this.unfollowed.has(key) ? undefined : applicationsOf(set.object, this.folders);
    this.countGap(key, applications === undefined);
    if (applications === undefined) {
      // so that a comparison shows a renamed folder
      Object.assign(set.object, { selectedPaths: selectedPaths(at(set.object, 'spec', 'generators'), this.folders) });
      return;
    }
    const origins = originsOf(set.object).map((origin) => ({ ...origin, isWhole: true }));
    for (const application of applications) setOrigins(application, origins);
    set.isFollowed = true;
    const { name } = origins[0].file;
    this.record({ owner: set, objects: applications, files: [], folder: dirname(name), renderedFrom: name });
  }

  private sourcesOf(owner: Owner): Source[] {
    const surroundings = this.surroundings(this.roots.get(owner) as string, owner.home);
    if (owner.controller === 'Argo CD') return applicationSources(owner.object, this.folders);
    return [(owner.controller === 'Flux' ? kustomizationSource : releaseSource)(owner.object, surroundings)];
  }

  private deploy(owner: Owner): void {
    const complete = this.sourcesOf(owner).map((source) => this.deploySource(source, owner));
    owner.isFollowed = !complete.includes(false);
  }

  /** Returns whether all objects of the source are known. */
  private deploySource(source: Source, owner: Owner): boolean {
    const key = gapKey(source, owner);
    const result = this.unfollowed.has(key) ? undefined : this.renderer.render(source, owner);
    const isRendered = result !== undefined && !('error' in result);
    this.countGap(key, !isRendered);
    if (isRendered) this.record(result);
    else if (result) this.note(owner, result.error);
    if (source.type !== 'chart') return isRendered;
    if (isRendered || source.folder === undefined) this.claim(source.valueFiles);
    if (!isRendered) this.addUnrendered(source, owner);
    return isRendered && !source.lacksValues;
  }

  private addUnrendered({ folder, release, valueFiles, inlineValues }: Chart, owner: Owner): void {
    const defaults = folder === undefined ? [] : [join(folder, 'values.yaml')].filter((file) => this.folders.has(file));
    const values = mergedValues(...defaults.map((file) => parsedValues(textOf(file)) ?? {}), release.values);
    owner.charts.push({ ...release, values });
    inlineValues(values);
    const files = [...defaults, ...valueFiles].map((name) => ({ name, text: textOf(name) }));
    setOrigins(owner.object, [...originsOf(owner.object), ...files.map((file) => ({ file, line: 1, isWhole: true }))]);
  }

  private countGap(key: string, isGap: boolean): void {
    this.gaps.set(key, (this.gaps.get(key) ?? 0) + Number(isGap));
  }

  private note(owner: Owner, error: string): void {
    const [{ file, line }] = originsOf(owner.object);
    this.notes.push({ file: file.name, line, text: `${ownerText(owner)} is not followed: ${error}` });
  }

  private claim(files: readonly string[]): void {
    for (const file of files) this.files.add(realpathSync(file));
  }

  private record(deployment: Deployment): void {
    const { owner, objects, files, folder } = deployment;
    this.deployments.push(deployment);
    this.claim(files);
    if (files.length > 0) owner.folders.push(folder);
    for (const object of objects) {
      const { namespace, name } = nameOf(object);
      addDeployed(owner, object);
      this.deployed.set(`${owner.cluster} ${object.kind} ${namespace} ${name}`, object);
      if (isOwner(object)) this.add(object, this.roots.get(owner) as string, owner.cluster, owner);
    }
  }
}

function ancestorsOf(owner: Owner | undefined): Owner[] {
  return owner ? [owner, ...ancestorsOf(owner.parent)] : [];
}

/** The same for a source before and after a change of its path or version. */
function gapKey(source: Source, owner: Owner): string {
  const isRemoteChart = source.type === 'chart' && source.folder === undefined;
  return `${ownerKey(owner)} ${isRemoteChart ? source.release.chart : ''}`;
}

function fileOf(object: KubeObject): string {
  const { name } = originsOf(object)[0].file;
  return name === 'standard input' ? name : realpathSync(name);
}

/** An environment has the name of its folder. `taken`: other environments. If a name repeats, that of the owner is added. */
export function environmentsOf(deployments: readonly Deployment[], taken: ReadonlySet<string>): Environment[] {
  const names = new Set(taken);
  const byFolder = indexed(deployments, ({ folder }) => [folder]);
  return deployments.map(({ folder, owner, objects, files, renderedFrom }) => {
    const isAlone = files.length > 0 && byFolder.get(folder)?.length === 1 && !names.has(folder);
    const suffix = ['', nameOf(owner.object).name, owner.cluster ?? []].flat().join('@').replaceAll(/[\\/]/g, '-');
    let name = isAlone ? folder : join(folder, suffix);
    for (let i = 2; names.has(name); i++) name = join(folder, `${suffix}@${i}`);
    names.add(name);
    return { name, objects: [...new Map(objects.map((object) => [keyOf(object), object])).values()], renderedFrom };
  });
}
