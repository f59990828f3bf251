// Kafka in the suite `status-accidents-kafka`.
import { CLUSTER } from './declaration';
import { KAFKA_TARGET } from './gray-failures';
import {
  AccidentTarget,
  addUnknownJvmOption,
  CRASH,
  faultAccident,
  heldSetting,
  pruned,
  volumeAccidents,
} from '../../status/accidents/accidents';

export const KAFKA_ACCIDENTS: AccidentTarget = {
  ...KAFKA_TARGET,
  // a leader keeps a silent replica in sync for 30 to 45 s
  noticeSeconds: 50,
  accidents: {
    ...volumeAccidents('docs/runbooks/kafka.md#kafkavolumefull'),
    'crash': CRASH,
    'cut-off': faultAccident(
      'partition-from-peers',
      'a broker is cut off from its peers',
      /is the only in-sync replica .*#kafkabrokerisolated$/,
    ),
    'held-setting': heldSetting(addUnknownJvmOption),
    'pruned': pruned(CLUSTER),
  },
};
