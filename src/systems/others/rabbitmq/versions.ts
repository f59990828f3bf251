import { Feature, github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import {
  compareSeries,
  firstAfter,
  nextSeries,
  UpgradePath,
  upgradePathValidator,
} from '../../../support/versions/upgrade-path';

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

/**
 * https://www.rabbitmq.com/docs/upgrade#rabbitmq-version-upgradability: 3.x one minor version after the other, 4.0 to
 * 4.2 from 3.13 on, 4.3 only from 4.2, and no downgrades.
 */
const RABBITMQ_UPGRADES: UpgradePath = {
  title: 'RabbitMQ',
  newestMinors: { 3: 13, 4: 3 },
  furthestStep: (from) => (compareSeries(from, [3, 13]) < 0 ? nextSeries(from, { 2: 8 }) : firstAfter(from, [[4, 2]])),
  beforeEachStep: 'enable all stable feature flags',
};

export const RABBITMQ_FEATURES: SystemFeatures = {
  features: [
    RABBITMQ_DEFAULT_TYPE,
    RABBITMQ_IMPORTED_TYPE,
    RABBITMQ_MIRRORING,
    {
      name: 'quorum_queue.initial_cluster_size',
      since: '4.1',
      instead: 'quorum_cluster_size in advanced.config',
      written: /^\s*quorum_queue\.initial_cluster_size\s*=/m,
      source: rabbitmq('v4.1.0/deps/rabbit/priv/schema/rabbit.schema'),
    },
    { name: '--default-queue-type', since: '3.10.8', source: rabbitmq('main/release-notes/3.10.8.md') },
    { name: 'rabbitmq-queues grow', since: '3.8', source: rabbitmq('v3.8.0/docs/rabbitmq-queues.8') },
  ],
  inAllVersions: 'rabbitmqctl cluster_status force.boot override.statefulSet.spec.template.spec',
};

export const RABBITMQ_SOFTWARE: Record<string, Software> = {
  rabbitmq: {
    upgrade: upgradePathValidator(RABBITMQ_UPGRADES),
    // most start, but some patch versions have added a feature flag or changed the data
    patchDowngrade: { outcome: 'unknown', source: 'https://www.rabbitmq.com/docs/upgrade#downgrades' },
  },
};
