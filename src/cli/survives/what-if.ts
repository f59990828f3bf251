import { Consequence, Incident, Placement, Report, SystemReport } from './report';
import { refuse } from '../command/arguments';

/** The result of `--without` and `--draining` for one system. */
export interface WhatIf extends Consequence {
  /** The incident, with the system's names of the zones. */
  readonly incident: Incident;
}

/** Judges an incident for each system: in the running placement if the input has one, and otherwise in the worst one. */
export function whatIfs({ systems }: Report, asked: Incident): Map<SystemReport, WhatIf> {
  const nodes = [...(asked.lostNodes ?? []), ...(asked.drainedNode === undefined ? [] : [asked.drainedNode])];
  const known = [
    ...new Set(
      systems.flatMap(({ running }) => running?.zones.flatMap((zone) => zone.nodes.map(({ name }) => name)) ?? []),
    ),
  ].sort();
  const strange = systems.every(({ running }) => running) ? nodes.find((node) => !known.includes(node)) : undefined;
  if (strange !== undefined) {
    refuse(`the node ${strange}, on which no member runs`, `one of ${known.join(', ')}`, 'correct the name');
  }
  const several = nodes.length + (asked.lostZones?.length ?? 0) > 1;
  const found = new Map(
    systems.map((system) => {
      const incident = {
        ...asked,
        lostZones: asked.lostZones?.map((word) => zoneNamed(word, system.running ?? system.placement)),
      };
      // The suggested changes are calculated for one failure, and may not help against several.
      return [system, { ...system.whatIf(incident, system.running), ...(several && { change: undefined }), incident }];
    }),
  );
  const zones = [
    ...new Set([...found.values()].flatMap(({ placement }) => placement.zones.map(({ name }) => name))),
  ].sort();
  const unknown = asked.lostZones?.find(
    (_, i) => ![...found.values()].some(({ incident }) => zones.includes(incident.lostZones?.[i] as string)),
  );
  if (unknown !== undefined && zones.length > 0) {
    refuse(`the zone ${unknown}`, `one of ${zones.join(', ')}, or its number`, 'correct the name');
  }
  return found;
}

/** Finds a zone by its name, by the end of its name, or by its position. */
function zoneNamed(word: string, { zones }: Placement): string {
  const names = zones.map(({ name }) => name);
  return (
    names.find((name) => name === word) ??
    names.find((name) => name.endsWith(`-${word}`)) ??
    (/^\d+$/.test(word) ? names[Number(word) - 1] : undefined) ??
    word
  );
}
