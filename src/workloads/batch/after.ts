import { BatchRequest } from './batch-application';
import { BatchJobProps } from './batch-job-props';
import { refuse } from '../../core/guarantees/message';
import { afterPlan, checkAfterIsAllowed } from '../../render/after';

/** Returns the work that a job waits for. */
export function resolveBatchAfter(
  path: string,
  namespaceName: string,
  props: BatchJobProps,
): Pick<BatchRequest, 'after'> {
  const { after, scriptImage } = props;
  if (after === undefined) {
    if (scriptImage !== undefined) {
      refuse({ path, what: 'scriptImage', problem: 'it has no effect without after', change: 'remove scriptImage' });
    }
    return {};
  }
  checkAfterIsAllowed(path, props.schedule !== undefined, props.suspended);
  return { after: afterPlan(path, namespaceName, { construct: after, plan: after._plan }, props) };
}
