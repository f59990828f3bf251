// The NetworkPolicies that experiments add to those of a program.
import { KubeObject } from './api';

function policy(namespace: string, name: string, spec: object): KubeObject {
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name, namespace }, spec };
}

/**
 * Denies all connections in both directions, except those to the object store of the experiment, which belongs to no
 * program.
 */
export function denyByDefault(namespace: string): KubeObject[] {
  return [
    policy(namespace, 'object-store', { podSelector: { matchLabels: { app: 's3' } }, ingress: [{}] }),
    policy(namespace, 'deny-by-default', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] }),
  ];
}

/**
 * Opens a port of a cluster to all pods of its namespace, for experiments with the system's own checks behind the
 * policies.
 */
export function openPort(namespace: string, cluster: string, port: number): KubeObject {
  return policy(namespace, `open-${port}`, {
    podSelector: { matchLabels: { 'app.kubernetes.io/instance': cluster } },
    ingress: [{ from: [{ podSelector: {} }], ports: [{ port }] }],
  });
}
