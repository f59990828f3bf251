import { ApiObject, ApiObjectMetadata, ApiObjectProps, Duration, Lazy } from 'cdk8s';
import { Delivered, Delivery } from './delivery';
import { fluxHealthChecks, isEndlessJob } from './endless-jobs';
import { FluxOptions } from './flux-options';
import { CREATED_FIRST, hasRuntimes, onlyRuntimes, runtimesName } from './flux-runtimes';
import { FluxSource } from './flux-source';
import { annotation, isKept } from './marks';
import { checkedName } from './names';
import { ResourceHealth } from './resource-health';
import { StatusCheck } from './status-check';
import { refuse } from '../core/guarantees/message';
import { orNone } from '../core/plan/absent';
import { exampleWith, nearestDuration } from '../core/props/typed-values';

const GROUP = 'kustomize.toolkit.fluxcd.io';
const PRUNE = `${GROUP}/prune`;
const SUBSTITUTE = `${GROUP}/substitute`;
const DISABLED = 'disabled';

/**
 * Text in which Flux would substitute variables or remove a dollar sign:
 * https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution
 */
const SUBSTITUTED = /\$[{$]/;

/**
 * Creates a Kustomization for each chart. It waits until all Kustomizations of the previous stage are healthy at the same revision
 * (https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go, checkDependencies).
 */
export function flux(options: FluxOptions): Delivery {
  const path = 'GitOpsTool.flux';
  const namespaceName = checkedName(path, 'namespaceName', options.namespaceName ?? 'flux-system');
  const source = options.source ?? FluxSource.gitRepository('flux-system');
  if (typeof source !== 'object' || !('_kind' in source)) {
    refuse({
      path,
      what: 'source',
      got: `'${source}'`,
      expected: "a value such as FluxSource.gitRepository('flux-system')",
      change: 'use such a value',
    });
  }
  const others = (options.dependsOn ?? []).map((name) => checkedName(path, 'dependsOn', name));
  const interval = seconds(path, 'interval', options.interval ?? Duration.minutes(10), 60);
  const timeout = seconds(path, 'timeout', options.timeout ?? Duration.minutes(5), 1);
  const serviceAccountName =
    options.serviceAccountName && checkedName(path, 'serviceAccountName', options.serviceAccountName);

  const kustomization = (metadata: ApiObjectMetadata, { files }: Delivered, spec: object): ApiObjectProps => ({
    apiVersion: `${GROUP}/v1`,
    kind: 'Kustomization',
    metadata: { ...metadata, namespace: namespaceName },
    spec: {
      // the data systems must survive the deletion of this object
      deletionPolicy: 'Orphan',
      interval: written(interval),
      path: `./${files.folder}`,
      retryInterval: '1m',
      serviceAccountName,
      sourceRef: { kind: source._kind, name: source._name, namespace: source._namespaceName },
      timeout: written(timeout),
      ...spec,
    },
  });
  const dependencies = ({ stage, after }: Delivered, ...more: string[]) =>
    orNone([...after, ...(stage === 'definitions' ? [] : others), ...more].map((name) => ({ name })));
  const forChart = (chart: Delivered): ApiObjectProps =>
    kustomization({ name: chart.name }, chart, {
      dependsOn: Lazy.any({
        produce: () =>
          hasRuntimes(chart.objects()) ? dependencies(chart, runtimesName(chart.name)) : dependencies(chart),
      }),
      healthCheckExprs: Lazy.any({ produce: () => expressions(chart.health()) }),
      healthChecks: Lazy.any({ produce: () => fluxHealthChecks(chart.objects(), chart.health()) }),
      prune: chart.stage !== 'definitions',
      wait: Lazy.any({ produce: () => !chart.objects().some(isEndlessJob) }),
    });
  const forRuntimes = (chart: Delivered): ApiObjectProps =>
    kustomization({ name: runtimesName(chart.name), annotations: { [CREATED_FIRST]: 'true' } }, chart, {
      dependsOn: dependencies(chart),
      patches: onlyRuntimes(),
      prune: false,
    });

  return {
    namespaceName,
    takesSingleFiles: false,
    runsHooks: false,
    title: 'Flux',
    objects: (delivered) => Object.fromEntries(delivered.map((one) => [`kustomization-${one.name}`, forChart(one)])),
    lateObjects: (delivered) =>
      Object.fromEntries(
        delivered
          .filter(({ objects }) => hasRuntimes(objects()))
          .map((one) => [`runtimes-${one.name}`, forRuntimes(one)]),
      ),
    mark: (object) => {
      if (isKept(object)) addUnlessSaid(object, PRUNE);
      if (SUBSTITUTED.test(JSON.stringify(object.toJson()))) addUnlessSaid(object, SUBSTITUTE);
    },
  };
}

function addUnlessSaid(object: ApiObject, key: string): void {
  if (annotation(object, key) === undefined && object.metadata.getLabel(key) === undefined) {
    object.metadata.addAnnotation(key, DISABLED);
  }
}

/**
 * https://fluxcd.io/flux/components/kustomize/kustomizations/#health-check-expressions. If an object has no status, the expressions fail and Flux waits.
 * Flux also waits if `status.observedGeneration` is outdated. Of the API version only the group is compared.
 */
function expressions(health: ResourceHealth[]): any[] | undefined {
  if (health.length === 0) return undefined;
  return health.map(({ group, kind, ready, failed = [] }) => ({
    apiVersion: `${group}/v1`,
    kind,
    current: joined(ready, '&&'),
    failed: failed.length === 0 ? undefined : joined(failed, '||'),
  }));
}

function joined(checks: StatusCheck[], word: '&&' | '||'): string {
  return checks.map(({ _cel }) => _cel).join(` ${word} `);
}

function seconds(path: string, what: string, told: Duration, least: number): number {
  const given = typeof told === 'object' && 'toSeconds' in told ? told.toSeconds({ integral: false }) : NaN;
  if (!Number.isInteger(given) || given < least) {
    refuse({
      path,
      what,
      got: Number.isNaN(given) ? `'${told}'` : `${given} s`,
      expected: `a whole number of seconds, at least ${least}`,
      change: `write ${what}: ${nearestDuration(given, exampleWith('Duration.minutes(10)', told), least)}`,
    });
  }
  return given;
}

/** Formats a duration for Go. */
function written(time: number): string {
  return time % 60 === 0 ? `${time / 60}m` : `${time}s`;
}
