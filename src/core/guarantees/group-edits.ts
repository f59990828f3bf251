import { evenShare, majorityOf } from './arithmetic';
import { Edit } from './declaration';
import { largerCounts } from './edits';
import { Fix, fix } from './fix';
import { componentsOf, countGroupMembers } from './groups';
import { formatCount, suggestPlacement } from './words';
import { ComponentPlan, Domain, Failure, GroupPlan, WorkloadPlan } from '../plan';

/** Returns the edits of a group that the author of an engine can make, in one list for each field of the plan. */
export function groupEdits(plan: WorkloadPlan, group: GroupPlan): Edit<WorkloadPlan>[][] {
  const edit = (words: Fix, change: (current: GroupPlan) => Partial<GroupPlan>): Edit<WorkloadPlan> => ({
    fix: words,
    apply: (edited) => ({
      ...edited,
      groups: edited.groups.map((each) => (each.name === group.name ? { ...each, ...change(each) } : each)),
    }),
  });
  const members = countGroupMembers(plan, group);
  const setCopies = (count: number) =>
    group.votes
      ? edit(fix`use ${count} voters`, ({ acknowledgedBy }) => ({
          copies: count,
          servesWith: majorityOf(count),
          acknowledgedBy: acknowledgedBy && majorityOf(count),
        }))
      : edit(fix`keep ${formatCount(count, 'copy', 'copies')}`, () => ({ copies: count }));
  const otherCopies = [...largerCounts(group.copies, 0), ...(members < group.copies ? [members] : [])];
  const copies = otherCopies.map((count) => ({ ...setCopies(count), mustBeHarmless: true }));
  // A write that waits for more copies also needs them to serve.
  const acknowledgements = (group.acknowledgedBy === undefined ? [] : countsUpTo(group.copies + 1)).map((count) =>
    edit(fix`make writes wait for ${formatCount(count, 'copy', 'copies')}`, ({ servesWith }) => ({
      acknowledgedBy: count,
      servesWith: Math.max(count, servesWith),
    })),
  );
  const mayServeWithFewer = !group.votes && group.acknowledgedBy === undefined;
  const serving = (mayServeWithFewer ? countsUpTo(group.servesWith - 1).reverse() : []).map((servesWith) =>
    edit(fix`configure them to serve with ${servesWith}`, () => ({ servesWith })),
  );
  const spread =
    plan.guarantees.survives === Failure.ZONE && group.spreadOver !== Domain.ZONE
      ? [edit(fix`configure the system to spread the copies over zones`, () => ({ spreadOver: Domain.ZONE }))]
      : [];
  return [podEdits(plan, group), copies, acknowledgements, serving, spread, placementEdits(plan, group)];
}

function countsUpTo(max: number): number[] {
  return Array.from({ length: max }, (_, index) => index + 1);
}

/** Returns the edits that add pods to the first component of a group. They are spread evenly over the zones. */
function podEdits(plan: WorkloadPlan, group: GroupPlan): Edit<WorkloadPlan>[] {
  const [component] = componentsOf(plan, group);
  return largerCounts(component.replicas, plan.site.zones.length).map((replicas) => ({
    fix: fix`run ${replicas} ${component.name} pods`,
    apply: (edited) =>
      withComponent(edited, component.name, ({ placement }) => ({
        replicas,
        placement: placement?.map((limit) =>
          limit.domain === Domain.ZONE
            ? { ...limit, maxPods: Math.max(limit.maxPods, zoneShare(plan, replicas)) }
            : limit,
        ),
      })),
  }));
}

/** Returns the edit that limits the pods of a group of one component to their even share of the failure domain. */
function placementEdits(plan: WorkloadPlan, group: GroupPlan): Edit<WorkloadPlan>[] {
  const [{ name }, ...others] = componentsOf(plan, group);
  if (others.length > 0) return [];
  const domain = plan.guarantees.survives === Failure.ZONE ? Domain.ZONE : Domain.HOST;
  const atMost = ({ components }: WorkloadPlan) =>
    domain === Domain.ZONE ? zoneShare(plan, components.find((each) => each.name === name)!.replicas) : 1;
  return [
    {
      fix: (edited) => suggestPlacement(name, domain, atMost(edited)),
      apply: (edited) =>
        withComponent(edited, name, ({ placement = [] }) => ({
          placement: [...placement, { domain, maxPods: atMost(edited), required: true }],
        })),
    },
  ];
}

function zoneShare({ site }: WorkloadPlan, replicas: number): number {
  return evenShare(replicas, Math.max(1, site.zones.length));
}

function withComponent(
  plan: WorkloadPlan,
  name: string,
  change: (component: ComponentPlan) => Partial<ComponentPlan>,
): WorkloadPlan {
  const components = plan.components.map((each) => (each.name === name ? { ...each, ...change(each) } : each));
  return { ...plan, components };
}
