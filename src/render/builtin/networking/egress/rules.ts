import { isIP } from 'net';
import type * as k8s from '../../../../core/manifests/k8s';
import { DestinationPlan, EgressOptions, ObjectStoreKind, ObjectStoreRequest } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { sortedJson } from '../../content-hash';
import { namespacePeer } from '../network-policy';

/*
 * The rules of egress policies, by destination. Most network plugins apply policies after the address of a Service has
 * been translated to that of a pod or an endpoint, so the rules name the target ports.
 */

/** OpenShift's DNS pods listen on the second port. */
const DNS_PORTS = [53, 5353];
const DNS_NAMESPACES = ['kube-system', 'openshift-dns'];
const API_SERVER_PORTS = [443, 6443];
const HTTP = 80;
const HTTPS = 443;

/** The metadata service of a node, on all three clouds. GKE's own server has this address with Dataplane V2. */
const METADATA_CIDR = '169.254.169.254/32';
/** The agent of EKS Pod Identity: https://docs.aws.amazon.com/eks/latest/userguide/pod-id-agent-setup.html */
const POD_IDENTITY_AGENT = ['169.254.170.23/32', 'fd00:ec2::23/128'];
/**
 * GKE's metadata server without Dataplane V2:
 * https://cloud.google.com/kubernetes-engine/docs/concepts/workload-identity
 */
const GKE_METADATA = { range: '169.254.169.252/32', port: 988 };

export function tcpPorts(ports: number[]): k8s.NetworkPolicyPort[] {
  return ports.map((port) => ({ port, protocol: 'TCP' }));
}

function ipBlocks(ranges: string[]): k8s.NetworkPolicyPeer[] {
  return ranges.map((cidr) => ({ ipBlock: { cidr } }));
}

/** Without `ranges` the rule allows all addresses, and without `ports` all ports. */
function egressToAddresses(ranges: string[] | undefined, ports: number[] | undefined): k8s.NetworkPolicyEgressRule {
  return { to: ranges && ipBlocks(ranges), ports: ports && tcpPorts(ports) };
}

export function egressToDns({ dnsAddresses }: EgressOptions): k8s.NetworkPolicyEgressRule {
  return {
    to: dnsAddresses && [...DNS_NAMESPACES.map(namespacePeer), ...ipBlocks(dnsAddresses)],
    ports: DNS_PORTS.flatMap((port) => (['UDP', 'TCP'] as const).map((protocol) => ({ port, protocol }))),
  };
}

export function egressToApiServer({
  apiServerAddresses,
  apiServerPorts = API_SERVER_PORTS,
}: EgressOptions): k8s.NetworkPolicyEgressRule {
  return egressToAddresses(apiServerAddresses, apiServerPorts);
}

/** Returns the rules for the stores and their cloud identities, each once. `namespaceName`: that of the pods. */
export function egressToStores(
  egress: EgressOptions,
  namespaceName: string,
  stores: ObjectStoreRequest[],
): k8s.NetworkPolicyEgressRule[] {
  return distinctRules(
    stores.flatMap((store) => [egressToStoreEndpoint(egress, namespaceName, store), ...egressToIdentityService(store)]),
  );
}

/** Returns the rules for existing servers, each once. `namespaceName`: that of a Service whose host has no dot. */
export function egressToDestinations(
  namespaceName: string,
  destinations: DestinationPlan[],
): k8s.NetworkPolicyEgressRule[] {
  return distinctRules(
    destinations.map(({ host, ports, addresses }) => {
      const targetNamespace = addresses === undefined ? findServiceNamespace(host, namespaceName) : undefined;
      return targetNamespace === undefined
        ? egressToAddresses(addresses, orNone(ports))
        : { to: [namespacePeer(targetNamespace)] };
    }),
  );
}

function distinctRules(rules: k8s.NetworkPolicyEgressRule[]): k8s.NetworkPolicyEgressRule[] {
  return [...new Map(rules.map((rule) => [sortedJson(rule), rule])).values()];
}

/** Returns the namespace of a host that is a Service. */
function findServiceNamespace(host: string, ownNamespace: string): string | undefined {
  return /^[A-Za-z0-9-]+$/.test(host) ? ownNamespace : /\.([^.]+)\.svc(\.|$)/.exec(host)?.[1];
}

/**
 * Returns the rule for the endpoint of an object store. The port behind a Service is unknown, so a store in the
 * Kubernetes cluster is allowed by its namespace. The services for tokens use HTTPS, like the clouds' stores.
 */
function egressToStoreEndpoint(
  { storeAddresses }: EgressOptions,
  ownNamespace: string,
  { endpoint }: ObjectStoreRequest,
): k8s.NetworkPolicyEgressRule {
  if (endpoint === undefined) return egressToAddresses(storeAddresses, [HTTPS]);
  const [, scheme, host, port] = /^(https?):\/\/([A-Za-z0-9.-]+)(?::(\d+))?$/.exec(endpoint) ?? [];
  // The endpoint contains a token, whose value is only known at deployment.
  if (host === undefined) return egressToAddresses(storeAddresses, undefined);
  const namespaceName = findServiceNamespace(host, ownNamespace);
  if (namespaceName !== undefined) return { to: [namespacePeer(namespaceName)] };
  const ports = [Number(port ?? (scheme === 'https' ? HTTPS : HTTP))];
  return egressToAddresses(storeAddresses ?? (isIP(host) ? [`${host}/32`] : undefined), ports);
}

/**
 * Returns the rules for the node's metadata service, from which pods without keys get their credentials. A declared
 * role of AWS or identity of Azure needs none, because the pods exchange the token of their ServiceAccount.
 */
function egressToIdentityService({ kind, keys, identity }: ObjectStoreRequest): k8s.NetworkPolicyEgressRule[] {
  if (keys) return [];
  switch (kind) {
    case ObjectStoreKind.S3:
      return identity ? [] : [egressToAddresses([METADATA_CIDR, ...POD_IDENTITY_AGENT], [HTTP])];
    case ObjectStoreKind.ABFS:
      return identity ? [] : [egressToAddresses([METADATA_CIDR], [HTTP])];
    case ObjectStoreKind.GCS:
      return [egressToAddresses([METADATA_CIDR], [HTTP]), egressToAddresses([GKE_METADATA.range], [GKE_METADATA.port])];
  }
}
