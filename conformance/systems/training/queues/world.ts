// A training job in a queue, which kubectl or Flux applies.
import * as fs from 'fs';
import * as path from 'path';
import { ApiObject, App, Chart, Duration, YamlOutputType } from 'cdk8s';
import { KUEUE_API, localQueue, QueuedDeclaration } from './declared';
import { objectsAt } from '../../../gitops/app';
import { Source } from '../../../gitops/source';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { FLUX_NAMESPACE } from '../../../harness/cluster/flux';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject, Selection } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { JOB, propsOf } from '../declared';
import { PATIENCE_SECONDS, TrainingWorld } from '../world';
import { GitOpsLayout, GitOpsTool, TrainingJob } from 'cdk8s-data';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

const conditionsOf = (object: KubeObject): Condition[] => object.status?.conditions ?? [];

export class QueuedWorld extends TrainingWorld {
  constructor(
    local: LocalCluster,
    public readonly queued: QueuedDeclaration,
  ) {
    super(local.api, local, queued, (objects) => [localQueue(queued), ...objects]);
  }

  /**
   * Deletes the job. If its LocalQueue were deleted first, as with its namespace, Kueue would not offer the free quota
   * to waiting jobs.
   */
  public async deleteJob(): Promise<void> {
    await this.api.delete(this.job);
    await this.api.until('the Workload is gone', this.workloads, (all) => all.length === 0, PATIENCE_SECONDS);
  }

  private get workloads(): Selection {
    return { apiVersion: KUEUE_API, kind: 'Workload', namespace: this.namespace };
  }

  /** Waits until the job's Workload has a condition. */
  public async workloadIs(type: string, status: string, message = /.*/): Promise<void> {
    const matches = (one: Condition) => one.type === type && one.status === status && message.test(one.message);
    await this.api.until(
      `the Workload has ${type}=${status}`,
      this.workloads,
      (all) => all.flatMap(conditionsOf).some(matches),
      PATIENCE_SECONDS,
      (all) => JSON.stringify(all.map(conditionsOf)),
    );
  }
}

const KUSTOMIZATIONS = {
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  namespace: FLUX_NAMESPACE,
};
/** The Kustomization of the chart with the job. */
const OF_CHART = 'delivery-training';
/**
 * Flux's shortest timeout. A job is healthy only when it is done, so until then each reconciliation ends after this
 * time, with the second reason.
 */
const HEALTH_SECONDS = 30;
const APPLIED = ['ReconciliationSucceeded', 'HealthCheckFailed'];

/** Changes of the manifests, for negative controls and for repositories without a layout. */
export interface FluxChanges {
  /** Whether the chart has only one Kustomization, as people write it without a layout. */
  readonly withoutLayout?: boolean;
  /** Whether the annotation with which Flux only creates the job is overridden. */
  readonly alwaysApplied?: boolean;
}

/** A job that Flux applies, in one chart with its namespace. */
export class FluxWorld extends QueuedWorld {
  private readonly source = new Source(this.api);

  constructor(
    local: LocalCluster,
    queued: QueuedDeclaration,
    private readonly changes: FluxChanges = {},
  ) {
    super(local, queued);
  }

  public async remove(): Promise<void> {
    for (const kustomization of await this.api.list(KUSTOMIZATIONS)) {
      await this.api.delete({ ...KUSTOMIZATIONS, metadata: kustomization.metadata });
    }
    await this.api.until('no Kustomization is left', KUSTOMIZATIONS, (all) => all.length === 0, PATIENCE_SECONDS);
    this.source.close();
    await super.remove();
  }

  protected async deliver(run: string): Promise<void> {
    const { repository } = this.source;
    const commit = repository.commitWritten(() => this.synthesize(run, path.join(repository.folder, 'dist')));
    await this.source.publish(commit!);
    await this.api.applyAll(this.kustomizations());
    // The webhooks read runtimes from a cache, which can lag behind. Flux itself would try again only after a minute.
    await this.deliverAgain().catch(() => this.deliverAgain());
  }

  /** Requests a reconciliation, and waits until Flux has applied the chart. */
  protected async deliverAgain(): Promise<void> {
    const requestedAt = new Date().toISOString();
    const annotations = { 'reconcile.fluxcd.io/requestedAt': requestedAt };
    const ofChart = this.kustomizations().find(({ metadata }) => metadata.name === OF_CHART)!;
    await this.api.patch(ofChart, { metadata: { annotations } });
    const readyOf = (all: KubeObject[]) =>
      all
        .filter(({ status }) => status?.lastHandledReconcileAt === requestedAt)
        .flatMap(conditionsOf)
        .find(({ type, reason }) => type === 'Ready' && !['Progressing', 'DependencyNotReady'].includes(reason));
    const all = await this.api.until(
      'Flux has reconciled the chart',
      KUSTOMIZATIONS,
      (each) => readyOf(each) !== undefined,
      PATIENCE_SECONDS,
      (each) => JSON.stringify(each.map(conditionsOf)),
    );
    const { reason, message } = readyOf(all)!;
    expected(APPLIED.includes(reason), `Flux did not apply the chart: ${message}`);
  }

  private kustomizations(): KubeObject[] {
    const all = objectsAt(this.source.folder, 'dist/delivery');
    if (!this.changes.withoutLayout) return all;
    const ofChart = all.find(({ metadata }) => metadata.name === OF_CHART)!;
    return [{ ...ofChart, spec: { ...ofChart.spec, dependsOn: undefined } }];
  }

  private synthesize(run: string, outdir: string): void {
    fs.mkdirSync(outdir);
    const app = new App({ outdir, yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE });
    const chart = new Chart(app, 'training', { namespace: this.namespace, disableResourceNameHashes: true });
    new ApiObject(chart, 'namespace', namespaceOf(this.namespace));
    new ApiObject(chart, 'queue', localQueue(this.queued));
    const job = new TrainingJob(chart, JOB, propsOf(this.declaration, run));
    if (this.changes.alwaysApplied) {
      job.object('Job', this.job.metadata.name).metadata.addAnnotation('kustomize.toolkit.fluxcd.io/ssa', 'Override');
    }
    const tool = GitOpsTool.flux({ timeout: Duration.seconds(HEALTH_SECONDS) });
    new GitOpsLayout(app, 'delivery', { tool, workloads: [chart] });
    app.synth();
  }
}
