import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { aksSite, AksProps } from './aks';
import { eksSite, EksProps } from './eks';
import { gkeSite, GkeProps } from './gke';
import { onPremSite, OnPremProps } from './on-prem';
import { openShiftSite, OpenShiftProps } from './open-shift';
import { AUTOSCALER_DRAIN_SECONDS, buildSitePlan } from './site';
import { refuse, warn } from '../guarantees/message';
import { addValidation } from '../guarantees/validation';
import { SitePlan } from '../plan';
import { hasToken } from '../props/tokens';

/**
 * The platform of each construct. It is not stored in the tree, because context can't be changed after a construct has
 * children.
 */
const platformByScope = new WeakMap<IConstruct, Platform>();
/**
 * For each scope, a construct below it that has read its platform. A platform that is applied to such a scope later
 * would have no effect.
 */
const platformReaderByScope = new WeakMap<IConstruct, IConstruct>();

/**
 * The platform on which workloads run: its node labels, storage classes and drain limits.
 * It is declared once and applies to all constructs below:
 *
 * `Platform.aks({ region: 'eastus', zones: ['1', '2', '3'] }).applyTo(app)`
 */
export class Platform {
  /**
   * Azure Kubernetes Service. A node drain waits 10 minutes for a pod (the default of the cluster autoscaler); an
   * upgrade waits 30 minutes.
   *
   * @throws if the region, the zones or the version are not valid for AKS
   */
  public static aks(props: AksProps): Platform {
    return new Platform(aksSite(props));
  }

  /**
   * Amazon Elastic Kubernetes Service. A node drain waits 10 minutes for a pod (the default of the cluster autoscaler);
   * a managed node group waits 15 minutes. With Karpenter and Auto Mode the node pool defines the time: declare it as
   * `drainLimit`.
   *
   * @throws if the region, the zones or the version are not valid for EKS
   */
  public static eks(props: EksProps): Platform {
    return new Platform(eksSite(props));
  }

  /**
   * Google Kubernetes Engine. A node drain waits 10 minutes for a pod during scale-down; an upgrade waits one hour.
   *
   * @throws if the region, the zones or the version are not valid for GKE
   */
  public static gke(props: GkeProps): Platform {
    return new Platform(gkeSite(props));
  }

  /**
   * A Kubernetes cluster without a cloud provider's service. A node drain waits for the whole grace period of a pod, as
   * `kubectl drain` does. With a cluster autoscaler, set `drainLimit` to 10 minutes.
   *
   * @throws if the zones, the labels or the version are not valid
   */
  public static onPrem(props: OnPremProps = {}): Platform {
    return new Platform(onPremSite(props));
  }

  /**
   * Red Hat OpenShift or OKD, with its default security context constraint `restricted-v2`. The manifests name no user,
   * group or `fsGroup`, because OpenShift assigns them. Everything else is as with `onPrem()`.
   *
   * @throws if the zones, the labels or the version are not valid
   */
  public static openShift(props: OpenShiftProps = {}): Platform {
    return new Platform(openShiftSite(props));
  }

  /**
   * Returns the platform of a construct: the one that was applied to it, or to the nearest construct above.
   *
   * If none was applied, it returns defaults that work on all clusters: Kubernetes 1.27, no zones, the cluster's
   * default storage class, volumes in the zone of their pod, and 10 minutes for a node drain (the default of the
   * cluster autoscaler, which is the shortest on all supported platforms). Load balancers are not available then,
   * because an unknown platform could give them public addresses.
   */
  public static of(scope: IConstruct): Platform {
    const platform = Platform._appliedTo(scope);
    for (const ancestor of scope.node.scopes) platformReaderByScope.set(ancestor, scope);
    return platform ?? new Platform(defaultSite());
  }

  /** Returns the platform that was applied to a construct or above it, if any. @internal */
  public static _appliedTo(scope: IConstruct): Platform | undefined {
    const owner = [...scope.node.scopes].reverse().find((ancestor) => platformByScope.has(ancestor));
    return owner && platformByScope.get(owner);
  }

  private readonly appliedApps = new WeakSet<IConstruct>();

  private constructor(private readonly site: SitePlan) {}

  /**
   * Sets the platform of a construct and of all constructs that are created below it later.
   * A platform that is applied further below has priority.
   *
   * @throws if the construct has another platform, or if a workload below it was created before
   */
  public applyTo(scope: IConstruct): void {
    const other = platformByScope.get(scope);
    if (other && other !== this) {
      refuse({
        path: scope.node.path || 'app',
        what: 'platform',
        got: `a second platform, ${this.site.platform}`,
        expected: `only one for each construct, which already has ${other.site.platform}`,
        change: 'apply each platform to a separate chart',
      });
    }
    const earlierReader = platformReaderByScope.get(scope);
    if (!other && earlierReader) {
      refuse({
        path: scope.node.path || 'app',
        what: 'platform',
        got: `a platform that is applied after ${earlierReader.node.path} was created`,
        expected: 'a platform that is applied before workloads are created',
        change: 'call applyTo() first, right after new App()',
      });
    }
    platformByScope.set(scope, this);
    const { root } = scope.node;
    if (this.site.images && !this.appliedApps.has(root)) warnOfUnusedReplacements(root, 'Platform', this.site.images);
    this.appliedApps.add(root);
  }

  /** Returns the platform as plain data, for plans. @internal */
  public _toSite(): SitePlan {
    return { ...this.site, zones: [...this.site.zones] };
  }
}

/** The defaults without a platform. */
function defaultSite(): SitePlan {
  return buildSitePlan({ path: 'Platform', platform: 'any', zones: [], drainSeconds: AUTOSCALER_DRAIN_SECONDS }, {});
}

/**
 * Warns at synthesis of replacements that no object contains. A new version of the library changes default images,
 * which would then be unpinned.
 */
function warnOfUnusedReplacements(root: IConstruct, path: string, images: Record<string, string>): void {
  let checked = false;
  const validate = () => {
    if (checked) return;
    checked = true;
    const manifests = root.node
      .findAll()
      .filter(ApiObject.isApiObject)
      .map((object) => JSON.stringify(object.toJson()));
    for (const [image, replacement] of Object.entries(images)) {
      if (hasToken(replacement) || manifests.some((text) => text.includes(replacement))) continue;
      warn('image/unused-replacement', {
        path,
        what: `images['${image}']`,
        problem: 'no construct uses this image',
        change: 'remove it, or use the name that cdk8s-data images prints',
      });
    }
  };
  addValidation(root, validate);
}
