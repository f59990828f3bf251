import { CONNECTION_BYTES, maxReservedBytes } from './memory';
import { ValkeyOptions } from './valkey-options';
import { refuse } from '../../core/guarantees/message';
import { MIB } from '../../core/props/bytes';
import { nearestWholeNumber } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

/** Valkey's default of `maxclients`. */
export const DEFAULT_MAX_CLIENTS = 10_000;
/** The connections that the proxies leave to probes, replicas and Sentinels (scripts/proxy.sh). */
const OWN_CONNECTIONS = 100;
const MIN_CONNECTIONS = 100;
/** An idle connection takes about 19 KiB of the 128 MiB of a proxy, and one with unsent data 32 KiB more. */
const MAX_CONNECTIONS_PER_PROXY = 3300;

/** Returns the largest valid value of `maxConnections`. */
function mostConnections(limitBytes: number, replicas: number): number {
  const fitting = Math.floor(maxReservedBytes(limitBytes) / CONNECTION_BYTES) - OWN_CONNECTIONS;
  return replicas === 1 ? fitting : Math.min(fitting, replicas * MAX_CONNECTIONS_PER_PROXY);
}

/** Returns the connections that fit into a tenth of the memory, in hundreds, and at most Valkey's default. */
function defaultConnections(limitBytes: number): number {
  const fitting = 100 * Math.floor(limitBytes / 10 / CONNECTION_BYTES / 100);
  return Math.max(MIN_CONNECTIONS, Math.min(fitting, DEFAULT_MAX_CLIENTS) - OWN_CONNECTIONS);
}

/** Returns the setting `maxclients`. */
export function resolveMaxClients(path: string, options: ValkeyOptions, limitBytes: number, replicas: number): number {
  const { maxConnections = defaultConnections(limitBytes), config } = options;
  const most = mostConnections(limitBytes, replicas);
  const writeNearest = (count: number) =>
    `write maxConnections: ${nearestWholeNumber(count, MIN_CONNECTIONS, MIN_CONNECTIONS, most)}`;
  if (config?.maxclients !== undefined) {
    const replacement = writeNearest(options.maxConnections ?? Number(config.maxclients) - OWN_CONNECTIONS);
    refuse({
      path,
      what: "config['maxclients']",
      problem: 'maxConnections sets it, and reserves the memory of the connections',
      change: `remove it, and ${replacement}`,
    });
  }
  if (!Number.isInteger(maxConnections) || maxConnections < MIN_CONNECTIONS || maxConnections > most) {
    refuse({
      path,
      what: 'maxConnections',
      got: formatValue(maxConnections),
      expected:
        `a whole number from ${MIN_CONNECTIONS} to ${most}, because connections may take half of the ${Math.floor(limitBytes / MIB)} MiB of a server` +
        (replicas > 1 ? `, and each proxy holds ${MAX_CONNECTIONS_PER_PROXY}` : ''),
      change: writeNearest(maxConnections),
    });
  }
  return maxConnections + OWN_CONNECTIONS;
}
