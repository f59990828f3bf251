import { ISink, ISource } from './ends';
import { FlowClient, FlowConnection } from './flow-client';
import { refuse } from '../guarantees/message';
import { ConfigMountPlan, FlowDirection, FlowPlan, SecretMountPlan } from '../plan';
import { required, shown } from '../props/values';
import type { StoreUse } from '../store/store';

/** Connects a workload to its sources, and then to its sinks. */
export function connect(client: FlowClient, reads: ISource[] = [], writes: ISink[] = []): FlowConnection[] {
  const { path } = client;
  const source = (given: ISource, at: number) =>
    required(
      path,
      `reads[${at}]`,
      given,
      '_connectSource',
      forAddress(client, given, 'Source') ?? "cluster.addTopic('orders', { partitions: 12 })",
    );
  const sink = (given: ISink, at: number) =>
    required(
      path,
      `writes[${at}]`,
      given,
      '_connectSink',
      forAddress(client, given, 'Sink') ?? "cluster.addTopic('alerts', { partitions: 12 })",
    );
  return [
    ...list(path, 'reads', reads).map((given, at) => source(given, at)._connectSource(client)),
    ...list(path, 'writes', writes).map((given, at) => sink(given, at)._connectSink(client)),
  ];
}

/** Returns the code for a source or sink that is written as an address, such as `s3://shop-lake/clicks`. */
function forAddress({ stores }: FlowClient, given: unknown, type: 'Source' | 'Sink'): string | undefined {
  const [, scheme, bucket, account, folder] =
    /^(\w+):\/\/([\w.-]+)(?:@(\w+))?[^/]*\/*(.*?)\/*$/.exec(typeof given === 'string' ? given : '') ?? [];
  if (scheme === undefined) return undefined;
  const path = folder === '' ? '' : `, path: '${folder}'`;
  if (stores && /^s3[an]?$/.test(scheme)) return `ObjectStore.s3({ bucket: '${bucket}'${path} })`;
  if (stores && scheme === 'gs') return `ObjectStore.gcs({ bucket: '${bucket}'${path} })`;
  if (stores && /^abfss?$/.test(scheme)) {
    return `ObjectStore.abfs({ account: '${account ?? '<account>'}', container: '${bucket}'${path}, clientId: '<client id>' })`;
  }
  return `${type}.external('${bucket}')`;
}

/** Returns the flows, and what the pods need for them. Topics of the same cluster return the same files, which are mounted once. */
export function joined(all: FlowConnection[]): {
  flows: FlowPlan[];
  secrets: SecretMountPlan[];
  configs: ConfigMountPlan[];
  stores?: StoreUse[];
} {
  const stores = all.flatMap(({ store, flow }) =>
    store ? [{ store, written: flow.direction === FlowDirection.OUT }] : [],
  );
  return {
    flows: all.map(({ flow }) => flow),
    secrets: once(all.flatMap(({ secrets }) => secrets)),
    configs: once(all.flatMap(({ configs }) => configs)),
    ...(stores.length > 0 && { stores }),
  };
}

function list<T>(path: string, what: string, given: T[]): T[] {
  if (Array.isArray(given)) return given;
  return refuse({ path, what, got: shown(given), expected: 'a list', change: `write ${what}: [ ... ]` });
}

function once<T extends { readonly path: string }>(mounts: T[]): T[] {
  return [...new Map(mounts.map((mount) => [mount.path, mount])).values()];
}
