import { checkGitOpsName } from './names';

/**
 * An existing source from which Flux reads manifests.
 */
export class FluxSource {
  /**
   * A Git repository.
   * @param name the name of the GitRepository
   * @param namespaceName its namespace; default: the namespace of the Kustomizations
   * @throws if a name is not valid
   */
  public static gitRepository(name: string, namespaceName?: string): FluxSource {
    return FluxSource.of('GitRepository', name, namespaceName);
  }

  /**
   * An image in a registry, created by `flux push artifact`.
   * @param name the name of the OCIRepository
   * @param namespaceName its namespace; default: the namespace of the Kustomizations
   * @throws if a name is not valid
   */
  public static ociRepository(name: string, namespaceName?: string): FluxSource {
    return FluxSource.of('OCIRepository', name, namespaceName);
  }

  /**
   * A bucket of an object store.
   * @param name the name of the Bucket
   * @param namespaceName its namespace; default: the namespace of the Kustomizations
   * @throws if a name is not valid
   */
  public static bucket(name: string, namespaceName?: string): FluxSource {
    return FluxSource.of('Bucket', name, namespaceName);
  }

  private static of(kind: string, name: string, namespaceName?: string): FluxSource {
    checkGitOpsName('FluxSource', 'name', name);
    if (namespaceName !== undefined) checkGitOpsName('FluxSource', 'namespaceName', namespaceName);
    return new FluxSource(kind, name, namespaceName);
  }

  private constructor(
    /** @internal */
    public readonly _kind: string,
    /** @internal */
    public readonly _name: string,
    /** @internal */
    public readonly _namespaceName?: string,
  ) {}
}
