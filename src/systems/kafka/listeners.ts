import { BROKER, CONTROLLER } from './identity';
import { KafkaExternalAccess } from './kafka-external-access';
import { Audience, Credentials, EndpointPlan, EndpointRole, PortPlan, RoleTold } from '../../core/plan';

/**
 * The listeners of a Kafka cluster, with their ports and protocols.
 */
export interface Listener {
  /** Kafka's name of the listener. */
  readonly name: string;
  /** The port's name. */
  readonly port: string;
  readonly number: number;
  /** The security protocol. */
  readonly protocol: 'SSL' | 'SASL_SSL' | 'PLAINTEXT';
}

/** For clients with a certificate, or for all clients of a plaintext cluster. */
export const CLIENTS: Listener = { name: 'CLIENTS', port: 'clients', number: 9092, protocol: 'SSL' };
/** For clients with a password. */
export const SCRAM: Listener = { name: 'SCRAM', port: 'scram', number: 9094, protocol: 'SASL_SSL' };
/** For connections between brokers, and for the cluster's own probes and Jobs. */
export const INTERNAL: Listener = { name: 'INTERNAL', port: 'internal', number: 9091, protocol: 'SSL' };
/** For the metadata quorum. */
export const QUORUM: Listener = { name: 'CONTROLLER', port: 'controller', number: 9093, protocol: 'SSL' };

/** For clients outside of the Kubernetes cluster. They use certificates, or passwords if that is declared. */
export const EXTERNAL: Listener = { name: 'EXTERNAL', port: 'external', number: 9095, protocol: 'SSL' };

/** Returns the listeners of brokers. */
export function brokerListeners(plaintext: boolean, external?: KafkaExternalAccess): Listener[] {
  if (plaintext) return [CLIENTS, INTERNAL].map(unencrypted);
  return [CLIENTS, SCRAM, INTERNAL, ...(external ? [externalListener(external)] : [])];
}

function externalListener(access: KafkaExternalAccess): Listener {
  return access._password ? { ...EXTERNAL, protocol: 'SASL_SSL' } : EXTERNAL;
}

/** Returns the listener of controllers. */
export function quorumListener(plaintext: boolean): Listener {
  return plaintext ? unencrypted(QUORUM) : QUORUM;
}

function unencrypted(listener: Listener): Listener {
  return { ...listener, protocol: 'PLAINTEXT' };
}

/** Returns the ports of a broker. */
export function brokerPorts(plaintext: boolean, external?: KafkaExternalAccess): PortPlan[] {
  return brokerListeners(plaintext, external).map((l) => ({
    name: l.port,
    number: l.number,
    audience: AUDIENCES[l.port] ?? Audience.CLIENTS,
    ...(l.port === INTERNAL.port && { peers: [BROKER] }),
  }));
}

const AUDIENCES: Record<string, Audience> = { [INTERNAL.port]: Audience.PEERS, [EXTERNAL.port]: Audience.OUTSIDE };

/** The port of a controller. Brokers and other controllers fetch the metadata from it. */
export function quorumPort(combined: boolean): PortPlan {
  return {
    name: QUORUM.port,
    number: QUORUM.number,
    audience: Audience.PEERS,
    peers: combined ? [BROKER] : [BROKER, CONTROLLER],
  };
}

/** Returns the endpoints for clients. */
export function endpoints(plaintext: boolean, external?: KafkaExternalAccess): EndpointPlan[] {
  const any = { component: BROKER, role: EndpointRole.ANY, told: RoleTold.ALL };
  if (plaintext) {
    return [{ ...any, name: 'clients', port: CLIENTS.port, encrypted: false, credentials: Credentials.NONE }];
  }
  return [
    { ...any, name: 'clients', port: CLIENTS.port, encrypted: true, credentials: Credentials.CERTIFICATE },
    { ...any, name: 'scram', port: SCRAM.port, encrypted: true, credentials: Credentials.PASSWORD },
    ...(external ? externalEndpoints(external) : []),
  ];
}

/** Returns the external endpoints: the bootstrap address of all brokers, and the address of each broker. */
function externalEndpoints(access: KafkaExternalAccess): EndpointPlan[] {
  const both = {
    component: BROKER,
    port: EXTERNAL.port,
    suffix: 'external',
    encrypted: true,
    credentials: access._password ? Credentials.PASSWORD : Credentials.CERTIFICATE,
  };
  return [
    { ...both, name: 'external', role: EndpointRole.ANY, told: RoleTold.ALL, exposure: access._bootstrap },
    { ...both, name: 'external-brokers', role: EndpointRole.EACH, told: RoleTold.ORDINAL, exposure: access._brokers },
  ];
}
