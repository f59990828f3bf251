import { ISink, ISource } from './ends';
import { FlowClient, FlowConnection } from './flow-client';
import { refuse } from '../guarantees/message';
import { ConfigMountPlan, FlowDirection, FlowPlan, SecretMountPlan } from '../plan';
import { checkInstance, formatValue } from '../props/values';
import type { StoreUse } from '../store/store';

/** Connects a workload to its sources, and then to its sinks. */
export function connectFlows(client: FlowClient, reads: ISource[] = [], writes: ISink[] = []): FlowConnection[] {
  const { path } = client;
  const checkSource = (given: ISource, index: number) =>
    checkInstance(
      path,
      `reads[${index}]`,
      given,
      '_connectSource',
      suggestCodeForUrl(client, given, 'Source') ?? "cluster.addTopic('orders', { partitions: 12 })",
    );
  const checkSink = (given: ISink, index: number) =>
    checkInstance(
      path,
      `writes[${index}]`,
      given,
      '_connectSink',
      suggestCodeForUrl(client, given, 'Sink') ?? "cluster.addTopic('alerts', { partitions: 12 })",
    );
  return [
    ...checkIsList(path, 'reads', reads).map((given, index) => checkSource(given, index)._connectSource(client)),
    ...checkIsList(path, 'writes', writes).map((given, index) => checkSink(given, index)._connectSink(client)),
  ];
}

/** Returns the code for a source or sink that is written as an address, such as `s3://shop-lake/clicks`. */
function suggestCodeForUrl(
  { supportsStores }: FlowClient,
  given: unknown,
  type: 'Source' | 'Sink',
): string | undefined {
  const [, scheme, bucket, account, folder] =
    /^(\w+):\/\/([\w.-]+)(?:@(\w+))?[^/]*\/*(.*?)\/*$/.exec(typeof given === 'string' ? given : '') ?? [];
  if (scheme === undefined) return undefined;
  const path = folder === '' ? '' : `, path: '${folder}'`;
  if (supportsStores && /^s3[an]?$/.test(scheme)) return `ObjectStore.s3({ bucket: '${bucket}'${path} })`;
  if (supportsStores && scheme === 'gs') return `ObjectStore.gcs({ bucket: '${bucket}'${path} })`;
  if (supportsStores && /^abfss?$/.test(scheme)) {
    return `ObjectStore.abfs({ account: '${account ?? '<account>'}', container: '${bucket}'${path}, clientId: '<client id>' })`;
  }
  return `${type}.external('${bucket}')`;
}

/**
 * Returns the flows, and what the pods need for them. Topics of the same cluster return the same files, which are
 * mounted once.
 */
export function mergeConnections(connections: FlowConnection[]): {
  flows: FlowPlan[];
  secrets: SecretMountPlan[];
  configs: ConfigMountPlan[];
  stores?: StoreUse[];
} {
  const stores = connections.flatMap(({ store, flow }) =>
    store ? [{ store, written: flow.direction === FlowDirection.OUT }] : [],
  );
  return {
    flows: connections.map(({ flow }) => flow),
    secrets: uniqueByPath(connections.flatMap(({ secrets }) => secrets)),
    configs: uniqueByPath(connections.flatMap(({ configs }) => configs)),
    ...(stores.length > 0 && { stores }),
  };
}

function checkIsList<T>(path: string, what: string, given: T[]): T[] {
  if (Array.isArray(given)) return given;
  return refuse({ path, what, got: formatValue(given), expected: 'a list', change: `write ${what}: [ ... ]` });
}

function uniqueByPath<T extends { readonly path: string }>(mounts: T[]): T[] {
  return [...new Map(mounts.map((mount) => [mount.path, mount])).values()];
}
