import { ApiObject, ApiObjectProps, Chart } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { rejectedDefaultPaths, withChartLimits } from './chart-admission';
import { argoHelmApplication, fluxRelease } from './helm';
import { withSupportedDefaults } from './inherited';
import { argoKustomization, fluxKustomization, deploymentPatches } from './kustomization';
import { OperatorInstall } from './operator-install';
import { resolveOperatorVersion, checkKubernetes, OperatorInstance, flagUntestedVersion } from './operator-instance';
import { InstalledOperatorProps } from './operator-props';
import { checkNamespaceName, findCommonNamespace } from './watches';
import { formatMessage, refuse, warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { KubeObject, withAnnotations } from '../../core/manifests/kube-object';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { PodOptions, SitePlan } from '../../core/plan';
import { InheritedProps, withPlatformDefaults } from '../../core/platform/defaults';
import { Platform } from '../../core/platform/platform';
import { chartNamespace } from '../../core/props/construct';
import { checkImageRegistry } from '../../core/props/image';
import { isNamespaceName } from '../../core/props/namespace';
import { checkPodsProp, IDENTITY_FIELDS, refusePodFields, variableNames } from '../../core/props/pod';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { resolveResources } from '../../core/props/resources';
import { checkWholeNumber } from '../../core/props/values';
import { byteQuantity, cpuQuantity } from '../../render/builtin/quantity';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { checkPodOnSite } from '../../render/pod-options';
import { addUniqueNameValidation } from '../../render/unique-names';
import { Quantities, ControllerSettings } from '../vendor/controller-settings';
import { CatalogueEntry, findReleaseSource } from '../vendor/entry';
import { ReleasePart, RELEASE_PARTS } from '../vendor/parts';
import { readRelease } from '../vendor/release';
import { pruneProtectedCrds, renderVendoredRelease } from '../vendor/render';
import { WatchedNamespaces } from '../vendor/watched';

/** The settings that an operator's folder derives from the props. */
export interface InstallSettings extends Pick<OperatorInstance, 'excluded'> {
  /** @default 'all' */
  readonly watched?: WatchedNamespaces;
  /** Environment variables of the controllers that the library sets. */
  readonly environment?: Record<string, string>;
  /**
   * Settings by the name of the Deployment.
   * @default - the request's replicas and resources for the first one
   */
  readonly controllers?: Record<string, ControllerSettings>;
  /** Command-line flags of the controllers, for installations with Kustomize. */
  readonly flags?: string[];
  /**
   * Whether these settings need cert-manager.
   * @default - as defined by the release
   */
  readonly needsCertManager?: boolean;
  /**
   * The version of the project's Helm chart.
   * @default - the version of the operator
   */
  readonly chartVersion?: string;
  /** The same settings as values of the project's Helm chart, if it has one. */
  readonly chartValues?: (request: ChartRequest) => Record<string, any>;
}

/** The input from which an operator's folder derives the settings. */
export interface InstallRequest {
  readonly path: string;
  readonly namespaceName: string;
  readonly site: SitePlan;
  readonly replicas?: number;
  readonly isReplicated: boolean;
  /** Those of the prop `resources`. */
  readonly resources?: Quantities;
  /**
   * Whether Argo CD or Flux installs the operator, from its chart or with Kustomize. Otherwise the release is vendored.
   */
  readonly byGitOpsTool: boolean;
  /** The namespace of the GitOps tool, if it is known. Webhooks must not block it. */
  readonly gitOpsNamespace: string;
}

/** The input for the values of a chart, with the defaults of the platform. */
export interface ChartRequest extends InstallRequest, InheritedProps {
  /** The name of the Helm release. */
  readonly release: string;
}

/** `certManager`: an existing cert-manager outside of the app, for operators that need one. */
export type InstallProps = InstalledOperatorProps & { readonly certManager?: IInstalledOperator };

/** All operators that an app installs. An app describes one Kubernetes cluster. */
const installedByApp = new WeakMap<IConstruct, { readonly path: string; readonly instance: OperatorInstance }[]>();

/** Installs an operator from a vendored release or with a GitOps tool. */
export class Installation {
  public readonly instance: OperatorInstance;
  /** The CRDs. Empty if a GitOps tool installs them. */
  public readonly definitions: ApiObject[];
  /** All objects except the CRDs. */
  public readonly objects: ApiObject[];

  constructor(
    scope: Construct,
    entry: CatalogueEntry,
    props: InstallProps,
    deriveSettings: (request: InstallRequest) => InstallSettings,
  ) {
    const { path } = scope.node;
    const version = resolveOperatorVersion(path, entry, props.version);
    const namespaceName = resolveOperatorNamespace(scope, props.namespaceName);
    const site = (props.platform ?? Platform.of(scope))._toSite();
    checkKubernetes(path, site.kubernetesMinor, { entry, version });
    checkImageRegistry(path, props.imageRegistry);
    checkPodsProp(path, props.pods);
    refusePodFields(path, props.pods, IDENTITY_FIELDS, {
      problem: "the operator's release binds its permissions to its own ServiceAccounts",
      change: 'remove it',
    });
    const replicas = checkReplicas(path, entry, props.replicas);
    const { vendored, argoCd } = (props.install ?? OperatorInstall.vendored())._method;
    if (vendored && findReleaseSource(entry, version)!.manifestsUrl === undefined) refuseVendoredInstall(path, entry);
    const resources = resourceQuantities(path, props.resources);
    const request = {
      path,
      namespaceName,
      site,
      replicas,
      isReplicated: (replicas ?? 1) > 1,
      resources,
      byGitOpsTool: !vendored,
      gitOpsNamespace: argoCd?.namespaceName ?? 'flux-system',
    };
    const settings = deriveSettings(request);
    const { watched = 'all', controllers = { [entry.controllers[0].name]: { replicas, resources } } } = settings;
    this.instance = { entry, version, namespaceName, watched, excluded: settings.excluded };
    registerSoleInstallation(scope, this.instance);
    if (settings.needsCertManager ?? entry.needsCertManager) {
      requireCertManager(scope, this.instance, props.certManager);
    }

    if (vendored) {
      const { pods, imageRegistry } = withPlatformDefaults(path, site, props);
      checkPodOnSite(path, site, pods ?? {});
      checkEnvironment(path, entry, pods);
      const rendered = renderVendoredRelease(
        entry,
        readRelease(path, entry, version, vendored.folder),
        withResolvedTokens(scope, {
          path,
          namespaceName,
          site,
          imageRegistry,
          pods,
          watched,
          environment: settings.environment ?? {},
          controllers,
          collectorNamespace: resolveCollectorNamespace(path, props),
        }),
      );
      const untestedAnnotation = flagUntestedVersion(path, entry, version);
      const crdScope = vendored.definitionsIn
        ? new Construct(vendored.definitionsIn, `${scope.node.id}-definitions`)
        : scope;
      this.definitions = rendered[ReleasePart.CRDS].map((object) => addObject(crdScope, object));
      this.objects = RELEASE_PARTS.filter((part) => part !== ReleasePart.CRDS)
        .flatMap((part) => rendered[part])
        .map((object) =>
          addObject(scope, object.kind === 'Deployment' ? withAnnotations(object, untestedAnnotation) : object),
        );
      if (vendored.definitionsIn) addUniqueNameValidation(crdScope);
    } else {
      checkNoPolicies(path, props);
      if (site.egress && props.networkPolicies === undefined) warnOfEgress(path);
      const render = (given: InstalledOperatorProps) =>
        this.gitOpsManifests(scope.node.id, request, given, { ...settings, controllers });
      const manifests = withResolvedTokens(scope, render(withSupportedDefaults(path, site, props, render)));
      const untestedAnnotation = flagUntestedVersion(path, entry, version);
      this.definitions = [];
      this.objects = manifests.map((object) => addObject(scope, withAnnotations(object, untestedAnnotation)));
    }
    addUniqueNameValidation(scope);
  }

  /** Returns the objects that make a GitOps tool install the operator. */
  private gitOpsManifests(
    name: string,
    request: InstallRequest,
    props: InstalledOperatorProps,
    settings: InstallSettings & Required<Pick<InstallSettings, 'controllers'>>,
  ): ApiObjectProps[] {
    const { path, site } = request;
    const { namespaceName, version, entry } = this.instance;
    const { chart, kustomization } = entry;
    const { argoCd, flux } = props.install!._method;
    const { pods, imageRegistry } = props;
    if (chart) {
      const values = withChartLimits(
        site,
        chart,
        settings.chartValues!({ ...request, release: name, pods, imageRegistry }),
      );
      const helm = {
        chart,
        version: settings.chartVersion ?? version,
        name,
        namespaceName,
        values,
        removedDefaults: rejectedDefaultPaths(site, chart),
      };
      checkReleaseName(path, helm.name);
      return argoCd ? [argoHelmApplication(helm, argoCd)] : fluxRelease(helm, flux!.everySeconds);
    }
    checkNamespaceName(path, 'id', name);
    const folder = {
      source: kustomization!,
      version,
      name,
      patches: deploymentPatches(path, site, kustomization!, namespaceName, props, settings),
    };
    return argoCd ? [argoKustomization(folder, argoCd)] : fluxKustomization(folder, flux!.everySeconds);
  }
}

/** Returns an object of several installations, for patches. */
export function getInstalledObject(
  path: string,
  installations: Pick<Installation, 'definitions' | 'objects'>[],
  kind: string,
  name: string,
): ApiObject {
  const candidates = installations.flatMap(({ definitions, objects }) => [...definitions, ...objects]);
  return (
    candidates.find((object) => object.kind === kind && object.name === name) ??
    refuse({
      path,
      what: 'object',
      got: `${kind} ${name}`,
      expected: `one of ${candidates.map((object) => `${object.kind} ${object.name}`).join(', ')}`,
      change: 'use an existing object',
    })
  );
}

/**
 * The longest name of a Helm release, from Flux's CRD:
 * https://github.com/fluxcd/helm-controller/blob/v1.4.0/config/crd/bases/helm.toolkit.fluxcd.io_helmreleases.yaml
 */
const MAX_RELEASE_NAME_LENGTH = 53;

function checkReleaseName(path: string, name: string): void {
  if (isNamespaceName(name) && name.length <= MAX_RELEASE_NAME_LENGTH) return;
  refuse({
    path,
    what: 'id',
    got: `'${name}', which is the name of the Helm release`,
    expected: `at most ${MAX_RELEASE_NAME_LENGTH} lower-case letters, digits and hyphens`,
    change: 'give the construct another ID',
  });
}

/** Installs only the CRDs of a release. */
export function installCrds(scope: Construct, entry: CatalogueEntry, version: string, folder: string): ApiObject[] {
  return pruneProtectedCrds(readRelease(scope.node.path, entry, version, folder)).map((object) =>
    addObject(scope, object),
  );
}

export function addObject(scope: Construct, object: KubeObject | ApiObjectProps): ApiObject {
  const { name, namespace } = object.metadata!;
  return new PlannedObject(
    scope,
    [object.kind, name, ...(namespace === undefined ? [] : [namespace])].join('-'),
    object as ApiObjectProps,
  );
}

function resolveOperatorNamespace(scope: Construct, declared: string | undefined): string {
  const namespaceName =
    declared ??
    chartNamespace(Chart.of(scope)) ??
    refuse({
      path: scope.node.path,
      what: 'namespace',
      got: 'none',
      expected: 'the namespace for the operator',
      change: `write namespaceName: '${scope.node.id}', or give the chart a namespace`,
    });
  return checkNamespaceName(scope.node.path, 'namespaceName', namespaceName);
}

function checkReplicas(path: string, entry: CatalogueEntry, replicas: number | undefined): number | undefined {
  if (replicas === undefined) return undefined;
  checkWholeNumber(path, 'replicas', replicas, 1);
  const singleton = entry.controllers.find(({ mayHaveReplicas }) => !mayHaveReplicas);
  if (replicas > 1 && singleton) {
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `1, because the pods of ${singleton.name} have no leader election and would interfere with each other`,
      change: 'write replicas: 1',
    });
  }
  return replicas;
}

