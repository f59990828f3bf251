/*
 * Reports operators that don't work for a construct. Its resources then keep their last status, which may be Ready.
 */

import { StatusProblem } from './report';
import { ClusterView } from './view';
import { desiredReplicas } from './workloads';
import { annotationOf, KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { CatalogueEntry } from '../../operators/vendor/entry';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { LiveDefinition } from '../../support/model/live';
import { resourceHealth } from '../../support/model/read/health';
import { groupOfVersion } from '../cluster/lists';
import { findControllers, findOperatorOfGroup } from '../cluster/operators';

/** Returns the operator that manages an object of this library. Certificates have their own findings. */
export function findManagingOperator(object: KubeObject): CatalogueEntry | undefined {
  const group = groupOfVersion(object.apiVersion);
  const isManaged = isLibraryObject(object) && group !== 'cert-manager.io' && resourceHealth(object) !== undefined;
  return isManaged ? findOperatorOfGroup(group) : undefined;
}

export function stoppedOperatorProblems(objects: readonly KubeObject[], view: ClusterView): StatusProblem[] {
  const operators = new Set(objects.flatMap((object) => findManagingOperator(object) ?? []));
  return [...operators].flatMap((operator): StatusProblem[] => {
    const controllers = findControllers(operator, view.allDeployments, namespaceOf(objects[0]));
    if (controllers.length === 0 || controllers.some(({ status }) => status?.availableReplicas > 0)) return [];
    const [deployment] = controllers;
    const [namespace, { name }] = [namespaceOf(deployment), objectNameOf(deployment)];
    const start = view.formatKubectl('scale', deployment, `deployment/${name}`, '--replicas=1');
    return [
      {
        state: 'at-risk',
        subjects: [`the operator ${namespace}/${name}`],
        text: 'does not run, so nothing fails over or is replaced',
        next:
          desiredReplicas(deployment) === 0
            ? `apply its manifests again, or run ${start}`
            : `find the cause with cdk8s-data status -n ${namespace}`,
        isRootCause: true,
      },
    ];
  });
}

export function stopAnnotationProblems(
  resource: KubeObject,
  view: ClusterView,
  { stopAnnotations = [] }: Partial<LiveDefinition> = {},
): StatusProblem[] {
  return stopAnnotations.flatMap(({ name, value, effect }): StatusProblem[] => {
    const found = annotationOf(resource, name);
    if (found === undefined || !value.test(found)) return [];
    const { kind } = resource;
    const target = `${kind.toLowerCase()}.${groupOfVersion(resource.apiVersion)}/${objectNameOf(resource).name}`;
    return [
      {
        state: 'at-risk',
        subjects: [`the ${kind} ${objectNameOf(resource).name}`],
        text: `has the annotation ${name}=${found}, so ${effect}`,
        next: `unless that is intended, run ${view.formatKubectl('annotate', resource, target, `${name}-`)}`,
        isRootCause: true,
      },
    ];
  });
}
