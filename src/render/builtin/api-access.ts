/*
 * A volume with a token for the Kubernetes API. The pod itself mounts no token, so only containers that mount this volume
 * have access.
 */

const VOLUME = 'api';
const DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * The volume, mounted at the default path of client libraries. `namespace`: whether it also contains the file with the namespace, as the volume of
 * Kubernetes itself does.
 */
export function apiAccessVolume(namespace = true): any {
  return {
    name: VOLUME,
    projected: {
      // 0440: only readable for the pod's group
      defaultMode: 0o440,
      sources: [
        { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        ...namespace ? [{ downwardAPI: { items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }] } }] : [],
      ],
    },
  };
}

export function apiAccessMount(): any {
  return { name: VOLUME, mountPath: DIRECTORY, readOnly: true };
}

/**
 * Makes the cluster's CA the only one that OpenSSL and Alpine's wget trust. Used in containers that run the library's own
 * scripts, which only connect to the API server.
 */
export function apiAuthorityMount(): any {
  return { name: VOLUME, mountPath: '/etc/ssl/cert.pem', subPath: 'ca.crt', readOnly: true };
}
