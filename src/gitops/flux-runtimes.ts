/*
 * Flux tries all objects of a Kustomization in a dry run before it applies any of them, and the webhooks of Kubeflow
 * Trainer and Kueue reject a TrainJob whose TrainingRuntime does not exist. So an earlier Kustomization with the same
 * folder creates the runtimes.
 * Source: ApplyAll in ssa/manager_apply.go of https://github.com/fluxcd/pkg.
 */
import { ApiObject } from 'cdk8s';
import { groupAndKind } from './kinds';
import { CREATED_FIRST_ANNOTATION, MAX_NAME_LENGTH } from './names';
import { embeddedYaml } from '../core/manifests/write/yaml-quoting';
import { contentHash } from '../render/builtin/content-hash';

const HASH_LENGTH = 8;

export function hasTrainingRuntimes(objects: ApiObject[]): boolean {
  return objects.some((object) => groupAndKind(object) === 'trainer.kubeflow.org/TrainingRuntime');
}

/** Returns the name of the Kustomization that creates the runtimes for the Kustomization of a chart. */
export function runtimesKustomizationName(name: string): string {
  const fullName = `${name}-runtimes`;
  if (fullName.length <= MAX_NAME_LENGTH) return fullName;
  const suffix = `${contentHash(name, HASH_LENGTH)}-runtimes`;
  return name.slice(0, MAX_NAME_LENGTH - suffix.length) + suffix;
}

/**
 * Returns the patches that reduce a chart to its runtimes and namespaces. These are only created if they are missing,
 * so the chart's Kustomization owns them afterwards, and prunes a runtime together with its TrainJob.
 */
export function runtimesOnlyPatches(): object[] {
  // Kustomize requires a kind and a name in each patch, and ignores them if the patch has a target.
  const anyObject = { apiVersion: 'v1', kind: 'Any' };
  const annotations = { [CREATED_FIRST_ANNOTATION]: 'true', 'kustomize.toolkit.fluxcd.io/ssa': 'IfNotPresent' };
  return [
    {
      patch: embeddedYaml({ ...anyObject, metadata: { name: 'any', annotations } }),
      target: { kind: '(Namespace|TrainingRuntime)' },
    },
    {
      patch: embeddedYaml({ ...anyObject, metadata: { name: 'any' }, $patch: 'delete' }),
      target: { annotationSelector: `!${CREATED_FIRST_ANNOTATION}` },
    },
  ];
}
