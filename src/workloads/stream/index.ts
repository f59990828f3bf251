export { Savepoint } from './savepoint';
export type { SavepointOptions } from './savepoint';
export type { StreamGuarantees } from './stream-guarantees';
export * from './stream-processor';
export * from './stream-processor-props';
