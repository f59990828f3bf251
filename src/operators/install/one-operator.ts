import { Construct, IConstruct } from 'constructs';
import { message } from '../../core/guarantees/message';
import { IInstalledOperator } from '../../render/operator/installed-operator';

/** An operator that the app installs, or that runs one of its workloads. */
interface Charge {
  readonly path: string;
  readonly operator: IInstalledOperator;
  /** The namespace of the workload. Undefined for an installed operator. */
  readonly namespaceName?: string;
}

/** The operators of each app, which describes one Kubernetes cluster. */
const charges = new WeakMap<IConstruct, Charge[]>();

/** Registers an operator that an app installs. */
export function installs(scope: Construct, operator: IInstalledOperator): void {
  add(scope, { path: scope.node.path, operator });
}

/**
 * Registers the operator that manages the workloads of a namespace. No other operator of the same kind may watch it. The order of the declarations
 * does not matter.
 */
export function isRunBy(scope: Construct, operator: IInstalledOperator, namespaceName: string): void {
  const { path, root } = scope.node;
  add(scope, { path, operator, namespaceName });
  scope.node.addValidation({
    validate: () => {
      const other = charges
        .get(root)!
        .find((one) => one.path !== path && sees(one, namespaceName) && isAnother(one.operator, operator));
      return other
        ? [
            message({
              path,
              what: 'operator',
              got: `${shown(operator)}, and ${other.path} has ${shown(other.operator)}, which also watches ${namespaceName}`,
              expected: "only one for each namespace, because two would revert each other's changes",
              change: 'give both the same operator, or change the namespaces that one of them watches',
            }).replace(`${path}: `, ''),
          ]
        : [];
    },
  });
}

function add(scope: Construct, charge: Charge): void {
  const { root } = scope.node;
  charges.set(root, [...(charges.get(root) ?? []), charge]);
}

function sees({ operator, namespaceName }: Charge, where: string): boolean {
  return namespaceName === undefined ? (operator.watchedNamespaces?.includes(where) ?? true) : namespaceName === where;
}

/** An operator that is declared as existing may be the one that the app installs. */
function isAnother(one: IInstalledOperator, other: IInstalledOperator): boolean {
  return (
    one.operatorName === other.operatorName &&
    (one.version !== other.version || one.namespaceName !== other.namespaceName)
  );
}

function shown({ operatorName, version, namespaceName }: IInstalledOperator): string {
  return `${operatorName} ${version} in ${namespaceName}`;
}
