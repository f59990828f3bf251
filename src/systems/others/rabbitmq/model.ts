import { RABBITMQ_DEFAULT_TYPE, RABBITMQ_IMPORTED_TYPE, RABBITMQ_MIRRORING } from './versions';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { startDeadlockConditions } from '../../../support/model/conditions/start-order';
import {
  BITNAMI_IMAGE,
  bitnamiFamily,
  ServerIdentity,
  ImageFamily,
  OFFICIAL_IMAGE,
  settingPattern,
} from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { PodNames } from '../../../support/model/read/identity';
import { Settings } from '../../../support/model/read/settings';
import { SystemDesign, decidingFields, Pool } from '../../../support/model/system';
import { settingField } from '../../../support/model/words';
import { Feature, isInRange } from '../../../support/versions/feature';

/** The variables that set the node name. Only Bitnami's image reads the second one. */
const NAME_VARIABLES = ['RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME'];

export const RABBITMQ: SystemDefinition = {
  engine: 'rabbitmq',
  title: 'RabbitMQ',
  sources: ['quorum-queues', 'vhosts#default-queue-type', 'clustering#restarting-readiness-probes', '3.13/ha'].map(
    (page) => `https://www.rabbitmq.com/docs/${page}`,
  ),
  images: /^rabbitmq$/,
  signs: {
    name: /rabbit/,
    ports: [5672],
    command: /rabbitmq-server/,
    variable: /^RABBITMQ_(ERL(ANG)?_COOKIE|USE_LONGNAME)$/,
  },
  data: {
    folders: [{ variables: ['RABBITMQ_MNESIA_DIR', 'RABBITMQ_MNESIA_BASE'] }],
    families: [
      {
        name: OFFICIAL_IMAGE,
        repositories: ['library/rabbitmq'],
        layout: { folders: ['/var/lib/rabbitmq/mnesia'], volumes: ['/var/lib/rabbitmq'] },
      },
      bitnamiFamily(['rabbitmq'], '/bitnami/rabbitmq/mnesia'),
    ],
    identity: { variables: NAME_VARIABLES, read: readNodeName },
    firstStartVariables: /^RABBITMQ_DEFAULT_(USER|PASS|VHOST)$/,
  },
  roleOf: () => 'server',

  design(servers) {
    const settings = mergedSettings(servers);
    return {
      conditions: [
        ...queuesDesign(servers, settings, servers[0].originalVersion).conditions,
        ...(settings.findEnabled('force.boot') ? [] : startDeadlockConditions(servers, BOOT_COMPLETE_PROBE)),
      ],
    };
  },
};

/**
 * Returns the RabbitMQ node name, by default `rabbit@<hostname>`. The data is in a subfolder with that name. In a
 * folder that RABBITMQ_MNESIA_DIR fixes, a node with another name waits for the former one.
 * Sources: https://hub.docker.com/_/rabbitmq, https://github.com/helm/charts/pull/247,
 * https://github.com/bitnami/bitnami-docker-rabbitmq/pull/23
 */
function readNodeName(names: PodNames, settings: Settings, family?: ImageFamily): ServerIdentity | undefined {
  const isBitnami = family?.name === BITNAMI_IMAGE;
  const [configured] = [
    ...NAME_VARIABLES.slice(0, isBitnami ? 2 : 1).flatMap((name) => names.variable(name) ?? []),
    ...settings.lastMatches(settingPattern('(?:export )?(?:RABBITMQ_)?NODENAME')),
  ];
  if (!configured && !family) return undefined;
  const name = configured ? names.resolve(configured.value) : `rabbit${isBitnami ? '@localhost' : ''}`;
  // an unresolved variable may have the host
  const hasHost = /[@$]/.test(name);
  return {
    title: 'node name',
    value: hasHost ? name : `${name}@${names.hostname.value}`,
    field: (configured ?? names.hostname).field,
    effectOfRename: settings.findExactVariable('RABBITMQ_MNESIA_DIR') ? 'refuses to start' : 'starts empty',
    change: hasHost
      ? 'give the node name a host that stays, such as localhost, after exporting the definitions and draining the queues'
      : 'set a hostname for the pod or use a StatefulSet, after exporting the definitions and draining the queues',
  };
}

/** Probes that pass only when the server has started, for which it waits for its peers. */
const BOOT_COMPLETE_PROBE =
  /api\/(health|aliveness)|check_(running|local_alarms|port_connectivity|virtual_hosts)|node_health_check|\bstatus\b/;

/**
 * Returns the conditions for the default queue type. A queue is classic by default, with one copy. A quorum queue has
 * three. A policy can mirror classic queues. An unknown version is assumed to have each setting.
 */
export function queuesDesign(pools: readonly Pool[], settings: Settings, version?: string): SystemDesign {
  const has = (feature: Feature) => version === undefined || isInRange(version, feature);
  const imported = settings.findMatch(/"default_queue_type"\s*:\s*"(quorum)"/);
  const type = imported ?? settings.get('default.queue.type');
  const change = has(RABBITMQ_DEFAULT_TYPE)
    ? 'set default_queue_type = quorum'
    : 'use a virtual host with --default-queue-type quorum, then accept the finding';
  if (type?.value === 'quorum' && has(imported ? RABBITMQ_IMPORTED_TYPE : RABBITMQ_DEFAULT_TYPE)) {
    const size = settings.findNumber('quorum.queue.initial.cluster.size');
    return {
      conditions: [
        replicatedDataCondition(pools, {
          unit: 'quorum queue',
          copies: size?.value ?? 3,
          requiredCopies: 'majority',
          acknowledgedBy: 'majority',
          change: 'give each queue 3 members',
          fields: decidingFields(type, size),
        }),
        quorumCondition(pools),
      ],
    };
  }
  const classic = replicatedDataCondition(pools, {
    unit: 'classic queue',
    copies: 1,
    change,
    fields: settingField(pools, 'default_queue_type', type),
  });
  const policy = settings.get('ha-mode');
  if (!policy || !has(RABBITMQ_MIRRORING)) return { conditions: [classic] };
  const mirrored = replicatedDataCondition(pools, {
    unit: 'mirrored queue',
    copies: policy.value === 'all' ? Infinity : (settings.findNumber('ha-params')?.value ?? 2),
    change,
    fields: decidingFields(policy),
  });
  return {
    conditions: [
      {
        missingInformation: 'a policy mirrors the queues that match its pattern, and only before RabbitMQ 4',
        change,
        cases: [
          { when: 'for other queues', condition: classic },
          { when: 'for mirrored queues', condition: mirrored },
        ],
      },
    ],
  };
}
