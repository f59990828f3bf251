import { each, RuleDefinition } from './rule-definition';
import { terminations } from '../groups';
import { suggestGracePeriod } from '../words';

export const SHUTDOWN_GRACE: RuleDefinition = {
  id: 'shutdown/grace',
  proves: 'The termination grace period is long enough for the preStop hook and the shutdown of the process after it.',
  source:
    'Kubernetes, Pod Lifecycle, Termination of Pods: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination ' +
    '(the preStop hook runs within the grace period)',
  checks: [
    each(terminations, {
      isMet: ({ gracePeriodSeconds, preStopSeconds, stopSeconds }) =>
        gracePeriodSeconds >= preStopSeconds + stopSeconds,
      problem: ({ name, gracePeriodSeconds, preStopSeconds, stopSeconds }) =>
        `the ${name} pods have a grace period of ${gracePeriodSeconds} s, but need ${preStopSeconds} s for the preStop hook and ${stopSeconds} s for the shutdown`,
      inPatch: ({ preStopSeconds, stopSeconds }) => [suggestGracePeriod(preStopSeconds + stopSeconds)],
    }),
  ],
};
