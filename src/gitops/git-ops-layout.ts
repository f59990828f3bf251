import { ApiObject, ApiObjectProps, App, Chart, Names } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { Placement, problems } from './checks';
import { Delivered, Delivery } from './delivery';
import { checkedFolder, checkOutput, filesOf } from './files';
import { GitOpsTool } from './git-ops-tool';
import { KNOWN_HEALTH } from './known-health';
import { kindOf } from './marks';
import { checkedName } from './names';
import { objectsOf } from './objects';
import { ResourceHealth } from './resource-health';
import { Stage, STAGES } from './stage';
import { refuse, warn } from '../core/guarantees/message';
import { watchNames } from '../render/unique-names';
import { deployedApart } from '../workloads/grantees/granted-hook';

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
const places = new WeakMap<IConstruct, string>();
/** Charts without a layout that a warning was printed for. */
const told = new WeakSet<IConstruct>();
/** All layouts. `instanceof` can't be used, because every chart counts as an instance of every chart class. */
const layouts = new WeakSet<IConstruct>();

/**
 * An optional layout that deploys the charts of an app with a GitOps tool. This chart contains the tool's own objects, one for each deployed chart. The objects of
 * the charts get the annotations that the tool needs.
 *
 * @throws if a chart is listed twice, or if charts share files that the tool can't separate. At synthesis, if a CRD is not in
 * `definitions`, if no object creates a namespace, or if files would overwrite each other.
 */
export class GitOpsLayout extends Chart {
  private readonly placements: Placement[];
  private readonly delivery: Delivery;
  private readonly delivered: Delivered[];
  private readonly existingNamespaces: string[];
  private checked?: { readonly objects: number; readonly errors: string[] };

  constructor(scope: Construct, id: string, props: GitOpsLayoutProps) {
    const path = [scope.node.path, id].filter((part) => part !== '').join('/');
    const delivery = deliveryOf(path, props.tool);
    super(scope, id, { namespace: delivery.namespaceName });
    layouts.add(this);
    this.delivery = delivery;
    this.existingNamespaces = props.existingNamespaces ?? [];
    const health = props.health ?? [];
    for (const kind of health) checkHealth(path, kind);
    checkOutput(path, App.of(this), delivery);
    const folder = checkedFolder(path, props.folder ?? 'dist');
    this.placements = STAGES.flatMap((stage) => (props[stage] ?? []).map((chart) => this.place(stage, chart)));
    if (this.placements.length === 0) {
      refuse({
        path,
        what: STAGES.join(', '),
        got: 'no chart',
        expected: 'at least one',
        change: 'write workloads: [chart]',
      });
    }
    this.delivered = this.placements.map(({ chart, stage, name }): Delivered => ({
      name,
      stage,
      files: filesOf(chart, folder),
      after: this.before(stage),
      objects: () => objectsOf(chart),
      health: () => healthOf(objectsOf(chart), health),
    }));
    this.addMissing(delivery.objects(this.delivered));
    watchNames(this);
    this.node.addValidation({ validate: () => this.findings() });
  }

  private addMissing(objects: Record<string, ApiObjectProps>): void {
    for (const [id, object] of Object.entries(objects)) {
      if (!this.node.tryFindChild(id)) new ApiObject(this, id, object);
    }
  }

  private place(stage: Stage, chart: Chart): Placement {
    const { path } = this.node;
    if (!Chart.isChart(chart)) {
      refuse({ path, what: stage, got: `'${chart}'`, expected: 'charts', change: `write ${stage}: [chart]` });
    }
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
    const other = places.get(chart);
    if (other !== undefined) {
      refuse({
        path,
        what: stage,
        got: `${chart.node.path}, which is in ${other} already`,
        expected: 'each chart in only one place',
        change: 'remove one of them',
      });
    }
    places.set(chart, `${stage} of ${path}`);
    deployedApart(chart, this.delivery.runsHooks);
    return {
      chart,
      stage,
      name: checkedName(path, `name for ${chart.node.path}`, `${Names.toDnsLabel(this)}-${Names.toDnsLabel(chart)}`),
    };
  }

  /** Returns the names for the charts of the previous stage. Stages without charts are skipped. */
  private before(stage: Stage): string[] {
    const earlier = STAGES.slice(0, STAGES.indexOf(stage)).reverse();
    const nearest = earlier.find((candidate) => this.placements.some((placement) => placement.stage === candidate));
    return this.placements.filter((placement) => placement.stage === nearest).map(({ name }) => name);
  }

  /**
   * cdk8s validates once for each chart before it renders. The result is reused until objects are added.
   * The annotations and late objects are added here, because objects can be created after the layout.
   */
  private findings(): string[] {
    const objects = this.node.root.node.findAll().length;
    if (this.checked?.objects !== objects) {
      for (const { chart } of this.placements) objectsOf(chart).forEach((object) => this.delivery.mark(object));
      this.addMissing(this.delivery.lateObjects?.(this.delivered) ?? {});
      warnOfForgotten(this.node.root);
      this.checked = { objects, errors: problems(this, this.placements, this.existingNamespaces) };
    }
    // cdk8s adds the path
    return this.checked.errors.map((error) => error.replace(`${this.node.path}: `, ''));
  }
}

/** Warns about charts that no layout deploys. This can be intended. */
function warnOfForgotten(root: IConstruct): void {
  for (const chart of root.node
    .findAll()
    .filter((node) => Chart.isChart(node) && !places.has(node) && !layouts.has(node) && !told.has(node))) {
    told.add(chart);
    warn(
      `${chart.node.path}: the chart is in no layout, so it is not deployed. ` +
        'Add it to definitions, operators or workloads of a layout.',
    );
  }
}

function deliveryOf(path: string, tool: GitOpsTool): Delivery {
  if (typeof tool !== 'object' || tool === null || !('_delivery' in tool)) {
    refuse({
      path,
      what: 'tool',
      got: tool === undefined ? 'nothing' : `'${tool}'`,
      expected: 'GitOpsTool.argoCd(...) or GitOpsTool.flux(...)',
      change: 'write tool: GitOpsTool.flux()',
    });
  }
  return tool._delivery;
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
function healthOf(objects: ApiObject[], said: ResourceHealth[]): ResourceHealth[] {
  const kinds = new Set(objects.map(kindOf));
  const name = ({ group, kind }: ResourceHealth) => `${group}/${kind}`;
  const known = KNOWN_HEALTH.filter((health) => !said.some((other) => name(other) === name(health)));
  return [...said, ...known].filter((health) => kinds.has(name(health)));
}
