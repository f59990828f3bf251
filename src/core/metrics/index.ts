export { AlertThreshold } from './alert-options';
export type { AlertOptions } from './alert-options';
export { Metrics } from './metrics';
export type { JmxExporterOptions, MetricsOptions } from './metrics';
export * from './scrape';
