// Runs the commands that read a cluster, with the kubectl and a kubeconfig of this run. They never see the kubeconfig
// of the machine.
import { dirname } from 'path';
import { LocalCluster } from './cluster/cluster';
import { processHost } from '../../src/cli/cluster/host';
import { CommandResult } from '../../src/cli/command/result';
import * as preflightCommand from '../../src/cli/preflight/cli';
import * as statusCommand from '../../src/cli/status/cli';

/** A kubectl, and the kubeconfig of a user. */
export type Access = Pick<LocalCluster, 'kubectl' | 'admin'>;

export function hostOf({ kubectl, admin }: Access) {
  return processHost({ PATH: dirname(kubectl), KUBECONFIG: admin, HOME: dirname(admin) });
}

export function status(access: Access, ...words: string[]): Promise<CommandResult> {
  return statusCommand.run(words, hostOf(access));
}

export function preflight(access: Access, ...words: string[]): Promise<CommandResult> {
  return preflightCommand.run(words, hostOf(access));
}
