import { DeclaredSystem } from '../../../../core/changes/system-change';
import { KafkaSource } from '../../../../workloads/stream/changes/stream-state';
import { CONFIG_FILE, SOURCES_FILE, STATE_PATH, WORKER } from '../../identity';

/** Returns the properties in a file of the processor. */
function readProcessorProperties({ name, files }: DeclaredSystem, file: string): Map<string, string> {
  const lines = (files[`${name}-${WORKER}`]?.[file] ?? '').matchAll(/^([^=\n]+)=(.*)$/gm);
  return new Map([...lines].map(([, key, value]) => [key, value]));
}

export function readStreamsSetting(system: DeclaredSystem, key: string): string | undefined {
  return readProcessorProperties(system, CONFIG_FILE).get(key);
}

export function hasStateStores(system: DeclaredSystem): boolean {
  return readStreamsSetting(system, 'state.dir')?.startsWith(STATE_PATH) ?? false;
}

/** Returns the declared source topics. `name`: `<cluster>/<topic>`. */
export function readSourceTopics(system: DeclaredSystem): { name: string; topic: string; partitions: number }[] {
  const sources = [...readProcessorProperties(system, SOURCES_FILE)];
  return sources.map(([name, partitions]) => ({ name, topic: name.split('/')[1], partitions: Number(partitions) }));
}

/** Returns the only cluster that the program reads. The topics of an external one are unknown. */
export function readStreamsSources(system: DeclaredSystem): KafkaSource[] {
  const address = readStreamsSetting(system, 'bootstrap.servers');
  if (address === undefined) return [];
  const topics = readSourceTopics(system).map(({ topic }) => topic);
  return [
    { address, topics: topics.length > 0 ? topics : undefined, group: readStreamsSetting(system, 'application.id') },
  ];
}
