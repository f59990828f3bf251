// Checks the precaution of src/systems/flink/rpc-connections.ts. The race that it prevents is too rare to provoke with a few restarts.
import { Processor } from './processor';
import { WORKER_RPC } from '../../../src/systems/flink/ports';
import { expected } from '../../harness/promises/broken';

/** The state of a socket in /proc/net/tcp. */
const ESTABLISHED = '01';

/** Checks that the JobManager has opened a connection to each TaskManager, instead of answering on theirs. */
export async function leaderOpensConnections(world: Processor): Promise<void> {
  const leader = (await world.leader())!;
  const command = ['cat', '/proc/net/tcp', '/proc/net/tcp6'];
  const { out } = await world.api.exec(world.namespace, leader.metadata.name, 'leader', command);
  const opened = out.split('\n').filter(isConnectionToWorker).length;
  const workers = (await world.members('worker')).length;
  expected(opened >= workers, `the JobManager has opened ${opened} connections to its ${workers} TaskManagers`);
}

function isConnectionToWorker(line: string): boolean {
  const [, , remoteAddress, state] = line.trim().split(/\s+/);
  return state === ESTABLISHED && parseInt(remoteAddress.split(':')[1], 16) === WORKER_RPC;
}
