// The components of a cluster. Each is built on first use. go/*/go.mod has the versions of the Go programs.
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { command } from './command';
import { condaPrefix } from './conda';
import { goNeeded, goProgram, hasGoMod, pinned } from './go';
import { atLeast, lacking } from './machine';
import { tools } from './tools';

export { tools, type Tools } from './tools';

const KUBERNETES = 'k8s.io/kubernetes';
const COREDNS = 'github.com/coredns/coredns';
const CERT_MANAGER = 'github.com/cert-manager/cert-manager';
const KUBE_ROUTER = 'github.com/cloudnativelabs/kube-router/v2';
const KWOK = 'sigs.k8s.io/kwok';
const ARGO_CD = 'github.com/argoproj/argo-cd/v3';
const KUSTOMIZE_CONTROLLER = 'github.com/fluxcd/kustomize-controller';
const PROMETHEUS = 'github.com/prometheus/prometheus';
const TRAINING_OPERATOR = 'github.com/kubeflow/training-operator';
const JOBSET = 'sigs.k8s.io/jobset';
const TRAINER = 'github.com/kubeflow/trainer/v2';
const KUEUE = 'sigs.k8s.io/kueue';
const VERSITYGW = 'github.com/versity/versitygw';
const CLOUDNATIVE_PG = 'github.com/cloudnative-pg/cloudnative-pg';
const BARMAN_PLUGIN = 'github.com/cloudnative-pg/plugin-barman-cloud';

const ETCD = 'go.etcd.io/etcd/server/v3';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-proxy', 'kube-scheduler', 'kubectl', 'kubelet'];

/** API servers for acceptance tests, by the folder below go/: the oldest version that can be built, and the newest. */
const API_SERVERS = ['apiserver-1.28', 'apiserver-1.36'];

/** The version of the clusters in the tests. */
export const KUBERNETES_VERSION = '1.34.3';

/** The versions of `apiServer`, oldest first. */
export const API_SERVER_VERSIONS: readonly string[] = API_SERVERS.map((name) => pinned(name, KUBERNETES));

/** Linker flags that set the version of Kubernetes programs. */
function kubernetesVersion(version: string): Record<string, string> {
  const [major, minor] = version.split('.');
  return Object.fromEntries(
    ['k8s.io/component-base/version', 'k8s.io/client-go/pkg/version'].flatMap((of) => [
      [`${of}.gitVersion`, `v${version}`],
      [`${of}.gitMajor`, major],
      [`${of}.gitMinor`, minor],
    ]),
  );
}

/** Kubernetes from conda-forge. `bin` is the folder with its COMPONENTS. */
export async function kube(): Promise<{ readonly bin: string; readonly version: string }> {
  const packages = ['server', 'node', 'client'].map((part) => `kubernetes-${part}=${KUBERNETES_VERSION}`);
  return { bin: await condaPrefix('kube', packages, COMPONENTS), version: KUBERNETES_VERSION };
}

export const ETCD_VERSION = pinned('etcd', ETCD);

/** etcd is built, because the version of conda-forge is too old for Kubernetes. */
export async function etcd(): Promise<{ readonly program: string }> {
  return { program: join(await goProgram({ name: 'etcd', module: ETCD, package: ETCD }), 'etcd') };
}

/** The API server with one of API_SERVER_VERSIONS. */
export async function apiServer(version: string): Promise<{ readonly program: string; readonly version: string }> {
  const name = API_SERVERS[API_SERVER_VERSIONS.indexOf(version)];
  if (!name) throw new Error(`there is no API server ${version}. Use ${API_SERVER_VERSIONS.join(' or ')}.`);
  const folder = await goProgram({
    name,
    program: 'kube-apiserver',
    module: KUBERNETES,
    variables: kubernetesVersion,
    tags: 'providerless',
  });
  return { program: join(folder, 'kube-apiserver'), version };
}

/** CoreDNS with the plugins bind, errors, kubernetes and ready. */
export async function coredns(): Promise<{ readonly program: string }> {
  return { program: join(await goProgram({ name: 'coredns', module: COREDNS }), 'coredns') };
}

/** cert-manager's controllers, and its CRDs in a single file. */
export async function certManager(): Promise<{ readonly program: string; readonly crds: string }> {
  const crds = 'crds.yaml';
  const folder = await goProgram({
    name: 'cert-manager',
    module: CERT_MANAGER,
    also: async (to, source) =>
      writeFileSync(
        join(to, crds),
        joined(yamlFiles(join(await source(CERT_MANAGER), 'deploy/crds')).map(withoutTemplates)),
      ),
    inputs: [crds, withoutTemplates.toString()],
  });
  return { program: join(folder, 'cert-manager'), crds: join(folder, crds) };
}

/**
 * The module contains the CRDs as Helm templates. Only their labels, annotations and comments are templated, which the
 * API server does not need.
 */
