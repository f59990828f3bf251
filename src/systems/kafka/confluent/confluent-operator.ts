import { Construct } from 'constructs';
import { ConfluentOperatorProps, ExistingConfluentOptions } from './props';
import { CONFLUENT } from './release';
import { confluentRenderer } from './renderer';
import { resolveChartVersion, confluentValues } from './values';
import { refuse } from '../../../core/guarantees/message';
import { isNamespaceName } from '../../../core/props/namespace';
import { ExistingController, resolveExistingOperator } from '../../../operators/install/existing-operator';
import { InstalledOperator } from '../../../operators/install/installed-by-construct';
import { resolveWatchedNamespaces, withOwnNamespace } from '../../../operators/install/watches';
import { IClusterOperator } from '../../../render/operator/installed-operator';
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
    const instance = resolveExistingOperator(CONFLUENT, { namespaceName: 'confluent' }, options);
    return new ExistingController(instance, (operator, path) =>
      confluentRenderer(path, operator, options.globalLicense ?? false),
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
      const watched = withOwnNamespace(request, resolveWatchedNamespaces(request, props));
      const chartVersion = resolveChartVersion(path, props);
      return { watched, chartVersion, chartValues: (chart) => confluentValues(chart, watched, licenseSecret) };
    });
  }

  /** @internal */
  public _renderer(path: string): Renderer {
    return confluentRenderer(path, this, this.globalLicense);
  }
}
