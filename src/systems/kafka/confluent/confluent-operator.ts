import { Construct } from 'constructs';
import { ConfluentOperatorProps, ExistingConfluentOptions } from './props';
import { CONFLUENT } from './release';
import { confluentRenderer } from './renderer';
import { resolveChartVersion, confluentValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { SitePlan } from '../../../core/plan';
import { isNamespaceName } from '../../../core/props/namespace';
import { resolveExistingOperator, ExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { registerInstalledOperator } from '../../../operators/install/operator-conflicts';
import { OperatorInstance } from '../../../operators/install/operator-instance';
import { resolveWatchedNamespaces } from '../../../operators/install/watches';
import { IClusterOperator } from '../../../render/operator/cluster-operator';
import { Renderer } from '../../../render/renderer';

/**
 * Confluent for Kubernetes, the commercial operator that runs Kafka as Confluent Server. Version 3.4.0 or later, on
 * Kubernetes 1.28 or later:
 * https://docs.confluent.io/operator/3.4/release-notes.html. It needs a licence after 30 days.
 *
 * This library's tests check the custom resources against their CRDs, but don't run the operator.
 */
export class ConfluentOperator extends InstalledOperator implements IClusterOperator {
  /**
   * Refers to an existing Confluent for Kubernetes, by default in the namespace `confluent`. Nothing is rendered and no
   * files are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingConfluentOptions): IClusterOperator {
    const path = 'ConfluentOperator.existing';
    const { version, namespaceName = 'confluent', watches, watchesAll, globalLicense = false } = options;
    const watched = resolveWatchedNamespaces(path, watches, watchesAll, namespaceName);
    return new ExistingConfluent(
      resolveExistingOperator(path, CONFLUENT, version, namespaceName, watched),
      globalLicense,
    );
  }

  private readonly globalLicense: boolean;

  /**
   * @throws without Argo CD or Flux in `install`, if the Kubernetes version is not supported, or if the app has another
   * Confluent for Kubernetes
   */
  constructor(scope: Construct, id: string, props: ConfluentOperatorProps) {
    super(scope, id);
    const { path } = this.node;
    const { licenseSecret } = props;
    // the value is not printed, because it may be the licence itself
    if (licenseSecret !== undefined && !isNamespaceName(licenseSecret)) {
      refuse({
        path,
        what: 'licenseSecret',
        problem: 'it is not a name of at most 63 lower-case letters, digits and hyphens',
        change: "write the name of the Secret, such as 'confluent-license'",
      });
    }
    this.globalLicense = licenseSecret !== undefined;
    this._install(CONFLUENT, props, (request) => {
      const declared = resolveWatchedNamespaces(path, props.watches, props.watchesAll, request.namespaceName);
      const watched = declared === 'all' ? declared : [...new Set([...declared, request.namespaceName])].sort();
      const chartVersion = resolveChartVersion(path, props);
      return {
        watched,
        environment: {},
        controllers: {},
        chartVersion,
        chartValues: (inherited) => confluentValues(request, { ...props, ...inherited }, watched),
      };
    });
    registerInstalledOperator(this, this);
  }

  /** @internal */
  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return confluentRenderer(path, this, namespaceName, site, this.globalLicense);
  }
}

class ExistingConfluent extends ExistingOperator implements IClusterOperator {
  constructor(
    installation: OperatorInstance,
    private readonly globalLicense: boolean,
  ) {
    super(installation);
  }

  public _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer {
    return confluentRenderer(path, this, namespaceName, site, this.globalLicense);
  }
}
