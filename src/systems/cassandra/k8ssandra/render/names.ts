import { WorkloadPlan } from '../../../../core/plan';
import { operatorRoles } from '../../operator-plan';

/*
 * The names that the operators derive: apis/cassandra/v1beta1/cassandradatacenter_types.go of cass-operator,
 * pkg/reaper/resource.go of k8ssandra-operator.
 */

/** The ports of a member. The operator gives them these names. */
export const PORTS = { 'native': 9042, 'internode': 7000, 'mgmt-api-http': 8080, 'metrics': 9000, 'grpc': 50051 };

/** Selects the members. */
export function memberLabels({ name }: WorkloadPlan): Record<string, string> {
  return { 'cassandra.datastax.com/cluster': name };
}

/**
 * Returns the beginning of the names of a cluster's members. Its CassandraDatacenter has the cluster's name, so that a
 * namespace can have several clusters.
 */
export function podPrefix(clusterName: string): string {
  return `${clusterName}-${clusterName}-`;
}

/** Returns the name of a rack's StatefulSet. */
export function statefulSetName({ name }: WorkloadPlan, rack: string): string {
  return `${podPrefix(name)}${rack}-sts`;
}

/** Returns the Secrets that the operator creates: those of its superusers, and the login of Reaper's web interface. */
export function createdSecrets({ name }: WorkloadPlan): string[] {
  return [...Object.values(operatorRoles(name)), `${name}-reaper-ui`];
}
