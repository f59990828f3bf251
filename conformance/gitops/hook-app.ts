// An app as charts write it: a Job with Helm's hooks migrates a database, and a Deployment is Ready when the migration
// of its release has run.
import * as path from 'path';
import { ApiObject, App, Chart } from 'cdk8s';
import { KubeObject } from '../harness/kubernetes/api';
import { GitOpsLayout, GitOpsTool, PodSecurity, PostgresCluster, PostgresVersion } from 'cdk8s-data';

export const HOOK = 'migrate';

export interface HookApp {
  readonly namespace: string;
  readonly release: string;
  /** Whether the workloads have their own chart, and so their own Application. */
  readonly apart?: boolean;
  /** The phase that the program gives the hook. */
  readonly phase?: string;
}

function podOf(image: string, script: string, container: object = {}) {
  return {
    securityContext: { runAsUser: 999 },
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'main', image, command: ['bash', '-c', script], ...container }],
  };
}

function migration(chart: Chart, image: string, { release, phase }: HookApp): ApiObject {
  const sql = `CREATE TABLE IF NOT EXISTS releases (name text); CREATE OR REPLACE VIEW ${release} AS TABLE releases`;
  const script = `until psql --command 'SELECT'; do sleep 1; done; psql --command '${sql}'`;
  const annotations = {
    'helm.sh/hook': 'pre-install,pre-upgrade',
    'helm.sh/hook-weight': '-5',
    'helm.sh/hook-delete-policy': 'before-hook-creation',
    ...(phase && { 'argocd.argoproj.io/hook': phase }),
  };
  return new ApiObject(chart, HOOK, {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: HOOK, annotations },
    spec: { template: { spec: { ...podOf(image, script), restartPolicy: 'Never' } } },
  });
}

function web(chart: Chart, image: string, { release }: HookApp): ApiObject {
  const labels = { app: 'web' };
  const readinessProbe = {
    exec: { command: ['psql', '--command', `TABLE ${release}`] },
    periodSeconds: 3,
    timeoutSeconds: 10,
  };
  return new ApiObject(chart, 'web', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podOf(image, 'sleep infinity', { readinessProbe }) },
    },
  });
}

function declare(app: App, options: HookApp, repository: string): void {
  const { namespace, apart } = options;
  const data = new Chart(app, 'data', { namespace });
  const workloads = apart ? new Chart(app, 'web', { namespace }) : data;
  const db = PostgresCluster.development(data, 'db', { version: PostgresVersion.V17 });
  const orders = db.addDatabase('orders');
  const [{ image }] = db._plan.components;
  for (const workload of [migration(workloads, image, options), web(workloads, image, options)]) {
    orders.grantReadWrite(workload);
    PodSecurity.restrict(workload);
  }
  new GitOpsLayout(app, namespace, {
    tool: GitOpsTool.argoCd({ repository }),
    workloads: [...new Set([data, workloads])],
    existingNamespaces: [namespace],
  });
}

/** Writes the manifests into a repository. The Applications are in `dist/<namespace>.k8s.yaml`. */
export function writeHookApp(folder: string, options: HookApp): void {
  const app = new App({ outdir: path.join(folder, 'dist') });
  declare(app, options, `file://${folder}`);
  app.synth();
}

export function declaredHookApp(): KubeObject[] {
  const app = new App();
  declare(app, { namespace: 'hook', release: 'r1', phase: 'Sync' }, 'https://git.example.com/shop/shop.git');
  return app.charts.flatMap((chart) => chart.toJson());
}
