// Runs Flux's kustomize-controller as a process. The source-controller is simulated (gitops/source.ts), because one of
// its modules is not available from the Go proxy.
import { KubeObject } from '../kubernetes/api';

/** The namespace that `flux bootstrap` creates. */
export const FLUX_NAMESPACE = 'flux-system';
/**
 * The interval between two checks of a Kustomization's dependencies. The default is 30 s; here it is shorter to save
 * time.
 */
const DEPENDENCY_SECONDS = 3;

/** The kinds that the controller watches, with arbitrary fields, because only the suite creates such objects. */
export const SOURCES: readonly KubeObject[] = [
  ['GitRepository', 'gitrepositories'],
  ['OCIRepository', 'ocirepositories'],
  ['Bucket', 'buckets'],
].map(([kind, plural]) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.source.toolkit.fluxcd.io` },
  spec: {
    group: 'source.toolkit.fluxcd.io',
    names: { kind, plural },
    scope: 'Namespaced',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: { 'type': 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
}));

/** Flux has administrator permissions by default. */
export function fluxArgv(program: string, kubeconfig: string, scratch: string): string[] {
  return [
    'env',
    `KUBECONFIG=${kubeconfig}`,
    `RUNTIME_NAMESPACE=${FLUX_NAMESPACE}`,
    `TMPDIR=${scratch}`,
    program,
    '--enable-leader-election=false',
    '--metrics-addr=127.0.0.1:18080',
    '--health-addr=127.0.0.1:19440',
    `--requeue-dependency=${DEPENDENCY_SECONDS}s`,
  ];
}
