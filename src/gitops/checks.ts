import { App, Chart, YamlOutputType } from 'cdk8s';
import { IConstruct } from 'constructs';
import { isCrd, isNamespace, groupAndKind } from './kinds';
import { chartApiObjects } from './objects';
import { Stage, STAGES } from './stage';
import { formatMessage } from '../core/guarantees/message';

/** The stage of a chart in a layout. */
export interface StagedChart {
  readonly chart: Chart;
  readonly stage: Stage;
  /** The name of the Application or Kustomization for the chart. */
  readonly name: string;
}

/**
 * Namespaces that exist in all clusters:
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#initial-namespaces
 */
const INITIAL_NAMESPACES = ['default', 'kube-node-lease', 'kube-public', 'kube-system'];

/** The namespaced kinds of Kubernetes itself, from `kubectl api-resources --namespaced`. */
const NAMESPACED_KINDS = new Set([
  ...[
    'ConfigMap',
    'Endpoints',
    'LimitRange',
    'PersistentVolumeClaim',
    'Pod',
    'PodTemplate',
    'ReplicationController',
    'ResourceQuota',
    'Secret',
    'Service',
    'ServiceAccount',
  ].map((kind) => `core/${kind}`),
  ...['DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'].map((kind) => `apps/${kind}`),
  ...['CronJob', 'Job'].map((kind) => `batch/${kind}`),
  ...['Ingress', 'NetworkPolicy'].map((kind) => `networking.k8s.io/${kind}`),
  ...['Role', 'RoleBinding'].map((kind) => `rbac.authorization.k8s.io/${kind}`),
  'autoscaling/HorizontalPodAutoscaler',
  'coordination.k8s.io/Lease',
  'discovery.k8s.io/EndpointSlice',
  'policy/PodDisruptionBudget',
]);

/** Returns the errors of a layout, when all objects are known. */
export function validateLayout(layout: Chart, stagedCharts: StagedChart[], existingNamespaces: string[]): string[] {
  const { path } = layout.node;
  return [
    ...stagedCharts.flatMap((staged) => validateNotEmpty(path, staged)),
    ...stagedCharts.flatMap((staged) => validateCrdStage(path, staged)),
    ...stagedCharts.flatMap((staged) => validateNamespacesSet(path, staged)),
    ...validateNamespacesExist(path, stagedCharts, existingNamespaces),
    ...stagedCharts.flatMap(({ chart }) => validateUniqueFileNames(path, chart)),
    ...validateNoChartOrder(layout),
  ];
}

/**
 * Reports a chart without objects. Git does not store its empty folder, and the tools report an error for a missing
 * folder.
 */
function validateNotEmpty(path: string, { chart, stage }: StagedChart): string[] {
  if (chartApiObjects(chart).length > 0) return [];
  return [
    formatMessage({
      path,
      what: stage,
      got: `${chart.node.path}, which has no objects`,
      expected: 'charts with objects',
      change: 'remove it until it has objects',
    }),
  ];
}

function validateCrdStage(path: string, { chart, stage }: StagedChart): string[] {
  if (stage === 'definitions') return [];
  const stray = chartApiObjects(chart)
    .filter(isCrd)
    .map(({ name }) => name);
  if (stray.length === 0) return [];
  return [
    formatMessage({
      path,
      what: stage,
      got: `the CRD${stray.length > 1 ? 's' : ''} ${stray.join(', ')} in ${chart.node.path}`,
      expected: 'CRDs in separate charts, because pruning a CRD deletes all its custom resources',
      change: 'create them in a chart that is listed in definitions',
    }),
  ];
}

/**
 * Finds objects without a namespace. kubectl would use the current namespace, but both tools reject them
 * (`Namespace for ... is missing` in
 * https://github.com/argoproj/argo-cd/blob/v3.5.1/controller/state.go; https://github.com/fluxcd/flux2/issues/3742).
 */
