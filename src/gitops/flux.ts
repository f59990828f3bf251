import { ApiObject, ApiObjectMetadata, ApiObjectProps, Duration, Lazy } from 'cdk8s';
import { DeployedChart, GitOpsAdapter } from './adapter';
import { fluxHealthChecks, isEndlessJob } from './endless-jobs';
import { FluxOptions } from './flux-options';
import { hasTrainingRuntimes, runtimesOnlyPatches, runtimesKustomizationName } from './flux-runtimes';
import { FluxSource } from './flux-source';
import { findUnpatchedAnnotation, isProtectedFromDeletion } from './kinds';
import { checkGitOpsName, CREATED_FIRST_ANNOTATION } from './names';
import { ResourceHealth } from './resource-health';
import { StatusCheck } from './status-check';
import { orNone } from '../core/plan/absent';
import { checkWholeSeconds } from '../core/props/values';

const GROUP = 'kustomize.toolkit.fluxcd.io';
const PRUNE_ANNOTATION = `${GROUP}/prune`;
const SUBSTITUTE_ANNOTATION = `${GROUP}/substitute`;
const DISABLED = 'disabled';

/**
 * Text in which Flux would substitute variables or remove a dollar sign:
 * https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution
 */
const SUBSTITUTION_PATTERN = /\$[{$]/;

/**
 * Creates a Kustomization for each chart. It waits until all Kustomizations of the previous stage are healthy at the
 * same revision
 * (https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go,
 * checkDependencies).
 */
export function fluxAdapter(options: FluxOptions): GitOpsAdapter {
  const path = 'GitOpsTool.flux';
  const namespaceName = checkGitOpsName(path, 'namespaceName', options.namespaceName ?? 'flux-system');
  const source = options.source ?? FluxSource.gitRepository('flux-system');
  const externalDependencies = (options.dependsOn ?? []).map((name) => checkGitOpsName(path, 'dependsOn', name));
  const interval = checkWholeSeconds(
    path,
    'interval',
    options.interval ?? Duration.minutes(10),
    'Duration.minutes(10)',
    60,
  );
  const timeout = checkWholeSeconds(path, 'timeout', options.timeout ?? Duration.minutes(5), 'Duration.minutes(10)');
  const serviceAccountName =
    options.serviceAccountName && checkGitOpsName(path, 'serviceAccountName', options.serviceAccountName);

  const kustomization = (metadata: ApiObjectMetadata, { files }: DeployedChart, spec: object): ApiObjectProps => ({
    apiVersion: `${GROUP}/v1`,
    kind: 'Kustomization',
    metadata: { ...metadata, namespace: namespaceName },
    spec: {
      // the data systems must survive the deletion of this object
      deletionPolicy: 'Orphan',
      interval: formatGoDuration(interval),
      path: `./${files.folder}`,
      retryInterval: '1m',
      serviceAccountName,
      sourceRef: { kind: source._kind, name: source._name, namespace: source._namespaceName },
      timeout: formatGoDuration(timeout),
      ...spec,
    },
  });
  const dependencies = ({ stage, previousStageNames }: DeployedChart, ...more: string[]) =>
    orNone(
      [...previousStageNames, ...(stage === 'definitions' ? [] : externalDependencies), ...more].map((name) => ({
        name,
      })),
    );
  const chartKustomization = (chart: DeployedChart): ApiObjectProps =>
    kustomization({ name: chart.name }, chart, {
      dependsOn: Lazy.any({
        produce: () =>
          hasTrainingRuntimes(chart.objects())
            ? dependencies(chart, runtimesKustomizationName(chart.name))
            : dependencies(chart),
      }),
      healthCheckExprs: Lazy.any({ produce: () => healthCheckExpressions(chart.health()) }),
      healthChecks: Lazy.any({ produce: () => fluxHealthChecks(chart.objects(), chart.health()) }),
      prune: chart.stage !== 'definitions',
      wait: Lazy.any({ produce: () => !chart.objects().some(isEndlessJob) }),
    });
  const runtimesKustomization = (chart: DeployedChart): ApiObjectProps =>
    kustomization(
      { name: runtimesKustomizationName(chart.name), annotations: { [CREATED_FIRST_ANNOTATION]: 'true' } },
      chart,
      {
        dependsOn: dependencies(chart),
        patches: runtimesOnlyPatches(),
        prune: false,
      },
    );

  return {
    namespaceName,
    takesSingleFiles: false,
    runsHooks: false,
    title: 'Flux',
    objects: (charts) =>
      Object.fromEntries(charts.map((one) => [`kustomization-${one.name}`, chartKustomization(one)])),
    lateObjects: (charts) =>
      Object.fromEntries(
        charts
          .filter(({ objects }) => hasTrainingRuntimes(objects()))
          .map((one) => [`runtimes-${one.name}`, runtimesKustomization(one)]),
      ),
    annotate: (object) => {
      if (isProtectedFromDeletion(object)) disableUnlessSet(object, PRUNE_ANNOTATION);
      if (SUBSTITUTION_PATTERN.test(JSON.stringify(object.toJson()))) disableUnlessSet(object, SUBSTITUTE_ANNOTATION);
    },
  };
}

/** Sets an annotation of Flux to `disabled`, unless the user has set it as an annotation or a label. */
function disableUnlessSet(object: ApiObject, key: string): void {
  if (findUnpatchedAnnotation(object, key) === undefined && object.metadata.getLabel(key) === undefined) {
    object.metadata.addAnnotation(key, DISABLED);
  }
}

/**
 * Returns the `healthCheckExprs` of a Kustomization. If an object has no status, the expressions fail and Flux waits.
 * Flux also waits if `status.observedGeneration` is outdated. Of the API version only the group is compared.
 * Source: https://fluxcd.io/flux/components/kustomize/kustomizations/#health-check-expressions
 */
function healthCheckExpressions(health: ResourceHealth[]): any[] | undefined {
  if (health.length === 0) return undefined;
  return health.map(({ group, kind, ready, failed = [] }) => ({
    apiVersion: `${group}/v1`,
    kind,
    current: joinCel(ready, '&&'),
    failed: failed.length === 0 ? undefined : joinCel(failed, '||'),
  }));
}

function joinCel(checks: StatusCheck[], operator: '&&' | '||'): string {
  return checks.map(({ _cel }) => _cel).join(` ${operator} `);
}

/** Formats a duration for Go. */
function formatGoDuration(seconds: number): string {
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}
