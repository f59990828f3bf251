// An S3-compatible object store in the namespace of an experiment. Its certificate is signed by a private CA.
import * as fs from 'fs';
import * as path from 'path';
import { LocalCluster } from './cluster/cluster';
import { whileFrozen } from './cluster/frozen';
import { volumeFolder } from './cluster/volumes';
import { KubeObject } from './kubernetes/api';
import { isReady } from './kubernetes/status';
import { privateCertificate } from './private-ca';
import { OBJECT_STORE_IMAGE } from '../images/object-store';
import { ObjectStore } from 'cdk8s-data';

export const BUCKET = 'states';
const NAME = 's3',
  CLAIM = 'objects',
  KEYS = 'store-keys',
  CA = 's3-ca',
  TLS = 's3-tls',
  PORT = 7070;
const PATIENCE_SECONDS = 120;

export interface StoreOptions {
  /** Whether the store has no TLS, as the manifests of releases need. */
  readonly plaintext?: boolean;
  /** The Secret with a copy of the store's CA, for a client in a namespace that has a store too. */
  readonly caSecretName?: string;
}

/** The store as users declare it. */
export function storeIn(
  namespace: string,
  folder?: string,
  { plaintext, caSecretName = CA }: StoreOptions = {},
): ObjectStore {
  return ObjectStore.s3Compatible({
    bucket: BUCKET,
    path: folder,
    endpoint: `${plaintext ? 'http' : 'https'}://${NAME}.${namespace}.svc:${PORT}`,
    region: 'us-east-1',
    secretName: KEYS,
    caSecretName: plaintext ? undefined : caSecretName,
  });
}

/** Returns the Secret with the CA, and the one with the store's certificate. Each namespace has another CA. */
function certificates(namespace: string): KubeObject[] {
  const { ca, certificate, key } = privateCertificate([`DNS:${NAME}.${namespace}.svc`]);
  return [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: CA, namespace }, stringData: { 'ca.crt': ca } },
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: TLS, namespace },
      stringData: { 'tls.crt': certificate, 'tls.key': key },
    },
  ];
}

function objects(namespace: string, { plaintext }: StoreOptions): KubeObject[] {
  const tls = plaintext ? [] : ['--cert', '/tls/tls.crt', '--key', '/tls/tls.key'];
  const labels = { app: NAME };
  const variable = (name: string, key: string) => ({ name, valueFrom: { secretKeyRef: { name: KEYS, key } } });
  return [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: KEYS, namespace },
      stringData: { 'access-key': 'conformance', 'secret-key': 'only-for-tests' },
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: CLAIM, namespace },
      spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: NAME, namespace },
      spec: { selector: labels, ports: [{ port: PORT }] },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: NAME, namespace },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
            containers: [
              {
                name: NAME,
                image: OBJECT_STORE_IMAGE,
                args: ['--port', `:${PORT}`, ...tls, '--quiet', 'posix', '/objects'],
                env: [variable('ROOT_ACCESS_KEY', 'access-key'), variable('ROOT_SECRET_KEY', 'secret-key')],
                readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 1 },
                securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
                volumeMounts: [
                  { name: CLAIM, mountPath: '/objects' },
                  { name: TLS, mountPath: '/tls' },
                ],
              },
            ],
            volumes: [
              { name: CLAIM, persistentVolumeClaim: { claimName: CLAIM } },
              { name: TLS, secret: { secretName: TLS } },
            ],
          },
        },
      },
    },
  ];
}

/** Installs the store with an empty bucket, and returns the folder that contains the objects of the bucket as files. */
export async function installObjectStore(
  { api, parts }: LocalCluster,
  namespace: string,
  options: StoreOptions = {},
): Promise<string> {
  // A running store keeps its certificate.
  if (!(await api.get('v1', 'Secret', TLS, namespace))) {
    await api.applyAll(certificates(namespace));
  }
  await api.applyAll(objects(namespace, options));
  await api.until(
    'the object store is Ready',
    { apiVersion: 'v1', kind: 'Pod', namespace, labels: `app=${NAME}` },
    (pods) => pods.some(isReady),
    PATIENCE_SECONDS,
  );
  const bucket = path.join(
    volumeFolder(parts.folder, (await api.get('v1', 'PersistentVolumeClaim', CLAIM, namespace))!),
    BUCKET,
  );
  fs.mkdirSync(bucket, { recursive: true });
  fs.chmodSync(bucket, 0o777); // the store runs as another user
  return bucket;
}

/** Freezes the store while an action runs. Its connections are accepted, and get no answer. */
export async function whileStoreHangs<T>(
  cluster: LocalCluster,
  namespace: string,
  action: () => Promise<T>,
): Promise<T> {
  const [pod] = await cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels: `app=${NAME}` });
  return whileFrozen(cluster, pod, NAME, action);
}