function resolveCollectorNamespace(
  path: string,
  { networkPolicies = true, collectorNamespace = 'monitoring' }: InstalledOperatorProps,
): string | undefined {
  return networkPolicies ? checkNamespaceName(path, 'collectorNamespace', collectorNamespace) : undefined;
}

/**
 * Refuses `networkPolicies: true` and `collectorNamespace` for an operator that a GitOps tool installs. The pods of a
 * chart have other selectors, so the library can't create network policies for them.
 */
function checkNoPolicies(path: string, { networkPolicies, collectorNamespace }: InstalledOperatorProps): void {
  if (!networkPolicies && collectorNamespace === undefined) return;
  const what = networkPolicies ? 'networkPolicies' : 'collectorNamespace';
  refuse({
    path,
    what,
    got: `${networkPolicies ?? `'${collectorNamespace}'`} with Helm`,
    expected: 'no value, because the chart defines the network policies',
    change: `remove ${what}, or vendor the release`,
  });
}

function warnOfEgress(path: string): void {
  warn('operator/no-egress-policies', {
    path,
    what: 'egress of the platform',
    problem:
      "an operator that a GitOps tool installs gets no network policies, and can't start in a namespace that denies by default",
    change: 'write the policies for its namespace yourself, and write networkPolicies: false',
  });
}

