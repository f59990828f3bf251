// A real Prometheus server for one namespace, with kube-state-metrics. Both are processes beside the test, and scrape
// as kube-prometheus-stack does.
import { mkdirSync, renameSync, writeFileSync } from 'fs';
import { join } from 'path';
import { PrometheusApi } from './prometheus-api';
import { Rules } from './promtool';
import { kubeStateMetrics, prometheusServer } from '../artifacts/prometheus';
import { LocalCluster } from '../cluster/cluster';
import { HOST } from '../cluster/network';
import { KubeObject } from '../kubernetes/api';

const INTERVAL = '5s';
/**
 * Replaces the `for` of each alert, so that an experiment need not wait for 15 minutes. The expressions are unchanged.
 */
const HELD = '5s';

export class Prometheus extends PrometheusApi {
  private readonly folder: string;
  private discovery?: NodeJS.Timeout;

  /** It uses `port` and the two next ones, on the loopback address. */
  public constructor(
    private readonly cluster: LocalCluster,
    private readonly namespace: string,
    private readonly port: number,
  ) {
    super(`127.0.0.1:${port}`);
    this.folder = join(cluster.parts.folder, `prometheus-${namespace}`);
  }

  /** Starts with the PodMonitor and the PrometheusRule among the objects. */
  public async start(objects: readonly KubeObject[]): Promise<void> {
    const { cluster, folder, namespace, port } = this;
    const specOf = (wanted: string) => objects.find(({ kind }) => kind === wanted)!.spec;
    const { groups }: Rules = specOf('PrometheusRule');
    mkdirSync(folder, { recursive: true });
    this.write('rules.yaml', {
      groups: groups.map((group) => ({ ...group, rules: group.rules.map((rule) => ({ ...rule, for: HELD })) })),
    });
    this.write('prometheus.yaml', await this.configuration());
    await this.discover(specOf('PodMonitor'));
    this.discovery = setInterval(() => this.discover(specOf('PodMonitor')).catch(() => undefined), 2000).unref();
    cluster.processes.start(`kube-state-metrics-${namespace}`, [
      await kubeStateMetrics(),
      `--kubeconfig=${cluster.admin}`,
      `--namespaces=${namespace}`,
      '--resources=cronjobs,jobs',
      '--host=127.0.0.1',
      `--port=${port + 1}`,
      '--telemetry-host=127.0.0.1',
      `--telemetry-port=${port + 2}`,
    ]);
    cluster.processes.start(`prometheus-${namespace}`, [
      await prometheusServer(),
      `--config.file=${folder}/prometheus.yaml`,
      `--storage.tsdb.path=${folder}/data`,
      `--web.listen-address=127.0.0.1:${port}`,
    ]);
    await cluster
      .until('Prometheus scrapes kube-state-metrics', async () => (await this.query('kube_job_created')).length > 0, 60)
      .catch((failed) => {
        throw new Error(
          `${failed.message}\n${['prometheus', 'kube-state-metrics'].map((name) => cluster.processes.tail(`${name}-${namespace}`)).join('\n')}`,
        );
      });
  }

  public async stop(): Promise<void> {
    if (!this.discovery) {
      return;
    }
    clearInterval(this.discovery);
    for (const name of ['prometheus', 'kube-state-metrics']) {
      await this.cluster.processes.stop(`${name}-${this.namespace}`);
    }
  }

  private async configuration(): Promise<object> {
    const { api, pki } = this.cluster;
    const kubelets = (await api.list({ apiVersion: 'v1', kind: 'Node' })).map(
      ({ status }) => `${HOST}:${status.daemonEndpoints.kubeletEndpoint.Port}`,
    );
    return {
      global: { scrape_interval: INTERVAL, scrape_timeout: INTERVAL, evaluation_interval: INTERVAL },
      rule_files: ['rules.yaml'],
      scrape_configs: [
        { job_name: 'pods', file_sd_configs: [{ files: ['targets.json'] }] },
        {
          job_name: 'kube-state-metrics',
          honor_labels: true,
          static_configs: [{ targets: [`127.0.0.1:${this.port + 1}`] }],
        },
        {
          job_name: 'kubelet',
          honor_labels: true,
          scrape_interval: '10s',
          scrape_timeout: '10s',
          scheme: 'https',
          // The kubelets sign their own certificates.
          tls_config: { cert_file: pki.at('admin.crt'), key_file: pki.at('admin.key'), insecure_skip_verify: true },
          static_configs: [{ targets: kubelets }],
          metric_relabel_configs: [{ action: 'keep', source_labels: ['__name__'], regex: 'kubelet_volume_stats_.*' }],
        },
      ],
    };
  }

  /** Does the work of the Prometheus operator: each selected pod with the named port is a target. */
  private async discover({ selector, podMetricsEndpoints: [{ port }] }: KubeObject['spec']): Promise<void> {
    const { namespace } = this;
    const labels = [
      ...Object.entries(selector.matchLabels ?? {}).map((label) => label.join('=')),
      ...(selector.matchExpressions ?? []).map(
        ({ key, values }: { key: string; values: string[] }) => `${key} in (${values})`,
      ),
    ].join();
    const pods = (await this.cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels })).filter(
      ({ status }) => status.podIP,
    );
    this.write(
      'targets.json',
      pods.flatMap(({ metadata, spec, status }) =>
        (spec.containers as { ports?: { name: string; containerPort: number }[] }[])
          .flatMap(({ ports = [] }) => ports)
          .filter(({ name }) => name === port)
          .map(({ containerPort }) => ({
            targets: [`${status.podIP}:${containerPort}`],
            labels: { namespace, pod: metadata.name },
          })),
      ),
    );
  }

  private write(name: string, content: unknown): void {
    writeFileSync(join(this.folder, 'next'), JSON.stringify(content));
    renameSync(join(this.folder, 'next'), join(this.folder, name));
  }
}
