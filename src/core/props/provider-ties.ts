import { ExposedBy, IdentityPlan, ObjectStoreKind, ObjectStoreRequest, WorkloadPlan } from '../plan';

/** Returns the parts of a plan that must change when it moves to another provider. */
export function providerTies(plan: WorkloadPlan): string[] {
  const { components, site, endpoints, backup } = plan;
  const volumes = [...components.flatMap((component) => component.volumes ?? []).filter(({ durable }) => durable), ...plan.claims ?? []];
  const identities = [...components.map(({ identity }) => identity), backup?.store.identity];
  return [...new Set([
    ...volumes.flatMap(({ storageClass = site.storageClass }) => storageClass === undefined ? [] : [`the storage class ${storageClass}`]),
    ...identities.flatMap(identityTies),
    ...endpoints.some(({ exposure }) => exposure?.by === ExposedBy.LOAD_BALANCER) ? ['the annotations of the load balancers'] : [],
    ...components.some(({ interruptible }) => interruptible) ? ['the labels and taints of spot nodes'] : [],
    ...backup ? [`the backups in ${storeTie(backup.store)}`] : [],
  ])];
}

function identityTies(identity?: IdentityPlan): string[] {
  return Object.keys(identity?.annotations ?? {}).map((annotation) => `the cloud identity in ${annotation}`);
}

function storeTie({ kind, endpoint }: ObjectStoreRequest): string {
  if (kind === ObjectStoreKind.S3) return endpoint === undefined ? 'Amazon S3' : 'a store that is compatible with S3';
  return kind === ObjectStoreKind.ABFS ? 'Azure Storage' : 'Google Cloud Storage';
}
