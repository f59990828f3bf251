export type { ICaptureSource } from './capture';
export * from './database-flow';
export type * from './ends';
export type * from './flow-database';
export type * from './flow-server';
export * from './sink';
export * from './source';
