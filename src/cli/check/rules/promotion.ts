import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';

export const PROMOTION: ChangeRule = {
  id: 'change/promotion',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Only one of two sites accepts writes. A replica site is promoted only with the token of the demoted primary, or in a declared failover.',
  source:
    'CloudNativePG, Replica clusters, Distributed Topology: https://cloudnative-pg.io/docs/1.30/replica_cluster (a promotion without the token is a failover)',
  judge: (change, remaining, diff) => judgementsWithEffect(Effect.PROMOTED, change, remaining, diff),
};
