import { ApiObject, ApiObjectProps, Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { removedValues, withChartLimits } from './chart-admission';
import { argoApplication, fluxRelease } from './helm';
import { checkedVersion, checkKubernetes, InCharge, unproven } from './in-charge';
import { withSupportedDefaults } from './inherited';
import { argoKustomization, fluxKustomization, patchesOf } from './kustomization';
import { OperatorInstall } from './operator-install';
import { InstalledOperatorProps } from './operator-props';
import { checkedNamespace, overlap } from './watches';
import { message, refuse, warn } from '../../core/guarantees/message';
import { KubeObject } from '../../core/manifests/kube-object';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { PodPlan, SitePlan } from '../../core/plan';
import { Inherited, withDefaults } from '../../core/platform/defaults';
import { Platform } from '../../core/platform/platform';
import { chartNamespace } from '../../core/props/construct';
import { registryOf } from '../../core/props/image';
import { isNamespaceName } from '../../core/props/namespace';
import { checkedPods, IDENTITY_FIELDS, refusePodFields, variableNames } from '../../core/props/pod';
import { withResolvedTokens } from '../../core/props/tokens';
import { wholeNumber } from '../../core/props/values';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { checkPodOnSite } from '../../render/pod-options';
import { watchNames } from '../../render/unique-names';
import { ControllerChoice } from '../vendor/controller-choice';
import { CatalogueEntry, sourceOf } from '../vendor/entry';
import { Part, PARTS } from '../vendor/parts';
import { readRelease } from '../vendor/release';
import { keptDefinitions, renderRelease } from '../vendor/render';
import { Watched } from '../vendor/watched';

/** The settings that an operator's folder derives from the props. */
export interface Choices {
  readonly watched: Watched;
  /** Environment variables of the controllers that the library sets. */
  readonly environment: Record<string, string>;
  /** Settings by the name of the Deployment. */
  readonly controllers: Record<string, ControllerChoice>;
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
  /** The same settings as values of the project's Helm chart. `inherited`: the props that the platform has defaults for. Not called for operators without a chart. */
  readonly values: (inherited: Inherited) => Record<string, any>;
}

/** The input from which an operator's folder derives the settings. */
export interface Asked {
  readonly path: string;
  readonly namespaceName: string;
  readonly site: SitePlan;
  readonly replicas?: number;
  readonly byHelm: boolean;
  /** The namespace of the GitOps tool, if it is known. Webhooks must not block it. */
  readonly installer: string;
}

/** All operators that an app installs. An app describes one Kubernetes cluster. */
const installed = new WeakMap<IConstruct, { readonly path: string; readonly inCharge: InCharge }[]>();

/** Installs an operator from a vendored release or with a GitOps tool. */
export class Installation {
  public readonly inCharge: InCharge;
  public readonly definitions: ApiObject[];
  public readonly objects: ApiObject[];

  /** `certManager`: an existing cert-manager outside of the app, for operators that need one. */
  constructor(
    scope: Construct,
    entry: CatalogueEntry,
    props: InstalledOperatorProps,
    choose: (asked: Asked) => Choices,
    certManager?: IInstalledOperator,
  ) {
    const { path } = scope.node;
    const version = checkedVersion(path, entry, props.version);
    const namespaceName = namespaceOf(scope, props.namespaceName);
    const site = (props.platform ?? Platform.of(scope)).toSite();
    checkKubernetes(path, site.kubernetesMinor, { entry, version });
    registryOf(path, props.imageRegistry);
    checkedPods(path, props.pods);
    refusePodFields(path, props.pods, IDENTITY_FIELDS, {
      problem: "the operator's release binds its permissions to its own ServiceAccounts",
      change: 'remove it',
    });
    const replicas = replicasOf(path, entry, props.replicas);
    const { vendored, argoCd } = (props.install ?? OperatorInstall.vendored())._way;
    if (vendored && sourceOf(entry, version)!.manifests === undefined) notVendored(path, entry);
    const choices = choose({
      path,
      namespaceName,
      site,
      replicas,
      byHelm: !vendored,
      installer: argoCd?.namespaceName ?? 'flux-system',
    });
    this.inCharge = { entry, version, namespaceName, watched: choices.watched };
    claim(scope, this.inCharge);
    if (choices.needsCertManager ?? entry.needsCertManager) needCertManager(scope, this.inCharge, certManager);

    if (vendored) {
      const { pods, imageRegistry } = withDefaults(path, site, props);
      checkPodOnSite(path, site, pods ?? {});
      checkEnvironment(path, entry, pods);
      const rendered = renderRelease(
        entry,
        readRelease(path, entry, version, vendored.folder),
        withResolvedTokens(scope, {
          path,
          namespaceName,
          site,
          imageRegistry,
          pods,
          watched: choices.watched,
          environment: choices.environment,
          controllers: choices.controllers,
          collectorNamespace: collectorOf(path, props),
        }),
      );
      const note = unproven(path, entry, version);
      const elsewhere = vendored.definitionsIn
        ? new Construct(vendored.definitionsIn, `${scope.node.id}-definitions`)
        : scope;
      this.definitions = rendered[Part.DEFINITIONS].map((object) => add(elsewhere, object));
      this.objects = PARTS.filter((part) => part !== Part.DEFINITIONS)
        .flatMap((part) => rendered[part])
        .map((object) => add(scope, object.kind === 'Deployment' ? marked(object, note) : object));
      if (vendored.definitionsIn) watchNames(elsewhere);
    } else {
      checkNoPolicies(path, props);
      if (site.egress && props.networkPolicies === undefined) warnOfEgress(path);
      const render = (given: InstalledOperatorProps) => this.asks(scope, entry, site, given, choices);
      const asks = withResolvedTokens(scope, render(withSupportedDefaults(path, site, props, render)));
      const note = unproven(path, entry, version);
      this.definitions = [];
      this.objects = asks.map((object) => add(scope, marked(object, note)));
    }
    watchNames(scope);
  }

  /** Returns the objects that make a GitOps tool install the operator. */
  private asks(
    scope: Construct,
    { chart, kustomization }: CatalogueEntry,
    site: SitePlan,
    props: InstalledOperatorProps,
    choices: Choices,
  ): ApiObjectProps[] {
    const { path, id: name } = scope.node;
    const { namespaceName, version } = this.inCharge;
    const { argoCd, flux } = props.install!._way;
    const { pods, imageRegistry } = props;
    if (chart) {
      const values = withChartLimits(site, chart, choices.values({ pods, imageRegistry }));
      const helm = {
        chart,
        version: choices.chartVersion ?? version,
        name,
        namespaceName,
        values,
        removed: removedValues(site, chart),
      };
      checkedReleaseName(path, helm.name);
      return argoCd ? [argoApplication(helm, argoCd)] : fluxRelease(helm, flux!.everySeconds);
    }
    checkedNamespace(path, 'id', name);
    const folder = {
      source: kustomization!,
      version,
      name,
      patches: patchesOf(path, site, kustomization!, namespaceName, props, choices),
    };
    return argoCd ? [argoKustomization(folder, argoCd)] : fluxKustomization(folder, flux!.everySeconds);
  }

  /** Returns an object, for patches. */
  public object(path: string, kind: string, name: string): ApiObject {
    return objectOf(path, [this], kind, name);
  }
}

/** Returns an object of several installations, for patches. */
export function objectOf(
  path: string,
  installations: Pick<Installation, 'definitions' | 'objects'>[],
  kind: string,
  name: string,
): ApiObject {
  const all = installations.flatMap(({ definitions, objects }) => [...definitions, ...objects]);
  return (
    all.find((object) => object.kind === kind && object.name === name) ??
    refuse({
      path,
      what: 'object',
      got: `${kind} ${name}`,
      expected: `one of ${all.map((object) => `${object.kind} ${object.name}`).join(', ')}`,
      change: 'use an existing object',
    })
  );
}

/**
 * The longest name of a Helm release, from Flux's CRD:
 * https://github.com/fluxcd/helm-controller/blob/v1.4.0/config/crd/bases/helm.toolkit.fluxcd.io_helmreleases.yaml
 */
const RELEASE_NAME = 53;

function checkedReleaseName(path: string, name: string): void {
  if (isNamespaceName(name) && name.length <= RELEASE_NAME) return;
  refuse({
    path,
    what: 'id',
    got: `'${name}', which is the name of the Helm release`,
    expected: `at most ${RELEASE_NAME} lower-case letters, digits and hyphens`,
    change: 'give the construct another ID',
  });
}

/** Installs only the CRDs of a release. */
export function definitionsOf(scope: Construct, entry: CatalogueEntry, version: string, folder: string): ApiObject[] {
  return keptDefinitions(readRelease(scope.node.path, entry, version, folder)).map((object) => add(scope, object));
}

function add(scope: Construct, object: KubeObject | ApiObjectProps): ApiObject {
  const { name, namespace } = object.metadata!;
  return new PlannedObject(
    scope,
    [object.kind, name, ...(namespace === undefined ? [] : [namespace])].join('-'),
    object as ApiObjectProps,
  );
}

function namespaceOf(scope: Construct, told: string | undefined): string {
  const namespaceName =
    told ??
    chartNamespace(Chart.of(scope)) ??
    refuse({
      path: scope.node.path,
      what: 'namespace',
      got: 'none',
      expected: 'the namespace for the operator',
      change: `write namespaceName: '${scope.node.id}', or give the chart a namespace`,
    });
  return checkedNamespace(scope.node.path, 'namespaceName', namespaceName);
}

function replicasOf(path: string, entry: CatalogueEntry, replicas: number | undefined): number | undefined {
  if (replicas === undefined) return undefined;
  wholeNumber(path, 'replicas', replicas, 1);
  const alone = entry.controllers.find(({ mayHaveReplicas }) => !mayHaveReplicas);
  if (replicas > 1 && alone) {
    refuse({
      path,
      what: 'replicas',
      got: String(replicas),
      expected: `1, because the pods of ${alone.name} have no leader election and would interfere with each other`,
      change: 'write replicas: 1',
    });
  }
  return replicas;
}

function collectorOf(
  path: string,
  { networkPolicies = true, collectorNamespace = 'monitoring' }: InstalledOperatorProps,
): string | undefined {
  return networkPolicies ? checkedNamespace(path, 'collectorNamespace', collectorNamespace) : undefined;
}

/** The pods of a chart have other selectors, so the library can't create network policies for them. */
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
  warn({
    path,
    what: 'egress of the platform',
    problem:
      "an operator that a GitOps tool installs gets no network policies, and can't start in a namespace that denies by default",
    change: 'write the policies for its namespace yourself, and write networkPolicies: false',
  });
}

