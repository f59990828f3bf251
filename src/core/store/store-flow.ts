import { StoreRequest } from './store';
import type { FlowConnection, SinkUse } from '../flow/flow-client';
import { FlowDirection, FlowEnd } from '../plan';

/** Returns a store as a source. Files can be read again. */
export function storeSource(name: string, store: StoreRequest): FlowConnection {
  return { flow: { name, direction: FlowDirection.IN, end: FlowEnd.REPLAYABLE }, store, secrets: [], configs: [] };
}

/** Returns a store as a sink. Whether a repeated write has an effect depends on the program, so by default it has. */
export function storeSink(name: string, store: StoreRequest, use: SinkUse = { end: FlowEnd.PLAIN }): FlowConnection {
  return { flow: { name, direction: FlowDirection.OUT, ...use }, store, secrets: [], configs: [] };
}
