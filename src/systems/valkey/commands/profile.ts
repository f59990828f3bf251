import { DataRole, Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, SystemProfile, itemsIf } from '../../../support/decide/profile';
import { rolloutRisks } from '../../../support/decide/risks';
import { MIN_COPY_RECOVERY_POINT_SECONDS, RESTORE_STARTUP_SECONDS } from '../../../workloads/cluster/backup-times';
import { operations } from '../operations';
import { MAX_REPLICAS } from '../replication';

const PAGE = 'docs/valkey/README.md';

/**
 * The library supports no operator for Valkey. Sentinel does the failover, and in August 2026 neither valkey-operator
 * nor OT-CONTAINER-KIT's redis-operator had a stable API.
 */
export const VALKEY_PROFILE: SystemProfile = {
  id: 'valkey',
  existingSnippet:
    "ValkeyCluster.existing(chart, 'cache', { host: '<host>', ca: ServerCa.publicRoots(), login: { secret } })",
  aliases: ['redis'],
  title: 'Valkey',
  kind: 'cluster',
  skill: Skill.VALKEY,
  defaultDataRole: DataRole.CACHE,
  replicatesAsynchronously: true,
  minRestoreSeconds: RESTORE_STARTUP_SECONDS,
  // The Sentinels vote.
  minimumSize: () => ({ replicas: 3, zones: 3 }),
  gaps: ({ keepsAcknowledgedWrites, replicas }) => [
    ...itemsIf(keepsAcknowledgedWrites, {
      id: 'system/asynchronous',
      text: 'a failure can lose confirmed changes (Valkey acknowledges a write before a replica or a disk has it)',
      source: `${PAGE}#lost-writes`,
      alsoOnVms: true,
      inherent: true,
    }),
    ...itemsIf(replicas % 2 === 0 || replicas > MAX_REPLICAS, {
      id: 'size/unsupported',
      text: `the number of servers must be odd and at most ${MAX_REPLICAS}`,
      source: `${PAGE}#high-availability-with-sentinel`,
    }),
  ],
  // Too few replicas are a gap of the size, and not of the operations.
  mechanisms: (answers) => [
    {
      ...BUILT_IN_MECHANISM,
      operations: operations(3),
      minLossSeconds: MIN_COPY_RECOVERY_POINT_SECONDS,
      risks: rolloutRisks(answers, PAGE),
    },
  ],
};
