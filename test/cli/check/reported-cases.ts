import { Case } from './cases';
import { claimTemplate, configMap, definition, deployment, object, service, statefulSet, template } from './objects';

const resource = (name: string, properties: object, more: object = {}) => ({
  name,
  served: true,
  storage: true,
  schema: { openAPIV3Schema: { type: 'object', properties } },
  ...more,
});
const SCHEMA = 'schema.openAPIV3Schema.properties';
const clean = (days: unknown) =>
  object('batch/v1', 'CronJob', 'clean', {
    spec: {
      schedule: '0 3 * * *',
      jobTemplate: {
        spec: { template: template({ containers: [{ name: 'clean', env: [{ name: 'MAX_DAYS', value: days }] }] }) },
      },
    },
  });
const mongodb = (tag: string) =>
  statefulSet({
    spec: {
      template: template({
        containers: [
          {
            name: 'mongodb',
            image: `docker.io/bitnami/mongodb:${tag}`,
            volumeMounts: [{ name: 'datadir', mountPath: '/bitnami/mongodb' }],
          },
        ],
      }),
      volumeClaimTemplates: [claimTemplate('datadir')],
    },
  });
const folder = (status: object) =>
  definition([resource('v1beta1', { spec: { type: 'object' }, status: { type: 'object', ...status } })]);
const conditions = { properties: { conditions: { type: 'array', items: { type: 'object' } } } };
const splunk = { spec: { type: 'object', properties: { replicas: { type: 'integer' } } } };
const member = (container: object) =>
  statefulSet({ spec: { template: template({ containers: [{ name: 'store', ...container }] }) } });
const mounting = (...mounts: object[]) => [
  member({ volumeMounts: mounts.map((mount) => ({ name: 'data', mountPath: '/data', ...mount })) }),
];
const MOUNTS = 'spec.template.spec.containers[store].volumeMounts';
const kraft = (id: string) => object('v1', 'Secret', 'kraft', { stringData: { id, password: id } });
const broker = member({
  env: [{ name: 'KAFKA_KRAFT_CLUSTER_ID', valueFrom: { secretKeyRef: { name: 'kraft', key: 'id' } } }],
});
const configured = (id: string) => [
  member({ envFrom: [{ configMapRef: { name: 'settings' } }] }),
  configMap({ CLUSTER_ID: id }),
];
const labelled = (chart: string) =>
  statefulSet({
    spec: { volumeClaimTemplates: [{ ...claimTemplate('data'), metadata: { name: 'data', labels: { chart } } }] },
  });
