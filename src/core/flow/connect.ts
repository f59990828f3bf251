import { ISink, ISource } from './ends';
import { FlowClient, FlowConnection } from './flow-client';
import { ConfigMapMountPlan, FlowDirection, FlowPlan, SecretMountPlan } from '../plan';
import type { StoreUse } from '../store/store';

/** Connects a workload to its sources, and then to its sinks. */
export function connectFlows(client: FlowClient, reads: ISource[] = [], writes: ISink[] = []): FlowConnection[] {
  return [...reads.map((source) => source._connectSource(client)), ...writes.map((sink) => sink._connectSink(client))];
}

/**
 * Returns the flows, and what the pods need for them. Topics of the same cluster return the same files, which are
 * mounted once.
 */
export function mergeConnections(connections: FlowConnection[]): {
  flows: FlowPlan[];
  secrets: SecretMountPlan[];
  configMaps: ConfigMapMountPlan[];
  stores?: StoreUse[];
} {
  const stores = connections.flatMap(({ store, flow }) =>
    store ? [{ store, written: flow.direction === FlowDirection.OUT }] : [],
  );
  return {
    flows: connections.map(({ flow }) => flow),
    secrets: uniqueByPath(connections.flatMap(({ secrets }) => secrets)),
    configMaps: uniqueByPath(connections.flatMap(({ configMaps }) => configMaps)),
    ...(stores.length > 0 && { stores }),
  };
}

function uniqueByPath<T extends { readonly path: string }>(mounts: T[]): T[] {
  return [...new Map(mounts.map((mount) => [mount.path, mount])).values()];
}
