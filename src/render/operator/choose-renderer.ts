import { IInstalledOperator } from './installed-operator';
import { SitePlan } from '../../core/plan';
import { BUILTIN_RENDERER } from '../builtin/builtin-renderer';
import { Renderer } from '../renderer';

/**
 * Returns the renderer of an operator's custom resources, or without one that of Kubernetes' own objects.
 * @throws if the operator does not watch the namespace, or does not support the version of Kubernetes
 */
export function chooseRenderer(
  path: string,
  operator: (IInstalledOperator & { _renderer(path: string): Renderer }) | undefined,
  namespaceName: string,
  site: SitePlan,
): Renderer {
  operator?._checkUsable(path, namespaceName, site.kubernetesMinor);
  return operator?._renderer(path) ?? BUILTIN_RENDERER;
}
