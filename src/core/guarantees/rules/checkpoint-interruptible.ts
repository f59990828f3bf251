import { each, RuleDefinition } from './rule-definition';
import { GroupPlan, LossEffect, WorkloadPlan } from '../../plan';
import { fix } from '../fix';
import { groupsOf, makesLastCheckpoint } from '../groups';
import { suggestFasterCheckpoint } from '../words';

/** The longest shutdown of pods that a node pool of GKE can be configured with. Other clouds have a fixed notice. */
const MAX_GKE_NOTICE_SECONDS = 120;
const REGULAR_NODES = fix`write spot: false`;

export const CHECKPOINT_INTERRUPTIBLE: RuleDefinition = {
  id: 'checkpoint/interruptible',
  proves:
    'Only work that continues from a checkpoint outside of its pods runs on interruptible nodes. The last checkpoint, which is made ' +
    'when the pods receive the stop signal, completes before the node is removed.',
  source:
    'AWS, Spot Instance interruptions: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-interruptions.html (two minutes); ' +
    'Azure, Spot VMs: https://learn.microsoft.com/azure/virtual-machines/spot-vms (30 seconds); ' +
    'Google, Spot VMs in GKE: https://cloud.google.com/kubernetes-engine/docs/concepts/spot-vms (15 seconds for pods, ' +
    'unless the node pool is configured otherwise)',
  checks: [
    each(
      interruptiblePods,
      {
        isMet: ({ group }) => !losesWorkOnInterruption(group),
        problem: ({ name }) =>
          `the ${name} pods run on interruptible nodes, but store no checkpoint in an object store or on a shared volume`,
        inProps: () => [REGULAR_NODES],
      },
      {
        appliesTo: ({ group }) => makesLastCheckpoint(group),
        isMet: ({ stopSeconds, availableSeconds }) => stopSeconds <= availableSeconds,
        problem: ({ name, group, stopSeconds, availableSeconds }, { site }) =>
          `the ${name} pods need ${stopSeconds} s for their last checkpoint, but ` +
          `${availableSeconds === site.interruptible?.noticeSeconds ? `${site.platform} removes the node` : 'the launcher kills their processes'} ` +
          `after ${availableSeconds} s, so up to ${group.progress!.everySeconds} s of work are lost each time`,
        inProps: ({ availableSeconds }) => [suggestFasterCheckpoint(availableSeconds), REGULAR_NODES],
        inPlatform: ({ stopSeconds, killedAfterSeconds }, { site }) =>
          site.platform === 'gke' && stopSeconds <= Math.min(killedAfterSeconds, MAX_GKE_NOTICE_SECONDS)
            ? [
                fix`raise the notice of the node pool, and write spotNotice: Duration.seconds(${stopSeconds}) in the platform`,
              ]
            : [],
      },
    ),
  ],
};

/** Returns the pods on interruptible nodes for each of their groups, with the time that an interruption leaves them. */
function interruptiblePods(plan: WorkloadPlan) {
  const { noticeSeconds = Infinity } = plan.site.interruptible ?? {};
  return plan.components
    .filter(({ interruptible }) => interruptible)
    .flatMap((component) => {
      const { stopSeconds = 0, killedAfterSeconds = Infinity } = component.termination ?? {};
      const times = { stopSeconds, killedAfterSeconds, availableSeconds: Math.min(noticeSeconds, killedAfterSeconds) };
      return groupsOf(plan, component).map((group) => ({ name: component.name, group, ...times }));
    });
}

function losesWorkOnInterruption({ lossOfOne, progress, holdsState }: GroupPlan): boolean {
  if (lossOfOne === LossEffect.NOTHING) return holdsState;
  return progress !== undefined && !(progress.keptOutside && progress.everySeconds !== undefined);
}
