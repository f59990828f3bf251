import { LEADER, WORKER } from './identity';
import { Audience, PortPlan } from '../../core/plan';

/*
 * The ports are fixed, because NetworkPolicies can't name those that Flink would choose at random. Their traffic is
 * plaintext, because Flink's encryption needs passwords in the configuration.
 */

export const LEADER_RPC_PORT = 6123;
export const BLOB_PORT = 6124;
export const REST_API_PORT = 8081;
export const DATA_PORT = 6121;
export const WORKER_RPC_PORT = 6122;
/** The port from which a leader reads the metrics that its web UI shows. */
export const METRICS_QUERY_PORT = 6125;
/** The first port of the default range of Flink's Prometheus reporter. */
export const PROMETHEUS_PORT = 9249;

export const REST_PORT_NAME = 'rest';
export const METRICS_PORT_NAME = 'metrics';

const PEERS = Audience.PEERS;
const ALL_COMPONENTS = [LEADER, WORKER];

export function leaderPorts(): PortPlan[] {
  return [
    { name: 'rpc', containerPort: LEADER_RPC_PORT, audience: PEERS, peers: ALL_COMPONENTS },
    { name: 'blob', containerPort: BLOB_PORT, audience: PEERS, peers: ALL_COMPONENTS },
    { name: REST_PORT_NAME, containerPort: REST_API_PORT, audience: PEERS, peers: [LEADER], appProtocol: 'http' },
    { name: 'query', containerPort: METRICS_QUERY_PORT, audience: PEERS, peers: [LEADER] },
  ];
}

export function workerPorts(): PortPlan[] {
  return [
    { name: 'data', containerPort: DATA_PORT, audience: PEERS, peers: [WORKER] },
    { name: 'rpc', containerPort: WORKER_RPC_PORT, audience: PEERS, peers: ALL_COMPONENTS },
    { name: 'query', containerPort: METRICS_QUERY_PORT, audience: PEERS, peers: [LEADER] },
  ];
}

/** The port of Flink's Prometheus reporter. */
export const METRICS_PORT_PLAN: PortPlan = {
  name: METRICS_PORT_NAME,
  containerPort: PROMETHEUS_PORT,
  audience: Audience.MONITORING,
};
