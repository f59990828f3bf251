// The claims of all experiments: the guarantee that each one tests, and the rules that derive the settings for it.
import { ADVICE_CLAIMS } from '../advice/claims';
import { ALERT_WAIT_CLAIMS } from '../alert-waits/claims';
import { API_CLAIMS } from '../api/claims';
import { BACKUP_CLAIMS } from '../backups/claims';
import { CERTIFICATE_CLAIMS } from '../certificates/claims';
import { CLUSTER_LOST_CLAIMS } from '../cluster-lost/claims';
import { EXISTING_CLAIMS } from '../existing/claims';
import { FIRST_INSTALL_CLAIMS } from '../first-install/claims';
import { GITOPS_CLAIMS } from '../gitops/claims';
import { GRANT_HISTORY_CLAIMS } from '../grant-histories/claims';
import { GRAY_FAILURE_CLAIMS } from '../gray-failures/claims';
import { Claim } from '../harness/claim';
import { LOAD_CLAIMS } from '../load/claims';
import { OFFICIAL_IMAGE_CLAIMS } from '../official-images/claims';
import { OPERATOR_CLAIMS } from '../operators/claims';
import { OWN_ENGINE_CLAIMS } from '../own-engine/claims';
import { PERFORMANCE_CLAIMS } from '../performance/claims';
import { SETTINGS_CLAIMS } from '../settings/claims';
import { SHOP_CLAIMS } from '../shop/claims';
import { STATUS_CLAIMS } from '../status/claims';
import { STREAM_ALERT_CLAIMS } from '../stream-alerts/claims';
import { STRICT_CLAIMS } from '../strict/claims';
import { CASSANDRA_CLAIMS } from '../systems/cassandra/claims';
import { FLINK_CLAIMS } from '../systems/flink/claims';
import { KAFKA_CLAIMS } from '../systems/kafka/claims';
import { KAFKA_CONNECT_CLAIMS } from '../systems/kafka/connect/claims';
import { FOREIGN_TOPICS_CLAIMS } from '../systems/kafka/foreign-topics/suite';
import { STRIMZI_CLAIMS } from '../systems/kafka/strimzi/claims';
import { KAFKA_STREAMS_CLAIMS } from '../systems/kafka-streams/claims';
import { POSTGRESQL_ACCESS_CLAIMS } from '../systems/postgresql/access/claims';
import { POSTGRESQL_APPLICATION_CLAIMS } from '../systems/postgresql/applications/claims';
import { POSTGRESQL_CLAIMS } from '../systems/postgresql/claims';
import { POSTGRESQL_CLIENT_CLAIMS } from '../systems/postgresql/clients/claims';
import { CLOUDNATIVE_PG_CLAIMS } from '../systems/postgresql/cloudnative-pg/claims';
import { OBSTACLES_CLAIMS } from '../systems/postgresql/obstacles/suite';
import { POSTGRESQL_PROPS_CLAIMS } from '../systems/postgresql/props/claims';
import { POSTGRESQL_RESTORE_CLAIMS } from '../systems/postgresql/restores/claims';
import { SPARK_CLAIMS } from '../systems/spark/claims';
import { TRAINING_CLAIMS } from '../systems/training/claims';
import { VALKEY_CLAIMS } from '../systems/valkey/claims';
import { TAKEN_OVER_CLAIMS } from '../taken-over/claims';
import { TASK_CLAIMS } from '../tasks/claims';
import { UPGRADE_CLAIMS } from '../upgrades/claims';
import { WATCHED_CLAIMS } from '../watched/claims';

export const CLAIMS: readonly Claim[] = [
  ...API_CLAIMS,
  ...OPERATOR_CLAIMS,
  ...GITOPS_CLAIMS,
  ...KAFKA_CLAIMS,
  ...STRIMZI_CLAIMS,
  ...POSTGRESQL_CLAIMS,
  ...CLOUDNATIVE_PG_CLAIMS,
  ...POSTGRESQL_ACCESS_CLAIMS,
  ...POSTGRESQL_PROPS_CLAIMS,
  ...VALKEY_CLAIMS,
  ...WATCHED_CLAIMS,
  ...CASSANDRA_CLAIMS,
  ...OWN_ENGINE_CLAIMS,
  ...GRANT_HISTORY_CLAIMS,
  ...ADVICE_CLAIMS,
  ...SETTINGS_CLAIMS,
  ...FLINK_CLAIMS,
  ...KAFKA_STREAMS_CLAIMS,
  ...KAFKA_CONNECT_CLAIMS,
  ...SPARK_CLAIMS,
  ...STREAM_ALERT_CLAIMS,
  ...ALERT_WAIT_CLAIMS,
  ...TRAINING_CLAIMS,
  ...SHOP_CLAIMS,
  ...EXISTING_CLAIMS,
  ...OBSTACLES_CLAIMS,
  ...FOREIGN_TOPICS_CLAIMS,
  ...STRICT_CLAIMS,
  ...FIRST_INSTALL_CLAIMS,
  ...OFFICIAL_IMAGE_CLAIMS,
  ...TASK_CLAIMS,
  ...STATUS_CLAIMS,
  ...TAKEN_OVER_CLAIMS,
  ...UPGRADE_CLAIMS,
  ...CLUSTER_LOST_CLAIMS,
  ...GRAY_FAILURE_CLAIMS,
  ...BACKUP_CLAIMS,
  ...POSTGRESQL_RESTORE_CLAIMS,
  ...POSTGRESQL_CLIENT_CLAIMS,
  ...POSTGRESQL_APPLICATION_CLAIMS,
  ...CERTIFICATE_CLAIMS,
  ...PERFORMANCE_CLAIMS,
  ...LOAD_CLAIMS,
];
