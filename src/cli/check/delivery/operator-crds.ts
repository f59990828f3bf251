/*
 * Finds the custom resources that are deleted if the CRDs of an operator's chart are, although it is not rendered.
 */

import { outcomeOfOwnerDeletion, findPruningOutcome, isReinstalled, outcomeOfPruning } from './owners';
import { QUALIFIED_DATA_KINDS } from '../../../catalogue/data-kinds';
import { isOperatorChart, mayDefineKind } from '../../../catalogue/operator-charts';
import { OPERATORS } from '../../../catalogue/systems';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { ChartRelease, Owner, ownerOf } from '../../repository/delivery/owner';
import { ManifestDiff } from '../diff/manifest-diff';
import { Sides } from '../input/sides';

/** The new objects of all environments for each previous owner, because an operator serves its whole cluster. */
const NEXT_OBJECTS = new WeakMap<Owner, readonly KubeObject[]>();

export function linkOperators({ before, after }: Sides): void {
  const objects = after.environments.flatMap((environment) => environment.objects);
  for (const owner of before.owners) NEXT_OBJECTS.set(owner, objects);
}

export function operatorReleases({ unrenderedReleases }: Owner): ChartRelease[] {
  return unrenderedReleases.filter(({ chart }) => isOperatorChart(chart));
}

const CRD_SWITCHES = [['installCRDs'], ['crds', 'create'], ['crds', 'enabled'], ['crds', 'install'], ['crd', 'create']];

function disablesCrds({ values }: ChartRelease): boolean {
  return CRD_SWITCHES.some((path) => at(values, ...path) === false);
}

const ANY_CRD: KubeObject = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: {} };

/** Whether the owner's tool deletes the CRDs that a release had. `next` is undefined for a removed owner. */
export function dropsCrds(release: ChartRelease, previous: Owner, next: Owner | undefined): boolean {
  if (disablesCrds(release)) return false;
  if (!next) {
    const outcomes = [findPruningOutcome(previous.object), outcomeOfOwnerDeletion(previous, ANY_CRD)];
    return outcomes.every((outcome) => outcome?.deleted !== 'never');
  }
  const successor = next.unrenderedReleases.find(({ chart }) => chart === release.chart);
  // Helm never deletes the CRDs of the folder crds/, but Argo CD prunes them
  const isSkipped = next.controller === 'Argo CD' && successor?.skipsCrds === true && !release.skipsCrds;
  const isDropped = successor ? disablesCrds(successor) || isSkipped : !next.isFullyRendered;
  return isReinstalled(previous, next) || (isDropped && outcomeOfPruning(next, ANY_CRD).deleted !== 'never');
}

/** Returns the data systems that stay in the input, and whose kinds the chart may define. */
export function dependentResources(release: ChartRelease, owner: Owner, diff: ManifestDiff): KubeObject[] {
  const isInOtherCluster = (object: KubeObject) => {
    const cluster = ownerOf(object)?.cluster;
    return cluster !== undefined && owner.cluster !== undefined && cluster !== owner.cluster;
  };
  const kinds = dataKindsOf(release);
  const objects = NEXT_OBJECTS.get(owner) ?? diff.next;
  return objects.filter((object) => kinds.includes(groupKindOf(object)) && !isInOtherCluster(object));
}

/** Returns the kinds of data systems that an operator's chart may define, with their groups. */
export function dataKindsOf({ chart }: ChartRelease): string[] {
  const known = [...QUALIFIED_DATA_KINDS, ...OPERATORS.flatMap(({ kinds }) => kinds)];
  return known.filter((kind) => mayDefineKind(chart, kind));
}
