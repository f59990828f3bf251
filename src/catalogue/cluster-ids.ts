/**
 * Variables that hold the id of a Kafka cluster: in this library and the official image, in older images of Bitnami,
 * and in some charts. Each volume contains the id too, and a member does not start with another one.
 */
export const CLUSTER_ID_VARIABLES = ['CLUSTER_ID', 'KAFKA_CLUSTER_ID', 'KAFKA_KRAFT_CLUSTER_ID'];
