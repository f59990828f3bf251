/*
 * Judges a running system with the model of `survives`.
 */

import { DrainVerdict, Outlook } from './report';
import { groupByKeys } from '../../core/manifests/lookups';
import { RunningPod } from '../../support/model/live';
import { SystemDesign, ServingCondition, System } from '../../support/model/system';
import { Judgement } from '../../support/model/verdict';
import { judgeEvent, judgeIncident, judgePresent } from '../model/judge/events';
import { isWorseVerdict } from '../model/judge/explain';
import { healthyState, conditionsToJudge, runningState, Surroundings } from '../model/judge/setup';
import { SystemState } from '../model/judge/system-state';
import { runningPositions } from '../model/read/running';

export type Loss = 'node' | 'zone';

/** Predicts what a running system survives: a lost node, a lost zone or a drain. */
export class Forecast {
  /** The verdict for the system's present state, without a further failure. */
  public readonly present: Judgement;
  private readonly conditions: SystemDesign['conditions'];
  private readonly healthy: SystemState;
  private readonly running: SystemState;

  /** `impaired` has the names of the Ready members that have failed their health check. */
  public constructor(
    system: System,
    surroundings: Surroundings,
    private readonly members: readonly RunningPod[],
    impaired: ReadonlySet<string>,
  ) {
    this.conditions = conditionsToJudge(system);
    this.healthy = healthyState(system, surroundings, members);
    this.running = runningState(this.healthy, members, impaired);
    this.present = judgePresent(this.running, this.conditions);
  }

  public get allAreAvailable(): boolean {
    return this.running.unavailable.size === 0;
  }

  /** Returns the result of the worst loss of this kind. */
  public afterLoss(loss: Loss): Outlook {
    return judgeLoss(this.running, this.conditions, loss);
  }

  /** Returns the result of that loss for a healthy system, in the worst placement that its manifests permit. */
  public afterLossIfHealthy(loss: Loss): Outlook {
    return judgeLoss(this.healthy, this.conditions, loss);
  }

  /**
   * Judges the drain of each node that has a member. With `mayPause`, a pause is acceptable if no other order of drains
   * avoids it.
   */
  public judgeDrains(mayPause: boolean): DrainVerdict[] {
    const positions = runningPositions(this.members);
    return [...groupByKeys(this.members, ({ node }) => (node === undefined ? [] : [node]))].map(
      ([node, membersOnNode]) => {
        const { verdict, reason } = judgeIncident(this.running, this.conditions, { drainedNode: node }, positions);
        if (
          membersOnNode.every((pod) => this.running.unavailable.has(pod)) &&
          !isWorseVerdict(verdict, this.present.verdict)
        ) {
          return { node, isSafe: true, reason: 'its members there are down already' };
        }
        const isUnavoidable =
          this.allAreAvailable && new Set(membersOnNode.map(({ pool }) => pool)).size === membersOnNode.length;
        if (verdict === 'pauses' && mayPause && isUnavoidable) {
          return { node, isSafe: true, reason: `it pauses: ${reason}` };
        }
        const isForecast = verdict !== 'drain-blocked' && verdict !== 'unknown';
        return { node, isSafe: verdict === 'serves', reason: isForecast ? `after the drain, ${reason}` : reason };
      },
    );
  }
}

function judgeLoss(state: SystemState, conditions: SystemDesign['conditions'], loss: Loss): Outlook {
  const { verdict, reason } = judgeEvent(state, conditions, `${loss}-loss`);
  if (verdict !== 'loses-data' && verdict !== 'unknown') return { verdict, reason, keepsServing: verdict === 'serves' };
  const availabilityConditions = conditions.map((condition) =>
    'cases' in condition
      ? {
          ...condition,
          cases: condition.cases.map((one) => ({ ...one, condition: withDataLossIgnored(one.condition) })),
        }
      : withDataLossIgnored(condition),
  );
  return {
    verdict,
    reason,
    keepsServing: judgeEvent(state, availabilityConditions, `${loss}-loss`).verdict === 'serves',
  };
}

/**
 * Returns a condition that judges only availability. The verdict `loses-data` hides whether the system keeps serving,
 * as it does after a failover to an asynchronous replica.
 */
function withDataLossIgnored(condition: ServingCondition): ServingCondition {
  return {
    ...condition,
    judge(outage) {
      const outcome = condition.judge(outage);
      if (outcome.verdict !== 'loses-data') return outcome;
      return condition.judge({
        ...outage,
        cause: 'eviction',
        down: outage.down.map((down) => ({ ...down, hasLostData: false })),
      });
    },
  };
}
