import { SitePlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { serviceDnsNames } from '../../../render/builtin/names';

/** The cluster that members belong to. */
interface OwningCluster {
  readonly name: string;
  readonly namespaceName: string;
}

/** The name of a component's headless Service, without the domain of the Kubernetes cluster. */
export function headlessDnsName({ name, namespaceName }: OwningCluster, component: string): string {
  return `${name}-${component}.${namespaceName}.svc`;
}

/** The same name with that domain. */
export function fullHeadlessName(owner: OwningCluster & { readonly site: SitePlan }, component: string): string {
  return serviceDnsNames(headlessDnsName(owner, component), owner.site)[1];
}

/** The address of each member of a component: `events-broker-0.events-broker.orders.svc:9093`. */
export function memberAddresses(
  owner: OwningCluster & { readonly site: SitePlan },
  component: string,
  replicas: number,
  port: number,
): string[] {
  const headless = dnsName(owner.site, headlessDnsName(owner, component));
  return Array.from({ length: replicas }, (_, i) => `${owner.name}-${component}-${i}.${headless}:${port}`);
}

/** The names in a member's certificate: those of its headless Service and of every pod behind it. */
export function memberDnsNames(owner: OwningCluster, component: string, site: SitePlan): string[] {
  return serviceDnsNames(headlessDnsName(owner, component), site).flatMap((name) => [name, `*.${name}`]);
}
