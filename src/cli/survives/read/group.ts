import { Inventory } from './inventory';
import { Recognized } from './recognize';
import { selectorIndex, textOf } from './selectors';
import { nameOf } from '../../../core/manifests/kube-object';
import { indexed } from '../../../core/manifests/once';
import { at, mapOf } from '../../../core/manifests/value';
import { Template } from '../model';

/** The ends of names that only tell the workloads of one system apart. */
const ROLE_SUFFIX = new RegExp(
  `(-(${[
    'masters?|primary|leaders?|replicas?|slaves?|secondary|followers?|read|standby|arbiter|hidden|witness|sentinels?',
    'brokers?|controllers?|data|coordinating|ingest|client|hot|warm|cold|mongos|configsvr|shard-?\\d+|rack-?\\w+|zone-?\\w+',
    'server|node|proxy|haproxy|pgpool|pgbouncer|pooler|router',
  ].join('|')}))+$`,
);

/** Joins the workloads into systems, by their labels, their names, and the addresses in their settings. */
export function group(found: readonly Recognized[], inventory: Inventory): Recognized[][] {
  const members = found.filter(({ isProxy }) => !isProxy);
  const addresses = addressesOf(members, inventory);
  const leader = new Map<Recognized, Recognized>();
  const root = (one: Recognized): Recognized => {
    let top = one;
    while (leader.has(top)) top = leader.get(top) as Recognized;
    return top;
  };
  const join = (one: Recognized, other: Recognized) => root(one) !== root(other) && leader.set(root(other), root(one));
  const byKey = indexed(members, (one) => [
    ...identityOf(one),
    ...(addresses.get(one) ?? []).map((name) => key(one, 'host', name)),
  ]);
  const atHosts = (one: Recognized, hosts: Iterable<string>) =>
    [...hosts].flatMap(
      (host) => byKey.get(key(one, 'host', host.replace(/-\d+$/, ''))) ?? byKey.get(key(one, 'host', host)) ?? [],
    );
  const alike = (one: Recognized) => identityOf(one).flatMap((name) => byKey.get(name)?.slice(0, 1) ?? []);
  for (const one of members) {
    const peers = (one.system.peers ?? []).flatMap(
      (name) => one.pool.settings.get(name)?.value.match(/(?<![\w.-])[a-z][a-z0-9-]*/g) ?? [],
    );
    for (const other of [...alike(one), ...atHosts(one, peers)]) join(other, one);
  }
  const byRelease = indexed(members, (one) =>
    releaseOf(one) === undefined ? [] : [key(one, 'release', releaseOf(one))],
  );
  const proxies = new Map<Template, Recognized>();
  for (const proxy of found.filter(({ isProxy }) => isProxy)) {
    const released =
      proxy.pool.settings.missing.length > 0 || !/haproxy/.test(proxy.pool.image)
        ? (byRelease.get(key(proxy, 'release', releaseOf(proxy))) ?? [])
        : [];
    const [served] = [...alike(proxy), ...atHosts(proxy, proxy.pool.settings.hosts()), ...released];
    if (served && !proxies.has(proxy.template)) {
      proxies.set(proxy.template, proxy);
      join(served, proxy);
    }
  }
  const ids = new Map(members.map((one, i) => [one, String(i)]));
  return [...indexed([...members, ...proxies.values()], (one) => [ids.get(root(one)) as string]).values()];
}

function key({ system, template }: Recognized, kind: string, value: string | undefined): string {
  return [system.engine, nameOf(template.source).namespace, kind, value].join('\n');
}

function releaseOf({ template: { labels } }: Recognized): string | undefined {
  return labels['app.kubernetes.io/instance'] ?? labels.release;
}

/** Returns keys that only the workloads of one system share. */
function identityOf(one: Recognized): string[] {
  const { labels } = one.template;
  const application = labels['app.kubernetes.io/name'] ?? labels.app;
  return [
    key(one, 'name', `${releaseOf(one)} ${one.pool.name.replace(ROLE_SUFFIX, '')}`),
    ...(application === undefined ? [] : [key(one, 'labels', `${releaseOf(one)} ${application}`)]),
  ];
}

/** Returns the names of each workload and of the Services that select it. */
function addressesOf(members: readonly Recognized[], inventory: Inventory): Map<Recognized, string[]> {
  const names = new Map(
    members.map(({ template, pool }) => [
      template,
      [pool.name, textOf(at(template.source, 'spec', 'serviceName')) ?? pool.name],
    ]),
  );
  const select = selectorIndex([...names.keys()]);
  for (const service of inventory.all('Service')) {
    const [{ namespace, name }, matchLabels] = [nameOf(service), mapOf(at(service, 'spec', 'selector'))];
    if (Object.keys(matchLabels).length > 0) {
      for (const template of select(namespace, { matchLabels })) names.get(template)?.push(name);
    }
  }
  return new Map(members.map((one) => [one, names.get(one.template) ?? []]));
}

/** Returns the name of the only workload, or the start that all names share. */
export function nameOfGroup(names: readonly string[]): string {
  const [first, ...others] = names.map((name) => name.split('-'));
  const differs = first.findIndex((word, i) => others.some((words) => words[i] !== word));
  return differs <= 0 ? names[0] : first.slice(0, differs).join('-');
}
