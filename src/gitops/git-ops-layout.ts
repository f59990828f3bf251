import { ApiObject, ApiObjectProps, App, Chart, Names } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { DeployedChart, GitOpsAdapter } from './adapter';
import { StagedChart, validateLayout } from './checks';
import { checkRepositoryFolder, checkYamlOutputType, chartFiles } from './files';
import { GitOpsTool } from './git-ops-tool';
import { groupAndKind } from './kinds';
import { KNOWN_HEALTH } from './known-health';
import { checkGitOpsName } from './names';
import { chartApiObjects } from './objects';
import { ResourceHealth } from './resource-health';
import { Stage, STAGES } from './stage';
import { refuse, warn } from '../core/guarantees/message';
import { addValidation } from '../core/guarantees/validation';
import { PlainObject } from '../core/manifests/write/plain-object';
import { addUniqueNameValidation } from '../render/unique-names';
import { markDeployedSeparately } from '../workloads/grantees/granted-hook';

/**
 * Properties of a `GitOpsLayout`. At least one chart is required.
 */
export interface GitOpsLayoutProps {
  /** The tool that applies the charts. */
  readonly tool: GitOpsTool;
  /**
   * Charts that are applied first and never pruned: CRDs and namespaces.
   * @default - none
   */
  readonly definitions?: Chart[];
  /**
   * Charts with operators.
   * @default - none
   */
  readonly operators?: Chart[];
  /**
   * Charts with workloads.
   * @default - none
   */
  readonly workloads?: Chart[];
  /**
   * The folder with the manifests, relative to the root of the repository.
   * @default 'dist'
   */
  readonly folder?: string;
  /**
   * Namespaces that exist already. All others must be created by objects of this app.
   * @default - only the initial namespaces of Kubernetes
   */
  readonly existingNamespaces?: string[];
  /**
   * Health checks for custom resources that the library does not know, or that should replace its own checks.
   * @default - the library's checks for known operators
   */
  readonly health?: ResourceHealth[];
}

/** The layout and stage of each chart. */
const stageByChart = new WeakMap<IConstruct, string>();
/** All layouts. `instanceof` can't be used, because every chart counts as an instance of every chart class. */
const layouts = new WeakSet<IConstruct>();

/**
 * An optional layout that deploys the charts of an app with a GitOps tool. This chart contains the tool's own objects,
 * one for each deployed chart. The objects of the charts get the annotations that the tool needs.
 *
 * @throws if a chart is listed twice, or if charts share files that the tool can't separate. At synthesis, if a CRD is
 * not in `definitions`, if no object creates a namespace, or if files would overwrite each other.
 */
export class GitOpsLayout extends Chart {
  private readonly stagedCharts: StagedChart[];
  private readonly toolAdapter: GitOpsAdapter;
  private readonly deployedCharts: DeployedChart[];
  private readonly existingNamespaces: string[];
  private lastValidation?: { readonly constructCount: number; readonly errors: string[] };

  constructor(scope: Construct, id: string, props: GitOpsLayoutProps) {
    const path = [scope.node.path, id].filter((part) => part !== '').join('/');
    const adapter = props.tool._delivery;
    super(scope, id, { namespace: adapter.namespaceName });
    layouts.add(this);
    this.toolAdapter = adapter;
    this.existingNamespaces = props.existingNamespaces ?? [];
    const health = props.health ?? [];
    for (const kind of health) checkHealth(path, kind);
    checkYamlOutputType(path, App.of(this), adapter);
    const folder = checkRepositoryFolder(path, props.folder ?? 'dist');
    this.stagedCharts = STAGES.flatMap((stage) => (props[stage] ?? []).map((chart) => this.assignStage(stage, chart)));
    if (this.stagedCharts.length === 0) {
      refuse({
        path,
        what: STAGES.join(', '),
        got: 'no chart',
        expected: 'at least one',
        change: 'write workloads: [chart]',
      });
    }
    this.deployedCharts = this.stagedCharts.map(({ chart, stage, name }): DeployedChart => ({
      name,
      stage,
      files: chartFiles(chart, folder),
      previousStageNames: this.namesOfPreviousStage(stage),
      objects: () => chartApiObjects(chart),
      health: () => healthChecksFor(chartApiObjects(chart), health),
    }));
    this.addMissingObjects(adapter.objects(this.deployedCharts));
    addUniqueNameValidation(this);
    addValidation(this, () => this.finalizeAndValidate());
  }

