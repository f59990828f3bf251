import { isWorse } from './judge/explain';
import { EventName, Report, SystemReport, Verdict } from './report';

/** A finding that makes `--require` fail. */
export interface Failure {
  readonly system: SystemReport;
  readonly event: EventName;
}

/** Returns the findings that are worse than required and not accepted. `unknown` and a blocked drain never pass. */
export function failuresOf({ systems }: Report, required: ReadonlyMap<EventName, Verdict>): Failure[] {
  return systems.flatMap((system) =>
    [...required]
      .filter(([event, worst]) => {
        const { verdict, accepted } = system.events[event];
        return (
          accepted === undefined && (verdict === 'unknown' || verdict === 'drain-blocked' || isWorse(verdict, worst))
        );
      })
      .map(([event]) => ({ system, event })),
  );
}
