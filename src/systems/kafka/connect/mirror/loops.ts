import { IConstruct } from 'constructs';
import { KafkaMirrorSource } from './mirror-source';
import { refuse } from '../../../../core/guarantees/message';
import { memoize } from '../../../../core/manifests/lookups';
import { IKafkaCluster } from '../../kafka-interface';

/** One topic that a mirror copies. */
interface MirroredTopic {
  readonly topic: string;
  readonly from: KafkaMirrorSource;
  readonly to: IKafkaCluster;
}

/** The copies from and to the clusters of each app. A program may have an app for each site. */
const mirroredTopicsOfApp = memoize<Set<MirroredTopic>, IConstruct>(() => new Set());

/** Whether a mirror's source is this cluster. An existing or external source is also recognized by its address. */
function isSource({ _cluster, _servers }: KafkaMirrorSource, cluster: IKafkaCluster): boolean {
  const addresses = cluster._clients.facts.externalAddresses();
  return _cluster === cluster || _servers.some((server) => addresses.includes(server));
}

/** Whether the records of a topic in a cluster reach the source. The recorded copies have no loop, so this ends. */
function reachesSource(topic: string, start: IKafkaCluster, source: KafkaMirrorSource): boolean {
  const outgoing = [...mirroredTopicsOfApp(start.node.root)].filter(
    (copy) => copy.topic === topic && isSource(copy.from, start),
  );
  return isSource(source, start) || outgoing.some(({ to }) => reachesSource(topic, to, source));
}

/**
 * Refuses a mirror whose records would come back to their source, and records its topics for the checks of later
 * mirrors. MirrorMaker can't detect a loop of topics that keep their names.
 */
export function checkNoLoop(
  call: { path: string; what: string },
  from: KafkaMirrorSource,
  to: IKafkaCluster,
  topics: string[],
): void {
  const looping = topics.find((topic) => reachesSource(topic, to, from));
  if (looping !== undefined) {
    const problem = `the records of '${looping}' would come back to their source, and be copied without end`;
    refuse({ ...call, problem, change: 'copy each topic in only one direction, between different clusters' });
  }
  for (const copy of topics.map((topic) => ({ topic, from, to }))) {
    for (const cluster of [to, from._cluster ?? to]) mirroredTopicsOfApp(cluster.node.root).add(copy);
  }
}
