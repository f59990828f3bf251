import { ACCEPT, BROKER_KEYS, lossesOf, ownsChange, Settings } from './kept-records';
import { count } from '../../../core/guarantees/words';

/** The settings of a cluster that define how long records are kept. */
export interface ClusterSettings {
  readonly brokers: Settings;
  /** The settings of each topic, by its name. */
  readonly topics: ReadonlyMap<string, Settings>;
}

/** A changed broker setting that deletes records of topics without their own setting. */
interface BrokerLoss {
  readonly key: string;
  readonly todo: string;
}

export function brokerLosses(was: ClusterSettings, is: ClusterSettings): BrokerLoss[] {
  const changed = BROKER_KEYS.filter((key) => was.brokers[key] !== is.brokers[key]);
  if (changed.length === 0) return [];
  const affected = new Map<string, string[]>();
  for (const [name, topic] of is.topics) {
    const former = was.topics.get(name);
    if (!former || ownsChange(former, topic)) continue;
    for (const { what } of lossesOf({ topic: former, brokers: was.brokers }, { topic, brokers: is.brokers })) {
      affected.set(what, [...(affected.get(what) ?? []), name]);
    }
  }
  if (affected.size === 0) return [];
  const lost = [...affected].map(
    ([what, topics]) => `${what} in ${count(topics.length, 'topic')} without a setting for it: ${shown(topics)}`,
  );
  const todo = `${lost.join('. ')}. Write the former value, or set it for these topics. ${ACCEPT}`;
  return changed.map((key) => ({ key, todo }));
}

const MOST_NAMES = 5;

function shown(names: string[]): string {
  return [...names.slice(0, MOST_NAMES), ...(names.length > MOST_NAMES ? ['...'] : [])].join(', ');
}
