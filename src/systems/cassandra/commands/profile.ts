import { Failure } from '../../../core/plan';
import { DataRole, Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile, itemsIf } from '../../../support/decide/profile';
import { Project } from '../../../support/decide/projects';
import { rolloutRisks } from '../../../support/decide/risks';
import { MIN_COPY_RECOVERY_POINT_SECONDS, RESTORE_STARTUP_SECONDS } from '../../../workloads/cluster/backup-times';
import { OPERATIONS as ON_OPERATOR } from '../k8ssandra/operations';
import { OPERATIONS } from '../operations';

const K8SSANDRA_PROJECT: Project = {
  id: 'k8ssandra-operator',
  title: 'k8ssandra-operator',
  version: '1.32',
  apiVersion: 'v1alpha1',
  topTwoPercent: 71,
  latestReleaseDate: '2026-07-08',
  source: 'https://github.com/k8ssandra/k8ssandra-operator/tree/v1.32.5',
};

const CASS_OPERATOR_PROJECT: Project = {
  id: 'cass-operator',
  partOf: K8SSANDRA_PROJECT.id,
  title: 'cass-operator',
  version: '1.30',
  apiVersion: 'v1beta1',
  topTwoPercent: 99,
  latestReleaseDate: '2026-08-21',
  source: 'https://github.com/k8ssandra/cass-operator/tree/v1.30.3',
};

const PAGE = 'docs/cassandra/README.md';

export const CASSANDRA_PROFILE: SystemProfile = {
  id: 'cassandra',
  title: 'Cassandra',
  kind: 'cluster',
  skill: Skill.CASSANDRA,
  isPartitioned: true,
  defaultDataRole: DataRole.RECORD,
  minRestoreSeconds: RESTORE_STARTUP_SECONDS,
  // A quorum of three copies survives the loss of one.
  minimumSize: () => ({ replicas: 3, zones: 3 }),
  gaps: ({ replicas, zones, survives }) =>
    [
      ...itemsIf(replicas === 2, "two servers can't hold three copies"),
      ...itemsIf(
        survives === Failure.ZONE && zones >= 3 && replicas > 2 && replicas % zones !== 0,
        `the number of servers must be a multiple of the ${zones} zones`,
      ),
    ].map((text) => ({ id: 'size/unsupported', text, source: PAGE })),
  mechanisms: (answers) => [
    { ...BUILT_IN_MECHANISM, operations: OPERATIONS, risks: rolloutRisks(answers, PAGE) },
    {
      ...operatorMechanism(K8SSANDRA_PROJECT, CASS_OPERATOR_PROJECT),
      operations: ON_OPERATOR,
      minLossSeconds: MIN_COPY_RECOVERY_POINT_SECONDS,
      risks: [
        {
          id: 'operator/single-replica',
          text: 'a restarted server stays down while the operator is down (the operator has one pod)',
          source: 'docs/cassandra/README.md#k8ssandra-operator',
        },
      ],
    },
  ],
};
