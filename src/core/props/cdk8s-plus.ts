import { AbstractPod, Container, INetworkPolicyPeer } from 'cdk8s-plus-27';
import { IConstruct } from 'constructs';
import { shown } from './values';
import { refuse } from '../guarantees/message';

/** The members of a cdk8s-plus workload that this library uses. */
const WORKLOAD = ['containers', 'metadata', 'toNetworkPolicyPeerConfig'] as const;
const PEER = ['toNetworkPolicyPeerConfig'] as const;
const CONNECT_A_JOB = 'list Kafka topics in its reads or writes; otherwise call addUser() and admit(job), and pass it the Secret of the user';

/**
 * Checks that a construct is a cdk8s-plus workload of any version. Each version is a separate package with its own classes, so the function
 * checks the members and not the type. The members that this library uses are the same in all versions.
 * @param instead how to connect a job or processor of this library, which has no such members
 * @throws if a member is missing
 */
export function workloadOf(path: string, what: string, value: IConstruct, instead = CONNECT_A_JOB): AbstractPod {
  if ('mechanism' in Object(value)) {
    const problem = 'only workloads of cdk8s-plus can get the variables and files of a grant';
    refuse({ path, what: what.replace('(workload)', () => `(${value.node.path})`), problem, change: instead });
  }
  return having<AbstractPod>(path, what, value, WORKLOAD, 'a workload of cdk8s-plus', "new Deployment(chart, 'shop', { containers: [...] })");
}

/**
 * Checks that a construct is a cdk8s-plus network policy peer of any version.
 * @throws if a member is missing
 */
export function peerOf(path: string, what: string, value: IConstruct): INetworkPolicyPeer {
  return having<INetworkPolicyPeer>(path, what, value, PEER, 'a network policy peer of cdk8s-plus', "Namespaces.select(chart, 'finance', { names: ['finance'] })");
}

/**
 * Returns the containers that run as long as the pod: the main containers, and init containers that are sidecars (`restartPolicy: Always`), which
 * cdk8s-plus-28 and later support.
 */
export function runningContainers(workload: AbstractPod): Container[] {
  const sidecars = (workload.initContainers ?? []).filter((container: Container & { restartPolicy?: string }) => container.restartPolicy === 'Always');
  return [...workload.containers, ...sidecars];
}

/**
 * Makes a StatefulSet keep the volumes that its containers mount. Since cdk8s-plus-31 they are omitted unless the list of claim templates
 * is set. An empty list is enough.
 * @see https://github.com/cdk8s-team/cdk8s-plus/issues/6735
 */
export function keepVolumes(workload: AbstractPod & { addVolumeClaimTemplate?: unknown; volumeClaimTemplates?: unknown[] }): void {
  if (workload.addVolumeClaimTemplate) workload.volumeClaimTemplates ??= [];
}

function having<T extends IConstruct>(
  path: string, what: string, value: IConstruct, members: readonly (keyof T & string)[], expected: string, example: string,
): T {
  const isObject = typeof value === 'object' && value !== null;
  if (!isObject || members.some((member) => !(member in value))) {
    const got = isObject && value.node ? `the ${value.constructor.name} ${value.node.path}` : shown(value);
    refuse({ path, what, got, expected, change: `write ${example}` });
  }
  return value as T;
}
