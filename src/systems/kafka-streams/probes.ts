import { WORKER } from './identity';
import { KafkaStreamsHttpOptions } from './kafka-streams-options';
import { refuse } from '../../core/guarantees/message';
import { Audience, ProbePlan, ComponentPlan, UpdateStrategy } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { checkInRange, formatValue } from '../../core/props/values';

const URL_PATH = /^\/\S*$/;

const PORT_NAME = 'http';
/**
 * Without a readiness probe, a rolling update waits this long, so that it stops at a program that exits soon after its
 * start.
 */
const MIN_READY_SECONDS = 30;

/** Returns the port of the program's HTTP server, the probes, and how a rolling update waits for a pod. */
export function resolveProbes(
  path: string,
  http?: KafkaStreamsHttpOptions,
): Pick<ComponentPlan, 'ports' | 'readinessProbe' | 'livenessProbe' | 'update'> {
  const updateWithoutProbe = { strategy: UpdateStrategy.ROLLING_UPDATE, minReadySeconds: MIN_READY_SECONDS };
  if (http === undefined) return { ports: [], update: updateWithoutProbe };
  checkInRange(path, 'http.port', http.port, 1, 65535, 8080);
  const readiness = resolveHttpProbe(path, http, 'readinessPath', 2, 3);
  const liveness = resolveHttpProbe(path, http, 'livenessPath', 10, 12);
  return {
    ports: [{ name: PORT_NAME, containerPort: http.port, audience: Audience.PEERS, peers: [WORKER] }],
    readinessProbe: readiness,
    livenessProbe: liveness,
    update: readiness ? { strategy: UpdateStrategy.ROLLING_UPDATE } : updateWithoutProbe,
  };
}

function resolveHttpProbe(
  path: string,
  http: KafkaStreamsHttpOptions,
  what: 'readinessPath' | 'livenessPath',
  periodSeconds: number,
  failureThreshold: number,
): ProbePlan | undefined {
  const urlPath = http[what];
  if (urlPath === undefined) return undefined;
  if (!URL_PATH.test(urlPath)) {
    refuse({
      path,
      what: `http.${what}`,
      got: formatValue(urlPath),
      expected: 'a path that begins with a slash',
      change: `write ${what}: ${suggestValidSpelling(urlPath, URL_PATH, '/health')}`,
    });
  }
  if (what === 'livenessPath' && urlPath === http.readinessPath) {
    refuse({
      path,
      what: 'http.livenessPath',
      problem: 'it is the readiness path, so a pod would be restarted while it restores its state',
      change: 'remove livenessPath',
    });
  }
  return {
    command: [],
    httpGet: { port: PORT_NAME, path: urlPath },
    periodSeconds,
    timeoutSeconds: 5,
    failureThreshold,
  };
}
