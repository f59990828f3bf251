import { SitePlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { fullNames } from '../../../render/builtin/names';

/** The cluster that members belong to. */
interface Owner {
  readonly name: string;
  readonly namespaceName: string;
}

/** The name of a component's headless Service, without the domain of the Kubernetes cluster. */
export function headlessName({ name, namespaceName }: Owner, component: string): string {
  return `${name}-${component}.${namespaceName}.svc`;
}

/** The address of each member of a component: `events-broker-0.events-broker.orders.svc:9093`. */
export function memberAddresses(
  owner: Owner & { readonly site: SitePlan },
  component: string,
  replicas: number,
  port: number,
): string[] {
  const headless = dnsName(owner.site, headlessName(owner, component));
  return Array.from({ length: replicas }, (_, i) => `${owner.name}-${component}-${i}.${headless}:${port}`);
}

/** The names in a member's certificate: those of its headless Service and of every pod behind it. */
export function memberNames(owner: Owner, component: string, site: SitePlan): string[] {
  return fullNames(headlessName(owner, component), site).flatMap((name) => [name, `*.${name}`]);
}
