import { refuse, warn } from '../../core/guarantees/message';
import { ComponentKind, WorkloadPlan } from '../../core/plan';
import { Renderer } from '../../render/renderer';

/**
 * Returns the plan with held restarts of its members, if the cluster or its platform has `holdRestarts`. If the
 * renderer can't hold them, the platform's default causes a warning.
 * @throws if the cluster's own prop can't be fulfilled
 */
export function withRestartHold(
  path: string,
  plan: WorkloadPlan,
  renderer: Renderer,
  holdRestarts: boolean | undefined,
): WorkloadPlan {
  if (!(holdRestarts ?? plan.site.holdRestarts)) return plan;
  const obstacle = renderer.findHoldObstacle
    ? renderer.findHoldObstacle(plan)
    : `${renderer.name} restarts the members itself, and only pausing the operator would defer that`;
  if (obstacle === undefined) {
    const components = plan.components.map((component) =>
      component.kind === ComponentKind.STATEFUL_SET
        ? { ...component, update: { ...component.update, held: true } }
        : component,
    );
    return { ...plan, components };
  }
  const what = 'holdRestarts';
  if (holdRestarts) refuse({ path, what, problem: obstacle, change: 'remove holdRestarts' });
  warn('platform/restarts-not-held', {
    path,
    what,
    problem: `the platform's default does not hold this cluster, because ${obstacle}`,
    change: 'write holdRestarts: false in the cluster, and apply its changes when it may restart',
  });
  return plan;
}
