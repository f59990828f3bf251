/*
 * Changes that lower the cost and leave copies, placement and backups as they are.
 */

import { chargeIfKnown, chargesOfPods, priceCharges } from './charges';
import { Cloud } from './prices/prices';
import { isEventLog, Traffic } from './traffic';
import { CostItem, PodUsage } from '../../support/cost/model';

export interface Saving {
  /** A clause that begins with a verb. */
  readonly change: string;
  /** For a month. */
  readonly amount: number;
}

/** Returns the changes that help a data system. */
export function suggestSavings(
  { data, pods }: CostItem,
  traffic: Traffic | undefined,
  zones: number,
  { rates }: Cloud,
): Saving[] {
  if (!data) return [];
  const pricePods = (some: readonly PodUsage[]) => priceCharges(some.flatMap(chargesOfPods), rates, 'month');
  const savedWith = (modify: (one: PodUsage) => PodUsage) => {
    const [before, after] = [pricePods(pods), pricePods(pods.map(modify))];
    return after.unpriced.length > before.unpriced.length ? 0 : (before.total ?? 0) - (after.total ?? 0);
  };
  // a reader can only stay in its zone if that zone has a copy
  const zonesWithCopy = Math.min(data.copies, data.zones ?? zones, zones);
  const savedReads =
    isEventLog(data) && traffic?.readGigabytes ? (traffic.readGigabytes * (zonesWithCopy - 1)) / (zones - 1) : 0;
  return [
    {
      change:
        'let consumers read from the nearest replica: set client.rack to their zone, with broker.rack and replica.selector.class on the brokers',
      amount: priceCharges(chargeIfKnown('traffic', savedReads, 'traffic'), rates, 'month').total ?? 0,
    },
    {
      change: 'run the pods on Arm nodes (kubernetes.io/arch: arm64), if their images exist for Arm',
      amount: savedWith((one) => ({ ...one, isArm: true })),
    },
    {
      change: 'use the standard class of disks for new volumes, if it is fast enough and has the same redundancy',
      amount: savedWith((one) => ({
        ...one,
        volumes: one.volumes.map((volume) => ({ ...volume, storageClass: undefined })),
      })),
    },
  ].filter(({ amount }) => amount > 0);
}