  private addMissingObjects(objects: Record<string, ApiObjectProps>): void {
    for (const [id, object] of Object.entries(objects)) {
      if (!this.node.tryFindChild(id)) new PlainObject(this, id, object);
    }
  }

  private assignStage(stage: Stage, chart: Chart): StagedChart {
    const { path } = this.node;
    if (layouts.has(chart)) {
      refuse({
        path,
        what: stage,
        got: `the layout ${chart.node.path}`,
        expected:
          'charts to deploy: the objects of a layout are applied manually, or by the bootstrap of Argo CD or Flux',
        change: 'remove it',
      });
    }
    if (App.of(chart) !== App.of(this)) {
      refuse({
        path,
        what: stage,
        got: `${chart.node.path} of another app`,
        expected: 'charts of this app',
        change: 'create the layout in the app of its charts',
      });
    }
    const other = stageByChart.get(chart);
    if (other !== undefined) {
      refuse({
        path,
        what: stage,
        got: `${chart.node.path}, which is in ${other} already`,
        expected: 'each chart in only one place',
        change: 'remove one of them',
      });
    }
    stageByChart.set(chart, `${stage} of ${path}`);
    markDeployedSeparately(chart, this.toolAdapter.runsHooks);
    return {
      chart,
      stage,
      name: checkGitOpsName(
        path,
        `name for ${chart.node.path}`,
        `${Names.toDnsLabel(this)}-${Names.toDnsLabel(chart)}`,
      ),
    };
  }

  /** Returns the names for the charts of the previous stage. Stages without charts are skipped. */
  private namesOfPreviousStage(stage: Stage): string[] {
    const earlier = STAGES.slice(0, STAGES.indexOf(stage)).reverse();
    const nearest = earlier.find((candidate) => this.stagedCharts.some((placement) => placement.stage === candidate));
    return this.stagedCharts.filter((placement) => placement.stage === nearest).map(({ name }) => name);
  }

  /**
   * Adds the tool's annotations and late objects, and returns the errors of the layout. This happens at validation,
   * because objects can be created after the layout. cdk8s validates once for each chart, so the result is reused until
   * constructs are added.
   */
  private finalizeAndValidate(): string[] {
    const constructCount = this.node.root.node.findAll().length;
    if (this.lastValidation?.constructCount !== constructCount) {
      for (const { chart } of this.stagedCharts) {
        chartApiObjects(chart).forEach((object) => this.toolAdapter.annotate(object));
      }
      this.addMissingObjects(this.toolAdapter.lateObjects?.(this.deployedCharts) ?? {});
      warnOfUndeployedCharts(this.node.root);
      this.lastValidation = {
        constructCount,
        errors: validateLayout(this, this.stagedCharts, this.existingNamespaces),
      };
    }
    return this.lastValidation.errors;
  }
}

/** Warns about charts that no layout deploys. This can be intended. */
function warnOfUndeployedCharts(root: IConstruct): void {
  for (const chart of root.node.findAll()) {
    if (!Chart.isChart(chart) || stageByChart.has(chart) || layouts.has(chart)) continue;
    warn('gitops/undeployed-chart', {
      path: chart.node.path,
      what: 'layout',
      problem: 'the chart is in no layout, so it is not deployed',
      change: 'add it to definitions, operators or workloads of a layout',
    });
  }
}

function checkHealth(path: string, { group, kind, ready }: ResourceHealth): void {
  if (!/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(group) || !/^[A-Za-z][A-Za-z0-9]*$/.test(kind)) {
    refuse({
      path,
      what: 'health',
      got: `${group}/${kind}`,
      expected: 'a group without a version, and a kind',
      change: "write group: 'example.com', kind: 'Cache'",
    });
  }
  if (ready.length === 0) {
    refuse({
      path,
      what: `health of ${kind}`,
      got: 'no condition for ready',
      expected: 'at least one check',
      change: "write ready: [StatusCheck.condition('Ready')]",
    });
  }
}

/** Returns the health checks for the kinds of the objects. The user's checks override those of the library. */
function healthChecksFor(objects: ApiObject[], userChecks: ResourceHealth[]): ResourceHealth[] {
  const kinds = new Set(objects.map(groupAndKind));
  const name = ({ group, kind }: ResourceHealth) => `${group}/${kind}`;
  const known = KNOWN_HEALTH.filter((health) => !userChecks.some((other) => name(other) === name(health)));
  return [...userChecks, ...known].filter((health) => kinds.has(name(health)));
}
