import { ServingCondition } from '../../../support/model/system';
import { RecognizedServer } from '../read/recognize';

/**
 * Returns a condition for a server that gets another name with each pod, and then refuses to start on its own volume.
 * Other servers have none.
 */
export function changingIdentityConditions({ pool, data }: RecognizedServer): ServingCondition[] {
  if (!data?.refusal || !data.identity) return [];
  const { reason, change } = data.refusal;
  return [
    {
      pools: [pool],
      fields: [data.identity.field],
      judge: ({ down }) =>
        down.length < pool.replicas
          ? { verdict: 'serves', reason: 'other servers keep running' }
          : { verdict: 'stops-until-repaired', reason: `${reason}, so a new pod refuses to start`, change },
    },
  ];
}
