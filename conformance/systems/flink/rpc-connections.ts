// Checks the precaution of src/systems/flink/rpc-connections.ts. The race that it prevents is too rare to provoke with
// a few restarts.
import { Processor } from './processor';
import { WORKER_RPC_PORT } from '../../../src/systems/flink/ports';
import { expected } from '../../harness/guarantees/broken';

/** The state of a socket in /proc/net/tcp. */
const ESTABLISHED = '01';

/** Checks that the JobManager has opened a connection to each TaskManager, instead of answering on theirs. */
export async function leaderOpensConnections(world: Processor): Promise<void> {
  const leader = (await world.leader())!;
  const command = ['cat', '/proc/net/tcp', '/proc/net/tcp6'];
  const { out } = await world.api.exec(world.namespace, leader.metadata.name, 'leader', command);
  const reached = new Set(out.split('\n').flatMap(connectedWorker)).size;
  const workers = (await world.members('worker')).length;
  expected(reached >= workers, `the JobManager has opened connections to ${reached} of its ${workers} TaskManagers`);
}

/** Returns the remote address of a socket if it is connected to a TaskManager's RPC port. */
function connectedWorker(line: string): string[] {
  const [, , remoteAddress, state] = line.trim().split(/\s+/);
  const toWorker = state === ESTABLISHED && parseInt(remoteAddress.split(':')[1], 16) === WORKER_RPC_PORT;
  return toWorker ? [remoteAddress] : [];
}
