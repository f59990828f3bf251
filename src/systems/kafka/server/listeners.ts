import { Audience, Credentials, EndpointPlan, EndpointRole, PortPlan, RoleTold } from '../../../core/plan';
import { BROKER, CONTROLLER } from '../identity';
import { KafkaExternalAccess } from '../kafka-external-access';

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
export const CLIENTS_LISTENER: Listener = { name: 'CLIENTS', port: 'clients', number: 9092, protocol: 'SSL' };
/** For clients with a password. */
export const SCRAM_LISTENER: Listener = { name: 'SCRAM', port: 'scram', number: 9094, protocol: 'SASL_SSL' };
/** For connections between brokers, and for the cluster's own probes and Jobs. */
export const INTERNAL_LISTENER: Listener = { name: 'INTERNAL', port: 'internal', number: 9091, protocol: 'SSL' };
/** For the metadata quorum. */
export const QUORUM_LISTENER: Listener = { name: 'CONTROLLER', port: 'controller', number: 9093, protocol: 'SSL' };

/** For clients outside of the Kubernetes cluster. They use certificates, or passwords if that is declared. */
export const EXTERNAL_LISTENER: Listener = { name: 'EXTERNAL', port: 'external', number: 9095, protocol: 'SSL' };

/** Returns the listeners of brokers. */
export function brokerListeners(plaintext: boolean, external?: KafkaExternalAccess): Listener[] {
  if (plaintext) return [CLIENTS_LISTENER, INTERNAL_LISTENER].map(withoutTls);
  return [CLIENTS_LISTENER, SCRAM_LISTENER, INTERNAL_LISTENER, ...(external ? [externalListener(external)] : [])];
}

function externalListener(access: KafkaExternalAccess): Listener {
  return access._password ? { ...EXTERNAL_LISTENER, protocol: 'SASL_SSL' } : EXTERNAL_LISTENER;
}

/** Returns the listener of controllers. */
export function quorumListener(plaintext: boolean): Listener {
  return plaintext ? withoutTls(QUORUM_LISTENER) : QUORUM_LISTENER;
}

function withoutTls(listener: Listener): Listener {
  return { ...listener, protocol: 'PLAINTEXT' };
}

/** Returns the ports of a broker. */
export function brokerPorts(plaintext: boolean, external?: KafkaExternalAccess): PortPlan[] {
  return brokerListeners(plaintext, external).map((listener) => ({
    name: listener.port,
    number: listener.number,
    audience: AUDIENCES[listener.port] ?? Audience.CLIENTS,
    ...(listener.port === INTERNAL_LISTENER.port && { peers: [BROKER] }),
  }));
}

const AUDIENCES: Record<string, Audience> = {
  [INTERNAL_LISTENER.port]: Audience.PEERS,
  [EXTERNAL_LISTENER.port]: Audience.OUTSIDE,
};

/** The port of a controller. Brokers and other controllers fetch the metadata from it. */
export function quorumPort(combined: boolean): PortPlan {
  return {
    name: QUORUM_LISTENER.port,
    number: QUORUM_LISTENER.number,
    audience: Audience.PEERS,
    peers: combined ? [BROKER] : [BROKER, CONTROLLER],
  };
}

/** Returns the endpoints for clients. */
export function clientEndpoints(plaintext: boolean, external?: KafkaExternalAccess): EndpointPlan[] {
  const anyBroker = { component: BROKER, role: EndpointRole.ANY, told: RoleTold.ALL };
  if (plaintext) {
    return [
      { ...anyBroker, name: 'clients', port: CLIENTS_LISTENER.port, encrypted: false, credentials: Credentials.NONE },
    ];
  }
  return [
    {
      ...anyBroker,
      name: 'clients',
      port: CLIENTS_LISTENER.port,
      encrypted: true,
      credentials: Credentials.CERTIFICATE,
    },
    { ...anyBroker, name: 'scram', port: SCRAM_LISTENER.port, encrypted: true, credentials: Credentials.PASSWORD },
    ...(external ? externalEndpoints(external) : []),
  ];
}

/** Returns the external endpoints: the bootstrap address of all brokers, and the address of each broker. */
function externalEndpoints(access: KafkaExternalAccess): EndpointPlan[] {
  const common = {
    component: BROKER,
    port: EXTERNAL_LISTENER.port,
    suffix: 'external',
    encrypted: true,
    credentials: access._password ? Credentials.PASSWORD : Credentials.CERTIFICATE,
  };
  return [
    { ...common, name: 'external', role: EndpointRole.ANY, told: RoleTold.ALL, exposure: access._bootstrap },
    { ...common, name: 'external-brokers', role: EndpointRole.EACH, told: RoleTold.ORDINAL, exposure: access._brokers },
  ];
}
