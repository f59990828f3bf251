import { checkUserName, userObjectName } from './names';
import { WorkloadPlan } from '../../../../core/plan';
import { Access } from '../../../../render/access';
import { EgressSource } from '../../../../render/builtin/networking/egress/policy';
import { STRIMZI_CLUSTER_LABEL } from '../identity';

/** The label that selects the brokers of a cluster. */
export const BROKER_POD_LABELS = { 'strimzi.io/kind': 'Kafka', 'strimzi.io/broker-role': 'true' };

/**
 * Returns the names that clients need with Strimzi: the Secret of the CA, the brokers' labels, and each user's Secret
 * with its keys.
 */
export function strimziAccess(path: string, plan: WorkloadPlan): Access {
  const caSecretName = `${plan.name}-cluster-ca-cert`;
  return {
    caSecretName,
    podLabels: () => ({ [STRIMZI_CLUSTER_LABEL]: plan.name, ...BROKER_POD_LABELS }),
    credentials: (user: string) => {
      checkUserName(path, plan, user);
      const name = userObjectName(plan, user);
      return {
        systemName: name,
        secretName: name,
        certificate: 'user.crt',
        key: 'user.key',
        password: 'password',
        // the user's Secret contains the CA for users, and not the one for brokers
        trustSecretName: caSecretName,
      };
    },
  };
}

/**
 * Returns the destinations of the cluster's pods, which include the entity operator and Cruise Control. Brokers read
 * their zone from the API server.
 */
export function podConnections({ name }: WorkloadPlan): EgressSource[] {
  const labels = { [STRIMZI_CLUSTER_LABEL]: name, 'strimzi.io/kind': 'Kafka' };
  return [{ name: 'kafka', labels, peers: [labels], usesApiServer: true, stores: [] }];
}
