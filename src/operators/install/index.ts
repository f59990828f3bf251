export { InstalledOperator } from './installed-by-construct';
export { OperatorInstall } from './operator-install';
export type { ArgoCdInstallOptions, FluxInstallOptions, VendoredInstallOptions } from './operator-install';
export * from './operator-props';
