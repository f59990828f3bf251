/**
 * The package below which flink-sql-connector-kafka has Kafka's classes. PyFlink's classes for Kafka work only with
 * that connector.
 */
export const SHADED_PACKAGE = 'org.apache.flink.kafka.shaded';
