// Runs the commands that read a cluster, with the kubectl and a kubeconfig of this run. They never see the kubeconfig
// of the machine.
import { dirname } from 'path';
import { LocalCluster } from './cluster/cluster';
import { Host, processHost } from '../../src/cli/cluster/host';
import { CommandResult } from '../../src/cli/command/result';
import * as preflightCommand from '../../src/cli/preflight/cli';
import * as statusCommand from '../../src/cli/status/cli';

/** A kubectl, and the kubeconfig of a user. */
export type Access = Pick<LocalCluster, 'kubectl' | 'admin'>;

export function hostOf({ kubectl, admin }: Access) {
  return processHost({ PATH: dirname(kubectl), KUBECONFIG: admin, HOME: dirname(admin) });
}

/**
 * Lists objects through the connection of the harness, as the administrator. A process for each list takes most of a
 * core if a command runs all the time.
 */
export function frugalHostOf(cluster: LocalCluster): Host {
  const host = hostOf(cluster);
  return {
    ...host,
    async kubectl(call) {
      const [option, path] = call.args.slice(-2);
      const answer = option === '--raw' ? await cluster.api.request('GET', path) : undefined;
      return answer?.status === 200 ? { value: JSON.stringify(answer.body) } : host.kubectl(call);
    },
  };
}

export function status(access: Access, ...words: string[]): Promise<CommandResult> {
  return statusCommand.run(words, hostOf(access));
}

export function preflight(access: Access, ...words: string[]): Promise<CommandResult> {
  return preflightCommand.run(words, hostOf(access));
}
