import { eachComponent, RuleDefinition } from './rule-definition';
import { Domain, Failure } from '../../plan';
import { redundantGroups } from '../groups';

export const PLACEMENT_EQUAL_ZONES: RuleDefinition = {
  id: 'placement/equal-zones',
  proves:
    'With `survives: ZONE`, all zones hold the same number of members of a group that spreads its copies over zones. ' +
    'A zone with fewer members stores the same data on fewer disks, which fill up first.',
  source:
    'Kafka, Basic Operations, Balancing replicas across racks: ' +
    'https://kafka.apache.org/42/operations/basic-kafka-operations/ ' +
    '("Racks with fewer brokers will get more replicas [...] it is sensible to configure an equal number of brokers per rack")',
  appliesTo: ({ guarantees, site }) => guarantees.survives === Failure.ZONE && site.zones.length >= 2,
  checks: [
    eachComponent({
      appliesTo: ({ name }, plan) =>
        redundantGroups(plan).some(
          ({ spreadOver, components }) => spreadOver === Domain.ZONE && components.includes(name),
        ),
      // With fewer members than zones, each member has its own zone.
      isMet: ({ replicas }, { site: { zones } }) => replicas <= zones.length || replicas % zones.length === 0,
      problem: ({ name, replicas }, { site }) =>
        `${replicas} ${name} pods can't be spread evenly over ${site.zones.length} zones, so the disks of the smallest zone fill up first`,
    }),
  ],
};
