import { IInstalledOperator } from './installed-operator';
import { SitePlan } from '../../core/plan';
import { Renderer } from '../renderer';

/**
 * An operator that runs stream processors: `FlinkOperator.existing({ ... })`, or the construct that installs it.
 */
export interface IStreamOperator extends IInstalledOperator {
  /**
   * Returns the renderer that writes the custom resources of this operator.
   * @throws if it does not watch the namespace, or does not support the Kubernetes version
   * @internal
   */
  _mechanism(path: string, namespaceName: string, site: SitePlan): Renderer;
}
