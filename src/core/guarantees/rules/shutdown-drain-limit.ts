import { each, RuleDefinition } from './rule-definition';
import { fix } from '../fix';
import { terminations } from '../groups';
import { suggestFasterCheckpoint, suggestGracePeriod } from '../words';

export const SHUTDOWN_DRAIN_LIMIT: RuleDefinition = {
  id: 'shutdown/drain-limit',
  proves:
    "With `servesDuringMaintenance`, and for pods that make a last checkpoint when they stop, the platform's node drain waits for the whole grace period. " +
    'Otherwise the node is removed while pods are still shutting down.',
  source:
    'Cluster Autoscaler, FAQ, --max-graceful-termination-sec: https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md ' +
    '(600 s by default); seen in https://github.com/kubernetes/kubernetes/issues/94435',
  appliesTo: ({ site }) => site.drainSeconds !== undefined,
  checks: [
    each(terminations, {
      appliesTo: ({ makesCheckpoint }, { guarantees }) => makesCheckpoint || guarantees.servesDuringMaintenance,
      isMet: ({ gracePeriodSeconds }, { site }) => gracePeriodSeconds <= site.drainSeconds!,
      problem: ({ name, gracePeriodSeconds, stopSeconds, makesCheckpoint }, { site }) =>
        `the ${name} pods have a grace period of ${gracePeriodSeconds} s${makesCheckpoint ? ` (${stopSeconds} s for their last checkpoint)` : ''}, ` +
        `but a node drain on ${site.platform} waits only ${site.drainSeconds} s`,
      inProps: ({ gracePeriodSeconds, stopSeconds, makesCheckpoint }, { site }) => {
        const seconds = stopSeconds - (gracePeriodSeconds - site.drainSeconds!);
        return makesCheckpoint && seconds >= 1 ? [suggestFasterCheckpoint(seconds)] : [];
      },
      inPatch: ({ preStopSeconds, stopSeconds }, { site }) =>
        preStopSeconds + stopSeconds <= site.drainSeconds! ? [suggestGracePeriod(site.drainSeconds!)] : [],
      inPlatform: (_, plan) => {
        const longest = Math.max(...terminations(plan).map(({ gracePeriodSeconds }) => gracePeriodSeconds));
        return [
          fix`raise the limit in the cluster, and write drainLimit: Duration.seconds(${longest}) in the platform`,
        ];
      },
    }),
  ],
};
