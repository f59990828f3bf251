import { IConstruct } from 'constructs';
import { Platform } from '../../../core/platform/platform';

/** A declared or existing cluster, with the hosts at which it is reached. */
export interface ServerHosts {
  readonly cluster: IConstruct & { readonly namespaceName: string };
  readonly hosts: readonly string[];
}

/**
 * Whether two constructs share a host. The short name of a Service means another server in each namespace, and its full
 * name another one in each Kubernetes cluster.
 */
export function isSameServer(one: ServerHosts, other: ServerHosts): boolean {
  const otherHosts = qualifyHosts(other);
  const shared = qualifyHosts(one).filter((host) => otherHosts.includes(host));
  if (shared.some((host) => !host.endsWith('.svc'))) return true;
  return shared.length > 0 && Platform._appliedTo(one.cluster) === Platform._appliedTo(other.cluster);
}

/** Returns the hosts, with the namespace in the name of a Service. */
export function qualifyHosts({ cluster, hosts }: ServerHosts): string[] {
  return hosts
    .map((host) => host.trim().toLowerCase())
    .map((host) => (/[.:]/.test(host) ? host.replace(/\.svc\..*/, '.svc') : `${host}.${cluster.namespaceName}.svc`));
}
