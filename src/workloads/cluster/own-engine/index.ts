export * from './engine-request';
export * from './engine-spec';
export * from './replication';
