// The network of the cluster, in the run's own network namespace. It can't be reached from outside.
import { execFileSync } from 'child_process';

/** The bridge of all pods. Its address is also that of the API server, the kubelets and the DNS server. */
export const BRIDGE = 'cni0';
export const HOST = '10.244.0.1';
export const POD_NETWORK = '10.244.0.0/16';
export const SERVICE_NETWORK = '10.96.0.0/16';
export const API_SERVICE = '10.96.0.1';

/** Returns the pod addresses of node `index`. */
export function podRange(index: number): { readonly rangeStart: string; readonly rangeEnd: string } {
  return { rangeStart: `10.244.${index + 1}.2`, rangeEnd: `10.244.${index + 1}.250` };
}

export function raise(env: NodeJS.ProcessEnv): void {
  const ip = (...args: string[]) => execFileSync('ip', args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  if (execFileSync('ip', ['-o', 'link'], { env, encoding: 'utf8' }).trim().split('\n').length > 1) {
    throw new Error(
      'this network namespace has other interfaces. The cluster needs a separate one, which npm run conformance creates.',
    );
  }
  ip('link', 'set', 'lo', 'up');
  // A fixed MAC address. Otherwise the bridge uses the lowest one of its ports, which changes with the pods. The ARP
  // caches of the pods would then be wrong for seconds (observed as failed name lookups).
  ip('link', 'add', BRIDGE, 'address', '0a:58:0a:f4:00:01', 'type', 'bridge');
  ip('addr', 'add', `${HOST}/16`, 'dev', BRIDGE);
  ip('link', 'set', BRIDGE, 'up');
  // The API server calls webhooks through their Services. Without a route, its packets would not leave the host, and
  // kube-proxy could not redirect them.
  ip('route', 'add', SERVICE_NETWORK, 'dev', BRIDGE);
  execFileSync('sysctl', ['-qw', 'net.ipv4.ip_forward=1'], { env });
}
