export type { AksProps } from './aks';
export { AzureDiskClass } from './azure-disk-class';
export type { AzureDiskClassProps } from './azure-disk-class';
export type { EksProps } from './eks';
export type { GkeProps } from './gke';
export type { OnPremProps } from './on-prem';
export type { NodeSize, PlatformOptions } from './options';
export { Platform } from './platform';
