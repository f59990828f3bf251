/** The text of `--help`. */
export const USAGE = `cdk8s-data status [<name>...]

Reports whether the data systems in a cluster are healthy, what they survive at this moment, and why anything waits or
fails. It only reads, with your kubectl. It asks the servers of this library with kubectl exec, or else reads their logs.

  <name>                a system, job or workload. For one system, also print the commands for a client and a backup
  -n, --namespace <ns>  default: that of the context; with --draining, all namespaces
  -A, --all-namespaces
  --context <name>      default: the current one
  --kubeconfig <file>   default: that of kubectl
  --deep                fail if the servers can't be asked
  --draining <node>     report whether this node can be drained
  --wait <duration>     repeat until the exit code would be 0, for at most this long: 10m. Named jobs must also complete
  --json                print JSON
  --help                print this text

Examples:
  cdk8s-data status -n shop
  cdk8s-data status db -n shop --wait 10m
  cdk8s-data status --draining node-3

Exit code: 0 if everything is healthy, or the node can be drained; 1 if not, or if that is unknown; 2 if the command is
wrong, or the cluster cannot be reached.
`;
