import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { configDataDifferences, readersByRestart } from '../workloads/configuration';

export const ROLLED_CONFIGURATION: ChangeRule = {
  id: 'change/rolled-configuration',
  class: ChangeClass.ROLLING_RESTART,
  proves: 'All workloads that read a changed ConfigMap or Secret restart with it, because their templates change too.',
  source:
    'Kubernetes, ConfigMaps, Mounted ConfigMaps are updated automatically: https://kubernetes.io/docs/concepts/configuration/configmap/ ' +
    '(pods see it with a delay or not at all; a changed hash in their template restarts them)',
  judge: (change, remaining, diff) => {
    const fields = configDataDifferences(change, remaining);
    if (fields.length === 0) return [];
    const { restarted, notRestarted } = readersByRestart(change.after!, diff);
    if (restarted.length === 0 || notRestarted.length > 0) return [];
    return fields.map((field) => ({
      ...field,
      remedy: `the pods of ${restarted.join(', ')} get it when they restart in this change`,
    }));
  },
};
