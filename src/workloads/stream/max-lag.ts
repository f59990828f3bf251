import { StreamRequest } from './stream-request';
import { StreamProcessorProps } from './stream-processor-props';
import { refuse } from '../../core/guarantees/message';
import { checkWholeSeconds } from '../../core/props/values';

/** Returns `maxLag` for the request. @throws without `metrics` */
export function resolveMaxLag(
  path: string,
  { maxLag, metrics }: StreamProcessorProps,
): Pick<StreamRequest, 'maxLagSeconds'> {
  if (maxLag === undefined) return {};
  if (!metrics) {
    refuse({
      path,
      what: 'maxLag',
      problem: 'it is the threshold of an alert, and the processor has no metrics',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  return { maxLagSeconds: checkWholeSeconds(path, 'maxLag', maxLag, 'Duration.minutes(10)') };
}
