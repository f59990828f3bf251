import { ApiObjectProps } from 'cdk8s';
import { nullValues } from './chart-admission';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { PodOptions, SitePlan } from '../../core/plan';
import { orNone, withoutUndefined } from '../../core/plan/absent';
import { refusePodFields } from '../../core/props/pod';
import { withNodeRequirements } from '../../render/builtin/pods/node-affinity';
import { podSpecAdditions } from '../../render/builtin/pods/pod-additions';
import { OperatorChart } from '../vendor/entry';

/** A Helm chart that a GitOps tool installs. */
interface HelmInstallation {
  readonly chart: OperatorChart;
  readonly version: string;
  /** The name of the Helm release, and of the objects that install it. */
  readonly name: string;
  /** The namespace of the operator. */
  readonly namespaceName: string;
  readonly values: Record<string, any>;
  /**
   * The paths of defaults that are removed. They can't be null in `values`, because `kubectl apply` drops null from an
   * object.
   */
  readonly removedDefaults?: string[];
}

const OCI = 'oci://';

/**
 * Returns the pod settings as chart values. Empty values are omitted, because they would override the chart's defaults.
 * `antiAffinity` keeps the replicas apart.
 */
export function podChartValues(
  path: string,
  pods: PodOptions | undefined,
  antiAffinity?: k8s.Affinity,
): Record<string, any> {
  if (pods?.sidecars?.length) {
    refuse({
      path,
      what: 'pods.sidecars',
      got: `${pods.sidecars.length}`,
      expected: 'none, because the chart does not support additional containers',
      change: 'remove them, or use OperatorInstall.vendored()',
    });
  }
  if (pods?.mounts?.length) {
    refuse({
      path,
      what: 'pods.mounts',
      problem: 'the library has no values for the volumes of the chart',
      change: 'remove them, or use OperatorInstall.vendored()',
    });
  }
  refusePodFields(path, pods, ['addedInitContainers', 'addedVolumes', 'addedVolumeMounts', 'pullImages'], {
    problem: 'the library has no value of the chart for it',
    change: 'remove it, or use OperatorInstall.vendored()',
  });
  const { imagePullSecrets: _, ...values } = podSpecAdditions(pods);
  return withoutUndefined({ ...values, affinity: withNodeRequirements(antiAffinity, pods?.nodeAffinity) });
}

/** Returns the names of pull Secrets as chart values. */
export function pullSecretValues(pods: PodOptions | undefined): Record<string, any> {
  const { imagePullSecrets } = podSpecAdditions(pods);
  return imagePullSecrets ? { imagePullSecrets } : {};
}

/** Returns the name of the pull Secret for a chart that takes only one. */
export function resolveSolePullSecret(path: string, pods: PodOptions | undefined): string | undefined {
  const secrets = pods?.imagePullSecrets ?? [];
  if (secrets.length <= 1) return secrets[0];
  return refuse({
    path,
    what: 'pods.imagePullSecrets',
    got: `${secrets.length}`,
    expected: 'only one, because the chart supports no more',
    change: 'put the credentials of all registries into one Secret',
  });
}

/**
 * Rejects pod settings that the chart does not support. `names`: properties of `PodOptions`; `environment` includes
 * `secretVariables`.
 */
export function refuseUnsupportedByChart(
  path: string,
  pods: PodOptions | undefined,
  ...names: ('annotations' | 'environment' | 'labels' | 'nodeAffinity' | 'priorityClass')[]
): void {
  const unsupported = [...names, ...(names.includes('environment') ? (['secretVariables'] as const) : [])];
  const declared = unsupported.find((name) => Object.keys(pods?.[name] ?? {}).length > 0);
  if (declared === undefined) return;
  refuse({
    path,
    what: `pods.${declared}`,
    got: JSON.stringify(pods![declared]),
    expected: 'none, because the chart does not support it',
    change: 'remove it',
  });
}

/** Replaces the registry of a chart's image. The path stays the same. */
export function imageRepositoryValues(imageRegistry: string | undefined, image: string): Record<string, any> {
  return imageRegistry === undefined ? {} : { repository: `${imageRegistry}/${image}` };
}

/**
 * Returns the same rule as `softSpreadConstraints`, for charts that support affinities but no topology spread
 * constraints.
 */
export function softAntiAffinity(
  matchLabels: Record<string, string>,
  { hostLabel, zoneLabel, zones }: SitePlan,
): Record<string, any> {
  const domains = [hostLabel, ...(zones.length > 1 ? [zoneLabel] : [])];
  const terms = domains.map((topologyKey) => ({
    podAffinityTerm: { labelSelector: { matchLabels }, topologyKey },
    weight: 100,
  }));
  return { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } };
}

