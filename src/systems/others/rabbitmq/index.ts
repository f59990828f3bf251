import { RABBITMQ } from './model';
import { RABBITMQ_OPERATOR } from './operator';
import { RABBITMQ_SETTINGS } from './settings';
import { RABBITMQ_STEPS } from './steps';
import { RABBITMQ_FEATURES, RABBITMQ_SOFTWARE } from './versions';
import { SystemSupport } from '../../../support/system-support';

export const RABBITMQ_SUPPORT: SystemSupport = {
  server: { model: RABBITMQ, settings: RABBITMQ_SETTINGS, steps: RABBITMQ_STEPS, features: RABBITMQ_FEATURES },
  software: RABBITMQ_SOFTWARE,
  operators: [RABBITMQ_OPERATOR],
  resources: {
    'rabbitmq.com/RabbitmqCluster': {
      settings: { engine: 'rabbitmq', config: 'rabbitmq.additionalConfig' },
      versions: [{ path: 'spec.image' }],
    },
  },
  withoutProfile: [{ names: ['rabbitmq'], title: 'RabbitMQ', operator: 'the RabbitMQ cluster operator' }],
};
