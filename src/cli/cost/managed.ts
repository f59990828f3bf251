/*
 * The price of a data system as a managed service of the same size.
 */

import { charge, Charge, chargesOfPods, priced, Priced } from './charges';
import { DataFacts, Item, sum, sumOfKnown } from './model';
import { SECONDS_PER_MONTH } from './options';
import { Cloud, Rate, Service } from './prices/prices';
import { distantCopies, Traffic } from './traffic';

export interface Managed {
  readonly service: string;
  readonly instances: number;
  /** It includes the costs that remain with the service, so it compares with the total of the item. */
  readonly total: number;
  /** The writes in MB/s above which the service is cheaper, if the writes are not known. */
  readonly cheaperAbove?: number;
  readonly rates: readonly Rate[];
}

interface Own {
  readonly item: Item;
  readonly priced: Priced;
  readonly traffic?: Traffic;
  readonly backups: readonly Charge[];
  readonly zones: number;
}

/** A managed database fails over with one standby. On Kubernetes a safe failover takes a third instance. */
const WITH_STANDBY = ['postgresql', 'mysql', 'mariadb'];

/** Returns undefined if the cloud has no price for such a service, or if one side of the comparison would lack its machines. */
export function managedOf(
  { item: { data, pods }, priced: own, traffic, backups, zones }: Own,
  cloud: Cloud,
): Managed | undefined {
  const service = cloud.services.find(({ engines }) => engines.includes(data?.engine ?? ''));
  if (!data || !traffic || !service || own.total === undefined || own.unpriced.length > 0 || !isSized(data)) {
    return undefined;
  }
  const members = sum(data.members.map(({ replicas }) => replicas));
  const instances = WITH_STANDBY.includes(data.engine) && members > 2 ? members - 1 : members;
  const ofService = priced(chargesOfService(data, service, instances / members), service.rates, 'month');

  const distant = distantCopies(data, zones);
  const paidCopies = service.freeReplication
    ? 0
    : distantCopies({ ...data, copies: Math.min(data.copies, instances) }, zones);
  const copies = traffic.copies && (traffic.copies * paidCopies) / distant;
  const remaining = priced(
    [
      ...pods.filter(({ role }) => role === 'proxy').flatMap(chargesOfPods),
      ...backups,
      ...charge('traffic', sumOfKnown([traffic.writers, copies, traffic.readers]), 'traffic'),
    ],
    cloud.rates,
    'month',
  );

  const total = (ofService.total ?? 0) + (remaining.total ?? 0);
  const savedPerMegabyte =
    (((distant - paidCopies) * SECONDS_PER_MONTH) / 1000) * (cloud.rates.get('traffic')?.price ?? 0);
  const canTurn = traffic.copies === undefined && savedPerMegabyte > 0 && total > own.total;
  const cheaperAbove = canTurn ? (total - own.total) / savedPerMegabyte : undefined;
  return { service: service.name, instances, total, cheaperAbove, rates: ofService.rates };
}

function isSized({ members }: DataFacts): boolean {
  const running = members.filter(({ replicas }) => replicas > 0);
  return running.length > 0 && running.every(({ cores, memory }) => cores && memory);
}

/** An instance has at least the cores and the memory of a member. `share` is the number of instances for each member. */
function chargesOfService({ members }: DataFacts, { memoryPerCore = Infinity }: Service, share: number): Charge[] {
  return members.flatMap(({ replicas, cores = 0, memory = 0, volumes }) => [
    ...charge('cores', share * replicas * Math.max(cores, memory / memoryPerCore), 'core'),
    ...charge('memory', share * replicas * memory, 'memory'),
    ...charge('volumes', share * sum(volumes.map(({ size }) => size)), 'volume'),
  ]);
}
