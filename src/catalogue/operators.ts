import { CERT_MANAGER } from '../operators/cert-manager/release';
import { KUEUE } from '../operators/kueue/release';
import { PROMETHEUS_OPERATOR } from '../operators/prometheus/release';
import { CatalogueEntry } from '../operators/vendor/entry';
import { K8SSANDRA } from '../systems/cassandra/k8ssandra/release';
import { FLINK_OPERATOR } from '../systems/flink/operator/release';
import { CONFLUENT } from '../systems/kafka/confluent/release';
import { DRAIN_CLEANER } from '../systems/kafka/strimzi/drain-cleaner/release';
import { STRIMZI } from '../systems/kafka/strimzi/release';
import { BACKUP_PLUGIN } from '../systems/postgresql/cloudnative-pg/backup-plugin/release';
import { CLOUD_NATIVE_PG } from '../systems/postgresql/cloudnative-pg/release';
import { SPARK_OPERATOR } from '../systems/spark/operator/release';
import { JOBSET } from '../systems/training/controllers/jobset/release';
import { TRAINER } from '../systems/training/controllers/trainer/release';
import { TRAINING_OPERATOR } from '../systems/training/controllers/training-operator/release';
import { VOLCANO } from '../systems/training/controllers/volcano/release';

/** All operators that the library supports. A new one needs a folder and a line here. */
export const OPERATOR_CATALOGUE: CatalogueEntry[] = [
  STRIMZI,
  DRAIN_CLEANER,
  CONFLUENT,
  CLOUD_NATIVE_PG,
  BACKUP_PLUGIN,
  K8SSANDRA,
  CERT_MANAGER,
  PROMETHEUS_OPERATOR,
  FLINK_OPERATOR,
  SPARK_OPERATOR,
  TRAINING_OPERATOR,
  TRAINER,
  JOBSET,
  KUEUE,
  VOLCANO,
];

/** The operators that can be vendored. The others don't publish their manifests as files. */
export const VENDORABLE_OPERATORS = OPERATOR_CATALOGUE.filter(({ sources }) => sources[0].manifestsUrl !== undefined);
