export * from './spark-application';
export * from './spark-options';
export { SparkVersion } from './spark-version';