function withoutTemplates(crd: string): string {
  const plain = crd.replace(/^ {2}(# START annotations|labels:)[^]*?(?=^spec:)/m, '').replace(/^#.*\n/gm, '');
  if (plain.includes('{{')) {
    throw new Error(
      'cert-manager: deploy/crds: got a template in a definition, expected it in metadata alone; mend withoutTemplates',
    );
  }
  return plain;
}

/**
 * The policy controller of kube-router, which enforces NetworkPolicies. It has the versions of cert-manager's modules,
 * so that they are compiled once.
 */
export async function networkPolicies(): Promise<{ readonly program: string }> {
  return { program: join(await goProgram({ name: 'network-policies', module: KUBE_ROUTER }), 'network-policies') };
}

/** kwok, which simulates the kubelets of fake nodes, with its default stages for nodes and pods. */
export async function kwok(): Promise<{ readonly program: string; readonly stages: string }> {
  const stages = 'stages.yaml';
  const taken = ['node/fast', 'node/heartbeat-with-lease', 'pod/fast'];
  const folder = await goProgram({
    name: 'kwok',
    module: KWOK,
    package: `${KWOK}/cmd/kwok`,
    also: async (to, source) => {
      const all = join(await source(KWOK), 'kustomize/stage');
      writeFileSync(join(to, stages), joined(taken.flatMap((stage) => yamlFiles(join(all, stage)))));
    },
    inputs: [stages, ...taken],
  });
  return { program: join(folder, 'kwok'), stages: join(folder, stages) };
}

export const KUSTOMIZE_CONTROLLER_VERSION = pinned('kustomize-controller', KUSTOMIZE_CONTROLLER);

/** Flux's kustomize-controller and its CRD. */
export async function kustomizeController(): Promise<{ readonly program: string; readonly crds: string }> {
  const name = 'kustomize-controller',
    crds = 'crds.yaml';
  const folder = await goProgram({
    name,
    module: KUSTOMIZE_CONTROLLER,
    package: KUSTOMIZE_CONTROLLER,
    also: async (to, source) =>
      writeFileSync(join(to, crds), joined(yamlFiles(join(await source(KUSTOMIZE_CONTROLLER), 'config/crd/bases')))),
    inputs: [crds],
  });
  return { program: join(folder, name), crds: join(folder, crds) };
}

const ARGO_PARTS = ['argocd-application-controller', 'argocd-repo-server', 'argocd-redis'];
export const ARGO_CD_VERSION = pinned('argocd', ARGO_CD);

/**
 * Argo CD without its API server. `bin` is the folder with argocd-application-controller, argocd-repo-server and
 * argocd-redis.
 */
export async function argoCd(): Promise<{ readonly bin: string; readonly crds: string }> {
  const crds = 'crds.yaml';
  const bin = await goProgram({
    name: 'argocd',
    module: ARGO_CD,
    variables: (of) => ({ [`${ARGO_CD}/common.version`]: of }),
    also: async (to, source) => {
      ARGO_PARTS.forEach((part) => symlinkSync('argocd', join(to, part)));
      writeFileSync(join(to, crds), joined(yamlFiles(join(await source(ARGO_CD), 'manifests/crds'))));
    },
    inputs: [crds, ...ARGO_PARTS],
  });
  return { bin, crds: join(bin, crds) };
}

/** The pause program for the sandbox of each pod. It is static, so its image contains no other files. */
export async function pause(): Promise<{ readonly program: string }> {
  return { program: join(await goProgram({ name: 'pause' }), 'pause') };
}

export const PROMTOOL_VERSION = pinned('promtool', PROMETHEUS);

/**
 * promtool, which checks Prometheus rules and tests them with artificial series. Its version is that of the Go module:
 * v0.316 is Prometheus 3.16.
 */
export async function promtool(): Promise<{ readonly program: string }> {
  // Without service discovery for clouds, half of the source files remain.
  const folder = await goProgram({
    name: 'promtool',
    module: PROMETHEUS,
    package: `${PROMETHEUS}/cmd/promtool`,
    tags: 'remove_all_sd',
  });
  return { program: join(folder, 'promtool') };
}

export const TRAINING_OPERATOR_VERSION = pinned('training', TRAINING_OPERATOR);
export const JOBSET_VERSION = pinned('training', JOBSET);
export const TRAINER_VERSION = pinned('training', TRAINER);
export const KUEUE_VERSION = pinned('training', KUEUE);

/** A controller for training jobs. `manifests` contains the manifests of its release for Kustomize. */
export interface TrainingController {
  readonly program: string;
  readonly manifests: string;
}

/**
 * The controllers share one go.mod, so that their dependencies are compiled once. `manifests`: their folder in the
 * module.
 */
async function trainingController(
  name: string,
  module: string,
  main: string,
  manifests: string,
): Promise<TrainingController> {
  const folder = await goProgram({
    name,
    folder: join(__dirname, 'go', 'training'),
    module,
    package: main,
    also: async (to, source) => copied(join(await source(module), manifests), join(to, 'manifests')),
    inputs: [manifests],
  });
  return { program: join(folder, name), manifests: join(folder, 'manifests') };
}

/** The operator for TFJob, PyTorchJob and similar kinds. */
export function trainingOperator(): Promise<TrainingController> {
  return trainingController(
    'training-operator',
    TRAINING_OPERATOR,
    `${TRAINING_OPERATOR}/cmd/training-operator.v1`,
    'manifests',
  );
}

export function jobset(): Promise<TrainingController> {
  return trainingController('jobset', JOBSET, JOBSET, 'config');
}

/** Kubeflow Trainer, the controller for TrainJobs. */
export function trainer(): Promise<TrainingController> {
  return trainingController('trainer', TRAINER, `${TRAINER}/cmd/trainer-controller-manager`, 'manifests');
}

export function kueue(): Promise<TrainingController> {
  return trainingController('kueue', KUEUE, `${KUEUE}/cmd/kueue`, 'config');
}

export const VERSITYGW_VERSION = pinned('versitygw', VERSITYGW);

/** versitygw, an S3-compatible object store that keeps objects as files. */
export async function versitygw(): Promise<{ readonly program: string }> {
  return {
    program: join(
      await goProgram({ name: 'versitygw', module: VERSITYGW, package: `${VERSITYGW}/cmd/versitygw` }),
      'versitygw',
    ),
  };
}

export const CLOUDNATIVE_PG_VERSION = pinned('cloudnative-pg', CLOUDNATIVE_PG);
export const BARMAN_PLUGIN_VERSION = pinned('cloudnative-pg', BARMAN_PLUGIN);

/** CloudNativePG's operator, which is also the first process of its instances, and the manifest of its release. */
export async function cloudNativePg(): Promise<{ readonly program: string; readonly release: string }> {
  const release = `cnpg-${CLOUDNATIVE_PG_VERSION}.yaml`;
  const folder = await goProgram({
    name: 'cloudnative-pg',
    program: 'manager',
    module: CLOUDNATIVE_PG,
    package: `${CLOUDNATIVE_PG}/cmd/manager`,
    variables: (version) => ({ [`${CLOUDNATIVE_PG}/pkg/versions.buildVersion`]: version }),
    also: async (to, source) => copied(join(await source(CLOUDNATIVE_PG), 'releases', release), join(to, release)),
    inputs: [release],
  });
  return { program: join(folder, 'manager'), release: join(folder, release) };
}

/**
 * CloudNativePG's plugin for backups, and the manifest of its release. It shares the operator's go.mod, so that their
 * dependencies are compiled once.
 */
export async function barmanPlugin(): Promise<{ readonly program: string; readonly release: string }> {
  const release = 'manifest.yaml';
  const folder = await goProgram({
    name: 'plugin-barman-cloud',
    folder: join(__dirname, 'go', 'cloudnative-pg'),
    program: 'manager',
    module: BARMAN_PLUGIN,
    package: `${BARMAN_PLUGIN}/cmd/manager`,
    also: async (to, source) => copied(join(await source(BARMAN_PLUGIN), release), join(to, release)),
    inputs: [release],
  });
  return { program: join(folder, 'manager'), release: join(folder, release) };
}

/**
 * Copies a file or folder of a module. The copy is writable, so that it can be deleted, because Go stores modules
 * read-only.
 */
export async function copied(from: string, to: string): Promise<void> {
  await command('cp', ['-r', '--no-preserve=mode', from, to], { seconds: 60 });
}

/** Returns the documents of the YAML files in a folder. */
function yamlFiles(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.yaml') && name !== 'kustomization.yaml')
    .sort()
    .map((name) => readFileSync(join(folder, name), 'utf8'));
}

function joined(documents: readonly string[]): string {
  return documents
    .map((each) => each.trimEnd().replace(/^---\n/, ''))
    .join('\n---\n')
    .concat('\n');
}

/** Builds an artifact by name, and returns its folder. */
export const ARTIFACTS: Readonly<Record<string, () => Promise<string>>> = {
  'kube': async () => (await kube()).bin,
  'etcd': async () => dirname((await etcd()).program),
  'tools': async () => (await tools()).folder,
  'pause': async () => dirname((await pause()).program),
  'coredns': async () => dirname((await coredns()).program),
  'cert-manager': async () => dirname((await certManager()).program),
  'network-policies': async () => dirname((await networkPolicies()).program),
  ...Object.fromEntries(
    API_SERVERS.map((name, i) => [name, async () => dirname((await apiServer(API_SERVER_VERSIONS[i])).program)]),
  ),
  'kwok': async () => dirname((await kwok()).program),
  'argocd': async () => (await argoCd()).bin,
  'kustomize-controller': async () => dirname((await kustomizeController()).program),
  'promtool': async () => dirname((await promtool()).program),
  'training': async () => dirname((await Promise.all([trainingOperator(), jobset(), trainer(), kueue()]))[0].program),
  'versitygw': async () => dirname((await versitygw()).program),
  'cloudnative-pg': async () => dirname((await Promise.all([cloudNativePg(), barmanPlugin()]))[0].program),
};

/** Returns descriptions of the tools that this machine lacks to build all artifacts. */
export function missing(): string[] {
  const versions = Object.keys(ARTIFACTS).filter(hasGoMod).map(goNeeded);
  return lacking({
    go: versions.reduce((highest, version) => (atLeast(version, highest) ? version : highest)),
    debian: true,
  });
}
