import { Judgement, Verdict } from '../../../support/model/verdict';
import { incidentEvent } from '../../model/judge/events';
import { isWorseVerdict } from '../../model/judge/explain';
import { Incident, MemberState, Placement, SystemReport } from '../../model/report';

export interface ScenarioResult extends Judgement {
  /** The verdict of the same event in the worst case, if it is worse. */
  readonly worst?: Verdict;
}

/** An incident with its result, as the script of the page reads it. */
export interface Scenario extends Incident {
  /** An index of `Scenarios.placements`. */
  readonly placement: number;
  /** An index of `Scenarios.results`. */
  readonly result: number;
  /** The members that the incident affects. */
  readonly members: readonly (readonly [name: string, state: MemberState])[];
}

/**
 * Judges the incidents that a reader can choose for one system, so that the browser only shows results and can't
 * disagree with the command. Equal placements, results and scenarios are stored once.
 */
export class Scenarios {
  public readonly placements = new DistinctList<Placement>();
  public readonly results = new DistinctList<ScenarioResult>();
  public readonly all = new DistinctList<Scenario>();

  public constructor(private readonly system: SystemReport) {
    this.addPlacement(system.running ?? system.placement);
  }

  /**
   * Returns the index of a placement. Nodes and members are sorted, so that placements that differ only in their order
   * are one picture.
   */
  public addPlacement({ zones }: Placement): number {
    const nodesOf = ({ nodes }: Placement['zones'][number]) =>
      sortedByName(nodes).map(({ name, members }) => ({ name, members: sortedByName(members) }));
    return this.placements.add({ zones: zones.map((zone) => ({ name: zone.name, nodes: nodesOf(zone) })) });
  }

  /** Returns the index of the scenario. */
  public add({ lostZones = [], lostNodes = [], drainedNode }: Incident, placement: number): number {
    const incident = { lostZones, lostNodes, drainedNode };
    const { verdict, reason, fields, change, steps, members } = this.system.whatIf(
      incident,
      this.placements.values[placement],
    );
    const worst = this.system.events[incidentEvent(incident)].verdict;
    const result = this.results.add({
      verdict,
      reason,
      fields,
      change,
      steps,
      worst: isWorseVerdict(worst, verdict) ? worst : undefined,
    });
    return this.all.add({ ...incident, placement, result, members: Object.entries(members) });
  }
}

const NAME_COLLATOR = new Intl.Collator('en', { numeric: true });

function sortedByName<T extends { readonly name: string }>(list: readonly T[]): T[] {
  return [...list].sort((one, other) => NAME_COLLATOR.compare(one.name, other.name));
}

/** A list without duplicates, of values that are compared as JSON. */
class DistinctList<T> {
  public readonly values: T[] = [];
  private readonly indexes = new Map<string, number>();

  /** Returns the index of the value. */
  public add(value: T): number {
    const key = JSON.stringify(value);
    const index = this.indexes.get(key) ?? this.values.push(value) - 1;
    this.indexes.set(key, index);
    return index;
  }
}
