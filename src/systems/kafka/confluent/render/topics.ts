import { usesMutualTls, PORTS, certificateSecretName } from './listeners';
import { API_VERSION } from './member';
import { ContentPlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { serviceDnsNames, partName } from '../../../../render/builtin/names';
import { headlessDnsName } from '../../../../workloads/cluster/members/addresses';
import { BROKER } from '../../identity';
import { topicObjectName } from '../../server/custom-resources';
import { ADMIN_CERTIFICATE } from '../../server/subjects';

/** The full DNS name of the brokers' headless Service. */
export function brokersHost(plan: WorkloadPlan): string {
  return serviceDnsNames(headlessDnsName(plan, BROKER), plan.site).at(-1)!;
}

/** Renders the address and the credentials with which the operator manages topics. */
export function restClass(plan: WorkloadPlan): Manifest {
  const address = `${brokersHost(plan)}:${PORTS.rest}`;
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaRestClass',
    metadata: objectMetadata(plan, plan.name),
    spec: {
      kafkaClusterRef: { name: partName(plan, BROKER) },
      kafkaRest: usesMutualTls(plan)
        ? {
            authentication: { type: 'mtls' },
            endpoint: `https://${address}`,
            tls: { secretRef: certificateSecretName(plan, ADMIN_CERTIFICATE) },
          }
        : { endpoint: `http://${address}` },
    },
  };
}

/**
 * Renders a KafkaTopic. It names its cluster and its class, because the operator's defaults fail if a namespace has two
 * clusters.
 */
export function topicResource(plan: WorkloadPlan, topic: ContentPlan): Manifest {
  const { name, pieces, copies, settings, retain = retainsData(plan) } = topic;
  return withPruneProtection(retain, {
    apiVersion: API_VERSION,
    kind: 'KafkaTopic',
    metadata: objectMetadata(plan, topicObjectName(plan, name)),
    spec: {
      configs: orNone(settings),
      kafkaClusterRef: { name: partName(plan, BROKER) },
      kafkaRestClassRef: { name: plan.name },
      name,
      partitionCount: pieces,
      replicas: copies,
    },
  });
}
