// A stand-in for a release of Bitnami's chart, because its image is in no package registry. It has the chart's names,
// Secret, user ID and data layout.
import { readFileSync } from 'fs';
import { join } from 'path';
import { KubeObject } from '../../../harness/kubernetes/api';
import { POSTGRESQL_BIN, POSTGRESQL_IMAGE } from '../../../images/postgresql/recipe';

/** The name of the release, its objects and its container. */
export const RELEASE = 'postgresql';
export const APP_PASSWORD = 'of the $application';
const USER = 1001;

export function bitnamiRelease(namespace: string): KubeObject[] {
  const metadata = { name: RELEASE, namespace },
    labels = { 'app.kubernetes.io/instance': RELEASE, 'app.kubernetes.io/component': 'primary' };
  const container = {
    name: RELEASE,
    image: POSTGRESQL_IMAGE,
    command: ['bash', '-c', readFileSync(join(__dirname, 'start.sh'), 'utf8')],
    env: [
      { name: 'PGDATA', value: '/bitnami/postgresql/data' },
      { name: 'LANG', value: 'en_US.UTF-8' },
      { name: 'HOME', value: '/' },
    ],
    readinessProbe: {
      exec: { command: [`${POSTGRESQL_BIN}/pg_isready`, '--username=postgres', '--host=127.0.0.1'] },
      periodSeconds: 2,
      timeoutSeconds: 5,
    },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] }, readOnlyRootFilesystem: true },
    volumeMounts: [
      { name: 'data', mountPath: '/bitnami/postgresql' },
      { name: 'tmp', mountPath: '/tmp' },
      { name: 'secrets', mountPath: '/opt/bitnami/postgresql/secrets' },
    ],
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata,
      stringData: { 'postgres-password': 'of the $superuser', 'password': APP_PASSWORD },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 5432 }] } },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            securityContext: {
              runAsNonRoot: true,
              runAsUser: USER,
              runAsGroup: USER,
              fsGroup: USER,
              seccompProfile: { type: 'RuntimeDefault' },
            },
            containers: [container],
            volumes: [
              { name: 'tmp', emptyDir: {} },
              { name: 'secrets', secret: { secretName: RELEASE } },
            ],
          },
        },
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Gi' } } },
          },
        ],
      },
    },
  ];
}
