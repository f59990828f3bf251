import { Audience, Credentials, EndpointPlan, EndpointRole, PortPlan, MemberSelection } from '../../../core/plan';
import { BROKER, CONTROLLER } from '../identity';
import { KafkaExternalAccess } from '../kafka-external-access';

/** A listener of a Kafka cluster, with its port and protocol. */
export interface Listener {
  /** Kafka's name of the listener. */
  readonly name: string;
  /** The port's name. */
  readonly portName: string;
  readonly portNumber: number;
  /** The security protocol. */
  readonly protocol: 'SSL' | 'SASL_SSL' | 'PLAINTEXT';
}

/** For clients with a certificate, or for all clients of a plaintext cluster. */
export const CLIENTS_LISTENER: Listener = { name: 'CLIENTS', portName: 'clients', portNumber: 9092, protocol: 'SSL' };
/** For clients with a password. */
export const SCRAM_LISTENER: Listener = { name: 'SCRAM', portName: 'scram', portNumber: 9094, protocol: 'SASL_SSL' };
/** For connections between brokers, and for the cluster's own probes and Jobs. */
export const INTERNAL_LISTENER: Listener = {
  name: 'INTERNAL',
  portName: 'internal',
  portNumber: 9091,
  protocol: 'SSL',
};
/** For the metadata quorum. */
export const QUORUM_LISTENER: Listener = {
  name: 'CONTROLLER',
  portName: 'controller',
  portNumber: 9093,
  protocol: 'SSL',
};

/** For clients outside of the Kubernetes cluster. They use certificates, or passwords if that is declared. */
export const EXTERNAL_LISTENER: Listener = {
  name: 'EXTERNAL',
  portName: 'external',
  portNumber: 9095,
  protocol: 'SSL',
};

/** Returns the listeners of brokers. */
export function brokerListeners(plaintext: boolean, external?: KafkaExternalAccess): Listener[] {
  if (plaintext) return [CLIENTS_LISTENER, INTERNAL_LISTENER].map(withoutTls);
  return [CLIENTS_LISTENER, SCRAM_LISTENER, INTERNAL_LISTENER, ...(external ? [externalListener(external)] : [])];
}

function externalListener(access: KafkaExternalAccess): Listener {
  return access._requiresPassword ? { ...EXTERNAL_LISTENER, protocol: 'SASL_SSL' } : EXTERNAL_LISTENER;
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
    name: listener.portName,
    containerPort: listener.portNumber,
    audience: AUDIENCES[listener.portName] ?? Audience.CLIENTS,
    ...(listener.portName === INTERNAL_LISTENER.portName && { peers: [BROKER] }),
  }));
}

const AUDIENCES: Record<string, Audience> = {
  [INTERNAL_LISTENER.portName]: Audience.PEERS,
  [EXTERNAL_LISTENER.portName]: Audience.OUTSIDE,
};

/** The port of a controller. Brokers and other controllers fetch the metadata from it. */
export function quorumPort(combined: boolean): PortPlan {
  return {
    name: QUORUM_LISTENER.portName,
    containerPort: QUORUM_LISTENER.portNumber,
    audience: Audience.PEERS,
    peers: combined ? [BROKER] : [BROKER, CONTROLLER],
  };
}

/** Returns the endpoints for clients. */
export function clientEndpoints(plaintext: boolean, external?: KafkaExternalAccess): EndpointPlan[] {
  const anyBroker = { component: BROKER, role: EndpointRole.ANY, selectedBy: MemberSelection.ALL };
  if (plaintext) {
    return [
      {
        ...anyBroker,
        name: 'clients',
        port: CLIENTS_LISTENER.portName,
        encrypted: false,
        credentials: Credentials.NONE,
      },
    ];
  }
  return [
    {
      ...anyBroker,
      name: 'clients',
      port: CLIENTS_LISTENER.portName,
      encrypted: true,
      credentials: Credentials.CERTIFICATE,
    },
    { ...anyBroker, name: 'scram', port: SCRAM_LISTENER.portName, encrypted: true, credentials: Credentials.PASSWORD },
    ...(external ? externalEndpoints(EXTERNAL_LISTENER.portName, external) : []),
  ];
}

/** Returns the external endpoints: the bootstrap address of all brokers, and the address of each broker. */
export function externalEndpoints(name: string, access: KafkaExternalAccess): EndpointPlan[] {
  const common = {
    component: BROKER,
    port: name,
    suffix: name,
    encrypted: true,
    credentials: access._requiresPassword ? Credentials.PASSWORD : Credentials.CERTIFICATE,
  };
  return [
    { ...common, name, role: EndpointRole.ANY, selectedBy: MemberSelection.ALL, exposure: access._bootstrap },
    {
      ...common,
      name: `${name}-brokers`,
      role: EndpointRole.EACH,
      selectedBy: MemberSelection.ORDINAL,
      exposure: access._brokerExposure,
    },
  ];
}
