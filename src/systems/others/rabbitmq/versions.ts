import { Feature, github } from '../../../support/versions/feature';

export const rabbitmq = (path: string) => github(`rabbitmq/rabbitmq-server/blob/${path}`);

/** Before 4.0.5, a queue is classic unless its client or its virtual host names another type. */
export const RABBITMQ_DEFAULT_TYPE: Feature = {
  name: 'default_queue_type',
  since: '4.0.5',
  written: /^\s*default_queue_type\s*=/m,
  accepted: { since: '3.13.3', backport: '3.12.14' },
  source: rabbitmq('v4.0.5/deps/rabbit/src/rabbit_vhost.erl'),
};

export const RABBITMQ_IMPORTED_TYPE: Feature = {
  name: 'the queue type of a virtual host in imported definitions',
  since: '3.11.5',
  source: rabbitmq('main/release-notes/3.11.5.md'),
};

export const RABBITMQ_MIRRORING: Feature = {
  name: 'ha-mode',
  aliases: ['ha-params'],
  until: '4.0',
  source: rabbitmq('main/release-notes/4.0.1.md'),
};
