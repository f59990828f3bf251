// A server of Valkey from hand-written manifests, restricted like ElastiCache, and an application that used it before.
import { readFileSync } from 'fs';
import { join } from 'path';
import { KubeObject } from '../../harness/kubernetes/api';
import { PROVIDER, PUBLIC_ROOTS_IMAGE, SERVER_FILES } from '../../images/public-roots/recipe';
import { WEB_IMAGE } from '../../images/shop/recipe';
import { VALKEY_IMAGE } from '../../images/valkey/recipe';
import { SPECIAL_PASSWORD } from '../../shop/world';

export const HOST = `valkey.${PROVIDER}.svc`;
export const PORT = 6380;
export const CA_FILE = '/tls/ca.crt';

/** The user `default` has two passwords, as during a rotation. */
export const TOKEN = SPECIAL_PASSWORD;
export const NEXT_TOKEN = 'next/token';
export const REPORTER = { name: 'reporter@eu', password: 'reads-only' };

export const CLIENTS = readFileSync(join(__dirname, 'clients.py'), 'utf8');

/**
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/ClientConfig.RestrictedCommands.html, and the changes of
 * users.
 */
const RESTRICTED = '-acl -config -bgrewriteaof -bgsave -debug -migrate -replicaof -save -slaveof -shutdown -sync';

const CONFIG = `port 0
tls-port ${PORT}
tls-cert-file /tls/tls.crt
tls-key-file /tls/tls.key
tls-auth-clients no
save ""
user default on ${JSON.stringify(`>${TOKEN}`)} >${NEXT_TOKEN} ~* &* +@all ${RESTRICTED}
user ${REPORTER.name} on >${REPORTER.password} %R~* +@read +@connection
user billing on >billing ~billing:* +@all ${RESTRICTED}
`;

/** Returns a pod with the files of the server's certificate in /tls. It is never restarted, so an error ends it. */
function pod(name: string, container: object): KubeObject {
  const tls = { name: 'tls', mountPath: '/tls' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: PROVIDER, labels: { app: name } },
    spec: {
      restartPolicy: 'Never',
      initContainers: [
        {
          name: 'tls',
          image: PUBLIC_ROOTS_IMAGE,
          command: ['bash', '-c', `cp ${SERVER_FILES}/* /tls`],
          volumeMounts: [tls],
        },
      ],
      containers: [{ name, volumeMounts: [tls, { name: 'config', mountPath: '/config' }], ...container }],
      volumes: [
        { name: 'tls', emptyDir: {} },
        { name: 'config', configMap: { name: 'valkey' } },
      ],
    },
  };
}

export const SERVER: KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'valkey', namespace: PROVIDER },
    data: { 'valkey.conf': CONFIG, 'clients.py': CLIENTS },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'valkey', namespace: PROVIDER },
    spec: { selector: { app: 'valkey' }, ports: [{ port: PORT }] },
  },
  pod('valkey', {
    image: VALKEY_IMAGE,
    command: ['valkey-server', '/config/valkey.conf'],
    readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 2 },
  }),
];

export const FOREIGN_APPLICATION = pod('billing', {
  image: WEB_IMAGE,
  command: ['python3', '-u', '/config/clients.py', 'keep_writing'],
  env: [{ name: 'REDIS_URL', value: `rediss://billing:billing@${HOST}:${PORT}?ssl_ca_certs=${CA_FILE}` }],
});
