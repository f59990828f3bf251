/*
 * Sources: https://pulsar.apache.org/docs/administration-zk-bk/
 * https://bookkeeper.apache.org/docs/admin/decomission
 */

import { SystemSteps } from '../../../support/model/procedure';

export const PULSAR_STEPS: SystemSteps = {
  procedures: [
    {
      clause: /^set the ensemble/,
      steps: ({ clause }) => ({
        settings: [
          `when the bookies run, ${clause}, also in namespaces with their own values (pulsar-admin namespaces set-persistence)`,
          'wait until the existing ledgers have expired, because they keep their one copy',
        ],
      }),
    },
    {
      clause: /^use a StatefulSet with useHostNameAsBookieID/,
      steps: () => ({
        members: [
          'add a second workload of bookies: a StatefulSet with useHostNameAsBookieID=true and new PVCs',
          'decommission one former bookie at a time, if its ledgers have other copies, and then remove their workload',
        ],
      }),
    },
  ],
};
