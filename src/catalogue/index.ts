export * from './generated-secret';
export * from './shared-user';
export * from './vendored-operator';