function refuseVendoredInstall(path: string, { constructName }: CatalogueEntry): never {
  return refuse({
    path,
    what: 'install',
    got: 'OperatorInstall.vendored()',
    expected: `OperatorInstall.argoCd() or OperatorInstall.flux(), because the manifests of ${constructName} are not published as a file`,
    change: 'write install: OperatorInstall.argoCd() or install: OperatorInstall.flux()',
  });
}

/** Rejects environment variables for which there are other props. */
function checkEnvironment(path: string, entry: CatalogueEntry, pods: PodOptions | undefined): void {
  const reserved = variableNames(pods).find(
    (name) => name === entry.watch?.variable || entry.namespaceVariables?.includes(name),
  );
  if (reserved !== undefined) {
    refuse({
      path,
      what: `pods.environment.${reserved}`,
      got: `'${pods!.environment?.[reserved] ?? 'a Secret'}'`,
      expected: 'no value, because permissions depend on it',
      change: reserved === entry.watch?.variable ? 'write watches' : 'write namespaceName',
    });
  }
}

const CERT_MANAGER = 'cert-manager';

/**
 * Requires an existing cert-manager, or one in the app. Without it, the operator's certificates are rejected or its
 * webhook gets none. It may be declared later, so the app is checked at synthesis.
 */
