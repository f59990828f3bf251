// The interface between the suites and a system at one size.
import { Loads } from './loads';
import { UpstreamServer } from './upstream';
import { Installation } from '../gray-failures/target';
import { Figures } from '../harness/record';

/** A server with upstream's defaults, with and without TLS. Without an address, the library's cluster is meant. */
export interface Destination {
  readonly address?: string;
  readonly tls: boolean;
}

export interface LoadedSystem extends Omit<Installation, 'members' | 'followRunbook'> {
  readonly namespace: string;
  /** The labels of all pods of the system, except Jobs. */
  readonly labels: string;
  /** The container whose memory is reported. */
  readonly container: string;
  readonly upstream: UpstreamServer;
  /** Creates what the load tool needs on the server with upstream's defaults. */
  prepareUpstream?(address: string): Promise<unknown>;
  /** Runs the system's load tool once, and returns its writes a second. */
  measure(destination: Destination): Promise<number>;
  /** Brings the servers to their limits, and starts the loads that keep them there. Returns what they hold. */
  fill(loads: Loads): Promise<Figures>;
  /** Takes a backup, and waits until it is complete. */
  backUp?(): Promise<void>;
  /** Checks what only this system promises after the restart, while the loads still run. */
  checkRestart?(): Promise<Figures>;
}
