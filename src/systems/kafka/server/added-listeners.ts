/* The prop `addedListeners`. The limits are those of ListenersValidator.java in Strimzi's cluster operator. */
import {
  CLIENTS_LISTENER,
  EXTERNAL_LISTENER,
  externalEndpoints,
  INTERNAL_LISTENER,
  QUORUM_LISTENER,
  SCRAM_LISTENER,
} from './listeners';
import { Problem, refuse } from '../../../core/guarantees/message';
import { Audience, Credentials, EndpointPlan, EndpointRole, PortPlan, MemberSelection } from '../../../core/plan';
import { formatValue } from '../../../core/props/values';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { BROKER } from '../identity';
import { checkExternalAccess, externalDnsNames, KafkaExternalAccess, requiresPassword } from '../kafka-external-access';
import { KafkaListenerOptions, KafkaOptions } from '../kafka-options';

const OWN_LISTENERS = [CLIENTS_LISTENER, SCRAM_LISTENER, EXTERNAL_LISTENER, INTERNAL_LISTENER, QUORUM_LISTENER];
/** The library's port for metrics, and the names that Strimzi gives its own ports. */
const OTHER_PORT_NAMES = ['metrics', 'ctrlplane', 'kafkaagent', 'prometheus', 'replication'];
const RESERVED_NAMES = [...OWN_LISTENERS.map(({ portName }) => portName), ...OTHER_PORT_NAMES];
const LISTENER_NAME = /^[a-z][a-z0-9]{0,10}$/;

const MIN_PORT = EXTERNAL_LISTENER.portNumber + 1;
const MAX_PORT = 65535;
/** The ports of the exporter and of JMX. */
const RESERVED_PORTS = [9404, 9999];

type Mistake = Pick<Problem, 'problem' | 'change'>;

/** @throws if the operator would refuse a listener, or if two of them would share an external address */
export function checkAddedListeners({ path, operatorName, replicas }: PlanRequest, options: KafkaOptions): void {
  const { externalAccess, plaintext } = options;
  const listeners = options.addedListeners ?? [];
  const reject = (problem: string, change: string) => refuse({ path, what: 'addedListeners', problem, change });
  if (listeners.length === 0) return;
  if (operatorName !== 'strimzi') reject('only Strimzi has further listeners', 'remove addedListeners');
  if (plaintext) reject('with plaintext: true the cluster has no users', 'remove plaintext or addedListeners');

  const takenAddresses = externalAccess ? claimedAddresses(externalAccess, replicas) : [];
  listeners.forEach((listener, index) => {
    const what = `addedListeners[${index}]`;
    const mistake = findNamingMistake(listener, listeners.slice(0, index)) ?? findSecurityMistake(path, listener);
    if (mistake) refuse({ path, what, ...mistake });
    if (!listener.externalAccess) return;
    checkExternalAccess(path, listener.externalAccess, replicas, false);
    const addresses = claimedAddresses(listener.externalAccess, replicas);
    const shared = addresses.find((address) => takenAddresses.includes(address));
    if (shared) refuse({ path, what, problem: `another listener has ${shared}`, change: 'give each listener its own' });
    takenAddresses.push(...addresses);
  });
}

function findNamingMistake({ name, port }: KafkaListenerOptions, earlier: KafkaListenerOptions[]): Mistake | undefined {
  const takenNames = [...RESERVED_NAMES, ...earlier.map((listener) => listener.name)];
  if (!LISTENER_NAME.test(name) || takenNames.includes(name)) {
    return {
      problem: `the name ${formatValue(name)} must have up to 11 lower-case letters and digits, begin with a letter, and differ from ${takenNames.join(', ')}`,
      change: `write name: 'listener${earlier.length + 1}'`,
    };
  }
  const takenPorts = [...RESERVED_PORTS, ...earlier.map((listener) => listener.port)];
  if (Number.isInteger(port) && port >= MIN_PORT && port <= MAX_PORT && !takenPorts.includes(port)) return undefined;
  let freePort = MIN_PORT;
  while (takenPorts.includes(freePort)) freePort++;
  return {
    problem: `the port ${formatValue(port)} must be from ${MIN_PORT} to ${MAX_PORT}, and differ from ${takenPorts.join(', ')}`,
    change: `write port: ${freePort}`,
  };
}

function findSecurityMistake(path: string, listener: KafkaListenerOptions): Mistake | undefined {
  const { anonymous, authentication, externalAccess, tls = true } = listener;
  if (externalAccess && (anonymous || !tls)) {
    return { problem: 'clients from outside need TLS and a login', change: `remove ${tls ? 'anonymous' : 'tls'}` };
  }
  if (authentication === undefined) return undefined;
  const change = 'remove authentication';
  if (externalAccess) return { problem: 'externalAccess has its own option for the authentication', change };
  if (anonymous) return { problem: "anonymous clients don't authenticate", change };
  if (!requiresPassword(path, listener) && !tls) return { problem: 'client certificates need TLS', change };
  return undefined;
}

/** Returns the node ports or the names that can lead to only one listener, in words. */
function claimedAddresses(access: KafkaExternalAccess, replicas: number): string[] {
  const { nodePort } = access._bootstrap;
  if (nodePort === undefined) return externalDnsNames(access, replicas).map((name) => `the name ${name}`);
  return Array.from({ length: replicas + 1 }, (_, offset) => `the node port ${nodePort + offset}`);
}

export function listenerCredentials(listener: KafkaListenerOptions): Credentials {
  const { anonymous, authentication, externalAccess, tls = true } = listener;
  if (anonymous) return Credentials.NONE;
  const takesPasswords = externalAccess?._requiresPassword ?? authentication?.password ?? !tls;
  return takesPasswords ? Credentials.PASSWORD : Credentials.CERTIFICATE;
}

export function listenerPort({ name, port, externalAccess }: KafkaListenerOptions): PortPlan {
  return { name, containerPort: port, audience: externalAccess ? Audience.OUTSIDE : Audience.CLIENTS };
}

export function listenerEndpoints(listener: KafkaListenerOptions): EndpointPlan[] {
  const { name, externalAccess, tls = true } = listener;
  if (externalAccess) return externalEndpoints(name, externalAccess);
  const anyBroker = { component: BROKER, role: EndpointRole.ANY, selectedBy: MemberSelection.ALL };
  return [{ ...anyBroker, name, port: name, encrypted: tls, credentials: listenerCredentials(listener) }];
}
