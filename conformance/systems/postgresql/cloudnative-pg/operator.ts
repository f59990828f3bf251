// Installs CloudNativePG and its backup plugin as users do: `cdk8s-data vendor` stores their releases, and the
// construct installs them.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { OPERATOR_NAMESPACE } from './declaration';
import { moveAway, NODES } from './scheduling';
import { run } from '../../../../src/cli/main';
import { BARMAN_PLUGIN_VERSION, barmanPlugin, CLOUDNATIVE_PG_VERSION, cloudNativePg } from '../../../harness/artifacts';
import { ZONES } from '../../../harness/cluster/zones';
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { PLUGIN_IMAGE, SIDECAR_IMAGE } from '../../../images/cloudnative-pg/recipe';
import { PATIENCE_SECONDS } from '../client';
import { CertManager, CloudNativePg, EgressOptions, OperatorInstall, Platform } from 'cdk8s-data';

const PODS = { apiVersion: 'v1', kind: 'Pod', namespace: OPERATOR_NAMESPACE };
const CONTROLLER = 'cnpg-controller-manager',
  PLUGIN = 'barman-cloud';
/** LeaderElectionID in internal/cmd/manager/controller. */
const LEASE = 'db9c8771.cnpg.io';

/** The manifest in the plugin's module names test images. Its release differs only in these names (Taskfile.yml). */
async function pluginRelease(): Promise<string> {
  return readFileSync((await barmanPlugin()).release, 'utf8')
    .replace(/ghcr\.io\S+-testing:main/, PLUGIN_IMAGE)
    .replace(/SIDECAR_IMAGE: \|\n(?: {4}\S+\n)+/, `SIDECAR_IMAGE: ${Buffer.from(SIDECAR_IMAGE).toString('base64')}\n`);
}

async function manifests(watches: string[], egress?: EgressOptions): Promise<KubeObject[]> {
  const scratch = mkdtempSync(join(tmpdir(), 'conformance-vendor-')),
    folder = join(scratch, 'vendor'),
    plugin = join(scratch, 'manifest.yaml');
  try {
    writeFileSync(plugin, await pluginRelease());
    const releases = {
      [`cloudnative-pg@${CLOUDNATIVE_PG_VERSION}`]: (await cloudNativePg()).release,
      [`plugin-barman-cloud@${BARMAN_PLUGIN_VERSION}`]: plugin,
    };
    for (const [release, from] of Object.entries(releases)) {
      const { exitCode, err } = await run(['vendor', release, '--from', from, '--to', folder]);
      if (exitCode !== 0) {
        throw new Error(err);
      }
    }
    const chart = new Chart(new App(), 'operators', { namespace: OPERATOR_NAMESPACE });
    const operator = new CloudNativePg(chart, 'cnpg', {
      version: CLOUDNATIVE_PG_VERSION,
      backupPluginVersion: BARMAN_PLUGIN_VERSION,
      certManager: CertManager.existing({ version: '1.21.1' }),
      install: OperatorInstall.vendored({ folder }),
      platform: Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', egress }),
      replicas: 2,
      resources: { cpu: { request: Cpu.millis(200), limit: Cpu.units(1) }, memory: { limit: Size.mebibytes(256) } },
      watches,
    });
    // The cluster has no registry.
    operator
      .object('Deployment', CONTROLLER)
      .addJsonPatch(JsonPatch.replace('/spec/template/spec/containers/0/imagePullPolicy', 'IfNotPresent'));
    return Testing.synth(chart);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

export class InstalledCloudNativePg {
  /** The objects of the operator and of its plugin. */
  public objects: KubeObject[] = [];

  public constructor(private readonly api: Api) {}

  public async install(watches: string[], egress?: EgressOptions): Promise<void> {
    this.objects = await manifests(watches, egress);
    await this.api.applyAll([namespaceOf(OPERATOR_NAMESPACE), ...this.objects]);
    await this.ready();
  }

  /** Waits for two pods of the operator and two of the plugin. */
  public ready(): Promise<KubeObject[]> {
    return this.api.until(
      'the operator and its plugin are Ready',
      PODS,
      (pods) => pods.length === 4 && pods.every(isReady),
      PATIENCE_SECONDS,
    );
  }

  /**
   * Moves a pod of the plugin to the node of the operator's leader, and returns that node. The other two pods run on
   * other nodes afterwards.
   */
  public async gather(): Promise<string> {
    const pods = await this.ready();
    const { holderIdentity } = (await this.api.get('coordination.k8s.io/v1', 'Lease', LEASE, OPERATOR_NAMESPACE))!.spec;
    const leader = pods.find(({ metadata }) => holderIdentity.startsWith(`${metadata.name}_`))!,
      node: string = leader.spec.nodeName;
    const plugin = pods.find(({ metadata }) => metadata.name.startsWith(PLUGIN));
    for (const pod of pods.filter((each) => each !== leader)) {
      await moveAway(this.api, pod, pod === plugin ? NODES.filter((name) => name !== node) : [node]);
    }
    return node;
  }

  /** Also removes the CRDs, because another suite has CRDs with the same names. */
  public async remove(): Promise<void> {
    for (const object of this.objects.filter(({ metadata }) => metadata.namespace === undefined)) {
      await this.api.delete(object);
    }
    await removeAtOnce(this.api, OPERATOR_NAMESPACE, [], PATIENCE_SECONDS);
  }
}
