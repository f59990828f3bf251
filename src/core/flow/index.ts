export type { ICaptureSource } from './capture';
export * from './database-flow';
export type * from './ends';
export * from './sink';
export * from './source';
