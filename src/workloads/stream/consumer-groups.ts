import { IConstruct } from 'constructs';
import { isSameKafkaAddress } from './kafka-address';
import { StreamRequest } from './stream-request';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';

type GroupUse = Pick<FlowOptions, 'createsInternalTopics'>;

/** A processor as a member of a consumer group. */
interface GroupMember extends GroupUse {
  readonly path: string;
  readonly group: string;
  readonly address: string;
}

const membersByApp = new WeakMap<IConstruct, GroupMember[]>();

/** Returns the consumer groups of the processors in a construct's app. */
export function processorGroups(scope: IConstruct): readonly GroupMember[] {
  return membersByApp.get(scope.node.root) ?? [];
}

/**
 * Refuses a processor whose consumer group another one of the app has in a Kafka cluster with the same address. A group
 * is named after its processor, without the namespace, so two environments with one existing cluster would share it.
 */
export function checkGroupIsNotShared(scope: IConstruct, request: StreamRequest, options: FlowOptions): void {
  const { path, name, servers = [] } = request;
  const { consumerGroup: group = name, createsInternalTopics, externalServers } = options;
  const addresses = servers
    .filter(({ partitions }) => Object.keys(partitions).length > 0)
    .map(({ clientSettings }) => clientSettings['bootstrap.servers']);
  const members = [...addresses, externalServers]
    .filter((address) => typeof address === 'string')
    .map((address) => ({ path, group, address, createsInternalTopics }));
  const others = processorGroups(scope);
  for (const member of members) {
    const other = others.find((each) => each.group === group && isSameKafkaAddress(each.address, member.address));
    if (!other) continue;
    const { problem, prop } = describeSharedGroup(group, member.address, member, other);
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `group ${group}`, {
      path,
      what: 'reads',
      problem: `${other.path} ${problem}`,
      change: `give the one that has not run yet another ${prop}, because it then starts without state`,
    });
  }
  membersByApp.set(scope.node.root, [...others, ...members]);
}

/** Returns the effect of a shared group, as a sentence without its subject `other`, and the prop of the group. */
export function describeSharedGroup(
  group: string,
  address: string,
  member: GroupUse,
  other: GroupUse,
): { problem: string; prop: string } {
  const problem =
    member.createsInternalTopics && other.createsInternalTopics
      ? `has the application.id '${group}' at ${address} too, so both run as one program, with the same offsets and changelog topics`
      : `uses the consumer group '${group}' at ${address} too, so they can overwrite each other's committed offsets`;
  return { problem, prop: member.createsInternalTopics ? 'applicationId' : 'processorName' };
}
