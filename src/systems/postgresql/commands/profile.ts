import { SECOND_SITE } from '../../../core/manifests/decision-declaration';
import { Failure } from '../../../core/plan';
import { DataRole, Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile, itemsIf } from '../../../support/decide/profile';
import { Project } from '../../../support/decide/projects';
import { MIN_COPY_RECOVERY_POINT_SECONDS, RESTORE_STARTUP_SECONDS } from '../../../workloads/cluster/backup-times';
import { MIN_ARCHIVE_RPO_SECONDS } from '../backups/archive-times';
import { OPERATIONS as ON_OPERATOR } from '../cloudnative-pg/operations';
import { OPERATIONS } from '../operations';

const CLOUD_NATIVE_PG_PROJECT: Project = {
  id: 'cloudnative-pg',
  title: 'CloudNativePG',
  version: '1.30',
  apiVersion: 'v1',
  topTwoPercent: 43,
  latestReleaseDate: '2026-11-17',
  supportEnds: '2027-03',
  // 11114 is about restarts, and 11293 about node drains. Both have the label triage and an open pull request.
  lossReports: [
    {
      text: 'the switchover in a restart or a node drain can lose the last commits',
      source: 'https://github.com/cloudnative-pg/cloudnative-pg/issues/11293',
      confirmed: false,
    },
  ],
  source: 'https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.30.2/docs/src/supported_releases.md',
};

export const POSTGRESQL_PROFILE: SystemProfile = {
  id: 'postgresql',
  existingSnippet:
    "PostgresCluster.existing(chart, 'db', { host: '<host>', ca: ServerCa.publicRoots(), admin: { secret } })",
  aliases: ['postgres', 'pg'],
  title: 'PostgreSQL',
  kind: 'cluster',
  skill: Skill.POSTGRESQL,
  defaultDataRole: DataRole.RECORD,
  minRestoreSeconds: RESTORE_STARTUP_SECONDS,
  features: { [SECOND_SITE]: 'a second site' },
  // A commit waits for a standby, so two instances must be left.
  minimumSize: ({ keepsAcknowledgedWrites }) =>
    keepsAcknowledgedWrites ? { replicas: 3, zones: 3 } : { replicas: 2, zones: 2 },
  gaps: ({ replicas, keepsAcknowledgedWrites }) =>
    itemsIf(replicas === 2 && keepsAcknowledgedWrites, {
      id: 'size/unsupported',
      text: 'with two servers, the loss of one stops all changes (each commit waits for the only standby)',
      source: 'docs/postgresql/cloudnative-pg.md#guarantees-and-synchronous-replication',
      alsoOnVms: true,
    }),
  mechanisms: ({ survives, servesDuringMaintenance, replicas, zones, needs }) => [
    {
      ...BUILT_IN_MECHANISM,
      operations: OPERATIONS,
      minLossSeconds: MIN_COPY_RECOVERY_POINT_SECONDS,
      // With either guarantee, the missing failover is the gap.
      gaps: itemsIf(replicas > 1 && survives === Failure.NONE && !servesDuringMaintenance, {
        id: 'operation/standbys',
        text: 'it supports only one server',
        source: 'docs/postgresql/README.md#when-do-i-need-an-operator',
      }),
    },
    {
      ...operatorMechanism(CLOUD_NATIVE_PG_PROJECT),
      operations: ON_OPERATOR,
      minLossSeconds: MIN_ARCHIVE_RPO_SECONDS,
      risks: [
        ...itemsIf(survives !== Failure.NONE, {
          id: 'operator/single-replica',
          text: `no server takes over from a failed one while the operator is down (run two replicas of it, ${zones > 1 ? 'in different zones' : 'on different nodes'})`,
          source: 'docs/postgresql/README.md#install-the-operator',
        }),
        ...itemsIf(needs.includes(SECOND_SITE), {
          id: 'site/failover',
          text: 'the loss of a site takes a person, and loses the latest changes (commit the failover and fence the lost site; writes that were not archived are lost)',
          source: 'docs/postgresql/two-sites.md#fail-over-to-the-other-site',
        }),
      ],
    },
  ],
};
