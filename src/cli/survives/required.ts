import { Verdict } from '../../support/model/verdict';
import { isWorseVerdict } from '../model/judge/explain';
import { EventName, Report, SystemReport } from '../model/report';

/** A finding that makes `--require` fail. */
export interface UnmetRequirement {
  readonly system: SystemReport;
  readonly event: EventName;
}

/** Returns the findings that are worse than required and not accepted. `unknown` and a blocked drain never pass. */
export function unmetRequirements({ systems }: Report, required: ReadonlyMap<EventName, Verdict>): UnmetRequirement[] {
  return systems.flatMap((system) =>
    [...required]
      .filter(([event, worst]) => {
        const { verdict, accepted } = system.events[event];
        return (
          accepted === undefined &&
          (verdict === 'unknown' || verdict === 'drain-blocked' || isWorseVerdict(verdict, worst))
        );
      })
      .map(([event]) => ({ system, event })),
  );
}
