export * from './data-engine';
export * from './vendored-operator';
