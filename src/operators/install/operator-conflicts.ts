import { Construct, IConstruct } from 'constructs';
import { formatMessage } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { IInstalledOperator } from '../../render/operator/installed-operator';

/** An operator that the app installs, or that runs one of its workloads. */
interface OperatorUse {
  readonly path: string;
  readonly operator: IInstalledOperator;
  /** The namespace of the workload. Undefined for an installed operator. */
  readonly workloadNamespace?: string;
}

/** The operators of each app, which describes one Kubernetes cluster. */
const usesByApp = new WeakMap<IConstruct, OperatorUse[]>();

/** Registers an operator that an app installs. */
export function registerInstalledOperator(scope: Construct, operator: IInstalledOperator): void {
  registerUse(scope, { path: scope.node.path, operator });
}

/**
 * Registers the operator that manages the workloads of a namespace. No other operator of the same kind may watch it.
 * The order of the declarations does not matter.
 */
export function registerManagingOperator(
  scope: Construct,
  operator: IInstalledOperator,
  workloadNamespace: string,
): void {
  const { path, root } = scope.node;
  registerUse(scope, { path, operator, workloadNamespace });
  addValidation(scope, () => {
    const other = usesByApp
      .get(root)!
      .find(
        (one) =>
          one.path !== path && coversNamespace(one, workloadNamespace) && isOtherInstallation(one.operator, operator),
      );
    return other
      ? [
          formatMessage({
            path,
            what: 'operator',
            got: `${describeOperator(operator)}, and ${other.path} has ${describeOperator(other.operator)}, which also watches ${workloadNamespace}`,
            expected: "only one for each namespace, because two would revert each other's changes",
            change: 'give both the same operator, or change the namespaces that one of them watches',
          }).replace(`${path}: `, ''),
        ]
      : [];
  });
}

function registerUse(scope: Construct, use: OperatorUse): void {
  const { root } = scope.node;
  usesByApp.set(root, [...(usesByApp.get(root) ?? []), use]);
}

function coversNamespace({ operator, workloadNamespace }: OperatorUse, target: string): boolean {
  return workloadNamespace === undefined
    ? (operator.watchedNamespaces?.includes(target) ?? true)
    : workloadNamespace === target;
}

/**
 * Whether both are the same kind of operator, but differ in version or namespace. An operator that is declared as
 * existing may be the one that the app installs.
 */
function isOtherInstallation(one: IInstalledOperator, other: IInstalledOperator): boolean {
  return (
    one.operatorName === other.operatorName &&
    (one.version !== other.version || one.namespaceName !== other.namespaceName)
  );
}

function describeOperator({ operatorName, version, namespaceName }: IInstalledOperator): string {
  return `${operatorName} ${version} in ${namespaceName}`;
}
