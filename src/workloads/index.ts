export * from './batch';
export * from './cluster';
export * from './grantees/pod-security';
export * from './stream';
export * from './training';
