import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { configDataDifferences, readersByRestart } from '../workloads/configuration';

export const CONFIGURATION: ChangeRule = {
  id: 'change/configuration',
  class: ChangeClass.IN_PLACE,
  proves:
    'A changed ConfigMap or Secret restarts no pods. Pods that mount it see the change with a delay, and other pods only after a restart.',
  source:
    'Kubernetes, ConfigMaps, Mounted ConfigMaps are updated automatically: https://kubernetes.io/docs/concepts/configuration/configmap/',
  judge: (change, remaining, diff) => {
    const fields = configDataDifferences(change, remaining);
    if (fields.length === 0) return [];
    const { notRestarted } = readersByRestart(change.after!, diff);
    const remedy =
      notRestarted.length > 0
        ? {
            remedy: `pods of ${notRestarted.join(', ')} see the change after a minute or more if they mount it, and only after a restart if they use it as environment variables or by subPath`,
          }
        : {};
    return fields.map((field) => ({ ...field, ...remedy }));
  },
};
