import { moreOf, Procedure } from '../../../support/model/procedure';

const FIXED_VOTERS = "the voters of a static quorum can't be changed";

/** The procedures of operators, by the API group of their resources. They precede those of the system. */
export const OPERATOR_PROCEDURES: Readonly<Record<string, readonly Procedure[]>> = {
  // https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.30.0/docs/src/replication.md
  'postgresql.cnpg.io': [
    {
      clause: /^set postgresql\.synchronous to/,
      steps: ({ clause }) => ({
        copies: ['wait until all instances are ready, because commits wait for a synchronous standby'],
        settings: [clause],
      }),
    },
  ],
  // https://docs.percona.com/percona-operator-for-mysql/1.2.0/limitations.html
  'ps.percona.com': [
    {
      clause: /^set mysql\.clusterType/,
      steps: ({ clause }) => ({
        settings: ['set pause: true, and wait until the pods have stopped', clause, 'set pause: false'],
      }),
    },
  ],
  'redis.redis.opstreelabs.in': [
    {
      clause: /Sentinel beside each/,
      when: ({ system }) => system.objects[0].kind === 'Redis',
      replacesBecause: 'only the kind RedisReplication has replicas',
    },
  ],
  'clickhouse-keeper.altinity.com': [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        members: ['add one replica, and wait until it is a follower', `repeat that until you ${clause}`],
      }),
    },
  ],
  // https://strimzi.io/docs/operators/latest/deploying#limitations_with_static_controller_quorums
  'kafka.strimzi.io': [
    { clause: moreOf('(broker-)?controllers'), replacesBecause: FIXED_VOTERS },
    {
      clause: /^give the topic 3 replicas/,
      steps: () => ({
        prepare: ['add cruiseControl to the Kafka resource, without which Strimzi changes no replication factor'],
        copies: ['set replicas: 3 in the KafkaTopic, and wait until its status has no replicasChange'],
        settings: ['set min.insync.replicas: 2 in its config'],
      }),
    },
  ],
  'platform.confluent.io': [{ clause: moreOf('controllers|servers'), replacesBecause: FIXED_VOTERS }],
};
