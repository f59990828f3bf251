import { RuleViolation, RuleDefinition } from './rule-definition';
import { ComponentKind, ComponentPlan, UpdateStrategy, WorkloadPlan } from '../../plan';
import { componentsOf, groupsOf, redundantGroups, replicatesData } from '../groups';
import { formatEnumConstant, describeGroupPods } from '../words';

export const UPDATE_SERIAL: RuleDefinition = {
  id: 'update/serial',
  proves:
    'With `servesDuringMaintenance`, an update restarts one member of a group at a time, waits until that member is ready, ' +
    'and lets it shut down in order. For stateless pods, new pods may also start before old ones stop.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies ' +
    '(one at a time, and only after the last is Ready); Kubernetes, Disruptions: ' +
    'https://kubernetes.io/docs/concepts/workloads/pods/disruptions/ (workloads "are not limited by PDBs when doing rolling upgrades": two of them can roll at the same time)',
  check: (plan) =>
    plan.guarantees.servesDuringMaintenance
      ? [
          ...rollingComponents(plan).flatMap((component) => [
            ...validateUpdateOrder(plan, component),
            ...validateReadinessProbe(component),
            ...validateGracefulShutdown(component),
          ]),
          ...validateConcurrentRollouts(plan),
        ]
      : [],
};

/**
 * Returns the components that must restart without interrupting clients. Run-to-completion components are never rolled;
 * availability/pause checks whether their work pauses.
 */
function rollingComponents(plan: WorkloadPlan): ComponentPlan[] {
  const groups = redundantGroups(plan);
  const rolled = plan.components.filter(({ kind }) => kind !== ComponentKind.JOB);
  return rolled.filter(({ name }) => groups.some(({ components }) => components.includes(name)));
}

function validateUpdateOrder(plan: WorkloadPlan, component: ComponentPlan): RuleViolation[] {
  const holdsState = groupsOf(plan, component).some((group) => group.holdsState);
  const maySurge = component.kind === ComponentKind.DEPLOYMENT && !holdsState;
  if (
    component.update.strategy === UpdateStrategy.ROLLING_UPDATE ||
    (component.update.strategy === UpdateStrategy.SURGE && maySurge)
  ) {
    return [];
  }
  return [
    {
      problem: `with ${formatEnumConstant('UpdateStrategy', component.update.strategy)}, the ${component.name} pods don't restart one at a time`,
    },
  ];
}

function validateReadinessProbe(component: ComponentPlan): RuleViolation[] {
  if (component.readinessProbe) {
    return [];
  }
  return [
    {
      problem: `the ${component.name} pods have no readiness probe, so the next pod restarts before the previous one is ready`,
    },
  ];
}

function validateGracefulShutdown(component: ComponentPlan): RuleViolation[] {
  if (component.termination || component.kind !== ComponentKind.STATEFUL_SET) {
    return [];
  }
  return [
    {
      problem: `the ${component.name} pods have no preStop hook and grace period, so they are killed after 30 seconds`,
    },
  ];
}

/**
 * Reports groups that have too few copies during an update. If a template changes, all components of a group roll at
 * the same time, each one pod at a time.
 */
function validateConcurrentRollouts(plan: WorkloadPlan): RuleViolation[] {
  return redundantGroups(plan)
    .filter(replicatesData)
    .flatMap((group) => {
      const atOnce = componentsOf(plan, group).length;
      const left = group.copies - Math.min(group.copies, atOnce);
      if (atOnce < 2 || left >= group.servesWith) {
        return [];
      }
      return [
        {
          problem: `the ${describeGroupPods(plan, group)} restart at the same time, which leaves ${left} of ${group.copies} copies, but serving needs ${group.servesWith}`,
        },
      ];
    });
}
