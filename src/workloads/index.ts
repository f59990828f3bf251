export * from './batch';
export * from './cluster';
export * from './stream';
export * from './training';
