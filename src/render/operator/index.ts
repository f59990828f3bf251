export * from './batch-operator';
export * from './cluster-operator';
export * from './installed-operator';
export * from './stream-operator';
export * from './training-controller';
export * from './work-queue';
