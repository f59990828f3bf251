import { ApiObject, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { OPERATOR_CATALOGUE } from './operators';
import { refuse } from '../core/guarantees/message';
import { isClusterScoped, isStandardKind } from '../core/manifests/kinds';
import { groupKindOf, KubeObject } from '../core/manifests/kube-object';
import { Platform } from '../core/platform/platform';
import { withResolvedTokens } from '../core/props/resolve-tokens';
import { formatValue } from '../core/props/values';
import { withoutVPrefix } from '../core/props/version';
import { addObject, getInstalledObject } from '../operators/install/installation';
import { withAdmissionRules, withInstallSettings } from '../operators/vendor/controller';
import { CatalogueEntry, isVersion } from '../operators/vendor/entry';
import { withRewrittenImages } from '../operators/vendor/images';
import { ReleasePart, RELEASE_PARTS } from '../operators/vendor/parts';
import { readRelease, VENDOR_FOLDER } from '../operators/vendor/release';
import { pruneProtectedCrds } from '../operators/vendor/render';
import { isOperatorName, unlistedOperatorEntry } from '../operators/vendor/unlisted';
import { addUniqueNameValidation } from '../render/unique-names';

/**
 * Properties of a `VendoredOperator`.
 */
export interface VendoredOperatorProps {
  /** The name under which the release was vendored, such as `my-operator`. */
  readonly operatorName: string;
  /** The vendored version, such as `1.27.0`. */
  readonly version: string;
  /**
   * The folder with the lock file, relative to the working directory.
   * @default 'vendor'
   */
  readonly folder?: string;
  /**
   * The chart for the CustomResourceDefinitions, so that they can be applied first.
   * @default - the chart of the operator
   */
  readonly definitionsIn?: Chart;
}

/**
 * An operator for which this library has no construct, installed from a release that
 * `npx cdk8s-data vendor <operator>@<version> --from <source>` added to the repository. Its objects keep their
 * namespaces; objects without a namespace get that of the chart.
 */
export class VendoredOperator extends Construct {
  /** Its CustomResourceDefinitions. GitOps tools neither prune nor delete them. */
  public readonly definitions: ApiObject[];
  private readonly nonCrdObjects: ApiObject[];

  /**
   * @throws if the release is missing in the repository or was changed, or if the library has a construct for this
   * operator
   */
  constructor(scope: Construct, id: string, props: VendoredOperatorProps) {
    super(scope, id);
    const { path } = this.node;
    const { operatorName, folder = VENDOR_FOLDER, definitionsIn } = props;
    const version = withoutVPrefix(props.version);
    const known = OPERATOR_CATALOGUE.find(({ name }) => name === operatorName);
    if (known) {
      refuse({
        path,
        what: 'operatorName',
        got: formatValue(operatorName),
        expected: 'an operator without a separate construct',
        change: `use ${known.constructName}`,
      });
    }
    if (!isOperatorName(operatorName)) {
      refuse({
        path,
        what: 'operatorName',
        got: formatValue(operatorName),
        expected: 'lower case letters, digits and hyphens',
        change: 'write the name under which the release was vendored',
      });
    }
    if (!isVersion(version)) {
      refuse({
        path,
        what: 'version',
        got: formatValue(version),
        expected: 'a version in the form 1.2.0',
        change: "write the vendored version, such as '1.27.0'",
      });
    }
    const entry = unlistedOperatorEntry(operatorName, version);
    const release = readRelease(path, entry, version, folder);
    const crdScope = definitionsIn ? new Construct(definitionsIn, `${id}-definitions`) : this;
    const namespaceName = Chart.of(this).namespace;
    this.definitions = pruneProtectedCrds(release).map((object) => addObject(crdScope, object));
    const others = RELEASE_PARTS.filter((part) => part !== ReleasePart.CRDS).flatMap((part) => release[part]);
    this.nonCrdObjects = others.map((object) =>
      addObject(this, withNamespace(withPlatformSettings(this, entry, object), namespaceName)),
    );
    addUniqueNameValidation(this);
    if (definitionsIn) addUniqueNameValidation(crdScope);
  }

  /**
   * Returns an object, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return getInstalledObject(
      this.node.path,
      [{ definitions: this.definitions, objects: this.nonCrdObjects }],
      kind,
      name,
    );
  }
}

/** Returns an object with the images of the platform, and a Deployment also with its additions to pods. */
function withPlatformSettings(scope: Construct, entry: CatalogueEntry, object: KubeObject): KubeObject {
  const site = withResolvedTokens(scope, Platform._appliedTo(scope)?._toSite());
  const withImages = withRewrittenImages(entry, object, site?.imageRegistry, site?.images);
  if (!site) return withImages;
  return site.pods
    ? withInstallSettings(withImages, {}, { path: scope.node.path, site, pods: site.pods, environment: {} })
    : withAdmissionRules(site, withImages);
}

/** Returns an object of a namespaced kind with the chart's namespace, unless it has its own. */
function withNamespace(object: KubeObject, namespace: string | undefined): KubeObject {
  const kind = groupKindOf(object);
  if (!isStandardKind(kind) || isClusterScoped(kind)) return object;
  return { ...object, metadata: { ...object.metadata, namespace: object.metadata.namespace ?? namespace } };
}
