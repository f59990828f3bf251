import { PlatformOptions } from './options';
import { refuse } from '../guarantees/message';
import { EgressOptions, PodOptions, ServiceMesh, SitePlan } from '../plan';
import { isAddressRange, addressRangesCode } from '../props/address-range';
import { mergePodOptions } from '../props/pod';
import { registerIfToken } from '../props/tokens';
import { formatValue } from '../props/values';

/* The options of a platform that describe its network. */

/**
 * The label that keeps the connections to a Service or a pod away from the waypoint of its namespace. Policies would
 * see the waypoint as their source.
 */
export const NO_WAYPOINT = { 'istio.io/use-waypoint': 'none' };

/**
 * The labels and annotations with which a pod leaves a mesh. Clients in the mesh then connect to the pod's own ports,
 * which the policies can tell apart. Between two pods of a mesh, one tunnel carries all ports.
 * https://istio.io/latest/docs/ambient/usage/networkpolicy, https://linkerd.io/2/common-errors/network-policy
 */
const MESH_OPT_OUT: Record<ServiceMesh, PodOptions> = {
  [ServiceMesh.ISTIO]: {
    labels: { 'istio.io/dataplane-mode': 'none', 'sidecar.istio.io/inject': 'false', ...NO_WAYPOINT },
  },
  [ServiceMesh.LINKERD]: { annotations: { 'linkerd.io/inject': 'disabled' } },
};

/**
 * Checks the network options of a platform, and returns them for its plan. With a mesh, `pods` has the platform's
 * additions to all pods together with those that leave the mesh.
 */
export function resolveNetworkOptions(
  path: string,
  options: PlatformOptions,
): Pick<SitePlan, 'egress' | 'fullDnsNames' | 'serviceMesh' | 'pods'> {
  const { egress, fullDnsNames, serviceMesh, pods } = options;
  return {
    ...(egress !== undefined && { egress: checkEgress(path, egress) }),
    ...(fullDnsNames && { fullDnsNames }),
    ...(serviceMesh !== undefined && { serviceMesh, pods: mergePodOptions(MESH_OPT_OUT[serviceMesh], pods) }),
  };
}

function checkEgress(path: string, egress: EgressOptions): EgressOptions {
  // A rule with an empty list of addresses allows all. That of DNS always has two namespaces.
  checkRanges(path, 'dnsAddresses', egress.dnsAddresses, 0);
  checkRanges(path, 'apiServerAddresses', egress.apiServerAddresses, 1);
  checkRanges(path, 'storeAddresses', egress.storeAddresses, 1);
  const { apiServerPorts: ports } = egress;
  const isPort = (port: number) => Number.isInteger(port) && port >= 1 && port <= 65535;
  if (ports !== undefined && !(ports.length > 0 && ports.every(isPort))) {
    const typedPorts = ports.filter(isPort);
    refuse({
      path,
      what: 'egress.apiServerPorts',
      got: formatValue(ports),
      expected: 'one or more ports from 1 to 65535',
      change: `write apiServerPorts: [${typedPorts.join(', ') || '443, 8443'}]`,
    });
  }
  return egress;
}

function checkRanges(path: string, prop: string, ranges: string[] | undefined, minCount: number): void {
  const isRange = (range: string) => isAddressRange(range) || registerIfToken(range);
  if (ranges === undefined || (ranges.length >= minCount && ranges.every(isRange))) return;
  refuse({
    path,
    what: `egress.${prop}`,
    got: formatValue(ranges),
    expected: `${minCount > 0 ? 'one or more ' : ''}address ranges`,
    change: `write ${prop}: ${addressRangesCode(ranges, "['10.0.0.1/32']")}, or remove it to allow all addresses`,
  });
}

/**
 * Returns the name by which pods reach `<service>.<namespace>.svc`, or a name below it. musl, the C library of Alpine,
 * adds the cluster's domain only to names with fewer dots than `ndots`:
 * https://wiki.musl-libc.org/functional-differences-from-glibc.html
 */
export function dnsName({ fullDnsNames, clusterDomain = 'cluster.local' }: SitePlan, name: string): string {
  return fullDnsNames ? `${name}.${clusterDomain}` : name;
}
