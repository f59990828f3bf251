import { ZONE_LABEL } from '../../core/platform/site';
import { quorumCondition } from '../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { startDeadlockConditions } from '../../support/model/conditions/start-order';
import {
  BITNAMI_IMAGE,
  bitnamiFamily,
  ServerIdentity,
  ImageFamily,
  OFFICIAL_IMAGE,
  settingPattern,
} from '../../support/model/data-definition';
import { mergedSettings, OperatorDefinition, SystemDefinition } from '../../support/model/definition';
import { podDemand, operatorPool, SpecField, findVersionTag } from '../../support/model/operator-pools';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { PodNames } from '../../support/model/read/identity';
import { Settings } from '../../support/model/read/settings';
import { SystemDesign, decidingFields, Pool } from '../../support/model/system';
import { settingField } from '../../support/model/words';
import { isRaised, isWithin } from '../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { Feature, findVersionNumber, github, isInRange } from '../../support/versions/feature';
import {
  compareSeries,
  firstAfter,
  nextSeries,
  UpgradePath,
  upgradePathValidator,
} from '../../support/versions/upgrade-path';

/** The variables that set the node name. Only Bitnami's image reads the second one. */
const NAME_VARIABLES = ['RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME'];

const RABBITMQ: SystemDefinition = {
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
function queuesDesign(pools: readonly Pool[], settings: Settings, version?: string): SystemDesign {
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

/**
 * The operator creates no budget. A pod that stops waits until the quorum queues can spare it, which has the effect of
 * a readiness probe.
 */
const RABBITMQ_OPERATOR: OperatorDefinition = {
  kinds: ['rabbitmq.com/RabbitmqCluster'],
  sources: ['https://www.rabbitmq.com/kubernetes/operator/using-operator'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [template, size] = [spec.at('override.statefulSet.spec.template'), spec.at('persistence.storage')];
    const isEphemeral = /^0\D*$/.test(size.text ?? '');
    const nodes = operatorPool({
      name: `${spec.resourceName}-server`,
      role: 'server',
      replicas: spec.at('replicas').count(1),
      labels: [
        {
          'app.kubernetes.io/name': spec.resourceName,
          'app.kubernetes.io/component': 'rabbitmq',
          'app.kubernetes.io/part-of': 'rabbitmq',
        },
        template.at('metadata.labels').value,
      ],
      scheduling: spec,
      effectiveScheduling: { affinity: spec.map.affinity, ...template.at('spec').map },
      advice: {
        zone: `spread the servers by ${ZONE_LABEL}, with DoNotSchedule, in override.statefulSet.spec.template.spec`,
      },
      volume: isEphemeral ? size.ephemeralVolume() : spec.at('persistence.storageClassName').volumeOfClass(),
      demand: podDemand(
        spec.at('resources'),
        isEphemeral ? [] : [size.sizedClaim(spec.at('persistence.storageClassName'))],
      ),
    });
    const [version, { settings }] = [findVersionTag(spec.at('image')), spec.at('rabbitmq.additionalConfig')];
    return [
      {
        system: RABBITMQ,
        version,
        settings,
        pools: [nodes],
        ...queuesDesign([nodes], settings, findVersionNumber(version)),
      },
    ];
  },
};

const RABBITMQ_SETTINGS: SettingsTable = {
  // also https://www.rabbitmq.com/docs/partitions
  manual: 'https://www.rabbitmq.com/docs/configure',
  program: /^rabbitmq-server$/,
  prefix: /^rabbitmq\./,
  folders: 'mnesia_dir mnesia_base nodename node_name',
  rules: [
    {
      names: 'cluster_partition_handling',
      harm: needsReview('both sides of a network partition may accept messages, of which one side loses its own'),
    },
    { names: 'max_message_size', isHarmless: isRaised() },
    { names: 'vm_memory_high_watermark.relative', isHarmless: isWithin(0.1, 0.9) },
  ],
  harmless: `
    log.* logs heartbeat *handshake_timeout consumer_timeout channel_max connection_max tcp_listen_options.*
    num_acceptors.* collect_statistics* prometheus.return_per_object_metrics management.rates_mode
    vm_memory_high_watermark.absolute total_memory_available_override_value disk_free_limit.*`,
};

/**
 * Sources: https://www.rabbitmq.com/docs/vhosts#default-queue-type
 * https://www.rabbitmq.com/docs/quorum-queues#replica-management
 * https://www.rabbitmq.com/docs/cluster-formation
 */
const MOVE_TO_QUORUM_HOST = [
  'create a virtual host with --default-queue-type quorum, and declare the queues in it',
  'switch the clients to it, and move the remaining messages with a shovel',
];

const RABBITMQ_STEPS: SystemSteps = {
  copyTool: 'an export of the definitions, and a shovel for each queue',

  procedures: [
    {
      clause: /^set default_queue_type/,
      steps: ({ clause }) => ({ settings: [`${clause}, which changes no existing queue`, ...MOVE_TO_QUORUM_HOST] }),
    },
    { clause: /^use a virtual host/, steps: () => ({ settings: MOVE_TO_QUORUM_HOST }) },
    {
      clause: /^give each queue 3 members/,
      steps: () => ({
        copies: [
          'run rabbitmq-queues grow <server> all for each new server, because existing queues keep their members',
        ],
        settings: ['let quorum_queue.initial_cluster_size be at least 3'],
      }),
    },
    {
      clause: /^give the node name a host|^set a hostname for the pod/,
      replacesBecause: 'a server with another node name does not find the data',
    },
  ],

  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        prepare: [
          'configure peer discovery and one Erlang cookie for all servers, and keep the node name of the first',
        ],
        members: [`${clause}, and check that rabbitmqctl cluster_status lists all`],
      }),
    },
  ],
};

const rabbitmq = (path: string) => github(`rabbitmq/rabbitmq-server/blob/${path}`);

/** Before 4.0.5, a queue is classic unless its client or its virtual host names another type. */
const RABBITMQ_DEFAULT_TYPE: Feature = {
  name: 'default_queue_type',
  since: '4.0.5',
  written: /^\s*default_queue_type\s*=/m,
  accepted: { since: '3.13.3', backport: '3.12.14' },
  source: rabbitmq('v4.0.5/deps/rabbit/src/rabbit_vhost.erl'),
};

const RABBITMQ_IMPORTED_TYPE: Feature = {
  name: 'the queue type of a virtual host in imported definitions',
  since: '3.11.5',
  source: rabbitmq('main/release-notes/3.11.5.md'),
};

const RABBITMQ_MIRRORING: Feature = {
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

export const RABBITMQ_SUPPORT: SystemSupport = {
  server: {
    model: RABBITMQ,
    settings: RABBITMQ_SETTINGS,
    steps: RABBITMQ_STEPS,
    features: {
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
    },
  },
  software: {
    rabbitmq: {
      upgrade: upgradePathValidator(RABBITMQ_UPGRADES),
      // most start, but some patch versions have added a feature flag or changed the data
      patchDowngrade: { outcome: 'unknown', source: 'https://www.rabbitmq.com/docs/upgrade#downgrades' },
    },
  },
  operators: [RABBITMQ_OPERATOR],
  resources: {
    'rabbitmq.com/RabbitmqCluster': {
      settings: { engine: 'rabbitmq', config: 'rabbitmq.additionalConfig' },
      versions: [{ path: 'spec.image' }],
    },
  },
  withoutProfile: [{ names: ['rabbitmq'], title: 'RabbitMQ', operator: 'the RabbitMQ cluster operator' }],
};
