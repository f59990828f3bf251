import { Failure } from '../../../core/plan';
import { DataRole, Skill } from '../../../core/props/decision';
import { SECOND_SITE } from '../../../core/props/decision-object';
import { LEAST_ARCHIVE_LOSS_SECONDS } from '../../../systems/postgresql/backups';
import { OPERATIONS as ON_OPERATOR } from '../../../systems/postgresql/cloudnative-pg/operations';
import { OPERATIONS } from '../../../systems/postgresql/operations';
import { LEAST_COPY_LOSS_SECONDS, START_SECONDS } from '../../../workloads/cluster/backups';
import { CLOUD_NATIVE_PG } from '../projects';
import { BUILT_IN, operated, System, when } from '../system';

export const POSTGRESQL: System = {
  id: 'postgresql',
  existing: "PostgresCluster.existing(chart, 'db', { host: '<host>', ca: ServerCa.publicRoots(), admin: { secret } })",
  aliases: ['postgres', 'pg'],
  title: 'PostgreSQL',
  kind: 'cluster',
  skill: Skill.POSTGRESQL,
  data: DataRole.RECORD,
  leastRestoreSeconds: START_SECONDS,
  features: { [SECOND_SITE]: 'a second site' },
  // A commit waits for a standby, so two instances must be left.
  least: ({ keepsAcknowledgedWrites }) =>
    keepsAcknowledgedWrites ? { replicas: 3, zones: 3 } : { replicas: 2, zones: 2 },
  gaps: ({ replicas, keepsAcknowledgedWrites }) =>
    when(replicas === 2 && keepsAcknowledgedWrites, {
      id: 'size/unsupported',
      text: 'with two servers, the loss of one stops all changes (each commit waits for the only standby)',
      source: 'docs/postgresql/cloudnative-pg.md#guarantees',
      anywhere: true,
    }),
  mechanisms: ({ survives, servesDuringMaintenance, replicas, zones, needs }) => [
    {
      ...BUILT_IN,
      operations: OPERATIONS,
      leastLossSeconds: LEAST_COPY_LOSS_SECONDS,
      // With either guarantee, the missing failover is the gap.
      gaps: when(replicas > 1 && survives === Failure.NONE && !servesDuringMaintenance, {
        id: 'operation/standbys',
        text: 'it supports only one server',
        source: 'docs/postgresql/README.md#when-do-i-need-an-operator',
      }),
    },
    {
      ...operated(CLOUD_NATIVE_PG),
      operations: ON_OPERATOR,
      leastLossSeconds: LEAST_ARCHIVE_LOSS_SECONDS,
      risks: [
        ...when(survives !== Failure.NONE, {
          id: 'operator/single-replica',
          text: `no server takes over from a failed one while the operator is down (run two replicas of it, ${zones > 1 ? 'in different zones' : 'on different nodes'})`,
          source: 'docs/postgresql/cloudnative-pg.md#install-the-operator',
        }),
        ...when(needs.includes(SECOND_SITE), {
          id: 'site/failover',
          text: 'the loss of a site takes a person, and loses the latest changes (commit the failover and fence the lost site; writes that were not archived are lost)',
          source: 'docs/postgresql/two-sites.md#a-failover',
        }),
      ],
    },
  ],
};
