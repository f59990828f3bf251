export type { IBatchApplication } from './batch-application';
export * from './batch-job';
export * from './batch-job-props';
