import { ALTINITY } from './altinity';
import { CLICKHOUSE_KEEPER, CLICKHOUSE_KEEPER_STEPS } from './keeper';
import { CLICKHOUSE } from './model';
import { CLICKHOUSE_KEEPER_SETTINGS, CLICKHOUSE_SETTINGS } from './settings';
import { CLICKHOUSE_STEPS } from './steps';
import { CLICKHOUSE_FEATURES, CLICKHOUSE_KEEPER_FEATURES, CLICKHOUSE_SOFTWARE } from './versions';
import { moreOf } from '../../../support/model/procedure';
import { SystemSupport } from '../../../support/system-support';

export const CLICKHOUSE_KEEPER_SUPPORT: SystemSupport = {
  server: {
    model: CLICKHOUSE_KEEPER,
    settings: CLICKHOUSE_KEEPER_SETTINGS,
    steps: CLICKHOUSE_KEEPER_STEPS,
    features: CLICKHOUSE_KEEPER_FEATURES,
  },
  resources: {
    'clickhouse-keeper.altinity.com/ClickHouseKeeperInstallation': {
      settings: {
        engine: 'clickhouse-keeper',
        config: 'configuration.settings',
      },
      procedures: [
        {
          clause: moreOf('servers'),
          steps: ({ clause }) => ({
            members: ['add one replica, and wait until it is a follower', `repeat that until you ${clause}`],
          }),
        },
      ],
    },
  },
};

export const CLICKHOUSE_SUPPORT: SystemSupport = {
  server: { model: CLICKHOUSE, settings: CLICKHOUSE_SETTINGS, steps: CLICKHOUSE_STEPS, features: CLICKHOUSE_FEATURES },
  software: CLICKHOUSE_SOFTWARE,
  operators: [ALTINITY],
  resources: {
    'clickhouse.altinity.com/ClickHouseInstallation': {
      settings: {
        engine: 'clickhouse',
        config: 'configuration.settings configuration.files',
      },
    },
  },
  withoutProfile: [{ names: ['clickhouse'], title: 'ClickHouse', operator: 'the operator of Altinity' }],
};