function validateNamespacesSet(path: string, { chart, stage }: StagedChart): string[] {
  const [object] = chartApiObjects(chart).filter(
    (candidate) => NAMESPACED_KINDS.has(groupAndKind(candidate)) && candidate.metadata.namespace === undefined,
  );
  if (!object) return [];
  return [
    formatMessage({
      path,
      what: stage,
      got: `${object.kind} ${object.name} of ${chart.node.path} without a namespace`,
      expected: 'a namespace, because GitOps tools have no current namespace',
      change: `write new Chart(app, '${chart.node.id}', { namespace: 'orders' })`,
    }),
  ];
}

function validateNamespacesExist(path: string, stagedCharts: StagedChart[], existing: string[]): string[] {
  const stageByNamespace = new Map<string, Stage>();
  const firstUse = new Map<string, StagedChart>();
  for (const staged of stagedCharts) {
    for (const object of chartApiObjects(staged.chart)) {
      const { namespace } = object.metadata;
      if (isNamespace(object)) {
        if (!stageByNamespace.has(object.name)) stageByNamespace.set(object.name, staged.stage);
      } else if (namespace !== undefined && !firstUse.has(namespace)) {
        firstUse.set(namespace, staged);
      }
    }
  }
  return [...firstUse].flatMap(([namespace, { chart, stage }]) => {
    if (INITIAL_NAMESPACES.includes(namespace) || existing.includes(namespace)) return [];
    const creationStage = stageByNamespace.get(namespace);
    if (creationStage !== undefined && STAGES.indexOf(creationStage) <= STAGES.indexOf(stage)) return [];
    return [
      formatMessage({
        path,
        what: `namespace ${namespace} of ${chart.node.path}`,
        got:
          creationStage === undefined
            ? 'no object that creates it'
            : `an object that creates it in ${creationStage}, which are applied later`,
        expected: 'a Namespace object in a chart of definitions, or a namespace that exists already',
        change:
          creationStage === undefined
            ? `create it there, or write existingNamespaces: ['${namespace}']`
            : 'move it there',
      }),
    ];
  });
}

/** Finds objects with the same file name. cdk8s uses the kind and the name, but not the namespace. */
function validateUniqueFileNames(path: string, chart: Chart): string[] {
  if (App.of(chart).yamlOutputType !== YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE) return [];
  const files = new Map<string, string>();
  return chartApiObjects(chart).flatMap((object) => {
    const file = `${object.kind}.${object.name}`.replace(/[^0-9a-zA-Z-_.]/g, '');
    const description = `${object.kind} ${object.metadata.namespace ?? '(no namespace)'}/${object.name}`;
    const other = files.get(file);
    files.set(file, description);
    if (other === undefined || other === description) return []; // addUniqueNameValidation() reports duplicates
    return [
      formatMessage({
        path,
        what: `file ${file} of ${chart.node.path}`,
        got: `${other} and ${description}`,
        expected: 'one object, because cdk8s names files by kind and name and would overwrite one of them',
        change: 'move one of them to another chart, or rename it',
      }),
    ];
  });
}

/**
 * Finds dependencies between charts. With them, cdk8s adds numbers to all file names, and the paths in the tool's
 * objects would be wrong.
 */
function validateNoChartOrder(layout: Chart): string[] {
  const nested = layout.node.root.node.findAll().find((node) => Chart.isChart(node) && Chart.isChart(node.node.scope));
  const dependent = layout.node.root.node
    .findAll()
    .find((node) => node.node.dependencies.some((other) => chartOf(other) !== chartOf(node)));
  const found = nested
    ? `${nested.node.path}, a chart in a chart`
    : dependent && `${dependent.node.path}, which depends on another chart`;
  if (!found) return [];
  return [
    formatMessage({
      path: layout.node.path,
      what: 'order of charts',
      got: found,
      expected:
        'no order between charts, because cdk8s would number their files and rename them whenever a chart is added',
      change: nested ? 'create it in the app' : 'remove addDependency, because the tool applies the stages in order',
    }),
  ];
}

function chartOf(node: IConstruct): IConstruct | undefined {
  return Chart.isChart(node) || node.node.scope === undefined ? node : chartOf(node.node.scope);
}
