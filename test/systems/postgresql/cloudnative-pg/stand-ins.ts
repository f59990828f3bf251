import { BACKUP_PLUGIN } from '../../../../src/systems/postgresql/cloudnative-pg/backup-plugin/release';
import { CLOUD_NATIVE_PG } from '../../../../src/systems/postgresql/cloudnative-pg/release';
import { definition, Files } from '../../../operators/vendor/stand-ins';

const namespace = 'cnpg-system';

function deployment(name: string, labels: Record<string, string>, container: object): object {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'manager', ...container }] } },
    },
  };
}

/** Returns a release of the operator, which has its image also in a variable. */
export function operatorRelease(version = '1.30.2'): Files {
  const image = `ghcr.io/cloudnative-pg/cloudnative-pg:${version}`;
  return {
    [`cnpg-${version}.yaml`]: [
      ...CLOUD_NATIVE_PG.crdNames.map((name) => definition(name)),
      deployment(
        'cnpg-controller-manager',
        { 'app.kubernetes.io/name': 'cloudnative-pg' },
        { image, env: [{ name: 'OPERATOR_IMAGE_NAME', value: image }] },
      ),
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingWebhookConfiguration',
        metadata: { name: 'cnpg-validating-webhook-configuration' },
        webhooks: [
          { name: 'vcluster.cnpg.io', clientConfig: { service: { name: 'cnpg-webhook-service', namespace } } },
        ],
      },
    ],
  };
}

/** Returns a release of the plugin, which has the image of its sidecar in a Secret. */
export function pluginRelease(sidecar = 'ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.0'): Files {
  const secret = 'plugin-barman-cloud-abc';
  return {
    'manifest.yaml': [
      definition(BACKUP_PLUGIN.crdNames[0]),
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: secret, namespace },
        data: { SIDECAR_IMAGE: Buffer.from(sidecar).toString('base64').replace(/.{70}/, '$&\n') },
      },
      deployment(
        'barman-cloud',
        { app: 'barman-cloud' },
        {
          image: 'ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.15.0',
          args: ['operator', '--leader-elect'],
          env: [{ name: 'SIDECAR_IMAGE', valueFrom: { secretKeyRef: { name: secret, key: 'SIDECAR_IMAGE' } } }],
        },
      ),
      {
        apiVersion: 'cert-manager.io/v1',
        kind: 'Issuer',
        metadata: { name: 'selfsigned-issuer', namespace },
        spec: { selfSigned: {} },
      },
    ],
  };
}
