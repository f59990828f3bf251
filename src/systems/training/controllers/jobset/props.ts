import { InstalledOperatorProps } from '../../../../operators/install/operator-props';

/**
 * Properties of a `JobSetController`. With Helm, labels and priority classes of its pods are not supported.
 */
export interface JobSetControllerProps extends InstalledOperatorProps {}
