/*
 * AKS workload identity:
 * https://learn.microsoft.com/azure/aks/workload-identity-overview#service-account-labels-and-annotations
 */

/** The annotation of a ServiceAccount that names its managed identity. */
export const AZURE_CLIENT_ID = 'azure.workload.identity/client-id';

/** The webhook of AKS only changes pods with this label. */
export const AZURE_POD_LABELS = { 'azure.workload.identity/use': 'true' };