function requireCertManager(
  scope: Construct,
  { entry, version }: OperatorInstance,
  certManager: IInstalledOperator | undefined,
): void {
  const { path, root } = scope.node;
  const change =
    'write new CertManager(...), or certManager: CertManager.existing({ version }) if it is installed already';
  if (certManager && certManager.operatorName !== CERT_MANAGER) {
    refuse({
      path,
      what: 'certManager',
      got: certManager.operatorName,
      expected: CERT_MANAGER,
      change,
    });
  }
  if (certManager) return;
  addValidation(scope, () =>
    (installedByApp.get(root) ?? []).some(({ instance }) => instance.entry.name === CERT_MANAGER)
      ? []
      : [
          formatMessage({
            path,
            what: 'certManager',
            got: 'none in this app',
            expected: `cert-manager, which issues the certificates of ${entry.name} ${version}`,
            change,
          }),
        ],
  );
}

/**
 * Records an installation, and refuses a second one of the same operator in the app. Two operators that watch the same
 * objects would revert each other's changes forever. Even with different namespaces their CRDs and ClusterRoles have
 * the same names.
 */
function registerSoleInstallation(scope: Construct, instance: OperatorInstance): void {
  const { path, root } = scope.node;
  const others = installedByApp.get(root) ?? [];
  for (const other of others.filter((one) => one.instance.entry.name === instance.entry.name)) {
    const sharedNamespace = findCommonNamespace(instance.watched, other.instance.watched);
    if (sharedNamespace !== undefined) {
      refuse({
        path,
        what: 'operator',
        got: `a second ${instance.entry.constructName} that watches ${sharedNamespace}`,
        expected: `only one, and ${other.path} exists already`,
        change: 'remove one of them',
      });
    }
    const watches = [instance, other.instance]
      .flatMap(({ watched }) => watched)
      .sort()
      .map((name) => `'${name}'`)
      .join(', ');
    refuse({
      path,
      what: 'operator',
      got: `a second ${instance.entry.constructName}`,
      expected: `only one in a Kubernetes cluster, because ${other.path} has cluster-scoped CRDs and ClusterRoles with the same names`,
      change: `remove it, and write watches: [${watches}] there`,
    });
  }
  installedByApp.set(root, [...others, { path, instance }]);
}

/** Formats the resources of a container for manifests. */
export function resourceQuantities(path: string, resources: ContainerResources | undefined): Quantities | undefined {
  if (resources === undefined) return undefined;
  const {
    cpuMillis,
    cpuLimitMillis,
    memoryBytes,
    memoryRequestBytes = memoryBytes,
  } = resolveResources(path, resources);
  const memory = (bytes?: number) => bytes !== undefined && { memory: byteQuantity(bytes) };
  return {
    limits: { ...(cpuLimitMillis !== undefined && { cpu: cpuQuantity(cpuLimitMillis) }), ...memory(memoryBytes) },
    requests: { ...(cpuMillis !== undefined && { cpu: cpuQuantity(cpuMillis) }), ...memory(memoryRequestBytes) },
  };
}
