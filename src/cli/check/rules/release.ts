import { Judgement, RuleDefinition } from './rule-definition';
import { suggestsData } from '../../../catalogue/data-names';
import { at } from '../../../core/manifests/value';
import { asOwner, Owner, Release } from '../../repository/delivery/owner';
import { addedObjects } from '../added-objects';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { changesCluster, fateOf, fateWithOwner, isReinstalled } from '../owners';
import { pathText } from '../path';
import { changedValues, isReleaseWithData } from '../releases';
import { Change, World } from '../world';

export const RELEASE: RuleDefinition = {
  id: 'change/release',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'The release of a chart that is not rendered, and whose name or values show data, is not uninstalled. It keeps its name, its namespace and its cluster, and its values keep its volumes and databases enabled.',
  source:
    'Flux, Helm Releases, Release name and Target namespace: https://fluxcd.io/flux/components/helm/helmreleases/#release-name; ' +
    'Argo CD, Helm, Helm Release Name: https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#helm-release-name',
  judge: (change, open, world) => {
    const [was, is] = [asOwner(change.before), asOwner(change.after)];
    const releases = was?.charts.filter(isReleaseWithData) ?? [];
    if (!was || releases.length === 0 || open.length === 0) return [];
    if (!change.after) return releases.flatMap((release) => removed(release, was, open[0], world)).slice(0, 1);
    if (!is) return [];
    return [...releases.flatMap((release) => retargeted(release, was, is, open)), ...disabled(change, open)];
  },
};

const ADVICE = 'save its data first, and let this rule through once. With --charts, its objects are judged';

function releaseText({ name, chart }: Release): string {
  return `the release ${name} of the chart ${chart}`;
}

function isSameTarget(one: Release, other: Release): boolean {
  const [was, is] = [one, other].map(({ name, values }) => at(values, 'fullnameOverride') ?? name);
  return was === is && one.namespace === other.namespace;
}

function removed(release: Release, owner: Owner, field: Difference, world: World): Judgement[] {
  const isDeleted = fateOf(owner.object)?.deleted !== 'never' && fateWithOwner(owner).deleted !== 'never';
  if (isDeleted) {
    const todo = `${releaseText(release)} is deleted with it, including its PVCs, unless the chart keeps them: keep it, or ${ADVICE}`;
    return [{ ...field, todo }];
  }
  const added = addedObjects(world).flatMap((object) => asOwner(object)?.charts ?? []);
  const successors = added.filter(({ chart }) => chart === release.chart);
  if (successors.length === 0 || successors.some((other) => isSameTarget(release, other))) return [];
  const todo = `${releaseText(successors[0])} seems to take the place of ${release.name}, but starts without data: keep the name and namespace of the release`;
  return [{ ...field, todo }];
}

/** The fields that decide which release an owner installs, and where. */
const TARGET =
  /^spec\.(releaseName|targetNamespace|storageNamespace|kubeConfig|destination|chartRef|chart$|chart\.spec\.chart|sources?$)|\.helm($|\.releaseName|\.namespace)/;

function retargeted(release: Release, was: Owner, is: Owner, open: readonly Difference[]): Judgement[] {
  const effect = effectOn(release, was, is);
  if (effect === undefined) return [];
  const fields = open.filter(({ path }) => TARGET.test(pathText(path)));
  const todo = `${effect}: keep the field, or ${ADVICE}`;
  return (fields.length > 0 ? fields : open).map((field) => ({ ...field, todo }));
}

function effectOn(release: Release, was: Owner, is: Owner): string | undefined {
  if (changesCluster(was, is)) return `${releaseText(release)} starts without its data in the other cluster`;
  if (was.controller === 'Helm') {
    const isUninstalled = isReinstalled(was, is) || getsAnotherChart(release, is);
    return isUninstalled
      ? `Flux uninstalls ${releaseText(release)}, and installs one that may start without data`
      : undefined;
  }
  const successors = is.charts.filter(({ chart }) => chart === release.chart);
  if (successors.some((other) => isSameTarget(release, other))) return undefined;
  if (successors.length > 0) {
    return `the objects of ${releaseText(release)} get other names or another namespace, and start without data`;
  }
  const isDropped = is.charts.length + is.folders.length < was.charts.length + was.folders.length;
  return isDropped ? `pruning deletes ${releaseText(release)}` : undefined;
}

/** A chart without a version may be known only by the name of its source. */
function getsAnotherChart(release: Release, { object, charts: [next] }: Owner): boolean {
  if (at(object, 'spec', 'upgrade', 'chartNameChangeStrategy') === 'InPlaceUpdate') return false;
  return release.version !== undefined && next?.version !== undefined && next.chart !== release.chart;
}

const VOLUMES = /^(persistence|persistentVolume(Claim)?|dataStorage)$/;

function disabled(change: Change, open: readonly Difference[]): Judgement[] {
  return changedValues(change, open)
    .filter(({ path, was, is }) => path.at(-1) === 'enabled' && was === true && is === false)
    .filter(({ path }) => path.slice(-3, -1).some((key) => VOLUMES.test(key)) || isSystem(path))
    .map(({ path, field }) => ({
      ...field,
      todo: `without ${path.join('.')}, the chart no longer has the volume with the data: keep the value, or ${ADVICE}`,
    }));
}

/** Whether the path is that of the switch for a dependency with data. */
function isSystem(path: readonly string[]): boolean {
  return path.length === 2 && suggestsData(path[0]) && !/backup|restore|snapshot|migrat|volume|operator/i.test(path[0]);
}
