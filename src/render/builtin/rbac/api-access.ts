import type * as k8s from '../../../core/manifests/k8s';
import { SitePlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';

/*
 * A volume with a token for the Kubernetes API. The pod itself mounts no token, so only containers that mount this
 * volume have access.
 */

const VOLUME = 'api';
const DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * The volume, mounted at the default path of client libraries. `includesNamespace`: whether it also contains the file
 * with the namespace, like the token volume that Kubernetes adds.
 */
export function apiAccessVolume(includesNamespace = true): k8s.Volume {
  const sources: k8s.VolumeProjection[] = [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
  ];
  if (includesNamespace) {
    sources.push({
      downwardAPI: {
        items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
      },
    });
  }
  return {
    name: VOLUME,
    projected: {
      // 0440: only readable for the pod's group
      defaultMode: 0o440,
      sources,
    },
  };
}

export function apiAccessMount(): k8s.VolumeMount {
  return { name: VOLUME, mountPath: DIRECTORY, readOnly: true };
}

/**
 * Makes the cluster's CA the only one that OpenSSL and Alpine's wget trust. Used in containers that run the library's
 * own scripts, which only connect to the API server.
 */
export function apiCaMount(): k8s.VolumeMount {
  return { name: VOLUME, mountPath: '/etc/ssl/cert.pem', subPath: 'ca.crt', readOnly: true };
}

/** The variable with the address of the API server for the library's scripts, if their default may not resolve. */
export function apiAddressVariable(site: SitePlan): Record<string, string> {
  return site.fullDnsNames ? { KUBE_API: `https://${dnsName(site, 'kubernetes.default.svc')}` } : {};
}

/**
 * The variables for scripts that fail without the API server. With egress rules, the network plugin blocks a new pod
 * until it has registered the pod's address, so kube-api.sh retries for a minute or more, like the other clients.
 */
export function apiVariables(site: SitePlan): Record<string, string> {
  return { ...apiAddressVariable(site), ...(site.egress && { KUBE_API_TRIES: '30' }) };
}
