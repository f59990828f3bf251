/**
 * Options for Argo CD.
 */
export interface ArgoCdOptions {
  /**
   * The URL of the repository with the manifests, as configured in Argo CD: `https://git.example.com/shop/deploy.git`.
   */
  readonly repository: string;
  /**
   * The branch, tag or commit to deploy.
   * @default 'HEAD', the repository's default branch
   */
  readonly revision?: string;
  /**
   * The project (AppProject) of the Applications. It must allow the repository, the namespaces, and the cluster-scoped
   * kinds.
   * @default 'default'
   */
  readonly project?: string;
  /**
   * The namespace of Argo CD, which contains its Applications.
   * @default 'argocd'
   */
  readonly namespaceName?: string;
  /**
   * The name of the target Kubernetes cluster in Argo CD.
   * @default - the cluster in which Argo CD runs
   */
  readonly clusterName?: string;
  /**
   * Whether to create the ConfigMap `argocd-cm` with health checks: for `Application`, so that the sync waves of
   * Applications wait for each other, and for the kinds in this app that Argo CD has no check for. Use it only if Argo
   * CD is installed from its plain manifests, in one layout, and with server-side apply, because the ConfigMap contains
   * nothing else. If a Helm chart or an operator manages the ConfigMap, copy the checks into its values.
   * @default false
   */
  readonly healthChecks?: boolean;
}
