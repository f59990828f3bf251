// Kafka in the suite `status-accidents-kafka`.
import { CLUSTER, TOPIC } from './declaration';
import { KAFKA_TARGET } from './gray-failures';
import { runRunbookCommand } from './runbook';
import { runCommands } from '../../harness/documented';
import {
  Accident,
  AccidentTarget,
  addUnknownJvmOption,
  CRASH,
  faultAccident,
  heldSetting,
  pruned,
  volumeAccidents,
} from '../../status/accidents/accidents';

/** The repair is that of the manual: the Job runs again. */
const REMOVED_ACLS: Accident = {
  event: "a person removes the ACLs of a client's topic",
  async begin({ cluster, namespace, member, objects }) {
    const broker = (await cluster.api.get('v1', 'Pod', member.pod, namespace))!;
    await runRunbookCommand(cluster, broker, `kafka kafka-acls.sh --remove --force --topic ${TOPIC}`);
    return async () => {
      await runCommands(cluster, `kubectl delete jobs -n ${namespace} -l app.kubernetes.io/instance=${CLUSTER}`);
      await cluster.api.applyAll(objects);
    };
  },
  cause: /^the user witness has been denied access .*#authentication-failed-or-permission-denied$/,
  logged: /has been denied access/,
};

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
    'removed-acls': REMOVED_ACLS,
    'held-setting': heldSetting(addUnknownJvmOption),
    'pruned': pruned(CLUSTER),
  },
};
