import { each, RuleDefinition } from './rule-definition';
import { ComponentKind, ComponentPlan, UpdateStrategy, WorkloadPlan } from '../../plan';
import { holdsData, redundantGroups, replicatesData } from '../groups';
import { describeGroupPods, formatEnumConstant } from '../words';

export const UPDATE_SERIAL: RuleDefinition = {
  id: 'update/serial',
  proves:
    'With `servesDuringMaintenance`, an update restarts one member of a group at a time, waits until that member is ready, ' +
    'and lets it shut down in order. For stateless pods, new pods may also start before old ones stop.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies ' +
    '(one at a time, and only after the last is Ready); Kubernetes, Disruptions: ' +
    'https://kubernetes.io/docs/concepts/workloads/pods/disruptions/ (workloads "are not limited by PDBs when doing rolling upgrades": two of them can roll at the same time)',
  appliesTo: ({ guarantees }) => guarantees.servesDuringMaintenance,
  checks: [
    each(rollingComponents, {
      isMet: (component, plan) =>
        component.update.strategy === UpdateStrategy.ROLLING_UPDATE || isSafeSurge(plan, component),
      problem: ({ name, update }) =>
        `with ${formatEnumConstant('UpdateStrategy', update.strategy)}, the ${name} pods don't restart one at a time`,
    }),
    each(rollingComponents, {
      isMet: ({ readinessProbe }) => readinessProbe !== undefined,
      problem: ({ name }) =>
        `the ${name} pods have no readiness probe, so the next pod restarts before the previous one is ready`,
    }),
    each(rollingComponents, {
      appliesTo: ({ kind }) => kind === ComponentKind.STATEFUL_SET,
      isMet: ({ termination }) => termination !== undefined,
      problem: ({ name }) =>
        `the ${name} pods have no preStop hook and grace period, so they are killed after 30 seconds`,
    }),
    each(redundantGroups, {
      // If a template changes, all components of a group roll at the same time, each one pod at a time.
      appliesTo: (group) => replicatesData(group) && group.components.length > 1,
      isMet: ({ copies, components, servesWith }) => copies - components.length >= servesWith,
      problem: (group, plan) =>
        `the ${describeGroupPods(plan, group)} restart at the same time, which leaves ${Math.max(0, group.copies - group.components.length)} of ${group.copies} copies, but serving needs ${group.servesWith}`,
    }),
  ],
};

function isSafeSurge(plan: WorkloadPlan, component: ComponentPlan): boolean {
  const { update, kind } = component;
  return update.strategy === UpdateStrategy.SURGE && kind === ComponentKind.DEPLOYMENT && !holdsData(plan, component);
}

/**
 * Returns the components that must restart without interrupting clients. Jobs are never rolled;
 * availability/pause checks whether their work pauses.
 */
function rollingComponents(plan: WorkloadPlan): ComponentPlan[] {
  const groups = redundantGroups(plan);
  const rolled = plan.components.filter(({ kind }) => kind !== ComponentKind.JOB);
  return rolled.filter(({ name }) => groups.some(({ components }) => components.includes(name)));
}
