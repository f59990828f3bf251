/** A SparkApplication as a kind of work in a queue. */
export const SPARK_WORK = 'sparkoperator.k8s.io/sparkapplication';
