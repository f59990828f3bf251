export * from './installed-operator';
export * from './work-queue';
