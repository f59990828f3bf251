import { Manifest } from './manifest';
import { policyRule, RBAC } from './role';
import type * as k8s from '../../core/manifests/k8s';

const EXTERNAL_SECRETS = 'external-secrets.io/v1';

/** Some releases of the operator fill in these fields. Argo CD shows the object as out of sync if they are omitted. */
const REFERENCE_DEFAULTS = { conversionStrategy: 'Default', decodingStrategy: 'None', metadataPolicy: 'None' };

/** A Secret that is copied to another namespace. */
export interface SecretCopy {
  /** The name of the copy, and of the other objects in its namespace. */
  readonly name: string;
  /** The name of the copy, if it differs from `name`. */
  readonly targetName?: string;
  /** The name of the Role and its binding in the namespace of the original. */
  readonly roleName: string;
  readonly from: string;
  readonly to: string;
  readonly secretName: string;
  /** A second Secret, from which the copy gets the key `ca.crt`. */
  readonly trustSecretName?: string;
  readonly refreshMinutes: number;
}

/**
 * Renders the objects with which the External Secrets Operator copies a Secret: the permission in the source namespace, and the request in the target
 * namespace. https://external-secrets.io/latest/provider/kubernetes
 */
export function secretCopy(copy: SecretCopy): { source: (k8s.Role | k8s.RoleBinding)[]; target: Manifest[] } {
  const { name, targetName = name, roleName, from, to, secretName, trustSecretName, refreshMinutes } = copy;
  const labels = { 'app.kubernetes.io/managed-by': 'cdk8s-data' };
  const [atSource, atTarget]: k8s.ObjectMeta[] = [
    { name: roleName, namespace: from, labels },
    { name, namespace: to, labels },
  ];
  const resourceNames = trustSecretName === undefined ? [secretName] : [secretName, trustSecretName];
  return {
    source: [
      {
        apiVersion: `${RBAC}/v1`,
        kind: 'Role',
        metadata: atSource,
        rules: [policyRule({ apiGroup: '', resource: 'secrets', verbs: ['get'], resourceNames })],
      },
      {
        apiVersion: `${RBAC}/v1`,
        kind: 'RoleBinding',
        metadata: atSource,
        roleRef: { apiGroup: RBAC, kind: 'Role', name: roleName },
        subjects: [{ kind: 'ServiceAccount', name, namespace: to }],
      },
    ],
    target: [
      {
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: atTarget,
        automountServiceAccountToken: false,
      } satisfies k8s.ServiceAccount,
      {
        apiVersion: EXTERNAL_SECRETS,
        kind: 'SecretStore',
        metadata: atTarget,
        spec: {
          provider: {
            kubernetes: {
              auth: { serviceAccount: { name } },
              remoteNamespace: from,
              server: {
                url: 'kubernetes.default',
                caProvider: { type: 'ConfigMap', name: 'kube-root-ca.crt', key: 'ca.crt' },
              },
            },
          },
        },
      },
      {
        apiVersion: EXTERNAL_SECRETS,
        kind: 'ExternalSecret',
        metadata: atTarget,
        spec: {
          // One request reads all keys, so a certificate and its key match even while they are renewed.
          dataFrom: [{ extract: { ...REFERENCE_DEFAULTS, key: secretName } }],
          data: trustSecretName && [
            { secretKey: 'ca.crt', remoteRef: { ...REFERENCE_DEFAULTS, key: trustSecretName, property: 'ca.crt' } },
          ],
          // Go's spelling, which the operator writes back
          refreshInterval: `${refreshMinutes < 60 ? '' : `${Math.floor(refreshMinutes / 60)}h`}${refreshMinutes % 60}m0s`,
          secretStoreRef: { kind: 'SecretStore', name },
          target: { name: targetName, creationPolicy: 'Owner', deletionPolicy: 'Retain' },
        },
      },
    ],
  };
}
