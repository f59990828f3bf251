import { RuleDefinition } from './rule-definition';
import { fix } from '../fix';
import { groupsOf, makesLastCheckpoint } from '../groups';
import { suggestFasterCheckpoint, suggestGracePeriod } from '../words';

export const SHUTDOWN_DRAIN_LIMIT: RuleDefinition = {
  id: 'shutdown/drain-limit',
  proves:
    "With `servesDuringMaintenance`, and for pods that make a last checkpoint when they stop, the platform's node drain waits for the whole grace period. " +
    'Otherwise the node is removed while pods are still shutting down.',
  source:
    'Cluster Autoscaler, FAQ, --max-graceful-termination-sec: https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md ' +
    '(600 s by default); seen in https://github.com/kubernetes/kubernetes/issues/94435',
  check: (plan) => {
    const limit = plan.site.drainSeconds;
    if (limit === undefined) {
      return [];
    }
    const longestGrace = Math.max(...plan.components.map(({ termination }) => termination?.gracePeriodSeconds ?? 0));
    return plan.components.flatMap((component) => {
      const grace = component.termination?.gracePeriodSeconds;
      if (grace === undefined || grace <= limit) {
        return [];
      }
      const checkpointsOnStop = groupsOf(plan, component).some(makesLastCheckpoint);
      if (!checkpointsOnStop && !plan.guarantees.servesDuringMaintenance) {
        return [];
      }
      const { preStopSeconds, stopSeconds } = component.termination!;
      const shorterGrace = preStopSeconds + stopSeconds <= limit ? [suggestGracePeriod(limit)] : [];
      const checkpointSeconds = stopSeconds - (grace - limit);
      return [
        {
          problem:
            `the ${component.name} pods have a grace period of ${grace} s${checkpointsOnStop ? ` (${stopSeconds} s for their last checkpoint)` : ''}, ` +
            `but a node drain on ${plan.site.platform} waits only ${limit} s`,
          inProps: checkpointsOnStop && checkpointSeconds >= 1 ? [suggestFasterCheckpoint(checkpointSeconds)] : [],
          inPatch: shorterGrace,
          inPlatform: [
            fix`raise the limit in the cluster, and write drainLimit: Duration.seconds(${longestGrace}) in the platform`,
          ],
        },
      ];
    });
  },
};
