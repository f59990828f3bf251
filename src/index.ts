export * from './catalogue';
export * from './core';
export * from './gitops';
export * from './operators';
export * from './render/operator';
export * from './systems';
export * from './workloads';
