export { Network } from './network';
export type { EfaOptions, GpuDirectOptions, RdmaOptions } from './options';
