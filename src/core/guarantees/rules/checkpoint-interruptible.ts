import { RuleViolation, RuleDefinition } from './rule-definition';
import { ComponentPlan, GroupPlan, LossEffect, SitePlan } from '../../plan';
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
  check: (plan) =>
    plan.components
      .filter(({ interruptible }) => interruptible)
      .flatMap((component) =>
        groupsOf(plan, component).flatMap((group) => [
          ...(losesWorkOnInterruption(group)
            ? [
                {
                  problem: `the ${component.name} pods run on interruptible nodes, but store no checkpoint in an object store or on a shared volume`,
                  inProps: [REGULAR_NODES],
                },
              ]
            : []),
          ...validateLastCheckpointTime(plan.site, component, group),
        ]),
      ),
};

function losesWorkOnInterruption({ lossOfOne, progress, holdsState }: GroupPlan): boolean {
  if (lossOfOne === LossEffect.NOTHING) return holdsState;
  return progress !== undefined && !(progress.keptOutside && progress.everySeconds !== undefined);
}

/**
 * Reports pods that need longer for their last checkpoint than an interruption leaves them. Each removal of a node then
 * costs the work since the previous checkpoint.
 */
function validateLastCheckpointTime(
  { platform, interruptible }: SitePlan,
  { name, termination }: ComponentPlan,
  group: GroupPlan,
): RuleViolation[] {
  const { noticeSeconds = Infinity } = interruptible ?? {};
  const { stopSeconds = 0, killedAfterSeconds = Infinity } = termination ?? {};
  const availableSeconds = Math.min(noticeSeconds, killedAfterSeconds);
  if (stopSeconds <= availableSeconds || !makesLastCheckpoint(group)) return [];
  const limit =
    noticeSeconds <= killedAfterSeconds ? `${platform} removes the node` : 'the launcher kills their processes';
  const mayRaiseNotice = platform === 'gke' && stopSeconds <= Math.min(killedAfterSeconds, MAX_GKE_NOTICE_SECONDS);
  return [
    {
      problem:
        `the ${name} pods need ${stopSeconds} s for their last checkpoint, but ${limit} after ${availableSeconds} s, ` +
        `so up to ${group.progress!.everySeconds} s of work are lost each time`,
      inProps: [suggestFasterCheckpoint(availableSeconds), REGULAR_NODES],
      inPlatform: mayRaiseNotice
        ? [
            fix`raise the notice of the node pool, and write spotNotice: Duration.seconds(${stopSeconds}) in the platform`,
          ]
        : [],
    },
  ];
}
