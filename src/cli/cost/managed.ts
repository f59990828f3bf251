/*
 * The price of a data system as a managed service of the same size.
 *
 * Each instance has at least the cores, memory and disk of a member. The price list has no service for which no source
 * was found, and RDS for PostgreSQL has the price for MySQL.
 */

import { chargeIfKnown, Charge, chargesOfPods, priceCharges, PricedCharges } from './charges';
import { SECONDS_PER_MONTH } from './options';
import { Cloud, Rate, ManagedService } from './prices/prices';
import { crossZoneCopies, Traffic } from './traffic';
import { SOFTWARE } from '../../catalogue/systems';
import { DataFacts, CostItem, sum, sumOfKnown } from '../../support/cost/model';

export interface ManagedCost {
  readonly service: string;
  readonly instances: number;
  /** It includes the costs that remain with the service, so it compares with the total of the item. */
  readonly total: number;
  /** The writes in MB/s above which the service is cheaper, if the writes are not known. */
  readonly breakEvenWriteRate?: number;
  readonly rates: readonly Rate[];
}

interface SelfHostedCost {
  readonly item: CostItem;
  readonly priced: PricedCharges;
  readonly traffic?: Traffic;
  readonly backups: readonly Charge[];
  readonly zones: number;
}

/**
 * Returns the cost as a managed service. Undefined if the cloud has no price for such a service, or if requests or
 * rates for the comparison are missing.
 */
export function estimateManagedCost(
  { item: { data, pods }, priced: selfHosted, traffic, backups, zones }: SelfHostedCost,
  cloud: Cloud,
): ManagedCost | undefined {
  const service = cloud.services.find(({ engines }) => engines.includes(data?.engine ?? ''));
  if (
    !data ||
    !traffic ||
    !service ||
    selfHosted.total === undefined ||
    selfHosted.unpriced.length > 0 ||
    !hasAllRequests(data)
  ) {
    return undefined;
  }
  const members = sum(data.members.map(({ replicas }) => replicas));
  const instances = SOFTWARE.get(data.engine)?.hasManagedStandby && members > 2 ? members - 1 : members;
  const serviceCost = priceCharges(chargesOfService(data, service, instances / members), service.rates, 'month');

  const crossZone = crossZoneCopies(data, zones);
  const paidCopies = service.freeReplication
    ? 0
    : crossZoneCopies({ ...data, copies: Math.min(data.copies, instances) }, zones);
  const copies = traffic.replicationGigabytes && (traffic.replicationGigabytes * paidCopies) / crossZone;
  const remaining = priceCharges(
    [
      ...pods.filter(({ role }) => role === 'proxy').flatMap(chargesOfPods),
      ...backups,
      ...chargeIfKnown('traffic', sumOfKnown([traffic.writeGigabytes, copies, traffic.readGigabytes]), 'traffic'),
    ],
    cloud.rates,
    'month',
  );

  const total = (serviceCost.total ?? 0) + (remaining.total ?? 0);
  const savedPerMegabyte =
    (((crossZone - paidCopies) * SECONDS_PER_MONTH) / 1000) * (cloud.rates.get('traffic')?.price ?? 0);
  const hasBreakEven = traffic.replicationGigabytes === undefined && savedPerMegabyte > 0 && total > selfHosted.total;
  const breakEvenWriteRate = hasBreakEven ? (total - selfHosted.total) / savedPerMegabyte : undefined;
  return { service: service.name, instances, total, breakEvenWriteRate, rates: serviceCost.rates };
}

function hasAllRequests({ members }: DataFacts): boolean {
  const running = members.filter(({ replicas }) => replicas > 0);
  return running.length > 0 && running.every(({ cores, memory }) => cores && memory);
}

/**
 * Returns the charges for the instances of a managed service, each with at least the cores and the memory of a member.
 * `share` is the number of instances for each member.
 */
function chargesOfService(
  { members }: DataFacts,
  { memoryPerCore = Infinity }: ManagedService,
  share: number,
): Charge[] {
  return members.flatMap(({ replicas, cores = 0, memory = 0, volumes }) => [
    ...chargeIfKnown('cores', share * replicas * Math.max(cores, memory / memoryPerCore), 'core'),
    ...chargeIfKnown('memory', share * replicas * memory, 'memory'),
    ...chargeIfKnown('volumes', share * sum(volumes.map(({ sizeGib }) => sizeGib)), 'volume'),
  ]);
}
