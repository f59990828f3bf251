export * from './certificates';
export * from './flow';
export * from './guarantees';
export * from './metrics';
export * from './plan';
export * from './platform';
export * from './props';
export * from './store';
