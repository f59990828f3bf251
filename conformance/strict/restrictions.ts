// The objects with which the administrators of a cluster restrict a namespace.
import { NAMESPACE } from './declaration';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf } from '../harness/kubernetes/namespace';

/** The user who applies the manifests. */
export const TEAM = 'shop-team';

const RBAC = 'rbac.authorization.k8s.io';

/** cert-manager's release adds these rights to the role `admin`. The cluster of the tests has only its controllers. */
export const CERTIFICATE_RIGHTS: KubeObject = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name: 'cert-manager-edit', labels: { [`${RBAC}/aggregate-to-admin`]: 'true' } },
  rules: [
    {
      apiGroups: ['cert-manager.io'],
      resources: ['certificates', 'issuers'],
      verbs: ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'],
    },
  ],
};

export const RESTRICTIONS: readonly KubeObject[] = [
  namespaceOf(NAMESPACE),
  CERTIFICATE_RIGHTS,
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'RoleBinding',
    metadata: { name: TEAM, namespace: NAMESPACE },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'admin' },
    subjects: [{ apiGroup: RBAC, kind: 'User', name: TEAM }],
  },
  {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'default-deny', namespace: NAMESPACE },
    spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
  },
  {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'limits', namespace: NAMESPACE },
    spec: {
      hard: {
        'limits.cpu': '60',
        'limits.ephemeral-storage': '200Gi',
        'limits.memory': '20Gi',
        'requests.cpu': '6',
        'requests.memory': '20Gi',
      },
    },
  },
];
