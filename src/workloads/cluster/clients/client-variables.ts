import { AbstractPod, Container, EnvValue, ISecret } from 'cdk8s-plus-27';
import { IConstruct } from 'constructs';
import { refuse } from '../../../core/guarantees/message';
import { runningContainers } from '../../../core/props/cdk8s-plus';
import { shown } from '../../../core/props/values';
import { literal } from '../../../render/builtin/command';

/** Environment variables by name: a text, or a key of the Secret with the user's credentials. */
export type ClientVariables = Record<string, string | { readonly secretKey: string }>;

/** The environment variables of one grant. */
export interface GrantVariables {
  /** The beginning of all names. */
  readonly prefix?: string;
  /** Variables that replace those of the protocol, or are added to them. */
  readonly values?: ClientVariables;
}

/** For each variable of a container, the cluster that set it with a grant. */
const setBy = new WeakMap<Container, Map<string, IConstruct>>();

/**
 * Sets variables in the containers of a workload that have the mounted credentials. A variable that the program or an earlier
 * grant of the same cluster has set is kept.
 * @throws if a grant of another cluster has set one of the variables
 */
export function setVariables(cluster: IConstruct, workload: AbstractPod, variables: ClientVariables, secretName: string, prefix = ''): void {
  const complaint = { path: cluster.node.path, what: `grant(${workload.node.path})` };
  if (typeof prefix !== 'string' || !/^([A-Za-z_]\w*)?$/.test(prefix)) {
    refuse({ ...complaint, got: `the variablePrefix ${shown(prefix)}`, expected: 'letters, digits and underscores that begin with no digit', change: "write variablePrefix: 'ORDERS_'" });
  }
  for (const container of runningContainers(workload)) {
    const owners = setBy.get(container) ?? new Map<string, IConstruct>();
    setBy.set(container, owners);
    for (const [plain, value] of Object.entries(variables)) {
      const name = `${prefix}${plain}`;
      const owner = owners.get(name) ?? cluster;
      if (owner !== cluster) {
        const other = `${cluster.node.id.toUpperCase().replace(/\W/g, '_')}_`;
        refuse({ ...complaint, problem: `a grant of ${owner.node.path} has already set the variable ${name}`, change: `write { variablePrefix: '${other}' } in this grant` });
      }
      if (name in container.env.variables) continue;
      owners.set(name, cluster);
      container.env.addVariable(name, typeof value === 'string'
        ? EnvValue.fromValue(literal(value))
        : EnvValue.fromSecretValue({ secret: { name: secretName } as ISecret, key: value.secretKey }));
    }
  }
}
