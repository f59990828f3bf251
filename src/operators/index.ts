export * from './cert-manager';
export * from './install';
export * from './kueue';
export * from './own';
export * from './prometheus';