function notVendored(path: string, { construct }: CatalogueEntry): never {
  return refuse({
    path,
    what: 'install',
    got: 'OperatorInstall.vendored()',
    expected: `OperatorInstall.argoCd() or OperatorInstall.flux(), because the manifests of ${construct} are not published as a file`,
    change: 'write install: OperatorInstall.argoCd() or install: OperatorInstall.flux()',
  });
}

/** Rejects environment variables for which there are other props. */
function checkEnvironment(path: string, entry: CatalogueEntry, pods: PodPlan | undefined): void {
  const taken = variableNames(pods).find(
    (name) => name === entry.watch?.variable || entry.namespaceVariables?.includes(name),
  );
  if (taken !== undefined) {
    refuse({
      path,
      what: `pods.environment.${taken}`,
      got: `'${pods!.environment?.[taken] ?? 'a Secret'}'`,
      expected: 'no value, because permissions depend on it',
      change: taken === entry.watch?.variable ? 'write watches' : 'write namespaceName',
    });
  }
}

const CERT_MANAGER = 'cert-manager';

/** Without cert-manager, its objects are rejected or the webhook gets no certificate. It may be declared later, so this is checked at synthesis. */
function needCertManager(
  scope: Construct,
  { entry, version, namespaceName }: InCharge,
  given: IInstalledOperator | undefined,
): void {
  const { path, root } = scope.node;
  const change =
    'write new CertManager(...), or certManager: CertManager.existing({ version }) if it is installed already';
  if (given !== undefined && given?.operatorName !== CERT_MANAGER) {
    refuse({ path, what: 'certManager', got: given?.operatorName ?? String(given), expected: CERT_MANAGER, change });
  }
  given?.checkWatches(path, namespaceName);
  if (given) return;
  scope.node.addValidation({
    validate: () =>
      (installed.get(root) ?? []).some(({ inCharge }) => inCharge.entry.name === CERT_MANAGER)
        ? []
        : [
            message({
              path,
              what: 'certManager',
              got: 'none in this app',
              expected: `cert-manager, which issues the certificates of ${entry.name} ${version}`,
              change,
            }),
          ],
  });
}

