import { ECK } from './eck';
import { ELASTICSEARCH } from './model';
import { OPENSEARCH_OPERATOR } from './opensearch-operator';
import { ELASTICSEARCH_SETTINGS } from './settings';
import { ELASTICSEARCH_STEPS } from './steps';
import { ELASTICSEARCH_FEATURES, ELASTICSEARCH_SOFTWARE } from './versions';
import { SettingsFields, SystemSupport } from '../../../support/system-support';

const OPENSEARCH_FIELDS: SettingsFields = {
  engine: 'elasticsearch',
  config: 'general.additionalConfig nodePools.*.additionalConfig',
};

export const ELASTICSEARCH_SUPPORT: SystemSupport = {
  server: {
    model: ELASTICSEARCH,
    settings: ELASTICSEARCH_SETTINGS,
    steps: ELASTICSEARCH_STEPS,
    features: ELASTICSEARCH_FEATURES,
  },
  software: ELASTICSEARCH_SOFTWARE,
  operators: [ECK, OPENSEARCH_OPERATOR],
  resources: {
    'elasticsearch.k8s.elastic.co/Elasticsearch': {
      settings: { engine: 'elasticsearch', config: 'nodeSets.*.config' },
      versions: [{ path: 'spec.version', system: 'elasticsearch' }],
    },
    'opensearch.opster.io/OpenSearchCluster': {
      settings: OPENSEARCH_FIELDS,
      versions: [{ path: 'spec.general.version', system: 'opensearch' }],
    },
    'opensearch.org/OpenSearchCluster': {
      settings: OPENSEARCH_FIELDS,
      versions: [{ path: 'spec.general.version', system: 'opensearch' }],
    },
  },
  withoutProfile: [
    { names: ['elasticsearch', 'elastic'], title: 'Elasticsearch', operator: 'Elastic Cloud on Kubernetes' },
    { names: ['opensearch'], title: 'OpenSearch', operator: 'the OpenSearch operator' },
  ],
};