const binding = (name: string) =>
  object('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'tap', { roleRef: { kind: 'ClusterRole', name } });

/** Small versions of reported changes that broke clusters, and variations of them, by the rule that detects them. */
export const REPORTED_CASES: Record<string, Case[]> = {
  'change/stored-version': [
    {
      when: 'https://github.com/apecloud/kubeblocks/issues/6960: the version in which objects are stored is renamed',
      before: [definition([resource('v1alpha1', {}, { storage: false }), resource('v1', {})])],
      after: [definition([resource('v1alpha1', {}, { storage: false }), resource('v1beta1', {})])],
      finds: ['spec.versions[v1]'],
    },
  ],
  'change/resource-schema': [
    {
      when: 'https://github.com/grafana/grafana-operator/issues/1621: a new field of the status is required',
      before: [folder({})],
      after: [folder({ ...conditions, required: ['conditions'] })],
      finds: [`spec.versions[v1beta1].${SCHEMA}.status.required`],
    },
    {
      when: 'https://github.com/splunk/splunk-operator/pull/463: an old version loses the schema of its fields',
      before: [definition([resource('v1', splunk)])],
      after: [definition([resource('v1', { spec: { type: 'object' } }, { storage: false }), resource('v2', splunk)])],
      finds: [`spec.versions[v1].${SCHEMA}.spec.properties`],
    },
  ],
  'change/field-type': [
    {
      when: 'https://github.com/helm/helm/issues/11562: a template drops the quotes of a number',
      before: [clean('14')],
      after: [clean(14)],
      finds: ['spec.jobTemplate.spec.template.spec.containers[clean].env[MAX_DAYS].value'],
    },
  ],
  'change/version-step': [
    {
      when: 'https://github.com/bitnami/charts/issues/26604: a newer chart contains a database that is two major versions newer',
      before: [mongodb('5.0.10-debian-11-r3')],
      after: [mongodb('7.0.11-debian-12-r0')],
      finds: ['spec.template.spec.containers[mongodb].image'],
      says: ['Upgrade to 6.0 first'],
    },
  ],
  'change/claim-templates': [
    {
      when: 'https://github.com/helm/charts/issues/7803: a label of the claim template contains the version of the chart',
      before: [labelled('store-1.0.0')],
      after: [labelled('store-1.0.1')],
      finds: ['spec.volumeClaimTemplates[data].metadata.labels.chart'],
    },
  ],
  'change/immutable-field': [
    {
      when: 'https://github.com/linkerd/linkerd2/issues/2957: a binding refers to another role',
      before: [binding('controller')],
      after: [binding('tap')],
      finds: ['roleRef.name'],
    },
  ],
  'change/service-address': [
    {
      when: 'https://github.com/grafana/helm-charts/issues/2127: a Service becomes headless',
      before: [service({})],
      after: [service({ clusterIP: 'None' })],
      finds: ['spec.clusterIP'],
    },
  ],
  'change/claim-reference': [
    {
      when: 'https://github.com/ansible/awx-operator/pull/718: a database gets another folder of its volume',
      before: mounting({ subPath: 'pgsql' }),
      after: mounting({ subPath: 'data' }),
      finds: [`${MOUNTS}[data].subPath`],
      says: ['/data shows another folder of PVC data'],
    },
    {
      when: 'https://github.com/helm/charts/pull/4046: another mount replaces that of the PVC',
      before: mounting({}),
      after: mounting({ name: 'plugins', mountPath: '/plugins' }),
      finds: [`${MOUNTS}[data]`],
      says: ['no container mounts PVC data'],
    },
    {
      when: 'one of two mounts of a claim gets another folder',
      before: mounting({}, { mountPath: '/log', subPath: 'log' }),
      after: mounting({}, { mountPath: '/log', subPath: 'wal' }),
      finds: [`${MOUNTS}[1].subPath`],
    },
    { when: 'a claim is mounted at another path', before: mounting({}), after: mounting({ mountPath: '/store' }) },
    {
      when: 'the folder of a claim has another spelling',
      before: mounting({ subPath: 'a' }),
      after: mounting({ subPath: './a/' }),
    },
    {
      when: 'a read-only mount gets another folder',
      before: mounting({ subPath: 'v1', readOnly: true }),
      after: mounting({ subPath: 'v2', readOnly: true }),
    },
  ],
  'change/cluster-id': [
    {
      when: 'https://github.com/bitnami/charts/issues/23407: a chart generates another id in a Secret',
      before: [broker, kraft('a')],
      after: [broker, kraft('b')],
      finds: ['stringData.id'],
      says: ['set the id in its values'],
    },
    {
      when: 'the id changes in a ConfigMap with variables',
      before: configured('a'),
      after: configured('b'),
      finds: ['data.CLUSTER_ID'],
    },
    { when: 'the id in a Secret changes before any member ran', before: [kraft('a')], after: [broker, kraft('b')] },
  ],
  'change/budget': [
    {
      when: 'https://github.com/helm/charts/issues/7127: a chart adds a budget for its only pod',
      before: [deployment({ replicas: 1 })],
      after: [
        deployment({ replicas: 1 }),
        object('policy/v1', 'PodDisruptionBudget', 'store', {
          spec: { minAvailable: 1, selector: { matchLabels: { app: 'store' } } },
        }),
      ],
      finds: [''],
      says: ['run a second pod, or remove the PDB'],
    },
  ],
};
