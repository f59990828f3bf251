// Filters the packets between pods with iptables, in their network namespaces.
import { execFileSync } from 'child_process';
import { ValkeyWorld } from './world';
import { KubeObject } from '../../harness/kubernetes/api';

/** The packets that one pod sends to another. */
export interface Direction {
  readonly from: KubeObject;
  readonly to: KubeObject;
}

/** Applies the arguments of an iptables rule where these packets arrive. Returns the function that ends this. */
export function filterPackets(world: ValkeyWorld, directions: Direction[], rule: string[]): () => void {
  const ip = (...args: string[]) => execFileSync('ip', args, { env: world.cluster.processEnv(), encoding: 'utf8' });
  const addresses = ip('-all', 'netns', 'exec', 'ip', '-oneline', 'address').split('netns: ');
  const namespaceOf = ({ status }: KubeObject) =>
    addresses.find((text) => text.includes(` ${status.podIP}/`))!.split('\n')[0];
  const change = (verb: string) => {
    for (const { from, to } of directions) {
      ip('netns', 'exec', namespaceOf(to), 'iptables', '--wait', verb, 'INPUT', '--source', from.status.podIP, ...rule);
    }
  };
  change('--insert');
  return () => change('--delete');
}
