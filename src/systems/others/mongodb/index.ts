import { MONGODB } from './model';
import { MONGODB_COMMUNITY } from './operator';
import { MONGODB_SETTINGS } from './settings';
import { MONGODB_STEPS } from './steps';
import { MONGODB_FEATURES, MONGODB_SOFTWARE } from './versions';
import { SystemSupport } from '../../../support/system-support';

export const MONGODB_SUPPORT: SystemSupport = {
  server: { model: MONGODB, settings: MONGODB_SETTINGS, steps: MONGODB_STEPS, features: MONGODB_FEATURES },
  software: MONGODB_SOFTWARE,
  operators: [MONGODB_COMMUNITY],
  resources: {
    'mongodbcommunity.mongodb.com/MongoDBCommunity': {
      settings: { engine: 'mongodb', config: 'additionalMongodConfig' },
      versions: [{ path: 'spec.version', system: 'mongodb' }],
    },
  },
  withoutProfile: [{ names: ['mongodb', 'mongo'], title: 'MongoDB', operator: 'the operators of MongoDB and Percona' }],
};
