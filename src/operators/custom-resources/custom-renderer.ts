import { customJobWorkload } from './custom-workload';
import { WorkloadPlan } from '../../core/plan';
import { Manifest } from '../../render/builtin/manifest';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { Renderer } from '../../render/renderer';

/** Returns the renderer for training jobs on a version of an operator. */
export function trainingOperatorRenderer(
  { operatorName, version }: IInstalledOperator,
  render: (path: string, plan: WorkloadPlan, name: string) => Manifest[],
  startsTogether = false,
): Renderer {
  const name = `${operatorName} ${version}`;
  return {
    name,
    issuesCertificates: false,
    startsTogether,
    render: (scope, plan) => customJobWorkload(scope, plan, name, (current) => render(scope.node.path, current, name)),
  };
}
