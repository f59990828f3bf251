import { valkeyChanges, valkeyHoldConflicts } from './changes';
import { REDIS } from './model';
import { OPSTREE } from './opstree';
import { VALKEY_PROFILE } from './profile';
import { REDIS_SETTINGS } from './settings';
import { SPOTAHOME } from './spotahome';
import { REDIS_STEPS } from './steps';
import { VALKEY_OPERATOR } from './valkey-operator';
import { REDIS_FEATURES, VALKEY_SOFTWARE } from './versions';
import { SettingsFields, SystemSupport } from '../../../support/system-support';

const OPSTREE_FIELDS: SettingsFields = { engine: 'redis', config: 'redisConfig.dynamicConfig' };

export const VALKEY_SUPPORT: SystemSupport = {
  server: { model: REDIS, settings: REDIS_SETTINGS, steps: REDIS_STEPS, features: REDIS_FEATURES },
  software: VALKEY_SOFTWARE,
  operators: [OPSTREE, SPOTAHOME, VALKEY_OPERATOR],
  resources: {
    'databases.spotahome.com/RedisFailover': { settings: { engine: 'redis', config: 'redis.customConfig' } },
    'redis.redis.opstreelabs.in/Redis': {
      settings: OPSTREE_FIELDS,
      versions: [{ path: 'spec.kubernetesConfig.image' }],
      procedures: [
        {
          clause: /Sentinel beside each/,
          replacesBecause: 'only the kind RedisReplication has replicas',
        },
      ],
    },
    'redis.redis.opstreelabs.in/RedisCluster': {
      settings: OPSTREE_FIELDS,
      versions: [{ path: 'spec.kubernetesConfig.image' }],
    },
    'redis.redis.opstreelabs.in/RedisReplication': {
      settings: OPSTREE_FIELDS,
      versions: [{ path: 'spec.kubernetesConfig.image' }],
    },
    'valkey.io/ValkeyCluster': { settings: { engine: 'redis', config: 'config' } },
  },
  constructs: {
    valkey: {
      title: 'Valkey',
      type: 'data',
      components: { server: 'StatefulSet' },
      serviceSuffix: '',
      compare: valkeyChanges,
      findHoldConflicts: valkeyHoldConflicts,
    },
  },
  profiles: [VALKEY_PROFILE],
  logErrors: [
    {
      // empty-volume.sh
      pattern: /^waiting: the volumes are empty, but /,
      isWait: true,
      text: 'all volumes are empty, but the cluster had data',
      nextStep: 'see docs/valkey/README.md#recover-from-the-loss-of-all-volumes',
      isRootCause: true,
    },
  ],
  findCreatedSecrets: (command, readList) =>
    command.includes('/users.sh')
      ? ['admin', ...readList('USERS')].map((user) => `${readList('CLUSTER')[0]}-${user}-password`)
      : [],
};
