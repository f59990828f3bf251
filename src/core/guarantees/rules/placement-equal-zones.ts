import { RuleDefinition } from './rule-definition';
import { Domain, Failure } from '../../plan';
import { componentsOf, redundantGroups } from '../groups';

export const PLACEMENT_EQUAL_ZONES: RuleDefinition = {
  id: 'placement/equal-zones',
  proves:
    'With `survives: ZONE`, all zones hold the same number of members of a group that spreads its copies over zones. ' +
    'A zone with fewer members stores the same data on fewer disks, which fill up first.',
  source:
    'Kafka, Basic Operations, Balancing replicas across racks: ' +
    'https://kafka.apache.org/42/operations/basic-kafka-operations/ ' +
    '("Racks with fewer brokers will get more replicas [...] it is sensible to configure an equal number of brokers per rack")',
  check: (plan) => {
    const zones = plan.site.zones.length;
    if (plan.guarantees.survives !== Failure.ZONE || zones < 2) {
      return [];
    }
    const spread = redundantGroups(plan).filter((group) => group.spreadOver === Domain.ZONE);
    const components = new Set(spread.flatMap((group) => componentsOf(plan, group)));
    // With fewer members than zones, each member has its own zone.
    return [...components]
      .filter((c) => c.replicas > zones && c.replicas % zones !== 0)
      .map((component) => ({
        problem: `${component.replicas} ${component.name} pods can't be spread evenly over ${zones} zones, so the disks of the smallest zone fill up first`,
      }));
  },
};
