// Enforces NetworkPolicies. All kubelets report the same address, so one enforcer treats the pods of all nodes as its
// own. Like most enforcers it admits all connections from the node, which includes those of the tests' own process.
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import { SERVICE_NETWORK } from './network';
import { Parts } from './parts';
import { Processes } from './processes';

/** The name of the enforcer among the cluster's processes. */
const ENFORCER = 'network-policies';

const BRIDGE_FILTER = '/proc/sys/net/bridge/bridge-nf-call-iptables';
const PATIENCE_SECONDS = 60;

/** Starts the enforcer, and waits for its first rules. The first node must exist. */
export async function enforcePolicies(parts: Parts, processes: Processes, kubeconfig: string): Promise<void> {
  if (!fs.existsSync(BRIDGE_FILTER)) {
    throw new Error(
      "NetworkPolicies can't be enforced, because packets between pods would bypass iptables. Run modprobe br_netfilter.",
    );
  }
  fs.writeFileSync(BRIDGE_FILTER, '1'); // a setting of this network namespace
  processes.start(ENFORCER, [
    parts.networkPolicies,
    `--kubeconfig=${kubeconfig}`,
    '--node=node-0',
    `--service-cluster-ip-range=${SERVICE_NETWORK}`,
  ]);
  for (const end = Date.now() + PATIENCE_SECONDS * 1000; !hasRules(parts);) {
    if (Date.now() > end || !processes.running(ENFORCER)) {
      throw new Error(`the enforcer of NetworkPolicies wrote no rules: ${processes.tail(ENFORCER)}`);
    }
    await new Promise((go) => setTimeout(go, 200));
  }
}

/** Whether the enforcer runs, and has written its rules. */
export function enforcesPolicies(parts: Parts, processes: Processes): boolean {
  return processes.names().includes(ENFORCER) && processes.running(ENFORCER) && hasRules(parts);
}

function hasRules({ env }: Parts): boolean {
  return (
    spawnSync('iptables', ['--wait', '--list-rules', 'KUBE-ROUTER-FORWARD'], { env: { ...process.env, ...env } })
      .status === 0
  );
}
