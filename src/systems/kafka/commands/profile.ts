import { Failure } from '../../../core/plan';
import { DataRole, Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile, itemsIf } from '../../../support/decide/profile';
import { Project } from '../../../support/decide/projects';
import { rolloutRisks } from '../../../support/decide/risks';
import { OPERATIONS as ON_CONFLUENT } from '../confluent/operations';
import { OPERATIONS } from '../operations';
import { operations as onStrimzi } from '../strimzi/operations';

export const STRIMZI_PROJECT: Project = {
  id: 'strimzi',
  title: 'Strimzi',
  version: '1.2',
  apiVersion: 'v1',
  topTwoPercent: 48,
  latestReleaseDate: '2026-08-18',
  source: 'https://github.com/strimzi/strimzi-kafka-operator/tree/1.2.0',
};

const CONFLUENT_PROJECT: Project = {
  id: 'confluent',
  title: 'Confluent',
  version: '3.4',
  apiVersion: 'v1beta1',
  latestReleaseDate: '2026-10-28',
  isUntested: true,
  licence: 'a commercial licence after 30 days',
  source: 'https://docs.confluent.io/operator/3.4/release-notes.html',
};

export const KAFKA_PROFILE: SystemProfile = {
  id: 'kafka',
  existingSnippet:
    "KafkaCluster.existing(chart, 'events', { bootstrapServers: '<host>:<port>', ca: ServerCa.publicRoots(), login: { secret } })",
  title: 'Kafka',
  kind: 'cluster',
  skill: Skill.KAFKA,
  isPartitioned: true,
  defaultDataRole: DataRole.REBUILDABLE,
  // A write that must survive a failure waits for two brokers. The controllers vote, so they always need three zones.
  minimumSize: ({ keepsAcknowledgedWrites, survives }) => ({
    replicas: keepsAcknowledgedWrites && survives !== Failure.NONE ? 3 : 2,
    zones: 3,
  }),
  mechanisms: (answers) => [
    { ...BUILT_IN_MECHANISM, operations: OPERATIONS, risks: rolloutRisks(answers, 'docs/kafka/changes.md') },
    {
      ...operatorMechanism(STRIMZI_PROJECT),
      operations: onStrimzi(true),
      risks: itemsIf(answers.servesDuringMaintenance, {
        id: 'operator/add-on-needed',
        text: 'the maintenance of a machine can interrupt it without an add-on (run the Drain Cleaner too)',
        source: 'docs/kafka/operators.md#strimzi',
      }),
    },
    { ...operatorMechanism(CONFLUENT_PROJECT), operations: ON_CONFLUENT },
  ],
};
