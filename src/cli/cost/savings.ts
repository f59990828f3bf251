/*
 * Changes that lower the cost and leave copies, placement and backups as they are.
 */

import { charge, chargesOfPods, priced } from './charges';
import { Item, Pods } from './model';
import { Cloud } from './prices/prices';
import { isLog, Traffic } from './traffic';

export interface Saving {
  /** A clause that begins with a verb. */
  readonly change: string;
  /** For a month. */
  readonly amount: number;
}

/** Returns the changes that help a data system. */
export function savingsOf(
  { data, pods }: Item,
  traffic: Traffic | undefined,
  zones: number,
  { rates }: Cloud,
): Saving[] {
  if (!data) return [];
  const totalOf = (some: readonly Pods[]) => priced(some.flatMap(chargesOfPods), rates, 'month');
  const savedWith = (changed: (one: Pods) => Pods) => {
    const [before, after] = [totalOf(pods), totalOf(pods.map(changed))];
    return after.unpriced.length > before.unpriced.length ? 0 : (before.total ?? 0) - (after.total ?? 0);
  };
  // a reader can only stay in its zone if that zone has a copy
  const zonesWithCopy = Math.min(data.copies, data.zones ?? zones, zones);
  const savedReads = isLog(data) && traffic?.readers ? (traffic.readers * (zonesWithCopy - 1)) / (zones - 1) : 0;
  return [
    {
      change:
        'let consumers read from the nearest replica: set client.rack to their zone, with broker.rack and replica.selector.class on the brokers',
      amount: priced(charge('traffic', savedReads, 'traffic'), rates, 'month').total ?? 0,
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