/**
 * Two operators that watch the same objects would revert each other's changes forever. Even with different namespaces their CRDs and ClusterRoles
 * have the same names.
 */
function claim(scope: Construct, inCharge: InCharge): void {
  const { path, root } = scope.node;
  const others = installed.get(root) ?? [];
  for (const other of others.filter((one) => one.inCharge.entry.name === inCharge.entry.name)) {
    const both = overlap(inCharge.watched, other.inCharge.watched);
    if (both !== undefined) {
      refuse({
        path,
        what: 'operator',
        got: `a second ${inCharge.entry.construct} that watches ${both}`,
        expected: `only one, and ${other.path} exists already`,
        change: 'remove one of them',
      });
    }
    const watches = [inCharge, other.inCharge]
      .flatMap(({ watched }) => watched)
      .sort()
      .map((name) => `'${name}'`)
      .join(', ');
    refuse({
      path,
      what: 'operator',
      got: `a second ${inCharge.entry.construct}`,
      expected: `only one in a Kubernetes cluster, because ${other.path} has cluster-scoped CRDs and ClusterRoles with the same names`,
      change: `remove it, and write watches: [${watches}] there`,
    });
  }
  installed.set(root, [...others, { path, inCharge }]);
}

function marked<T extends KubeObject | ApiObjectProps>(object: T, note: Record<string, string>): T {
  if (Object.keys(note).length === 0) return object;
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata?.annotations, ...note } } };
}
