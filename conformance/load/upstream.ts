// One server of the same image with upstream's default settings, which also accepts TLS. It has no memory limit.
import { Api, KubeObject } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';

const NAME = 'upstream';
const PATIENCE_SECONDS = 600;

export interface UpstreamServer {
  readonly image: string;
  readonly user: number;
  /** It starts the server. It may write to /data, finds its certificate in /tls, and its address in POD_IP. */
  readonly script: string;
  readonly port: number;
  /** The Secret with the certificate of the library's servers. */
  readonly certificate: string;
}

function podOf(namespace: string, { image, user, script, port, certificate }: UpstreamServer): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: NAME, namespace, labels: { app: NAME } },
    spec: {
      securityContext: { runAsNonRoot: true, runAsUser: user, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [
        {
          name: NAME,
          image,
          command: ['bash', '-ec', script],
          env: [{ name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }],
          // Without a request, it would get less CPU time than the servers that it is compared with.
          resources: { requests: { cpu: '100m' } },
          readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
          volumeMounts: [
            { name: 'data', mountPath: '/data' },
            { name: 'tls', mountPath: '/tls' },
          ],
        },
      ],
      volumes: [
        { name: 'data', emptyDir: {} },
        { name: 'tls', secret: { secretName: certificate } },
      ],
    },
  };
}

/** Runs an action with the address of such a server. */
export async function withUpstream<T>(
  api: Api,
  namespace: string,
  server: UpstreamServer,
  action: (address: string) => Promise<T>,
): Promise<T> {
  const pod = podOf(namespace, server);
  await api.apply(pod);
  try {
    const [{ status }] = await api.until(
      "the server with upstream's defaults is Ready",
      { apiVersion: 'v1', kind: 'Pod', namespace, labels: `app=${NAME}` },
      (pods) => pods.some(isReady),
      PATIENCE_SECONDS,
    );
    return await action(status.podIP);
  } finally {
    await api.delete(pod, { gracePeriodSeconds: 0 });
  }
}
