import { InstalledOperatorProps } from '../../../../operators/install/operator-props';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';

/**
 * Properties of a `KubeflowTrainer`. Priority classes of its pods are not supported.
 */
export interface KubeflowTrainerProps extends InstalledOperatorProps {
  /**
   * The JobSet controller that it uses. Required with `imageRegistry`, which does not apply to the JobSet controller in
   * the trainer's chart.
   * @default - the JobSet controller in the trainer's chart
   */
  readonly jobSet?: IInstalledOperator;
}
