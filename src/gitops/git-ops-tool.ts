import { GitOpsAdapter } from './adapter';
import { argoCdAdapter } from './argo-cd';
import { ArgoCdOptions } from './argo-cd-options';
import { fluxAdapter } from './flux';
import { FluxOptions } from './flux-options';

/**
 * The GitOps tool that deploys committed manifests.
 */
export class GitOpsTool {
  /**
   * Argo CD 3.2 or later, with an Application for each chart. Argo CD retries until the dependencies of an Application
   * exist.
   * @throws if an option is not valid
   */
  public static argoCd(options: ArgoCdOptions): GitOpsTool {
    return new GitOpsTool(argoCdAdapter(options ?? {}));
  }

  /**
   * Flux 2.5 or later, with a Kustomization for each chart, which waits for the previous stage. Requires
   * `new App({ yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE })`.
   * @throws if an option is not valid
   */
  public static flux(options: FluxOptions = {}): GitOpsTool {
    return new GitOpsTool(fluxAdapter(options));
  }

  private constructor(
    /** @internal */
    public readonly _delivery: GitOpsAdapter,
  ) {}
}
