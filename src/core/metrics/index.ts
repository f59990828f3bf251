export { Metrics } from './metrics';
export type { JmxExporterOptions, MetricsOptions } from './metrics';
export * from './scrape';
