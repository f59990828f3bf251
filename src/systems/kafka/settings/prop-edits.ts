import { Size } from 'cdk8s';
import { derivedReplication, UNCLEAN_ELECTION_KEY, weakenedSettings } from './replication';
import { PropEdits } from '../../../core/guarantees/declaration';
import { COUNTING_RULES } from '../../../core/guarantees/edits';
import { fix } from '../../../core/guarantees/fix';
import { Rule } from '../../../core/guarantees/rule';
import { optionEdit, removalEdits } from '../../../workloads/cluster/cluster-declaration';
import { DataStorage } from '../../../workloads/cluster/data-storage';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { RequestWithOptions } from '../../../workloads/cluster/library-engine';
import { KafkaOptions } from '../kafka-options';

type KafkaEdits = PropEdits<RequestWithOptions<KafkaOptions>>;

/** Returns the edits of Kafka's options that the errors of rules try. */
export function kafkaPropEdits({ replicas }: PlanRequest, options: KafkaOptions): KafkaEdits[] {
  const weakened = weakenedSettings(derivedReplication(Math.max(3, replicas)), options.config ?? {});
  return [
    ...weakened.map((key) => settingRemoval(key, COUNTING_RULES)),
    settingRemoval(UNCLEAN_ELECTION_KEY, [Rule.ELECTION_CLEAN]),
    controllersEdits(options),
    controllerStorageEdits(options),
    removalEdits(options, 'combined', [Rule.QUORUM_DEDICATED]),
    removalEdits(options, 'plaintext', [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED]),
    listenerOptionRemoval(options, 'tls', Rule.SECURITY_ENCRYPTED),
    listenerOptionRemoval(options, 'anonymous', Rule.SECURITY_AUTHENTICATED),
  ];
}

function listenerOptionRemoval({ addedListeners }: KafkaOptions, option: 'anonymous' | 'tls', rule: Rule): KafkaEdits {
  if (addedListeners === undefined) return { rules: [], edits: [] };
  const removal = optionEdit<KafkaOptions>(fix`remove ${option} from addedListeners`, () => ({
    addedListeners: addedListeners.map((listener) => ({ ...listener, [option]: undefined })),
  }));
  return { rules: [rule], edits: [removal] };
}

function settingRemoval(key: string, rules: Rule[]): KafkaEdits {
  const removal = optionEdit<KafkaOptions>(fix`remove config['${key}']`, ({ config = {} }) => ({
    config: Object.fromEntries(Object.entries(config).filter(([name]) => name !== key)),
  }));
  return { rules, edits: [removal] };
}

/** Returns the edit to the next odd number of controllers. */
function controllersEdits({ controllers }: KafkaOptions): KafkaEdits {
  if (controllers === undefined) return { rules: [], edits: [] };
  const more = controllers + 1 + (controllers % 2);
  return {
    rules: COUNTING_RULES,
    edits: [optionEdit<KafkaOptions>(fix`write controllers: ${more}`, () => ({ controllers: more }))],
  };
}

function controllerStorageEdits({ controllerStorage }: KafkaOptions): KafkaEdits {
  if (controllerStorage === undefined) return { rules: [], edits: [] };
  const { bytes, storageClass } = controllerStorage._toRequest();
  const retained = optionEdit<KafkaOptions>(fix`remove retain: false from controllerStorage`, () => ({
    controllerStorage: DataStorage.persistent(Size.kibibytes(bytes / 1024), { storageClass }),
  }));
  return { rules: [Rule.STORAGE_DURABLE], edits: [retained] };
}
