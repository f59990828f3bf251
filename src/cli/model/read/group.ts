import { RecognizedServer } from './recognize';
import { objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { at, asMap, scalarText } from '../../../core/manifests/value';
import { Inventory } from '../../../support/model/read/inventory';
import { selectorIndex } from '../../../support/model/read/selectors';
import { PodSet } from '../../../support/model/system';

/** The ends of names that only tell the workloads of one system apart. */
const ROLE_SUFFIX = new RegExp(
  `(-(${[
    'masters?|primary|leaders?|replicas?|slaves?|secondary|followers?|read|standby|arbiter|hidden|witness|sentinels?',
    'brokers?|controllers?|data|coordinating|ingest|client|hot|warm|cold|mongos|configsvr|shard-?\\d+|rack-?\\w+|zone-?\\w+',
    'server|node|proxy|haproxy|pgpool|pgbouncer|pooler|router',
  ].join('|')}))+$`,
);

/** Joins the workloads into systems, by their labels, their names, and the addresses in their settings. */
export function groupIntoSystems(workloads: readonly RecognizedServer[], inventory: Inventory): RecognizedServer[][] {
  const members = workloads.filter(({ isProxy }) => !isProxy);
  const addresses = hostNamesByMember(members, inventory);
  const parents = new Map<RecognizedServer, RecognizedServer>();
  const findRoot = (server: RecognizedServer): RecognizedServer => {
    let top = server;
    while (parents.has(top)) top = parents.get(top) as RecognizedServer;
    return top;
  };
  const join = (server: RecognizedServer, other: RecognizedServer) =>
    findRoot(server) !== findRoot(other) && parents.set(findRoot(other), findRoot(server));
  const byKey = groupByKeys(members, (server) => [
    ...identityKeys(server),
    ...(addresses.get(server) ?? []).map((name) => indexKey(server, 'host', name)),
  ]);
  const membersAtHosts = (server: RecognizedServer, hosts: Iterable<string>) =>
    [...hosts].flatMap(
      (host) =>
        byKey.get(indexKey(server, 'host', host.replace(/-\d+$/, ''))) ??
        byKey.get(indexKey(server, 'host', host)) ??
        [],
    );
  const membersWithSameKey = (server: RecognizedServer) =>
    identityKeys(server).flatMap((name) => byKey.get(name)?.slice(0, 1) ?? []);
  for (const server of members) {
    const peers = (server.system.peerSettings ?? []).flatMap(
      (name) => server.pool.settings.get(name)?.value.match(/(?<![\w.-])[a-z][a-z0-9-]*/g) ?? [],
    );
    for (const other of [...membersWithSameKey(server), ...membersAtHosts(server, peers)]) join(other, server);
  }
  const byRelease = groupByKeys(members, (server) =>
    releaseName(server) === undefined ? [] : [indexKey(server, 'release', releaseName(server))],
  );
  const proxies = new Map<PodSet, RecognizedServer>();
  for (const proxy of workloads.filter(({ isProxy }) => isProxy)) {
    const sameRelease =
      proxy.pool.settings.missingSources.length > 0 || !/haproxy/.test(proxy.pool.image)
        ? (byRelease.get(indexKey(proxy, 'release', releaseName(proxy))) ?? [])
        : [];
    const [served] = [
      ...membersWithSameKey(proxy),
      ...membersAtHosts(proxy, proxy.pool.settings.possibleHosts()),
      ...sameRelease,
    ];
    if (served && !proxies.has(proxy.podSet)) {
      proxies.set(proxy.podSet, proxy);
      join(served, proxy);
    }
  }
  const ids = new Map(members.map((server, i) => [server, String(i)]));
  return [
    ...groupByKeys([...members, ...proxies.values()], (server) => [ids.get(findRoot(server)) as string]).values(),
  ];
}

function indexKey({ system, podSet }: RecognizedServer, kind: string, value: string | undefined): string {
  return [system.engine, objectNameOf(podSet.source).namespace, kind, value].join('\n');
}

function releaseName({ podSet: { labels } }: RecognizedServer): string | undefined {
  return labels['app.kubernetes.io/instance'] ?? labels.release;
}

/** Returns keys that only the workloads of one system share. */
function identityKeys(server: RecognizedServer): string[] {
  const { labels } = server.podSet;
  const application = labels['app.kubernetes.io/name'] ?? labels.app;
  return [
    indexKey(server, 'name', `${releaseName(server)} ${server.pool.name.replace(ROLE_SUFFIX, '')}`),
    ...(application === undefined ? [] : [indexKey(server, 'labels', `${releaseName(server)} ${application}`)]),
  ];
}

/** Returns the names of each workload and of the Services that select it. */
function hostNamesByMember(
  members: readonly RecognizedServer[],
  inventory: Inventory,
): Map<RecognizedServer, string[]> {
  const names = new Map(
    members.map(({ podSet, pool }) => [
      podSet,
      [pool.name, scalarText(at(podSet.source, 'spec', 'serviceName')) ?? pool.name],
    ]),
  );
  const select = selectorIndex([...names.keys()]);
  for (const service of inventory.ofKind('Service')) {
    const [{ namespace, name }, matchLabels] = [objectNameOf(service), asMap(at(service, 'spec', 'selector'))];
    if (Object.keys(matchLabels).length > 0) {
      for (const template of select(namespace, { matchLabels })) names.get(template)?.push(name);
    }
  }
  return new Map(members.map((server) => [server, names.get(server.podSet) ?? []]));
}

/** Returns the name of the only workload, or the start that all names share. */
export function commonName(names: readonly string[]): string {
  const [first, ...others] = names.map((name) => name.split('-'));
  const firstDifference = first.findIndex((word, i) => others.some((words) => words[i] !== word));
  return firstDifference <= 0 ? names[0] : first.slice(0, firstDifference).join('-');
}
