export * from './decision';
export type { ResourceRequest } from './resources';
