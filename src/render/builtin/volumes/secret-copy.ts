import type * as k8s from '../../../core/manifests/k8s';
import { sortedKeys } from '../../../core/manifests/value';
import { orNone } from '../../../core/plan/absent';
import { CA_KEY } from '../init-containers/ca-bundle';
import { Manifest } from '../manifest';
import { policyRule, RBAC_API_GROUP } from '../rbac/role';

const EXTERNAL_SECRETS_API = 'external-secrets.io/v1';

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
  readonly sourceNamespace: string;
  readonly targetNamespace: string;
  /** The name of the original. Empty if the copy has only `ca.crt`. */
  readonly secretName: string;
  /** The only keys of the copy, each with its key in the original. By default all keys are copied. */
  readonly keys?: Record<string, string>;
  /** A second Secret, from which the copy gets the key `ca.crt`. */
  readonly trustSecretName?: string;
  /** The key in that Secret, if it has another name. */
  readonly trustKey?: string;
  readonly refreshMinutes: number;
}

/**
 * Renders the objects with which the External Secrets Operator copies a Secret: the permission in the source namespace,
 * and the request in the target namespace. https://external-secrets.io/latest/provider/kubernetes
 */
export function secretCopy(copy: SecretCopy): { source: (k8s.Role | k8s.RoleBinding)[]; target: Manifest[] } {
  const {
    name,
    targetName = name,
    roleName,
    sourceNamespace,
    targetNamespace,
    secretName,
    keys,
    trustSecretName,
    refreshMinutes,
  } = copy;
  const labels = { 'app.kubernetes.io/managed-by': 'cdk8s-data' };
  const [sourceMetadata, targetMetadata]: k8s.ObjectMeta[] = [
    { name: roleName, namespace: sourceNamespace, labels },
    { name, namespace: targetNamespace, labels },
  ];
  const resourceNames = [...new Set([secretName, trustSecretName].flatMap((one) => one || []))];
  const copiesAllKeys = secretName !== '' && keys === undefined;
  return {
    source: [
      {
        apiVersion: `${RBAC_API_GROUP}/v1`,
        kind: 'Role',
        metadata: sourceMetadata,
        rules: [policyRule({ apiGroup: '', resource: 'secrets', verbs: ['get'], resourceNames })],
      },
      {
        apiVersion: `${RBAC_API_GROUP}/v1`,
        kind: 'RoleBinding',
        metadata: sourceMetadata,
        roleRef: { apiGroup: RBAC_API_GROUP, kind: 'Role', name: roleName },
        subjects: [{ kind: 'ServiceAccount', name, namespace: targetNamespace }],
      },
    ],
    target: [
      {
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: targetMetadata,
        automountServiceAccountToken: false,
      } satisfies k8s.ServiceAccount,
      {
        apiVersion: EXTERNAL_SECRETS_API,
        kind: 'SecretStore',
        metadata: targetMetadata,
        spec: {
          provider: {
            kubernetes: {
              auth: { serviceAccount: { name } },
              remoteNamespace: sourceNamespace,
              server: {
                url: 'kubernetes.default',
                caProvider: { type: 'ConfigMap', name: 'kube-root-ca.crt', key: 'ca.crt' },
              },
            },
          },
        },
      },
      {
        apiVersion: EXTERNAL_SECRETS_API,
        kind: 'ExternalSecret',
        metadata: targetMetadata,
        spec: {
          // One request reads all keys, so a certificate and its key match even while they are renewed.
          dataFrom: copiesAllKeys ? [{ extract: { ...REFERENCE_DEFAULTS, key: secretName } }] : undefined,
          data: orNone(singleKeyRequests(copy)),
          // Go's spelling, which the operator writes back
          refreshInterval: `${refreshMinutes < 60 ? '' : `${Math.floor(refreshMinutes / 60)}h`}${refreshMinutes % 60}m0s`,
          secretStoreRef: { kind: 'SecretStore', name },
          target: { name: targetName, creationPolicy: 'Owner', deletionPolicy: 'Retain' },
        },
      },
    ],
  };
}

/** Returns the requests for single keys. */
function singleKeyRequests({ secretName, keys = {}, trustSecretName, trustKey = CA_KEY }: SecretCopy): object[] {
  const request = (secretKey: string, original: string, property: string) => ({
    secretKey,
    remoteRef: { ...REFERENCE_DEFAULTS, key: original, property },
  });
  return [
    ...sortedKeys(keys).map((key) => request(key, secretName, keys[key])),
    ...(trustSecretName === undefined ? [] : [request(CA_KEY, trustSecretName, trustKey)]),
  ];
}
