import { Fields } from '../../../../core/manifests/value';
import { WorkloadPlan } from '../../../../core/plan';
import { dnsName } from '../../../../core/platform/network';
import { headlessDnsName } from '../../../../workloads/cluster/members/addresses';
import { BROKER } from '../../identity';

/**
 * The ports that the operator assigns. Its listener `external` has the port of the library's clients. Without
 * `externalAccess` it advertises the DNS names of the pods, so it serves clients inside the Kubernetes cluster.
 */
export const PORTS = { external: 9092, internal: 9071, rest: 8090, metrics: 7778 };

/** Returns the address of all brokers, Ready or not, for the cluster's own pods. */
export function internalBootstrap(plan: WorkloadPlan): string {
  return `${dnsName(plan.site, headlessDnsName(plan, BROKER))}:${PORTS.internal}`;
}

/** Whether connections use mutual TLS. Otherwise the cluster is declared as plaintext. */
export function usesMutualTls({ certificates }: WorkloadPlan): boolean {
  return certificates.length > 0;
}

/** Returns the Secret of a certificate. The operator reads the keys that cert-manager writes. */
export function certificateSecretName({ certificates }: WorkloadPlan, certificateName: string): string {
  return certificates.find(({ name }) => name === certificateName)!.secretName;
}

/**
 * A listener with mutual TLS. Without mapping rules the principal is the certificate's subject, as on built-in objects.
 */
export function mutualTls(): Fields {
  return { authentication: { type: 'mtls' }, tls: { enabled: true } };
}

/**
 * The connection from the Admin REST API in each broker to Kafka. It needs its own `secretRef`: without it the operator
 * starts the cluster, but applies no later change.
 * https://github.com/confluentinc/confluent-kubernetes-examples/issues/318
 */
export function restClient(plan: WorkloadPlan, host: string): Fields {
  return {
    authentication: { type: 'mtls' },
    bootstrapEndpoint: `${host}:${PORTS.internal}`,
    tls: { enabled: true, secretRef: certificateSecretName(plan, BROKER) },
  };
}
