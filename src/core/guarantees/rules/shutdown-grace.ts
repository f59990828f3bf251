import { RuleDefinition } from './rule-definition';
import { suggestGracePeriod } from '../words';

export const SHUTDOWN_GRACE: RuleDefinition = {
  id: 'shutdown/grace',
  proves: 'The termination grace period is long enough for the preStop hook and the shutdown of the process after it.',
  source:
    'Kubernetes, Pod Lifecycle, Termination of Pods: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination ' +
    '(the preStop hook runs within the grace period)',
  check: (plan) =>
    plan.components.flatMap((component) => {
      if (!component.termination) {
        return [];
      }
      const { preStopSeconds, stopSeconds, gracePeriodSeconds } = component.termination;
      if (gracePeriodSeconds >= preStopSeconds + stopSeconds) {
        return [];
      }
      return [
        {
          problem: `the ${component.name} pods have a grace period of ${gracePeriodSeconds} s, but need ${preStopSeconds} s for the preStop hook and ${stopSeconds} s for the shutdown`,
          inPatch: [suggestGracePeriod(preStopSeconds + stopSeconds)],
        },
      ];
    }),
};
