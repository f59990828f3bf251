import { Duration } from 'cdk8s';
import { refuse } from '../../../core/guarantees/message';
import { required, wholeNumber } from '../../../core/props/values';

/**
 * Settings of the operator's autoscaler, which sets the parallelism of each vertex of a job from its measured load.
 * https://nightlies.apache.org/flink/flink-kubernetes-operator-docs-release-1.15/docs/custom-resource/autoscaler/
 */
export interface FlinkAutoscaling {
  /**
   * The target utilization of a vertex, as the share of time in which it is busy: above 0, up to 1.
   * @default 0.7
   */
  readonly targetUtilization?: number;
  /**
   * The lowest parallelism of a vertex: 1 or more.
   * @default 1
   */
  readonly minParallelism?: number;
  /**
   * The highest parallelism of a vertex. The autoscaler never exceeds Flink's own maximum parallelism of the vertex.
   * @default 200
   */
  readonly maxParallelism?: number;
  /**
   * The time after a change in which the autoscaler makes no other change. Whole seconds.
   * @default Duration.minutes(5)
   */
  readonly stabilization?: Duration;
  /**
   * The period over which the load is measured. Whole seconds.
   * @default Duration.minutes(15)
   */
  readonly window?: Duration;
}

/** Returns the autoscaler's settings in the operator's notation. @throws if a value is not valid, or if minParallelism is above maxParallelism */
export function autoscalerSettings(path: string, autoscaling: FlinkAutoscaling | undefined): Record<string, string> {
  if (autoscaling === undefined) return {};
  const { targetUtilization: target, minParallelism: least, maxParallelism: most, stabilization, window } = autoscaling;
  if (target !== undefined && !(typeof target === 'number' && target > 0 && target <= 1)) {
    const typed = parseFloat(String(target));
    const share = typed > 1 ? typed / 100 : typed;
    refuse({
      path,
      what: 'autoscaling.targetUtilization',
      got: String(target),
      expected: 'a number above 0, up to 1',
      change: `write targetUtilization: ${share > 0 && share <= 1 ? share : 0.7}`,
    });
  }
  if (least !== undefined) wholeNumber(path, 'autoscaling.minParallelism', least, 1);
  if (most !== undefined) wholeNumber(path, 'autoscaling.maxParallelism', most, 1);
  if (least !== undefined && most !== undefined && least > most) {
    refuse({
      path,
      what: 'autoscaling.minParallelism',
      got: `${least} with maxParallelism: ${most}`,
      expected: `${most} or less`,
      change: `write minParallelism: ${most}`,
    });
  }
  const values: Record<string, string | undefined> = {
    'enabled': 'true',
    'metrics.window': seconds(path, 'window', window),
    'stabilization.interval': seconds(path, 'stabilization', stabilization),
    'utilization.target': target === undefined ? undefined : String(target),
    'vertex.max-parallelism': most === undefined ? undefined : String(most),
    'vertex.min-parallelism': least === undefined ? undefined : String(least),
  };
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[`job.autoscaler.${name}`, value]])),
  );
}

function seconds(path: string, what: string, duration: Duration | undefined): string | undefined {
  if (duration === undefined) return undefined;
  const value = required(path, `autoscaling.${what}`, duration, 'toSeconds', 'Duration.minutes(5)').toSeconds({
    integral: false,
  });
  return `${wholeNumber(path, `autoscaling.${what}`, value, 1)} s`;
}
