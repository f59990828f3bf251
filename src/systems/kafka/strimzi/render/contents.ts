import { metadataWithClusterLabel, userObjectName } from './names';
import { API_VERSION } from './node-pool';
import { ContentPlan, Credentials, PrincipalPlan, RightPlan, WorkloadPlan } from '../../../../core/plan';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { Manifest } from '../../../../render/builtin/manifest';
import { topicObjectName } from '../../server/custom-resources';

/**
 * Renders a KafkaTopic. The topic's name is a separate field, because the object's name also contains the cluster's
 * name.
 */
export function topicResource(plan: WorkloadPlan, topic: ContentPlan): Manifest {
  const { name, pieces, copies, settings, retain = retainsData(plan) } = topic;
  return withPruneProtection(retain, {
    apiVersion: API_VERSION,
    kind: 'KafkaTopic',
    metadata: metadataWithClusterLabel(plan, topicObjectName(plan, name)),
    spec: { config: settings, partitions: pieces, replicas: copies, topicName: name },
  });
}

/** Renders a KafkaUser with its permissions. Strimzi creates the credentials. */
export function userResource(plan: WorkloadPlan, principal: PrincipalPlan): Manifest {
  const { name, rights } = principal;
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaUser',
    metadata: metadataWithClusterLabel(plan, userObjectName(plan, name)),
    spec: {
      authentication: authentication(principal),
      authorization: rights.length > 0 ? { acls: rights.map(aclRule), type: 'simple' } : undefined,
    },
  };
}

function authentication({ credentials, passwordSecret }: PrincipalPlan): any {
  if (credentials !== Credentials.PASSWORD) return { type: 'tls' };
  return {
    password:
      passwordSecret === undefined
        ? undefined
        : { valueFrom: { secretKeyRef: { key: 'password', name: passwordSecret } } },
    type: 'scram-sha-512',
  };
}

/** Converts Kafka's constants to Strimzi's notation: `TRANSACTIONAL_ID` to `transactionalId`, `READ` to `Read`. */
function aclRule({ resource, name, prefixed, operations }: RightPlan): any {
  return {
    operations: operations.map((operation) => toPascalCase(operation)),
    resource:
      resource === 'CLUSTER'
        ? { type: 'cluster' }
        : { name, patternType: prefixed ? 'prefix' : 'literal', type: toCamelCase(resource) },
    type: 'allow',
  };
}

function toPascalCase(constantName: string): string {
  return constantName
    .toLowerCase()
    .split('_')
    .map((word) => `${word[0].toUpperCase()}${word.slice(1)}`)
    .join('');
}

function toCamelCase(constantName: string): string {
  const joined = toPascalCase(constantName);
  return `${joined[0].toLowerCase()}${joined.slice(1)}`;
}