/**
 * Returns the Application that installs a chart. Argo CD renders the chart, including its folder `crds/`, and applies
 * the result. The Application neither prunes nor has a finalizer, so no CRD is deleted with the Application, or when
 * the chart removes it. Registry URLs with a scheme need Argo CD 3.1.
 * https://argo-cd.readthedocs.io/en/stable/user-guide/oci/, https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
 */
export function argoHelmApplication(
  { chart, version, name, namespaceName, values, removedDefaults = [] }: HelmInstallation,
  argo: { readonly namespaceName: string; readonly project: string },
): ApiObjectProps {
  const repository = chartRepositoryUrl(chart, version);
  const source = repository.startsWith(OCI)
    ? { repoURL: `${repository}/${chart.name}`, path: '.' }
    : { repoURL: repository, chart: chart.name };
  const helm = {
    parameters: orNone(removedDefaults.map((path) => ({ name: path, value: 'null' }))),
    releaseName: name,
    valuesObject: values,
  };
  return nonPruningApplication({ name, namespaceName }, argo, {
    ...source,
    targetRevision: `${chart.versionPrefix ?? ''}${version}`,
    helm,
  });
}

/** Returns an Application that never deletes its objects. */
export function nonPruningApplication(
  { name, namespaceName }: Pick<HelmInstallation, 'name' | 'namespaceName'>,
  argo: { readonly namespaceName: string; readonly project: string },
  source: Record<string, any>,
): ApiObjectProps {
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name, namespace: argo.namespaceName },
    spec: {
      destination: { namespace: namespaceName, server: 'https://kubernetes.default.svc' },
      project: argo.project,
      source,
      syncPolicy: { automated: { prune: false, selfHeal: true }, syncOptions: ['ServerSideApply=true'] },
    },
  };
}

function chartRepositoryUrl({ repository }: OperatorChart, version: string): string {
  return repository.replaceAll('{version}', version);
}

/**
 * Returns the HelmRelease that installs a chart, its source, and a ConfigMap if defaults are removed. Flux installs the
 * chart with Helm, which by default creates CRDs in `crds/` but never updates them. CreateReplace changes that.
 * https://fluxcd.io/flux/components/helm/helmreleases/#controlling-the-lifecycle-of-custom-resource-definitions
 */
export function fluxRelease(helm: HelmInstallation, everySeconds: number): ApiObjectProps[] {
  const { chart, version, name, namespaceName, values, removedDefaults = [] } = helm;
  const metadata = { name, namespace: namespaceName };
  const interval = `${everySeconds}s`;
  const chartVersion = `${chart.versionPrefix ?? ''}${version}`;
  const repository = chartRepositoryUrl(chart, version);
  const oci = repository.startsWith(OCI);
  const source: ApiObjectProps = oci
    ? {
        apiVersion: 'source.toolkit.fluxcd.io/v1',
        kind: 'OCIRepository',
        metadata,
        spec: {
          interval,
          layerSelector: { mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip', operation: 'copy' },
          ref: { tag: chartVersion },
          url: `${repository}/${chart.name}`,
        },
      }
    : {
        apiVersion: 'source.toolkit.fluxcd.io/v1',
        kind: 'HelmRepository',
        metadata,
        spec: { interval, url: repository },
      };
  const nullValueConfigMaps =
    removedDefaults.length === 0
      ? []
      : [
          {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name: `${name}-removed-values`, namespace: namespaceName },
            data: { 'values.yaml': `${JSON.stringify(nullValues(removedDefaults), undefined, 2)}\n` },
          } satisfies k8s.ConfigMap,
        ];
  return [
    source,
    ...nullValueConfigMaps,
    {
      apiVersion: 'helm.toolkit.fluxcd.io/v2',
      kind: 'HelmRelease',
      metadata,
      spec: {
        ...(oci
          ? { chartRef: { kind: 'OCIRepository', name } }
          : {
              chart: {
                spec: { chart: chart.name, version: chartVersion, sourceRef: { kind: 'HelmRepository', name } },
              },
            }),
        install: { crds: 'CreateReplace' },
        interval,
        releaseName: name,
        upgrade: { crds: 'CreateReplace' },
        values,
        valuesFrom: orNone(nullValueConfigMaps.map((map) => ({ kind: map.kind, name: map.metadata.name }))),
      },
    },
  ];
}
