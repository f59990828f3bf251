import { MARIADB_OPERATOR } from './mariadb-operator';
import { MYSQL } from './model';
import { MYSQL_OPERATOR } from './operator';
import { MYSQL_SETTINGS } from './settings';
import { MYSQL_STEPS } from './steps';
import { MYSQL_FEATURES, MYSQL_SOFTWARE } from './versions';
import { SystemSupport } from '../../../support/system-support';

export const MYSQL_SUPPORT: SystemSupport = {
  server: { model: MYSQL, settings: MYSQL_SETTINGS, steps: MYSQL_STEPS, features: MYSQL_FEATURES },
  software: MYSQL_SOFTWARE,
  operators: [MYSQL_OPERATOR, MARIADB_OPERATOR],
  resources: {
    'k8s.mariadb.com/MariaDB': {
      settings: { engine: 'mysql', config: 'myCnf', process: 'env' },
      versions: [{ path: 'spec.image' }],
    },
    'mysql.oracle.com/InnoDBCluster': {
      settings: { engine: 'mysql', config: 'mycnf' },
      versions: [{ path: 'spec.version', system: 'mysql' }],
    },
  },
  withoutProfile: [{ names: ['mysql'], title: 'MySQL', operator: 'the operators of Oracle and Percona' }],
};
