/*
 * Source: https://etcd.io/docs/latest/op-guide/runtime-configuration
 */

import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const ETCD_STEPS: SystemSteps = {
  copyTool: 'etcdctl snapshot save and etcdutl snapshot restore',

  withoutOperator: [
    {
      clause: moreOf('members'),
      steps: ({ clause }) => ({
        members: [
          'announce one new member with etcdctl member add --learner, and start it with --initial-cluster-state existing',
          'run etcdctl member promote when it has caught up',
          `repeat both steps until you ${clause}`,
        ],
      }),
    },
  ],
};
