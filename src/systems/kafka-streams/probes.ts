import { WORKER } from './identity';
import { KafkaStreamsHttpOptions } from './kafka-streams-options';
import { refuse } from '../../core/guarantees/message';
import { Audience, CheckPlan, ComponentPlan, UpdateOrder } from '../../core/plan';
import { nearestWhole, respelled } from '../../core/props/typed-values';
import { shown } from '../../core/props/values';

const URL_PATH = /^\/\S*$/;

const PORT = 'http';
/** Without a readiness probe, a rolling update waits this long, so that it stops at a program that exits soon after its start. */
const SETTLE_SECONDS = 30;

/** Returns the port of the program's HTTP server, the probes, and how a rolling update waits for a pod. */
export function probesOf(
  path: string,
  http?: KafkaStreamsHttpOptions,
): Pick<ComponentPlan, 'ports' | 'gate' | 'alive' | 'update'> {
  const unwatched = { order: UpdateOrder.SERIAL, settleSeconds: SETTLE_SECONDS };
  if (http === undefined) return { ports: [], update: unwatched };
  if (!Number.isInteger(http?.port) || http.port < 1 || http.port > 65535) {
    refuse({
      path,
      what: 'http.port',
      got: shown(http?.port),
      expected: 'a whole number from 1 to 65535',
      change: `write http: { port: ${nearestWhole(http?.port ?? http, 8080, 1, 65535)} }`,
    });
  }
  const gate = probe(path, http, 'readinessPath', 2, 3);
  const alive = probe(path, http, 'livenessPath', 10, 12);
  return {
    ports: [{ name: PORT, number: http.port, audience: Audience.PEERS, peers: [WORKER] }],
    gate,
    alive,
    update: gate ? { order: UpdateOrder.SERIAL } : unwatched,
  };
}

function probe(
  path: string,
  http: KafkaStreamsHttpOptions,
  what: 'readinessPath' | 'livenessPath',
  everySeconds: number,
  failures: number,
): CheckPlan | undefined {
  const given = http[what];
  if (given === undefined) return undefined;
  if (typeof given !== 'string' || !URL_PATH.test(given)) {
    refuse({
      path,
      what: `http.${what}`,
      got: shown(given),
      expected: 'a path that begins with a slash',
      change: `write ${what}: ${respelled(given, URL_PATH, '/health')}`,
    });
  }
  if (what === 'livenessPath' && given === http.readinessPath) {
    refuse({
      path,
      what: 'http.livenessPath',
      problem: 'it is the readiness path, so a pod would be restarted while it restores its state',
      change: 'remove livenessPath',
    });
  }
  return { command: [], http: { port: PORT, path: given }, everySeconds, timeoutSeconds: 5, failures };
}
