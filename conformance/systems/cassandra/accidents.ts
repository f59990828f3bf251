// Cassandra in the suite `status-accidents-cassandra`.
import { CLUSTER } from './declaration';
import { CASSANDRA_TARGET } from './gray-failures';
import {
  AccidentTarget,
  addUnknownJvmOption,
  CRASH,
  faultAccident,
  heldSetting,
  pruned,
  volumeAccidents,
} from '../../status/accidents/accidents';

export const CASSANDRA_ACCIDENTS: AccidentTarget = {
  ...CASSANDRA_TARGET,
  noticeSeconds: 30,
  accidents: {
    ...volumeAccidents('docs/runbooks/cassandra.md#cassandravolumefilling'),
    'crash': CRASH,
    'cut-off': faultAccident('partition-from-peers', 'a member is cut off from its peers', /reaches no other member/),
    'held-setting': heldSetting(addUnknownJvmOption),
    'pruned': pruned(CLUSTER),
  },
};
