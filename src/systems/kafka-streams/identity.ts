import { refuse } from '../../core/guarantees/message';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

/*
 * These names must never change. docs/reference/identity.md has a copy of the list.
 *
 * Stored names:
 * - `<app>` is `applicationId`, by default `<id>`. It is the consumer group, and begins the internal topics and
 *   transactional IDs. The user in Kafka is `<id>`.
 * - The stores are in `/var/lib/kafka-streams/stores/<app>`.
 * - The variable `KAFKA_STREAMS_CONFIG` names the settings in `/run/member/files/streams.properties`.
 */

export const SYSTEM = 'kafka-streams';
export const WORKER = 'worker';
export const STATE_VOLUME = 'state';
export const STATE_PATH = '/var/lib/kafka-streams';
/** The variable with the path of the settings, which programs read. */
export const CONFIG_VARIABLE = 'KAFKA_STREAMS_CONFIG';
export const CONFIG_FILE = 'streams.properties';
/** The file with the topics that the program reads and their partitions, which `check` compares. */
export const SOURCES_FILE = 'sources.properties';
/** The file with the version of Kafka Streams, which `check` compares. */
export const VERSION_FILE = 'version';
/** The folder with the settings in `files/`, and with the file `zone`. */
export const RUN_PATH = '/run/member';
export const FILES_PATH = `${RUN_PATH}/files`;

/**
 * The name of a topic has at most 249 characters. The rest is for the name of a store and a suffix such as
 * `-repartition`.
 */
const MAX_ID_LENGTH = 150;

/** Checks an application id. It is the beginning of topic names, and the name of a folder. */
export function checkApplicationId(path: string, id: string): string {
  const isValid = (text: string) => /^[a-zA-Z0-9][a-zA-Z0-9._-]*$/.test(text) && text.length <= MAX_ID_LENGTH;
  if (isValid(id)) return id;
  return refuse({
    path,
    what: 'applicationId',
    got: formatValue(id),
    expected: `at most ${MAX_ID_LENGTH} letters, digits, dots, underscores and hyphens that begin with a letter or digit, because topics are named after it`,
    change: `write applicationId: ${suggestValidSpelling(id, isValid, 'shop.totals')}`,
  });
}
