// The parts of a run: the folders with built programs and images, and the folder with the run's state. The process that
// builds them writes this file, and the processes inside the run's namespaces read it.
import * as fs from 'fs';
import * as path from 'path';

export interface Parts {
  /** The run's name, which is used for its folder and cgroups. */
  readonly run: string;
  /** The run's folder. */
  readonly folder: string;
  /** The cache with the artifacts. It must be on the same file system as `folder`, because of hard links. */
  readonly cache: string;
  /** The folder with kube-apiserver, kube-controller-manager, kube-scheduler, kubelet, kube-proxy and kubectl. */
  readonly kube: string;
  readonly etcd: string;
  /** The Kubernetes version. */
  readonly version: string;
  readonly coredns: string;
  /** The program that enforces NetworkPolicies. */
  readonly networkPolicies: string;
  readonly certManager: { readonly program: string; readonly crds: string };
  /** Flux's kustomize-controller, if a suite needs it. */
  readonly flux?: { readonly program: string; readonly crds: string };
  /** Argo CD, if a suite needs it. */
  readonly argoCd?: { readonly bin: string; readonly crds: string };
  /** The manifests of the training operators for Kustomize, if a suite needs them. */
  readonly training: { readonly [operator: string]: string };
  /** Whether all parts are built. The last suites wait for this. */
  readonly complete: boolean;
  /** Folders with CRDs, if a suite needs all kinds. */
  readonly definitions: readonly string[];
  /** kwok, if a suite needs fake nodes. */
  readonly kwok?: { readonly program: string; readonly stages: string };
  /** API servers for acceptance tests: version -> program. */
  readonly apiServers: Record<string, string>;
  /** Image archives. The first is the pause image. */
  readonly images: readonly string[];
  /** PATH and other variables for programs from Debian packages. */
  readonly env: Record<string, string>;
}

const FILE = 'parts.json';

export function writeParts(parts: Parts): void {
  fs.mkdirSync(parts.folder, { recursive: true });
  const file = path.join(parts.folder, FILE);
  // renamed when it is complete, because other processes read it
  fs.writeFileSync(`${file}.new`, JSON.stringify(parts, undefined, 1));
  fs.renameSync(`${file}.new`, file);
}

/** Waits until the last part is built. */
export async function completeParts(folder: string): Promise<Parts> {
  for (;;) {
    const parts = readParts(folder);
    if (parts.complete) {
      return parts;
    }
    await new Promise((go) => setTimeout(go, 500));
  }
}

export function readParts(folder: string): Parts {
  return JSON.parse(fs.readFileSync(path.join(folder, FILE), 'utf8'));
}
