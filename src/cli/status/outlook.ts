/*
 * Judges a running system with the model of `survives`.
 */

import { DrainVerdict, Outlook } from './report';
import { groupByKeys } from '../../core/manifests/lookups';
import { judgeEvent, judgeIncident, judgePresent } from '../model/judge/events';
import { isWorseVerdict } from '../model/judge/explain';
import { healthyState, partsToJudge, runningState, Surroundings } from '../model/judge/setup';
import { SystemState } from '../model/judge/system-state';
import { RunningPod } from '../model/live';
import { runningPositions } from '../model/read/running';
import { Judgement } from '../model/report';
import { SystemDesign, Part, System } from '../model/system';

export type Loss = 'node' | 'zone';

export class Forecast {
  /** Whether it serves without a further failure. */
  public readonly present: Judgement;
  private readonly parts: SystemDesign['parts'];
  private readonly healthy: SystemState;
  private readonly running: SystemState;

  /** `impaired` has the names of the Ready members that have failed their health check. */
  public constructor(
    system: System,
    surroundings: Surroundings,
    private readonly members: readonly RunningPod[],
    impaired: ReadonlySet<string>,
  ) {
    this.parts = partsToJudge(system);
    this.healthy = healthyState(system, surroundings, members);
    this.running = runningState(this.healthy, members, impaired);
    this.present = judgePresent(this.running, this.parts);
  }

  public get allAreAvailable(): boolean {
    return this.running.unavailable.size === 0;
  }

  /** Returns the result of the worst loss of this kind. */
  public afterLoss(loss: Loss): Outlook {
    return judgeLoss(this.running, this.parts, loss);
  }

  /** Returns the result of that loss for a healthy system, in the worst placement that its manifests permit. */
  public afterLossIfHealthy(loss: Loss): Outlook {
    return judgeLoss(this.healthy, this.parts, loss);
  }

  /**
   * Judges the drain of each node that has a member. With `mayPause`, a pause is acceptable if no other order of drains
   * avoids it.
   */
  public judgeDrains(mayPause: boolean): DrainVerdict[] {
    const positions = runningPositions(this.members);
    return [...groupByKeys(this.members, ({ node }) => (node === undefined ? [] : [node]))].map(
      ([node, membersOnNode]) => {
        const { verdict, reason } = judgeIncident(this.running, this.parts, { drainedNode: node }, positions);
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

function judgeLoss(state: SystemState, parts: SystemDesign['parts'], loss: Loss): Outlook {
  const { verdict, reason } = judgeEvent(state, parts, `${loss}-loss`);
  if (verdict !== 'loses-data' && verdict !== 'unknown') return { verdict, reason, keepsServing: verdict === 'serves' };
  const availabilityParts = parts.map((part) =>
    'cases' in part
      ? { ...part, cases: part.cases.map((one) => ({ ...one, part: withDataLossIgnored(one.part) })) }
      : withDataLossIgnored(part),
  );
  return { verdict, reason, keepsServing: judgeEvent(state, availabilityParts, `${loss}-loss`).verdict === 'serves' };
}

/**
 * Returns a part that judges only availability. The verdict `loses-data` hides whether the system keeps serving, as it
 * does after a failover to an asynchronous replica.
 */
function withDataLossIgnored(part: Part): Part {
  return {
    ...part,
    judge(outage) {
      const outcome = part.judge(outage);
      if (outcome.verdict !== 'loses-data') return outcome;
      return part.judge({ ...outage, cause: 'eviction', down: outage.down.map((down) => ({ ...down, empty: false })) });
    },
  };
}
