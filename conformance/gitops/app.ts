// A small app for GitOps tools: an operator with its CRD and permissions, custom resources, and a script. It is
// synthesized to a folder that represents a git repository.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { ApiObject, App, Chart, Duration, YamlOutputType } from 'cdk8s';
import { ApiResource } from 'cdk8s-plus-27';
import { parseAllDocuments } from 'yaml';
import { CACHE } from '../../examples/own-operator/cache';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf } from '../harness/kubernetes/namespace';
import { PAUSE_IMAGE } from '../images/pause';
import { manifests } from '../operators/own/example';
import { GitOpsLayout, GitOpsTool, Operator, Platform, StatusCheck } from 'cdk8s-data';

export const OPERATOR = 'cache-operator',
  SHOP = 'shop',
  SCRIPTS = 'scripts';
export const NAMESPACES = [OPERATOR, SHOP];
/** The folder of the manifests in the repository, which is the layout's default. */
const DIST = 'dist';

/** A script with shell variables, which a tool could confuse with its own variables. */
export const SCRIPT = 'echo "${GREETING:-hello} from $$"\n';

/** Flux's timeout for health checks in seconds. */
export const FLUX_TIMEOUT_SECONDS = 20;

export const TOOLS = {
  'argo-cd': (url = 'https://git.example.com/shop/shop.git') =>
    GitOpsTool.argoCd({ repository: url, healthChecks: true }),
  'flux': () => GitOpsTool.flux({ timeout: Duration.seconds(FLUX_TIMEOUT_SECONDS) }),
} as const;

export type Tool = keyof typeof TOOLS;

/** The annotations that allow a tool to prune an object. */
const PRUNED: Record<Tool, readonly [string, string]> = {
  'argo-cd': ['argocd.argoproj.io/sync-options', 'Prune=true'],
  'flux': ['kustomize.toolkit.fluxcd.io/prune', 'enabled'],
};

export interface Contents {
  /** The location of the repository, for tools that read it. */
  readonly url?: string;
  /** The Caches and their images. */
  readonly caches?: Record<string, string>;
  /** Whether the script allows Flux to substitute variables. */
  readonly substituted?: boolean;
  /** Whether the CRD may be pruned. */
  readonly unmarked?: boolean;
  /** Whether the CRD of Caches and their namespace were removed. */
  readonly leftOut?: boolean;
  /** Whether it has a Job that never completes, with the labels of Flink's JobManagers. */
  readonly endlessJob?: boolean;
}

const ENDLESS_JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: {
    name: 'endless',
    labels: {
      'app.kubernetes.io/component': 'leader',
      'app.kubernetes.io/managed-by': 'cdk8s-data',
      'app.kubernetes.io/name': 'flink',
    },
  },
  spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'pause', image: PAUSE_IMAGE }] } } },
};

let controller: string | undefined;

/** An image that is available in the cluster. */
function controllerName(): string {
  controller ??= manifests().find((o) => o.kind === 'Deployment')!.spec.template.spec.containers[0].image as string;
  return controller;
}

/** Writes the app to an empty folder, which represents its repository. */
export function synthesize(repository: string, tool: Tool, contents: Contents = {}): void {
  const {
    caches = { sessions: PAUSE_IMAGE, pages: PAUSE_IMAGE },
    substituted = false,
    unmarked = false,
    leftOut = false,
  } = contents;
  const app = new App({
    outdir: path.join(repository, DIST),
    yamlOutputType: tool === 'flux' ? YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE : YamlOutputType.FILE_PER_CHART,
  });
  Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
  const foundation = new Chart(app, 'foundation');
  for (const name of leftOut ? [OPERATOR] : NAMESPACES) {
    new ApiObject(foundation, name, namespaceOf(name));
  }
  const operator = new Operator(new Chart(app, OPERATOR, { namespace: OPERATOR }), OPERATOR, {
    group: 'cache.example.com',
    resources: [CACHE],
    definitionsIn: leftOut ? new Chart(new App(), 'elsewhere') : foundation,
    controller: {
      image: controllerName(),
      replicas: 2,
      watchedNamespaces: [SHOP],
      owns: [ApiResource.DEPLOYMENTS, ApiResource.SERVICES],
    },
  });
  const shop = new Chart(app, SHOP, { namespace: SHOP });
  for (const [name, image] of Object.entries(caches)) {
    operator.resource('Cache').create(shop, name, { spec: { image, replicas: 2, probe: 'none' } });
  }
  const marks = substituted ? { annotations: { 'kustomize.toolkit.fluxcd.io/substitute': 'enabled' } } : {};
  new ApiObject(shop, SCRIPTS, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: SCRIPTS, ...marks },
    data: { 'greet.sh': SCRIPT },
  });
  if (contents.endlessJob) {
    new ApiObject(shop, 'endless', ENDLESS_JOB);
  }
  if (unmarked) {
    const { metadata } = foundation.apiObjects.find(({ kind }) => kind === 'CustomResourceDefinition')!;
    metadata.addAnnotation(...PRUNED[tool]);
  }
  new GitOpsLayout(app, 'delivery', {
    tool: TOOLS[tool](contents.url),
    definitions: [foundation],
    operators: [operator.node.scope as Chart],
    workloads: [shop],
    existingNamespaces: leftOut ? [SHOP] : [],
    health: [{ group: 'cache.example.com', kind: 'Cache', ready: [StatusCheck.condition('Ready')] }],
  });
  app.synth();
}

/** Returns the objects of a file in the repository, or of all files in a folder. */
export function objectsAt(repository: string, at: string = DIST): KubeObject[] {
  const whole = path.join(repository, at);
  if (!fs.statSync(whole).isDirectory()) {
    return parseAllDocuments(fs.readFileSync(whole, 'utf8')).map((document) => document.toJS() as KubeObject);
  }
  return fs
    .readdirSync(whole)
    .sort()
    .flatMap((name) => objectsAt(repository, path.join(at, name)));
}

/** Calls a function with a repository to which the app was just written. */
export function withRepository<T>(tool: Tool, contents: Contents, run: (repository: string) => T): T {
  const repository = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-gitops-'));
  try {
    synthesize(repository, tool, contents);
    return run(repository);
  } finally {
    fs.rmSync(repository, { recursive: true });
  }
}

/** The manifests for each tool, on which the proofs depend. */
export function declared(): KubeObject[] {
  return (Object.keys(TOOLS) as Tool[]).flatMap((tool) =>
    withRepository(tool, {}, (repository) => objectsAt(repository)),
  );
}
