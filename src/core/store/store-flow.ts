import { StoreRequest } from './store';
import type { FlowClient, FlowConnection, SinkUse } from '../flow/flow-client';
import { FlowDirection, FlowEnd } from '../plan';

/** Returns a store as a source. Files can be read again. */
export function storeSource(name: string, store: StoreRequest): FlowConnection {
  return { flow: { name, direction: FlowDirection.IN, end: FlowEnd.REPLAYABLE }, store, secrets: [], configMaps: [] };
}

/**
 * Returns a store as a sink. Whether a repeated write duplicates records depends on the program, so the default assumes
 * that it does.
 */
export function storeSink(name: string, store: StoreRequest, client: FlowClient, declared?: SinkUse): FlowConnection {
  const use = declared ?? { end: client.storeSinkCapability ?? FlowEnd.PLAIN };
  return { flow: { name, direction: FlowDirection.OUT, ...use }, store, secrets: [], configMaps: [] };
}
